package io.gavel.chaos.simulation;

import io.gavel.cluster.NodeBuild;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.chaos.simulation.SimulationFailure.require;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Shards against one engine. {@code -Dcomparison.seed=N} begins with that seed. */
class ComparisonTest
{
    private static final long FIRST_SEED = Long.getLong("comparison.seed", 1);
    private static final Map<String, String> NOT_SENT = Map.ofEntries(
        Map.entry("NodeNotice", "only a node sends it, about its own disk and heap"),
        Map.entry("SetTwoPersonControl", "each shard has its own proposals: see the sandbox's TwoPersonControlTest"),
        Map.entry("DropProposal", "the same"),
        Map.entry("DefineFixSession", "only the first shard has sessions: see FixOwnersTest"),
        Map.entry("RemoveFixSession", "the same"),
        Map.entry("AdoptFixSession", "the same"),
        Map.entry("SetStrict", "only old logs have it"),
        Map.entry("OpenVenue", "it needs a restore, which is of one shard alone: see ClosedRestoreTest"),
        Map.entry("EndRestoreReview", "the same"),
        Map.entry("ThrottledCommands", "the leader puts it in the place of other commands: see FloodTest"),
        Map.entry("CommandBatch", "the leader makes it of other commands"));
    private static final Map<String, String> NEVER_ACCEPTED = Map.of(
        "ActivateBehaviour", "the venues have the newest behaviour: see ShardUpgradeTest",
        "EndReconciliation", "it needs a restore, which loses more on one engine: see WorldTest",
        "SetCapacity", "it needs a NodeNotice, and each shard has its own capacity");

    private final Set<Long> endedEarly = ConcurrentHashMap.newKeySet();
    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();

    @Test
    void shouldAnswerEveryCommandAsOneEngineDoes() throws InterruptedException
    {
        compare(8);

        assertEquals(NOT_SENT.keySet(), missing(ComparedSchema.commands(), sent));
        assertEquals(Set.of(),
            missing(Stream.of("SetLogon", "SetStaffDemand", "AdmitStaff", "SetFactor", "GrantPass"), accepted));
    }

    @Test
    @Tag("long")
    void shouldAcceptEveryCommandAndTermAsOneEngineDoes() throws InterruptedException
    {
        compare(2_000);

        assertTrue(endedEarly.size() < 100, endedEarly::toString);
        accepted.addAll(NOT_SENT.keySet());
        assertEquals(NEVER_ACCEPTED.keySet(), missing(ComparedSchema.commands(), accepted));
        assertEquals(Set.of(), missing(ComparedSchema.terms(), accepted));
    }

    @ParameterizedTest
    @ValueSource(longs = {14, 63, 196, 231, 653, 715, 907, 1109, 1139, 1176, 1197, 1210, 1290, 1618, 1626, 1720})
    void shouldAgreeWhereTheyOnceDiffered(final long seed)
    {
        assertEquals("", difference(newComparison(seed), ComparedStep.story(seed)));
    }

    @Test
    void shouldAllowNoMoreWorthThanOneEngineAndCountTheSame()
    {
        final int seeds = Integer.getInteger("comparison.seeds", 12);
        int refused = 0;
        int parted = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++)
        {
            final Comparison comparison = newComparison(seed);
            final String difference = difference(comparison, ComparedStep.storyWithWorthLimits(seed));
            assertTrue(difference.isEmpty(),
                "seed " + seed + ": " + difference + "\nafter:\n  " + String.join("\n  ", comparison.lines));
            refused += comparison.refusedForShares;
            parted += comparison.hasEndedEarly ? 1 : 0;
        }
        assertTrue(parted <= seeds / 4, parted + " stories have ended early");
        assertTrue(refused >= 10, "orders must meet the limits, but only " + refused + " did");
    }

    private static Set<String> missing(final Stream<String> all, final Set<String> seen)
    {
        return all.filter((each) -> !seen.contains(each)).collect(Collectors.toCollection(TreeSet::new));
    }

    private void compare(final int seeds) throws InterruptedException
    {
        new SeedRange(FIRST_SEED, (begun) -> begun < seeds, (done, coverage) -> {}, (seed) ->
        {
            final Comparison comparison = newComparison(seed);
            final String difference = difference(comparison, ComparedStep.story(seed));
            require(difference.isEmpty(), () -> "seed " + seed + ": " + tell(seed, shorten(seed, difference)));
            if (comparison.hasEndedEarly)
            {
                endedEarly.add(seed);
            }
            sent.addAll(comparison.sent);
            accepted.addAll(comparison.accepted);

            return new Coverage();
        }).run(Runtime.getRuntime().availableProcessors());
    }

    static Comparison newComparison(final long seed)
    {
        return new Comparison(seed, NodeBuild.newestBehaviour(), Trace.off());
    }

    // Empty for none.
    static String difference(final Comparison comparison, final List<ComparedStep> steps)
    {
        try
        {
            comparison.run(steps);

            return "";
        }
        catch (final SimulationFailure e)
        {
            return e.getMessage();
        }
    }

    // Leaves out each part of the story without which the same kind of difference shows.
    static List<ComparedStep> shorten(final long seed, final String difference)
    {
        final String kind = difference.lines().findFirst().orElseThrow();
        List<ComparedStep> steps = ComparedStep.story(seed);
        for (int length = 64; length > 0; length /= 2)
        {
            for (int end = steps.size(); end > 0; end -= length)
            {
                final List<ComparedStep> fewer = new ArrayList<>(steps);
                fewer.subList(Math.max(0, end - length), end).clear();
                steps = difference(newComparison(seed), fewer).startsWith(kind) ? fewer : steps;
            }
        }

        return steps;
    }

    static String tell(final long seed, final List<ComparedStep> steps)
    {
        final Comparison comparison = newComparison(seed);

        return difference(comparison, steps) + "\nafter:\n  " + String.join("\n  ", comparison.lines);
    }
}
