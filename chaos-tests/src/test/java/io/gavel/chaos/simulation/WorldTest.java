package io.gavel.chaos.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.gavel.chaos.simulation.WorldFlow.Ingredient.ACTIONS;
import static io.gavel.chaos.simulation.WorldFlow.Ingredient.RENAMES;
import static io.gavel.chaos.simulation.WorldFlow.Ingredient.RESTORES;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Seeds of {@link WorldFlow}. {@code -Dworld.seed=N} begins with that seed, and prints all that happens in it. */
class WorldTest
{
    private static final Long TRACED_SEED = Long.getLong("world.seed");
    private static final int LONG_SEEDS = Integer.getInteger("world.seeds", 2_000);
    private static final int FAILURES_MAX = 10;
    private static final Set<WorldFlow.Ingredient> EVERYTHING = EnumSet.allOf(WorldFlow.Ingredient.class);

    // In how many seeds each has happened.
    private final Map<World.Sight, Integer> counts = new ConcurrentHashMap<>();

    @Test
    void shouldGiveEachCustomerWhatTheWorldsBooksSay()
    {
        assertSeedsHold(1, 30);
        assertSeedsHold(2, 15);

        assertEquals(List.of(), rarerThan(1));
    }

    @Test
    @Tag("long")
    void shouldHoldForThousandsOfSeedsOnOneShard()
    {
        assertSeedsHold(1, LONG_SEEDS);

        assertEquals(List.of(), rarerThan(LONG_SEEDS / 40), counts::toString);
    }

    @Test
    @Tag("long")
    void shouldHoldForThousandsOfSeedsOnTwoShards()
    {
        assertSeedsHold(2, LONG_SEEDS);

        // Shard 0 gets its customers back from shard 1.
        assertEquals(List.of(World.Sight.CUSTOMER_LOST), rarerThan(LONG_SEEDS / 40), counts::toString);
    }

    @ParameterizedTest
    @CsvSource({"1206", "1220", "1838"})
    void shouldKeepAFormerCustodiansLostDepositOutOfTheSymbolsNewAsset(final long seed)
    {
        assertEquals("", failure(seed, 2, ingredients(seed)));
    }

    @ParameterizedTest
    @CsvSource({"129", "360", "1398"})
    void shouldGiveNoLostActionsIdToAnotherAlthoughAShardBringsItsPredecessorBack(final long seed)
    {
        assertEquals("", failure(seed, 2, ingredients(seed)));
    }

    private void assertSeedsHold(final int shardCount, final int seeds)
    {
        final long first = null == TRACED_SEED ? 1 : TRACED_SEED;

        assertEquals(List.of(), LongStream.range(first, first + seeds).parallel()
            .mapToObj((seed) -> failure(seed, shardCount, ingredients(seed)))
            .filter((each) -> !each.isEmpty()).limit(FAILURES_MAX).toList());
    }

    // Every third seed has more restores and actions, so that they often meet. Every second has late couriers.
    private static List<WorldFlow.Ingredient> ingredients(final long seed)
    {
        final Stream<WorldFlow.Ingredient> more =
            0 == seed % 3 ? Stream.of(RESTORES, RENAMES, RENAMES, ACTIONS) : Stream.empty();

        return Stream.concat(EVERYTHING.stream(), more)
            .filter((each) -> WorldFlow.Ingredient.LATE_COURIERS != each || 1 == seed % 2).toList();
    }

    private List<World.Sight> rarerThan(final int seeds)
    {
        return Stream.of(World.Sight.values()).filter((each) -> counts.getOrDefault(each, 0) < seeds).toList();
    }

    // Empty where the seed holds.
    private String failure(
        final long seed, final int shardCount, final Collection<WorldFlow.Ingredient> ingredients)
    {
        final Trace trace = Objects.equals(TRACED_SEED, seed) ? Trace.on(System.out) : Trace.off();
        final ShardScene scene = new ShardScene(seed, trace, UnaryOperator.identity());
        final Set<World.Sight> sights = EnumSet.noneOf(World.Sight.class);
        final String where = "seed " + seed + " on " + shardCount + " shard(s): ";
        try
        {
            new WorldFlow(new World(new WorldVenue(scene, shardCount), sights), ingredients).run();
        }
        catch (final SimulationFailure e)
        {
            return where + e.getMessage();
        }
        catch (final RuntimeException e)
        {
            throw new AssertionError(where + e, e);
        }
        sights.forEach((each) -> counts.merge(each, 1, Integer::sum));

        return "";
    }
}
