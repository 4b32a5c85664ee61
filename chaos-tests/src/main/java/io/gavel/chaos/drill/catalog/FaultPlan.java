package io.gavel.chaos.drill.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

import static io.gavel.chaos.drill.catalog.Fault.*;

/**
 * Draws one combination for a venue of three nodes: two or three faults that overlap, and the order of their mends. It
 * loses one disk at most.
 *
 * <p>Faults that are drawn evenly would hardly ever meet in the ways that are hardest for a venue. So most plans have
 * one of three themes, which narrow the choice.
 */
final class FaultPlan
{
    /** The nodes. */
    static final List<Integer> ALL = List.of(0, 1, 2);

    private static final int LEADER = 0;
    // Those in which a leader does not hear of its successor.
    private static final List<Fault> ISOLATIONS = List.of(CUT, CUT_FROM_PEERS, CUT_IN, PAUSE);
    private static final List<Fault> ABSENCES = List.of(KILL, POWER_CUT, CUT, LONG_PAUSE);
    private static final List<Fault> DEATHS = List.of(KILL, POWER_CUT);

    private final Random random;
    private final Set<Fault> possible;
    private final Damage damage = new Damage();
    private final List<FaultStep> steps = new ArrayList<>();

    private FaultPlan(final long seed, final Set<Fault> possible)
    {
        random = new Random(seed);
        this.possible = possible;
    }

    /**
     * The steps of a seed. After the last one, all faults are mended.
     *
     * @param possible the faults that can be made. A theme makes do with these.
     */
    static List<FaultStep> draw(final long seed, final Set<Fault> possible)
    {
        final FaultPlan plan = new FaultPlan(seed, possible);
        final int theme = plan.random.nextInt(10);
        if (theme < 2 && possible.contains(POWER_CUT))
        {
            plan.blackout();
            return plan.steps;
        }
        if (theme < 4)
        {
            plan.leaderLeftBehind();
        }
        else if (theme < 6)
        {
            plan.slowDisks();
        }
        plan.fillUpTo(plan.random.nextInt(2, 4));
        plan.mendAll();
        return plan.steps;
    }

    /** The leader is isolated, and the two nodes that went on without it fail: one of them loses its disk. */
    private void leaderLeftBehind()
    {
        final int blank = random.nextInt(1, 3);
        beginOneOf(ISOLATIONS, LEADER, chance(3, 4));
        beginOneOf(List.of(BLANK_DISK), blank, false);
        beginOneOf(ABSENCES, ALL.size() - blank, false);
    }

    private void slowDisks()
    {
        if (chance(1, 3))
        {
            beginOneOf(List.of(STALLED_DISK), LEADER, chance(1, 3));
            return;
        }
        beginOneOf(List.of(SLOW_DISKS), LEADER, chance(1, 3));
        if (chance(2, 3))
        {
            beginOneOf(DEATHS, LEADER, chance(1, 3));
        }
    }

    /** All machines lose power, mostly with those of the readers, which then come back first. */
    private void blackout()
    {
        final boolean strikesReaders = chance(2, 3);
        if (!strikesReaders || chance(1, 3))
        {
            beginOneOf(possible.stream().filter(FaultPlan::fitsBlackout).toList(), anyNode(), false);
        }
        final List<FaultStep> others = List.copyOf(steps);
        add(false, POWER_CUT, ALL, chance(1, 3));
        if (strikesReaders)
        {
            add(false, KILLED_READERS, ALL, false);
            add(true, KILLED_READERS, ALL, false);
        }
        final boolean mendsOthersFirst = random.nextBoolean();
        if (mendsOthersFirst)
        {
            others.forEach(this::mend);
        }
        boot();
        if (!mendsOthersFirst)
        {
            others.forEach(this::mend);
        }
    }

    private static boolean fitsBlackout(final Fault fault)
    {
        return fault.part != POWER_CUT.part && fault != KILLED_READERS;
    }

    /** The machines boot together or in turn. The first may lose power again before the second is there. */
    private void boot()
    {
        if (chance(1, 5))
        {
            add(true, POWER_CUT, ALL, false);
            return;
        }
        final List<Integer> order = new ArrayList<>(ALL);
        Collections.shuffle(order, random);
        if (chance(2, 3))
        {
            final List<Integer> first = List.of(order.get(2));
            bootAlone(first);
            add(false, POWER_CUT, first, false);
        }
        bootAlone(List.of(order.get(0)));
        add(true, POWER_CUT, List.of(order.get(1)), false);
        add(true, POWER_CUT, List.of(order.get(2)), false);
    }

    // For long enough that a reader may give up waiting for the node's events.
    private void bootAlone(final List<Integer> node)
    {
        add(new FaultStep(true, POWER_CUT, node, false, random.nextInt(15_000, 30_000)));
    }

    private void fillUpTo(final int faults)
    {
        while (steps.size() < faults)
        {
            beginOneOf(List.of(Fault.values()), anyNode(), chance(1, 3));
        }
    }

    /** Begins one of those that are possible now, if there is one. */
    private void beginOneOf(final List<Fault> faults, final int node, final boolean isAtSnapshot)
    {
        final List<Fault> choice = faults.stream().filter(fault -> mayBegin(fault, node)).toList();
        if (!choice.isEmpty())
        {
            final Fault fault = choice.get(random.nextInt(choice.size()));
            // Without a majority there are no snapshots to aim at.
            add(false, fault, struck(fault, node), isAtSnapshot && damage.leavesMajority());
        }
    }

    private boolean mayBegin(final Fault fault, final int node)
    {
        final boolean losesSecondDisk = fault == BLANK_DISK && damage.lasts(BLANK_DISK);
        return possible.contains(fault) && !losesSecondDisk && damage.hasRoomFor(fault, struck(fault, node));
    }

    private static List<Integer> struck(final Fault fault, final int node)
    {
        return fault.isOfWholeVenue() ? ALL : List.of(node);
    }

    /** Half of the time the oldest fault is mended first, so that the node which has missed most is back first. */
    private void mendAll()
    {
        final List<FaultStep> begun = new ArrayList<>(steps);
        if (random.nextBoolean())
        {
            Collections.shuffle(begun, random);
        }
        begun.forEach(this::mend);
    }

    private void mend(final FaultStep begun)
    {
        add(true, begun.fault(), begun.nodes(), false);
    }

    private void add(final boolean isMend, final Fault fault, final List<Integer> nodes, final boolean isAtSnapshot)
    {
        add(new FaultStep(isMend, fault, nodes, isAtSnapshot, isMend ? holdAfterMendMs(fault) : holdMs(fault)));
    }

    private void add(final FaultStep step)
    {
        steps.add(step);
        damage.add(step);
    }

    private int holdMs(final Fault fault)
    {
        return switch (fault)
        {
            case LONG_PAUSE -> random.nextInt(11_000, 20_000);
            // At least one snapshot meets the bad disk.
            case SLOW_DISKS, STALLED_DISK, FULL_DISK -> random.nextInt(4_000, 8_000);
            default -> random.nextInt(100, 2_500);
        };
    }

    // A node needs some seconds to start, and to act on what it finds.
    private int holdAfterMendMs(final Fault fault)
    {
        return fault.effect == Effect.DEAD ? random.nextInt(3_000, 15_000) : random.nextInt(100, 2_500);
    }

    /** The leader as often as both others. */
    private int anyNode()
    {
        return random.nextBoolean() ? LEADER : random.nextInt(1, 3);
    }

    private boolean chance(final int times, final int outOf)
    {
        return random.nextInt(outOf) < times;
    }
}
