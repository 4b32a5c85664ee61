package io.gavel.monitoring;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogHandlerTest
{
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final List<Runnable> minuteEnds = new ArrayList<>();

    @Test
    void shouldSumUpWhatIsRepeatedAndTellItAnewInTheNextMinute()
    {
        final LogHandler handler = handler(LogFormat.TEXT);
        IntStream.range(0, 40).forEach((seq) -> handler.publish(warning("leaving node 0 at " + seq)));
        handler.publish(warning("leaving node 1 at 40"));
        assertEquals(1, minuteEnds.size());
        minuteEnds.get(0).run();
        handler.publish(warning("leaving node 0 at 41"));

        assertEquals(
            Stream.of("0 at 0", "0 at 1", "0 at 2", "1 at 40", "0 at 39 (the last of 37 more like it)", "0 at 41")
                .map((rest) -> "1970-01-01T00:00:00.001Z WARNING leaving node " + rest).toList(),
            lines());
    }

    @Test
    void shouldKeepLineBreaksAndExceptionsOnOneLine()
    {
        final LogRecord record = warning("a\n\"b\\");
        record.setThrown(new IllegalStateException("c", new IOException("d")));
        handler(LogFormat.TEXT).publish(record);
        handler(LogFormat.JSON).publish(record);

        assertEquals(2, lines().size());
        assertTrue(lines().get(0).contains("<- java.io.IOException: d at io.gavel."), lines().get(0));
        assertTrue(lines().get(1).startsWith("{\"time\":\"1970-01-01T00:00:00.001Z\",\"level\":\"WARNING\"," +
            "\"logger\":\"feed\",\"message\":\"a\\n\\\"b\\\\\",\"exception\":\"java.lang.Illegal"), lines().get(1));
    }

    private LogHandler handler(final LogFormat format)
    {
        return new LogHandler(new PrintStream(bytes, true, StandardCharsets.UTF_8), format, minuteEnds::add);
    }

    private static LogRecord warning(final String message)
    {
        final LogRecord record = new LogRecord(Level.WARNING, message);
        record.setInstant(Instant.ofEpochMilli(1));
        record.setLoggerName("feed");
        return record;
    }

    private List<String> lines()
    {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
