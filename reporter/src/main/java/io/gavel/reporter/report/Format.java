package io.gavel.reporter.report;

import java.io.Writer;

/** The forms that a report is written in. Each writes row by row, so none holds a report in memory. */
public enum Format
{
    TABLE("text/plain"), CSV("text/csv"), JSON("application/json"), HTML("text/html");

    private final String mediaType;

    Format(final String mediaType)
    {
        this.mediaType = mediaType;
    }

    /** For the header Content-Type. */
    public String contentType()
    {
        return mediaType + "; charset=utf-8";
    }

    /** Writes nothing before the first row, so a refusal leaves nothing behind. The writer stays open. */
    public Sheet sheet(final Sheet.Heading heading, final Writer out)
    {
        return switch (this)
        {
            case TABLE -> new TableSheet(heading, out);
            case CSV -> new CsvSheet(heading, out);
            case JSON -> new JsonSheet(heading, out);
            case HTML -> new HtmlSheet(heading, out);
        };
    }
}
