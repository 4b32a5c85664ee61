package io.gavel.cluster;

import io.gavel.monitoring.LogFormat;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.regex.Pattern;

/** Makes log lines of what a node says. The words behind the node's name give the level. */
final class NodeLog extends PrintStream
{
    private static final Pattern ERROR = Pattern.compile("node \\d+ (error|failed|cannot|did not)");
    private static final Pattern WARNING = Pattern.compile("node \\d+ (warning|\\d+ times more)");

    private final LogFormat format = LogFormat.chosen();

    NodeLog(final PrintStream out)
    {
        super(out, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println(final String message)
    {
        final String level =
            ERROR.matcher(message).lookingAt() ? "ERROR" : WARNING.matcher(message).lookingAt() ? "WARNING" : "INFO";
        print(format.line(Instant.now(), level, GavelNode.class.getName(), message, null) + System.lineSeparator());
    }
}
