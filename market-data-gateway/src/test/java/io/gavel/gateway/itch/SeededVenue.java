package io.gavel.gateway.itch;

import io.gavel.engine.GoldenScript;
import io.gavel.venue.EventStream;

import java.util.List;
import java.util.SplittableRandom;

/** A real engine with two instruments, and a seeded flow of all kinds of orders, auctions, halts and busts. */
final class SeededVenue
{
    private static final List<String> KINDS = List.of("", "", "", "", "tif=GTC", "display=2", "display=1", "tif=IOC",
        "tif=FOK", "post=REPRICE", "min=2", "stop=100", "stp=DECREMENT_AND_CANCEL", "tif=AT_THE_OPEN",
        "tif=AT_THE_CLOSE", "oco=104", "take-profit=106 stop-loss=94");
    private static final List<String> DAY = List.of("PRE_OPEN", "OPENING_AUCTION", "CONTINUOUS", "CONTINUOUS",
        "CONTINUOUS", "CONTINUOUS", "CLOSING_AUCTION", "POST_CLOSE", "CLOSED");

    final GoldenScript engine;

    private final SplittableRandom random;
    private final int[] phases = { 2, 2, 2 };
    private int orders = 1;

    SeededVenue(final long seed, final EventStream.EventConsumer consumer)
    {
        random = new SplittableRandom(seed);
        engine = new GoldenScript(consumer);
        """
            write nothing
            build 4
            time 1000000000
            term 4
            open 1 0
            1 resume
            1 instrument AAPL USD tick=100 lot=1
            1 instrument VERYLONGSYMBOL USD tick=5 lot=10
            1 participant alice TRADER
            1 account 1
            1 account 1
            1 deposit account=1 USD 900000000000
            1 deposit account=2 AAPL 900000000
            1 deposit account=2 VERYLONGSYMBOL 900000000
            1 collar i=2 static=0 dynamic=300 pause=2s
            open 2 1
            2 resume
            """.lines().forEach(engine::run);
    }

    void step()
    {
        final int instrument = random.nextInt(1, 3);
        final String size = random.nextInt(3, 20) + "@" + random.nextInt(95, 106);
        final int recentOrder = Math.max(1, orders - random.nextInt(30));
        final long recentMatch = Math.max(1, engine.venue().matchId() - random.nextInt(3));
        final String line = switch (random.nextInt(60))
        {
            case 0, 1 -> "1 phase " + DAY.get(++phases[instrument] % DAY.size()) + " i=" + instrument;
            case 2 -> (0 == random.nextInt(3) ? "1 halt i=" : "1 resume-trading i=") + instrument;
            case 3 -> "1 bust " + recentMatch;
            case 4 -> "1 correct " + recentMatch + " 1@100";
            case 5, 6, 7 -> "after 1s";
            case 8, 9, 10, 11, 12, 13 -> "2 cancel id=" + recentOrder;
            case 14, 15, 16, 17, 18, 19, 20 -> "2 replace id=" + recentOrder + " " + size;
            case 21 -> order(instrument, "5@market tif=IOC");
            default -> order(instrument, size + " " + KINDS.get(random.nextInt(KINDS.size())));
        };
        engine.run(line);
    }

    private String order(final int instrument, final String what)
    {
        final String side = random.nextBoolean() ? "buy account=1 " : "sell account=2 ";
        return "2 new " + side + what + " i=" + instrument + " id=" + orders++;
    }
}
