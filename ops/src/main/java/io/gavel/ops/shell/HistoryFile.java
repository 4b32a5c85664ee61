package io.gavel.ops.shell;

import io.gavel.ops.cli.Secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The commands of earlier shells, readable by their owner only. It holds no secret: no option takes a password, and a
 * line that is no command, such as a password that was pasted in the wrong place, is not written.
 */
record HistoryFile(Path file)
{
    private static final int LINES_MAX = 1000;
    private static final Pattern NOT_KEPT = Pattern.compile("(?i)^ |://\\S*@|password=");

    List<String> lines() throws IOException
    {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** Adds a command, unless it begins with a space or has an address with a password in it. */
    void add(final String command) throws IOException
    {
        if (!NOT_KEPT.matcher(command).find())
        {
            // Read each time, to keep what other shells have added.
            final List<String> lines = new ArrayList<>(lines());
            lines.remove(command);
            lines.add(command);
            Secrets.directory(file.getParent());
            Secrets.write(
                file, String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size())) + "\n");
        }
    }
}
