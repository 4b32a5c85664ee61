package io.gavel.broker.maker;

import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Kind;
import io.gavel.venue.OrderParties.Party;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;

/** What a maker quotes, and within which limits. The fields are also the options of its command. */
public final class MakerSettings
{
    static final long LOTS_MAX = 1_000_000_000;

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument to quote.")
    public String symbol;

    /** Null for the participant's only account. */
    public Long accountId;

    @Option(names = "--target", paramLabel = "LOTS",
        description = "The holding from which inventory counts (default: the holding at the start).")
    public Long targetLots;

    @Option(names = "--max-position", paramLabel = "LOTS",
        description = "The largest inventory, above or below the target (default: ${DEFAULT-VALUE}).")
    public long positionMaxLots = 100;

    @Option(names = "--max-size", paramLabel = "LOTS", description = "The largest order (default: ${DEFAULT-VALUE}).")
    public long sizeMaxLots = 100;

    @Option(names = "--max-loss", paramLabel = "AMOUNT",
        description = "The loss in the quote asset that ends the maker (default: ${DEFAULT-VALUE}).")
    public BigDecimal lossMax = BigDecimal.valueOf(1_000);

    @Option(names = "--max-rate", paramLabel = "COUNT",
        description = "The most orders and replaces in any second (default: ${DEFAULT-VALUE}).")
    public int rateMax = 200;

    @Option(names = "--stale", paramLabel = "DURATION", description = "For how long the feed may be silent, or " +
        "lack an order of the maker. Heartbeats come each second (default: 2s).")
    public Duration stale = Duration.ofSeconds(2);

    @Option(names = "--timer", paramLabel = "DURATION", description = "The dead man's timer, 1s to 1h (default: 3s).")
    public Duration timer = Duration.ofSeconds(3);

    @Option(names = "--audit", paramLabel = "FOLDER",
        description = "Where the audit and its chart are written (default: ${DEFAULT-VALUE}).")
    public Path audit = Path.of(".gavel", "maker");

    @Option(names = "--short-code", paramLabel = "CODE", description = "Mark each order as this algorithm's, " +
        "on the firm's own account: a number from 4 (default: no parties).")
    public Long shortCode;

    // The name that --account gave, until the command has looked it up; else null.
    String trader;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "The account to trade in: its id, or its " +
        "trader's name (default: the trader's only account). The maker cancels all its orders in the instrument " +
        "when it starts and when it ends.")
    private void account(final String text)
    {
        if (text != null && text.matches("[+-]?\\d{1,18}"))
        {
            accountId = Long.valueOf(text);
        }
        else
        {
            trader = text;
        }
    }

    OrderParties parties()
    {
        if (shortCode == null)
        {
            return OrderParties.NONE;
        }
        final Party algorithm = new Party(shortCode, Kind.ALGORITHM);
        return OrderParties.NONE.withCapacity(Capacity.PRINCIPAL).withClient(Party.NONE).withDecisionMaker(algorithm)
            .withExecutor(algorithm).withAlgorithmic(true);
    }

    /** Throws an {@link IllegalArgumentException} for the first value that is wrong. */
    void check()
    {
        if (trader != null)
        {
            throw new IllegalArgumentException("--account " + trader + ": expected an account's id");
        }
        checkRange("--target", targetLots == null ? 0 : targetLots, 0, 1e15);
        checkRange("--short-code", shortCode == null ? 4 : shortCode, 4, Party.CODE_MAX);
        checkRange("--max-position", positionMaxLots, 1, LOTS_MAX);
        checkRange("--max-size", sizeMaxLots, 1, LOTS_MAX);
        checkRange("--max-loss", lossMax.doubleValue(), 1e-12, 1e15);
        checkRange("--max-rate", rateMax, 1, 1_000_000);
        checkRange("--stale in seconds", stale.toMillis() / 1e3, 1e-3, 3_600);
        checkRange("--timer in seconds", timer.toMillis() / 1e3, 1, 3_600);
    }

    static void checkRange(final String name, final double value, final double least, final double most)
    {
        if (!(value >= least && value <= most))
        {
            throw new IllegalArgumentException(
                name + " " + plain(value) + ": expected " + plain(least) + " to " + plain(most));
        }
    }

    private static String plain(final double value)
    {
        return Double.isFinite(value) ?
            BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() : Double.toString(value);
    }
}
