package io.gavel.reporter.serve;

import io.gavel.http.ApiException;
import io.gavel.http.Download;
import io.gavel.reporter.Reports;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Sheet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * A report as an answer over HTTP. It is whole in memory before any of it is sent. So a failure never looks like a
 * short report, and a client that reads slowly holds no transaction.
 */
public final class ReportFile
{
    static final int BYTES_MAX = 8 << 20;
    private static final int NOTES_LENGTH_MAX = 2_000;
    private static final Map<String, Format> FORMATS =
        Map.of("json", Format.JSON, "csv", Format.CSV, "html", Format.HTML, "text", Format.TABLE);

    private final Format format;
    private final boolean isGzip;
    private Sheet sheet;
    private String name;

    /** For one report. The format is json, csv, html or text; null means json. */
    public ReportFile(final String format, final boolean isGzip)
    {
        this.format = null == format ? Format.JSON : FORMATS.get(format);
        this.isGzip = isGzip;
        if (null == this.format)
        {
            throw ApiException.invalidParameter("format: expected json, csv, html or text");
        }
    }

    /** Throws an {@link ApiException} where it would have too many bytes. */
    public Download write(final ReportRun report) throws IOException, InterruptedException
    {
        final BoundedBytes bytes = new BoundedBytes();
        final List<String> notes;
        try (Writer out = new OutputStreamWriter(isGzip ? new GZIPOutputStream(bytes) : bytes, StandardCharsets.UTF_8))
        {
            report.writeTo(heading -> begin(heading, out));
            notes = sheet.end();
        }
        return new Download(headers(notes), bytes.toByteArray());
    }

    private Rows begin(final Sheet.Heading heading, final Writer out)
    {
        name = (heading.kind() + "-" + heading.period()).replaceAll("[^\\w.-]", "-");
        sheet = format.sheet(heading, out);
        return sheet;
    }

    private Map<String, String> headers(final List<String> notes)
    {
        final String ending = Format.TABLE == format ? "txt" : format.name().toLowerCase(Locale.ROOT);
        // A saved CSV file has no other place to say so.
        final boolean isPartial = Format.CSV == format && notes.stream().anyMatch(Reports::saysPartial);
        final Map<String, String> headers = new HashMap<>(Map.of(
            "Content-Type", format.contentType(),
            "Content-Disposition",
            (Format.HTML == format ? "inline" : "attachment") + "; filename=\"" + name +
            (isPartial ? "-partial." : ".") + ending + "\"",
            "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"));
        if (isGzip)
        {
            headers.put("Content-Encoding", "gzip");
        }
        // CSV has no place for them.
        if (Format.CSV == format && !notes.isEmpty())
        {
            final String text = String.join(" ", notes).replaceAll("[^ -~]", "?");
            headers.put("Gavel-Notes",
                text.length() > NOTES_LENGTH_MAX ? text.substring(0, NOTES_LENGTH_MAX) + "..." : text);
        }
        return headers;
    }

    private static final class BoundedBytes extends ByteArrayOutputStream
    {
        @Override
        public synchronized void write(final byte[] bytes, final int offset, final int length)
        {
            if (count + length > BYTES_MAX)
            {
                throw new ApiException(422, "REPORT_TOO_LARGE", "the report has more than " + (BYTES_MAX >> 20) +
                    " MiB as it is sent: ask for fewer days or one account");
            }
            super.write(bytes, offset, length);
        }
    }
}
