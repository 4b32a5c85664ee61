package io.gavel.broker.model;

import io.gavel.sandbox.Sandbox;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Holds the broker and the venues' reports against naive models, in random histories. {@code -Dbroker.seeds} sets how
 * many, and {@code -Dbroker.first.seed} the first. A seed fixes what is tried. When the broker hears of it varies.
 */
@Tag("slow")
class HistoriesTest
{
    private static final int FEW_SEEDS = 4;
    private static final int LONG_SEEDS = 12;
    private static final int SEEDS = Integer.getInteger("broker.seeds", FEW_SEEDS);
    private static final int FIRST_SEED = Integer.getInteger("broker.first.seed", 0);
    private static final int STEPS = 60;
    private static final int WITH_GATEWAYS_EVERY = 4;
    private static final Set<String> COMMON_STEPS =
        Set.of("trade", "trade between two venues' actions", "split", "dividend", "rename", "stop",
        "action on a debt", "withdrawal of a debtor", "allowed withdrawal");
    private static final Set<String> RARE_STEPS =
        Set.of("delisting", "bust", "correction", "order into a split", "consent from before a split");

    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void shouldGiveEachCustomerWhatHeIsOwed(@TempDir final Path directory)
    {
        playAll(directory, FIRST_SEED, SEEDS, 1);
    }

    @Test
    void shouldGiveItOnShardsWhileAssetsMove(@TempDir final Path directory)
    {
        playAll(directory, FIRST_SEED, SEEDS, 3);
        assertTrue(SEEDS < FEW_SEEDS || counts.keySet().containsAll(Set.of("move", "move while stopped")),
            counts::toString);
    }

    @Test
    @Tag("long")
    void shouldGiveItInMoreHistories(@TempDir final Path directory)
    {
        playAll(directory, 0, LONG_SEEDS, 1);
    }

    private void playAll(final Path directory, final int firstSeed, final int seeds, final int shards)
    {
        assertAll(IntStream.range(firstSeed, firstSeed + seeds)
            .mapToObj(seed -> () -> play(seed, shards, Files.createDirectory(directory.resolve("seed-" + seed)))));
        assertTrue(seeds < FEW_SEEDS || counts.get("sale of a tax lot") > 0, counts::toString);
        System.out.println(seeds + " histories: " + counts);
        assertTrue(seeds < FEW_SEEDS || counts.keySet().containsAll(COMMON_STEPS), counts::toString);
        assertTrue(seeds < LONG_SEEDS || counts.keySet().containsAll(RARE_STEPS), counts::toString);
    }

    private void play(final int seed, final int shards, final Path directory)
    {
        try (ListingVenue home =
            new ListingVenue("HOME", shards == 1 ? Sandbox.start() : Sandbox.startWithShards(Sandbox.START, 0, shards));
            ListingVenue away = new ListingVenue("AWAY", Sandbox.start());
            ReportsCheck homeReports = ReportsCheck.follow(home.sandbox, directory);
            ReportsCheck awayReports = ReportsCheck.follow(away.sandbox, directory);
            RestartingBroker firm = new RestartingBroker(RestartingBroker.sqlite(directory), List.of(home, away)))
        {
            if (seed % WITH_GATEWAYS_EVERY == 0)
            {
                home.withGateway();
                away.withGateway();
            }
            final History history =
                new History(new Random(new SplittableRandom(seed).nextLong()), firm, List.of(home, away), counts);
            try
            {
                history.play(STEPS);
                counts.merge(
                    "sale of a tax lot", (shards == 1 ? homeReports.verify() : 0) + awayReports.verify(), Integer::sum);
            }
            catch (final AssertionError | RuntimeException e)
            {
                System.out.println("seed " + seed + " fails: " + e + "\n" + String.join("\n", history.log));
                throw new AssertionError("-Dbroker.first.seed=" + seed + " -Dbroker.seeds=1 fails: " + e.getMessage() +
                    (firm.broker == null ? "" : "\n" + firm.incidents()), e);
            }
        }
        IoUtil.delete(directory.toFile(), false);
    }
}
