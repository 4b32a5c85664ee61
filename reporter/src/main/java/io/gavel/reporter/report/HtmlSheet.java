package io.gavel.reporter.report;

import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** A page that stands alone and prints well. Where rows begin with account and owner, each gets its own pages. */
final class HtmlSheet extends Sheet
{
    private static final String STYLE = """
        @page { size: landscape; margin: 14mm }
        body { font: 9pt/1.35 system-ui, sans-serif; color: #000; background: #fff; margin: 1.5em }
        h1 { font-size: 15pt; margin: 0 } h1::first-letter, th::first-letter { text-transform: uppercase }
        h2 { font-size: 11pt; font-weight: normal; margin: .2em 0 1em }
        table { border-collapse: collapse; width: 100%; margin-bottom: 2em; font-variant-numeric: tabular-nums }
        th, td { padding: .25em .5em; text-align: left; border-bottom: 1px solid #ccc; white-space: pre-wrap }
        th { border-bottom: 1.5px solid #000 } tr { break-inside: avoid } .number { text-align: right }
        .opening, .closing { font-weight: bold } section + section { break-before: page }
        @media print { body { margin: 0 } }
        """;
    private static final List<String> OWNER = List.of("account", "participant");

    private final List<String> names = heading.names();
    private final int firstColumn = 0 == Collections.indexOfSubList(names, OWNER) ? OWNER.size() : 0;
    private final int kindColumn = names.indexOf("kind");
    private String subject;

    HtmlSheet(final Heading heading, final Writer out)
    {
        super(heading, out);
    }

    @Override
    void writeHead() throws IOException
    {
        out.write("<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>" +
            escape(heading.kind() + " " + heading.period()) + "</title>\n<style>\n" + STYLE + "</style>\n");
    }

    @Override
    void writeRow(final String[] cells) throws IOException
    {
        beginSection(0 == firstColumn ? "" : "Account " + cells[0] + " of " + cells[1] + ", ");
        out.write(kindColumn < 0 ? "<tr>" :
            "<tr class=\"" + escape(cells[kindColumn].toLowerCase(Locale.ROOT)) + "\">");
        writeCells("td", Arrays.asList(cells));
    }

    private void beginSection(final String next) throws IOException
    {
        if (!next.equals(subject))
        {
            out.write((null == subject ? "" : "</table></section>\n") + "<section><h1>" + escape(heading.kind()) +
                "</h1><h2>" + escape(next + heading.period()) + "</h2>\n<table><thead><tr>");
            writeCells("th", names.stream().map(name -> name.replace('_', ' ')).toList());
            out.write("</thead>\n");
            subject = next;
        }
    }

    private void writeCells(final String tag, final List<String> cells) throws IOException
    {
        for (int i = firstColumn; i < cells.size(); i++)
        {
            out.write("<" + tag + (heading.isNumber(i) ? " class=\"number\">" : ">") + escape(cells.get(i)) +
                "</" + tag + ">");
        }
        out.write("</tr>\n");
    }

    @Override
    void writeFoot() throws IOException
    {
        beginSection(null == subject ? "" : subject);
        out.write("</table></section>\n");
        for (final String note : notes)
        {
            out.write("<p>" + escape(note) + "</p>\n");
        }
        out.write("</html>\n");
    }

    private static String escape(final String text)
    {
        return null == text ? "" :
            text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
