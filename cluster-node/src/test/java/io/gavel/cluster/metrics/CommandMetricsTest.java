package io.gavel.cluster.metrics;

import com.sun.management.ThreadMXBean;
import io.gavel.cluster.metrics.CommandTimes.Stage;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CommandMetricsTest
{
    private long nowNs = TimeUnit.DAYS.toNanos(1);
    private final CommandTimes times = new CommandTimes(() -> nowNs);
    private final SlowCommands slow = new SlowCommands();

    @Test
    void shouldGivePercentilesOfTheLastFiveSeconds()
    {
        times.onRoleChange(true);
        IntStream.rangeClosed(1, 100).forEach((us) -> command(2_000_000, us * 1_000L));

        assertEquals(2_000, times.durations(Stage.COMMIT).quantileUs(1));
        assertEquals(50, times.durations(Stage.EXECUTE).quantileUs(0.5));
        assertEquals(2_099, times.durations(Stage.ANSWER).quantileUs(0.99));
        nowNs += TimeUnit.SECONDS.toNanos(5);
        assertEquals(0, times.durations(Stage.ANSWER).quantileUs(1));
    }

    @Test
    void shouldNotTimeWhatAnotherLeaderLogged()
    {
        command(1_000, 1_000);
        times.onRoleChange(true);
        times.begin(nowNs - 1);
        times.end();

        assertEquals(0, times.durations(Stage.ANSWER).sortedNs().length);
    }

    @Test
    void shouldTimeAThousandCommandsASecondAndAllocateNothing()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final CommandCounts counts = new CommandCounts();
        times.onRoleChange(true);
        long bytesBefore = 0;
        for (int i = 0; i < 600_000; i++)
        {
            bytesBefore = 10_000 == i ? threads.getCurrentThreadAllocatedBytes() : bytesBefore;
            command(9_000, 1_000);
            counts.add(false, NewOrderSingleDecoder.TEMPLATE_ID, RejectReason.RATE_EXCEEDED);
        }

        // The JVM takes a few bytes as it compiles. One object for each sample would be 90,000.
        assertEquals(0, threads.getCurrentThreadAllocatedBytes() - bytesBefore, 10_000);
        assertEquals(5_000, times.durations(Stage.ANSWER).sortedNs().length, 100);
        assertEquals(600_000, counts.rejects());
    }

    @Test
    @Tag("slow")
    void shouldRecordOnlyTheSlowCommand(@TempDir final Path dir) throws IOException
    {
        try (Recording recording = new Recording())
        {
            recording.enable("gavel.SlowCommand").withThreshold(Duration.ofMillis(500));
            recording.start();
            slow.poll();
            slow.begin(10);
            Awaitility.await().pollDelay(Duration.ofMillis(550)).until(() -> true);
            slow.end(7, 4_096, 13);
            slow.begin(13);
            slow.end(7, 4_192, 14);
            recording.dump(dir.resolve("node.jfr"));
        }

        final List<RecordedEvent> events = RecordingFile.readAllEvents(dir.resolve("node.jfr"));
        assertEquals(1, events.size(), events::toString);
        assertEquals(List.of(7L, 4_096L, 3L),
            Stream.of("sessionId", "logPosition", "events").map(events.get(0)::getLong).toList());
    }

    private void command(final long commitNs, final long executeNs)
    {
        nowNs += commitNs;
        times.begin(nowNs - commitNs);
        nowNs += executeNs;
        times.end();
    }
}
