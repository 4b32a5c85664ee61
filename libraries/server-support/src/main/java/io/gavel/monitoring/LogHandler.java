package io.gavel.monitoring;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;

/**
 * Writes one line for each record. Of lines that differ only in their numbers it writes the first three of a minute.
 * At the minute's end it writes the last one, and how many it left out.
 */
public final class LogHandler extends Handler
{
    private static final int REPEATS_MAX = 3;
    private static final int KINDS_MAX = 1_000;
    // The same about another node is news.
    private static final Pattern NUMBER = Pattern.compile("(?<!node )[0-9]+");

    private final Map<String, Repeats> minute = new LinkedHashMap<>();
    private final PrintStream out;
    private final LogFormat format;
    private final Executor inAMinute;

    private record Repeats(LogRecord last, long count)
    {
    }

    /** What the JDK's logging makes in place of reading its configuration file. */
    public static final class Setup
    {
        public Setup() throws IOException
        {
            LogManager.getLogManager().readConfiguration(new ByteArrayInputStream(
                (".level=INFO\nhandlers=" + LogHandler.class.getName()).getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Writes to standard error, in the format that the environment asks for. */
    public LogHandler()
    {
        this(System.err, LogFormat.chosen(), CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
    }

    LogHandler(final PrintStream out, final LogFormat format, final Executor inAMinute)
    {
        this.out = out;
        this.format = format;
        this.inAMinute = inAMinute;
        setFormatter(new SimpleFormatter());
    }

    @Override
    public synchronized void publish(final LogRecord record)
    {
        if (minute.isEmpty())
        {
            inAMinute.execute(this::endMinute);
        }
        final String kind =
            NUMBER.matcher(getFormatter().formatMessage(record) + " " + record.getThrown()).replaceAll("#");
        final Repeats before = minute.remove(kind);
        final long count = null == before ? 1 : before.count() + 1;
        if (minute.size() < KINDS_MAX)
        {
            minute.put(kind, new Repeats(record, count));
        }
        if (count <= REPEATS_MAX)
        {
            write(record, "");
        }
    }

    private synchronized void endMinute()
    {
        for (final Repeats repeats : minute.values())
        {
            if (repeats.count() > REPEATS_MAX)
            {
                write(repeats.last(), " (the last of " + (repeats.count() - REPEATS_MAX) + " more like it)");
            }
        }
        minute.clear();
    }

    private void write(final LogRecord record, final String suffix)
    {
        final String level = Level.SEVERE.equals(record.getLevel()) ? "ERROR" : record.getLevel().getName();
        out.println(format.line(record.getInstant(), level, String.valueOf(record.getLoggerName()),
            getFormatter().formatMessage(record) + suffix, record.getThrown()));
    }

    @Override
    public void flush()
    {
        out.flush();
    }

    @Override
    public void close()
    {
        endMinute();
    }
}
