package io.gavel.reporter.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import java.io.IOException;
import java.io.Writer;
import java.util.List;

/** One document on one line. Every cell is a string or null, as JavaScript would round amounts and ids. */
final class JsonSheet extends Sheet
{
    private final List<String> names = heading.names();
    private JsonGenerator json;

    JsonSheet(final Heading heading, final Writer out)
    {
        super(heading, out);
    }

    @Override
    void writeHead() throws IOException
    {
        json = new JsonFactory().createGenerator(out);
        json.writeStartObject();
        json.writeStringField("report", heading.kind());
        json.writeStringField("period", heading.period());
        writeList("columns", names);
        json.writeArrayFieldStart("rows");
    }

    @Override
    void writeRow(final String[] cells) throws IOException
    {
        json.writeStartObject();
        for (int i = 0; i < cells.length; i++)
        {
            json.writeStringField(names.get(i), cells[i]);
        }
        json.writeEndObject();
    }

    @Override
    void writeFoot() throws IOException
    {
        json.writeEndArray();
        writeList("notes", notes);
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
    }

    private void writeList(final String name, final List<String> texts) throws IOException
    {
        json.writeFieldName(name);
        json.writeArray(texts.toArray(String[]::new), 0, texts.size());
    }
}
