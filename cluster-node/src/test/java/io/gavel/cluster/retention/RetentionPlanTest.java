package io.gavel.cluster.retention;

import io.aeron.cluster.ClusterControl;
import io.gavel.cluster.config.Keep;
import io.gavel.cluster.config.RetentionLimits;
import io.gavel.cluster.storage.Recording;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RetentionPlanTest
{
    private static final long MIB = 1 << 20;
    private static final int FILE = 16 << 20;
    private static final long NOW_MS = 1_000_000;
    private static final Keep ALL = new Keep(Keep.UNLIMITED, Keep.UNLIMITED);

    // Five snapshots of 1 MiB, a second apart, after each 100 MiB of log and 50 MiB of events.
    private final List<RetentionPlan.Snapshot> snapshots = LongStream.rangeClosed(1, 5).mapToObj((i) ->
        new RetentionPlan.Snapshot(i * 100 * MIB, i * 50 * MIB, NOW_MS - (6 - i) * 1_000, MIB)).toList();

    @Test
    void shouldKeepEverythingWithinTheLimits()
    {
        assertEquals(new RetentionPlan(100 * MIB, 0, 0), plan(ALL, Keep.UNLIMITED, ALL, 0));
    }

    @Test
    void shouldDropSnapshotsWithTheirLogAtTheFirstLimit()
    {
        final RetentionPlan fromTheThird = new RetentionPlan(300 * MIB, 288 * MIB, 0);

        assertEquals(fromTheThird, plan(new Keep(Keep.UNLIMITED, 300 * MIB), Keep.UNLIMITED, ALL, 0));
        assertEquals(fromTheThird, plan(new Keep(3_000, Keep.UNLIMITED), Keep.UNLIMITED, ALL, 0));
        assertEquals(300 * MIB, plan(ALL, 3 * MIB, ALL, 0).snapshotsFrom());
    }

    @Test
    void shouldDropASnapshotWhoseEventsGo()
    {
        final RetentionPlan expected = new RetentionPlan(300 * MIB, 288 * MIB, 112 * MIB);

        assertEquals(expected, plan(ALL, Keep.UNLIMITED, new Keep(Keep.UNLIMITED, 160 * MIB), 0));
        assertEquals(expected, plan(ALL, Keep.UNLIMITED, ALL, 112 * MIB));
    }

    @Test
    void shouldCutAFewFilesAtATimeAndAtLeastOne()
    {
        assertEquals(192 * MIB, RetentionPlan.nextCut(recording(160 * MIB, FILE), 900 * MIB));
        assertEquals(176 * MIB, RetentionPlan.nextCut(recording(160 * MIB, FILE), 176 * MIB));
        assertEquals(256 * MIB, RetentionPlan.nextCut(recording(128 * MIB, 8 * FILE), 900 * MIB));
    }

    private static Recording recording(final long startPosition, final int fileLength)
    {
        return new Recording(0, startPosition, -1, 0, 0, fileLength, FILE, 1408, 1, "", 0, true);
    }

    @Test
    void shouldDropNothingWithOneSnapshot()
    {
        assertEquals(new RetentionPlan(0, 0, 0), RetentionPlan.of(limits(new Keep(0, 0), 0, new Keep(0, 0)),
            snapshots.subList(4, 5), extent(550 * MIB), extent(275 * MIB), 275 * MIB, NOW_MS));
    }

    @Test
    void shouldLeaveTwoSnapshotsWithTheirLogAndEventsWhateverTheLimits()
    {
        final Random random = new Random(29);
        for (int i = 0; i < 10_000; i++)
        {
            final RetentionPlan plan = plan(new Keep(random.nextInt(8_000), random.nextInt(600) * MIB),
                random.nextInt(7) * MIB, new Keep(0, random.nextInt(300) * MIB), random.nextInt(275) * MIB);
            final List<RetentionPlan.Snapshot> kept =
                snapshots.stream().filter((each) -> each.logPosition() >= plan.snapshotsFrom()).toList();

            assertTrue(kept.size() >= 2, plan::toString);
            assertTrue(plan.logFrom() <= kept.get(0).logPosition() && plan.eventsFrom() < kept.get(0).eventPosition() &&
                0 == plan.logFrom() % FILE && 0 == plan.eventsFrom() % FILE, plan::toString);
        }
    }

    @Test
    void shouldHoldForWhoIsBehindUpToTheBound()
    {
        assertEquals(100, RetentionPlan.held(100, Long.MAX_VALUE, 30));
        assertEquals(80, RetentionPlan.held(100, 80, 30));
        assertEquals(70, RetentionPlan.held(100, 10, 30));
        assertEquals(10, RetentionPlan.held(100, 10, Keep.UNLIMITED));
    }

    @Test
    void shouldAskForASnapshotBySizeAndByAgeButNotOfALogThatStands()
    {
        final AtomicCounter toggle = new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(128)), 0);
        final SnapshotTrigger trigger = new SnapshotTrigger(new Keep(1_000, 100), 0);
        final long[][] positionTimeAsked =
            {{99, 999, 0}, {100, 999, 1}, {199, 1_998, 0}, {101, 1_999, 1}, {101, 9_000, 0}, {102, 9_000, 1}};
        for (final long[] step : positionTimeAsked)
        {
            ClusterControl.ToggleState.reset(toggle);
            trigger.poll(toggle, step[0], step[1]);
            assertEquals(1 == step[2], ClusterControl.ToggleState.SNAPSHOT == ClusterControl.ToggleState.get(toggle),
                Arrays.toString(step));
        }
    }

    private RetentionPlan plan(final Keep log, final long snapshotBytes, final Keep events, final long eventsAged)
    {
        return RetentionPlan.of(
            limits(log, snapshotBytes, events), snapshots, extent(550 * MIB), extent(275 * MIB), eventsAged, NOW_MS);
    }

    private static RetentionLimits limits(final Keep log, final long snapshotBytes, final Keep events)
    {
        return new RetentionLimits(RetentionLimits.Mode.ON, log, snapshotBytes, events, 0);
    }

    private static RetentionPlan.Extent extent(final long end)
    {
        return new RetentionPlan.Extent(new Recording(0, 0, -1, 0, 0, FILE, FILE, 1408, 0, "", 0, true), end);
    }
}
