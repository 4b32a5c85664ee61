package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.ClusterMember;
import java.util.function.BiConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 0 leads, and has appended an entry at time 0. A time of -1 is never. */
class StalledLogTest
{
    private static final long MS = 1_000_000;
    private static final long LOG_END = 640;
    private static final long TICK_MS = 10;

    private final ClusterMember[] members =
        ClusterMember.parse("0,a:1,a:2,a:3,a:4,a:5|1,a:1,a:2,a:3,a:4,a:5|2,a:1,a:2,a:3,a:4,a:5");
    private final StalledLog stall = new StalledLog(400 * MS);

    @ParameterizedTest
    @CsvSource({
        "3000, 10, 10, 1210", "-1, 10, 10, 1210", "-1, 10, 1000, 3970",
        "1000, 10, 10, -1", "3500, 3000, 3000, -1", "3000, 10, -1, -1"})
    void shouldHandOverOnlyIfBothOthersRecordMuchSooner(
        final long leaderMs, final long firstMs, final long secondMs, final long handOverMs)
    {
        assertEquals(handOverMs, handOverMs(new long[] {leaderMs, firstMs, secondMs},
            (member, isDone) -> member.logPosition(isDone ? LOG_END : 0)));
    }

    @ParameterizedTest
    @CsvSource({"9000, 50, 50, 1250", "9000, 8000, 8000, -1", "9000, 50, -1, -1"})
    void shouldHandOverOnlyIfBothOthersEndASnapshotMuchSooner(
        final long leaderMs, final long firstMs, final long secondMs, final long handOverMs)
    {
        assertEquals(handOverMs, handOverMs(new long[] {leaderMs, firstMs, secondMs},
            (member, isDone) -> stall.setInSnapshot(member.logPosition(LOG_END).id(), !isDone)));
    }

    private long handOverMs(final long[] doneMs, final BiConsumer<ClusterMember, Boolean> report)
    {
        for (long nowMs = 0; nowMs < 20_000; nowMs += TICK_MS)
        {
            for (final ClusterMember member : members)
            {
                member.timeOfLastAppendPositionNs(nowMs * MS);
                report.accept(member, doneMs[member.id()] >= 0 && nowMs >= doneMs[member.id()]);
            }
            if (stall.hasStalled(members, members[0], LOG_END, nowMs * MS))
            {
                return nowMs;
            }
        }
        return -1;
    }
}
