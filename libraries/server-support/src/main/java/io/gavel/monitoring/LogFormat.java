package io.gavel.monitoring;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/** How a log line looks. It is one line in either format, whatever the message holds. */
public enum LogFormat
{
    /** Time, level and message. */
    TEXT,

    /** An object with time, level, logger and message, and the stack trace of an exception. */
    JSON;

    /** The environment variable that chooses the format. */
    public static final String VARIABLE = "GAVEL_LOG_FORMAT";

    private static final int CAUSES_MAX = 4;

    /** The format that the environment asks for. An unknown one is told on standard error, and gives text. */
    public static LogFormat chosen()
    {
        final String name = System.getenv().getOrDefault(VARIABLE, "");
        if ("json".equalsIgnoreCase(name))
        {
            return JSON;
        }
        if (!name.isEmpty() && !"text".equalsIgnoreCase(name))
        {
            System.err.println(VARIABLE + "=" + name + ": expected text or json; the log is written as text");
        }
        return TEXT;
    }

    /**
     * Has the JDK's logging, which the libraries use too, write by a {@link LogHandler}. Must be called before anything
     * is logged, and costs nothing until then. A logging configuration of the operator's own is left alone.
     */
    public static void install()
    {
        if (null == System.getProperty("java.util.logging.config.file"))
        {
            System.getProperties().putIfAbsent("java.util.logging.config.class", LogHandler.Setup.class.getName());
        }
    }

    /** Makes a line, without its end. The exception may be null. */
    public String line(
        final Instant time, final String level, final String logger, final String message, final Throwable thrown)
    {
        final Instant shown = time.truncatedTo(ChronoUnit.MILLIS);
        if (JSON == this)
        {
            final ObjectNode json = JsonNodeFactory.instance.objectNode().put("time", shown.toString())
                .put("level", level).put("logger", logger).put("message", message);
            if (null != thrown)
            {
                final StringWriter trace = new StringWriter();
                thrown.printStackTrace(new PrintWriter(trace));
                json.put("exception", trace.toString());
            }
            return json.toString();
        }
        final StringBuilder line = new StringBuilder();
        line.append(shown).append(' ').append(level).append(' ').append(message);
        Throwable cause = thrown;
        for (int depth = 0; null != cause && depth < CAUSES_MAX; depth++, cause = cause.getCause())
        {
            line.append(" <- ").append(cause);
            Arrays.stream(cause.getStackTrace()).filter((frame) -> frame.getClassName().startsWith("io.gavel."))
                .findFirst().ifPresent((frame) -> line.append(" at ").append(frame));
        }
        return line.toString().replaceAll("\\p{Cntrl}+", " ");
    }
}
