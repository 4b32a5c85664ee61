package io.gavel.ops.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command in a page's {@code console} block, with what the page says that it prints. A line {@code ...} there stands
 * for any lines but errors. Column widths, times, ports, hashes and the ids of orders may differ. A block below a line
 * {@code <!-- save: FILE -->} is the command that writes it to that file.
 *
 * @param varies what else may differ: the pattern in a line {@code <!-- varies: PATTERN -->} above the block, or null.
 */
record Sample(String command, String output, String varies)
{
    static final Path DOCS = Path.of("..", "docs");

    private static final String ANY_LINES = "(?:(?!gavel[ :]|status \\d).*\n)*?";
    private static final Pattern BLOCK = Pattern.compile(
        "(?m)^(?:(?:<!-- varies: (?<varies>.*) -->\n)?```console|<!-- save: (?<file>.*) -->\n```\\w+)\n" +
        "(?<text>(?s).*?)^```");
    private static final Pattern ALWAYS_VARIES = Pattern.compile(String.join("|",
        "\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z)?", "(?<=127\\.0\\.0\\.1:)\\d+", "\\b[0-9a-f]{16,}\\b", "\\b\\d{10,}\\b",
        "(?<=order )\\d+"));

    /** Those of a page, in their order. */
    static List<Sample> of(final String page) throws IOException
    {
        return in(Files.readString(DOCS.resolve(page)));
    }

    static List<Sample> in(final String text)
    {
        final List<Sample> samples = new ArrayList<>();
        for (final Matcher block = BLOCK.matcher(text); block.find();)
        {
            final String lines = block.group("text");
            if (block.group("file") != null)
            {
                samples.add(new Sample("cat > " + block.group("file") + " <<'END'\n" + lines + "END", "", null));
                continue;
            }
            for (final String sample : lines.substring("$ ".length()).split("(?m)^\\$ "))
            {
                final String[] commandAndOutput = sample.replaceAll("\\\\\n *", "").split("\n", 2);
                samples.add(new Sample(commandAndOutput[0], commandAndOutput[1], block.group("varies")));
            }
        }
        return samples;
    }

    /** What is left of a page without its samples. */
    static String without(final String text)
    {
        return BLOCK.matcher(text).replaceAll("");
    }

    boolean matches(final String printed)
    {
        return masked(printed).matches(masked(output).lines()
            .map(line -> "...".equals(line) ? ANY_LINES : Pattern.quote(line + "\n")).collect(Collectors.joining()));
    }

    private String masked(final String text)
    {
        return text.lines()
            .map(line -> ALWAYS_VARIES.matcher(line.strip().replaceAll(" +", " ")).replaceAll("#"))
            .map(line -> (varies == null ? line : line.replaceAll(varies, "#")) + "\n").collect(Collectors.joining());
    }
}
