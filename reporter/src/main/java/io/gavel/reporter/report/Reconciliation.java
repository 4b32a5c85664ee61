package io.gavel.reporter.report;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Holds the ledger's balances against the engine's, or against a broker's file. Each row is a break. */
public final class Reconciliation implements Report
{
    /** As people write it. */
    public static final String LABEL = "reconcile";

    /** What the {@link Query} may have where it compares with the engine. */
    public static final List<String> ENGINE_NAMES = List.of("participant", "account", "asset");

    private static final List<String> COLUMNS = List.of("account", "asset", "balance");
    private static final int ROWS_MAX = 5_000_000;

    private final VenueSnapshot snapshot;
    private final Path file;
    // What the other side says, until it is compared.
    private final Map<Balance, Claim> claims = new TreeMap<>();
    private long balances;
    private long breaks;

    /** The line is 0 where it is of no file. */
    private record Claim(BigDecimal amount, long line)
    {
    }

    private Reconciliation(final VenueSnapshot snapshot, final Path file)
    {
        this.snapshot = snapshot;
        this.file = file;
    }

    /** Compares at the event of a snapshot that has the accounts. The ledger must have reached that. */
    public static Reconciliation withEngine(final VenueSnapshot snapshot)
    {
        return new Reconciliation(snapshot, null);
    }

    /**
     * Compares a CSV file of account, asset and balance. Without a participant or an account in the query, it is about
     * the participants whose accounts the file names. A balance that the file lacks is a break too.
     */
    public static Reconciliation withFile(final Path file)
    {
        return new Reconciliation(null, file);
    }

    /** What its {@link Query} may have. */
    public List<String> names()
    {
        return null == file ? ENGINE_NAMES : List.of("day", "at", "participant", "account", "asset");
    }

    /** Whether the ledger has come as far as is needed. */
    public boolean isReady(final LedgerReader ledger)
    {
        final Checkpoint reached = ledger.reached();
        return null == snapshot ||
            reached.epoch() >= snapshot.place().epoch() && reached.eventSeq() >= snapshot.place().eventSeq();
    }

    public long breaks()
    {
        return breaks;
    }

    @Override
    public List<String> columns()
    {
        return List.of(">account", "participant", "asset", ">ours", ">theirs", ">difference", ">line");
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        final IntPredicate assets = selection.assets();
        final NavigableMap<Balance, Long> later =
            null == file ? readEngine(selection, rows) : readFile(selection, rows);
        final Set<Integer> owners = claims.keySet().stream()
            .map(balance -> selection.ledger().participantId(balance.accountId())).collect(Collectors.toSet());
        final boolean isOfAllMeant = null == file || selection.query().text("participant").isPresent() ||
            selection.query().text("account").isPresent();
        Holders.balances(selection, later, (balance, minor) ->
        {
            if (assets.test(balance.assetId()) &&
                (isOfAllMeant || owners.contains(selection.ledger().participantId(balance.accountId()))))
            {
                compare(selection, balance, minor, claims.remove(balance), rows);
            }
        });
        claims.forEach((balance, claim) -> compare(selection, balance, 0, claim, rows));
        rows.note("reconciled: " + balances + " balances, " + breaks + " breaks");
    }

    private void compare(
        final Selection selection, final Balance balance, final long minor, final Claim claim, final Rows rows)
    {
        final Asset asset = selection.catalog().asset(balance.assetId());
        final BigDecimal ours = asset.toDecimal(minor);
        final BigDecimal difference = null == claim ? ours.negate() : claim.amount.subtract(ours);
        balances++;
        if (0 != difference.signum())
        {
            breaks++;
            rows.add(balance.accountId(), selection.owner(balance.accountId()), asset.symbol(), ours,
                null == claim ? null : claim.amount, difference, null == claim || 0 == claim.line ? null : claim.line);
        }
    }

    private NavigableMap<Balance, Long> readEngine(final Selection selection, final Rows rows)
    {
        final long venueId = selection.ledger().reached().venueId();
        if (0 != venueId && 0 != snapshot.place().venueId() && venueId != snapshot.place().venueId())
        {
            throw ReportException.missing("the ledger is that of another venue");
        }
        final IntPredicate assets = selection.assets();
        new TypedEvents().on(new SnapshotBalancesDecoder(), record -> record.rows().forEach(row ->
        {
            final boolean isMeant = selection.includes(row.accountId()) ||
                selection.ledger().participantId(row.accountId()) < 0;
            if (0 != row.balanceMinor() && assets.test(row.assetId()) && isMeant)
            {
                claims.put(new Balance(row.accountId(), row.assetId()),
                    new Claim(selection.catalog().asset(row.assetId()).toDecimal(row.balanceMinor()), 0));
            }
        })).onSnapshot(snapshot);
        final NavigableMap<Balance, Long> later = new TreeMap<>();
        selection.ledger().entriesBehind(snapshot.place().eventSeq(), entry -> Holders.add(entry, later));
        rows.note("Theirs are the engine's balances at event " + snapshot.place().eventSeq() + ".");
        return later;
    }

    private NavigableMap<Balance, Long> readFile(final Selection selection, final Rows rows)
    {
        final IntPredicate assets = selection.assets();
        try (Reader text = TextFile.open(file); CsvFile csv = new CsvFile(text, file.toString(), COLUMNS, List.of()))
        {
            long count = 0;
            for (CsvRow row = csv.next(); null != row; row = csv.next())
            {
                if (++count > ROWS_MAX)
                {
                    throw row.problem("more than " + ROWS_MAX + " rows: give one participant's at a time");
                }
                read(selection, row, assets);
            }
            if (0 == count)
            {
                throw ReportException.wrong(file + " has no balance below its header");
            }
            if (!csv.otherColumns().isEmpty())
            {
                rows.note("Not compared: " + String.join(", ", csv.otherColumns()).replaceAll("\\p{Cc}", "?") + ".");
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        return Holders.later(selection);
    }

    private void read(final Selection selection, final CsvRow row, final IntPredicate assets) throws TextException
    {
        final long accountId = row.whole("account");
        final String symbol = TextFile.strip(row.text("asset"));
        final Asset asset = selection.catalog().asset(symbol)
            .or(() -> selection.catalog().asset(symbol.toUpperCase(Locale.ROOT))).orElse(null);
        final BigDecimal amount = row.decimal("balance");
        if (null == asset || null == amount)
        {
            throw null == asset ? row.wrong("asset", "the symbol of one") : row.wrong("balance", "a number");
        }
        if (!selection.includes(accountId))
        {
            throw row.wrong("account", selection.ledger().participantId(accountId) < 0 ?
                "one that the venue has" : "one of those that were asked for");
        }
        final Claim before = !assets.test(asset.assetId()) ? null :
            claims.put(new Balance(accountId, asset.assetId()), new Claim(amount, row.line()));
        if (null != before)
        {
            throw row.problem(
                "the " + asset.symbol() + " of account " + accountId + " is in line " + before.line + " too");
        }
    }
}
