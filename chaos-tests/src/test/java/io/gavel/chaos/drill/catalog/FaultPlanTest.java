package io.gavel.chaos.drill.catalog;

import static io.gavel.chaos.drill.catalog.Fault.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What the drill {@code mixed} plans, over many seeds. */
class FaultPlanTest
{
    private static final int SEEDS = 2_000;
    private static final List<Integer> LEADER = List.of(0);
    private static final List<List<FaultStep>> PLANS = plans(EnumSet.allOf(Fault.class));

    private static List<List<FaultStep>> plans(final Set<Fault> possible)
    {
        return new SplittableRandom(1).longs(SEEDS).mapToObj(seed -> FaultPlan.draw(seed, possible)).toList();
    }

    @Test
    void shouldDrawTheSamePlansFromTheSameSeeds()
    {
        assertEquals(PLANS, plans(EnumSet.allOf(Fault.class)));
    }

    @Test
    void shouldLoseOneDiskAtMost()
    {
        for (final List<FaultStep> plan : PLANS)
        {
            final int lost = plan.stream().filter(step -> begins(step, BLANK_DISK))
                .mapToInt(step -> step.nodes().size()).sum();
            assertTrue(lost <= 1, plan::toString);
        }
    }

    @Test
    void shouldOverlapTwoOrThreeFaultsAndMendThemAll()
    {
        for (final List<FaultStep> plan : PLANS)
        {
            final Set<List<Object>> lasting = new HashSet<>();
            for (final FaultStep step : plan)
            {
                for (final int node : step.nodes())
                {
                    final List<Object> part = List.of(step.fault().part, node);
                    assertTrue(step.isMend() ? lasting.remove(part) : lasting.add(part), plan::toString);
                }
            }
            assertEquals(Set.of(), lasting, plan::toString);
            final long overlapping = plan.stream().takeWhile(step -> !step.isMend()).count();
            assertTrue(overlapping == 2 || overlapping == 3, plan::toString);
        }
    }

    @Test
    void shouldMakeEveryFaultThatIsPossibleAndNoOther()
    {
        final Set<Fault> withoutRights = EnumSet.of(KILL, PAUSE, BLANK_DISK, LOST_PACKETS, KILLED_READERS);
        for (final Set<Fault> possible : List.of(EnumSet.allOf(Fault.class), withoutRights))
        {
            assertEquals(possible,
                plans(possible).stream().flatMap(List::stream).map(FaultStep::fault).collect(Collectors.toSet()));
        }
    }

    @Test
    void shouldOftenLeaveALeaderThatWasCutOffAtASnapshotAloneWithABlankNode()
    {
        assertOften(plan ->
        {
            final FaultStep cut = plan.get(0);
            final FaultStep last = plan.get(plan.size() - 1);
            final boolean isDeaf = cut.fault().part == Part.LINK && cut.fault() != CUT_OUT;
            final boolean isCutAtSnapshot = isDeaf && cut.nodes().equals(LEADER) && cut.isAtSnapshot();
            final boolean isThirdAwayLongest = last.fault().effect != Effect.NONE && last.fault() != BLANK_DISK &&
                !last.nodes().contains(0);
            return isCutAtSnapshot && isThirdAwayLongest && plan.stream().anyMatch(
                step -> begins(step, BLANK_DISK) && !step.nodes().equals(LEADER) && !step.nodes().equals(last.nodes()));
        });
    }

    @Test
    void shouldOftenKillTheLeaderWhileAllDisksAreSlow()
    {
        assertOften(plan -> begins(plan.get(0), SLOW_DISKS) && plan.get(1).fault().effect == Effect.DEAD &&
            plan.get(1).nodes().equals(LEADER));
    }

    @Test
    void shouldOftenKeepAllDisksSlowThroughASnapshot()
    {
        assertOften(plan -> begins(plan.get(0), SLOW_DISKS) &&
            plan.get(0).holdMs() > Combination.SNAPSHOT_INTERVAL.toMillis());
    }

    @Test
    void shouldOftenStallTheDiskOfTheLeaderAlone()
    {
        assertOften(plan -> begins(plan.get(0), STALLED_DISK) && plan.get(0).nodes().equals(LEADER));
    }

    @Test
    void shouldOftenBootTwoMachinesAloneBeforeReadersThatHaveJustStarted()
    {
        assertOften(plan -> plan.stream().anyMatch(step -> begins(step, KILLED_READERS)) &&
            plan.stream().filter(step -> step.fault() == POWER_CUT && step.holdMs() >= 15_000).count() == 2);
    }

    @Test
    void shouldDemandAnswersUnlessTwoNodesAreUnable()
    {
        final Damage damage = new Damage();
        damage.add(new FaultStep(false, SLOW_DISKS, List.of(0, 1, 2), false, 0));
        damage.add(new FaultStep(false, BLANK_DISK, List.of(1), false, 0));
        damage.add(new FaultStep(true, BLANK_DISK, List.of(1), false, 0));
        assertTrue(damage.leavesMajority());
        damage.add(new FaultStep(false, POWER_CUT, LEADER, false, 0));
        assertFalse(damage.leavesMajority(), "the blank node may not have caught up");
        assertFalse(damage.explainsEpoch());
        damage.doubt(0);
        assertTrue(damage.explainsEpoch());
    }

    private static boolean begins(final FaultStep step, final Fault fault)
    {
        return !step.isMend() && step.fault() == fault;
    }

    // A run of half an hour has about 30 plans.
    private static void assertOften(final Predicate<List<FaultStep>> isStory)
    {
        final long count = PLANS.stream().filter(isStory).count();
        assertTrue(count >= SEEDS / 20, "expected one plan in 20, actual " + count + " of " + SEEDS);
    }
}
