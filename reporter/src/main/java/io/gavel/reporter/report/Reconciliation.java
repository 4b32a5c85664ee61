package io.gavel.reporter.report;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Funds;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds the ledger's balances against the engine's, or against a broker's file. Each row is a break. */
public final class Reconciliation implements Report
{
    /** As people write it. */
    public static final String LABEL = "reconcile";

    /** What the {@link Query} may have where it compares with the engine. */
    public static final List<String> ENGINE_NAMES = List.of("participant", "account", "asset");

    private static final List<String> COLUMNS = List.of("account", "asset", "balance");
    private static final int ROWS_MAX = 5_000_000;

    // By shard id; empty for a file.
    private final List<VenueSnapshot> snapshots;
    private final boolean hasShards;
    private final Path file;
    // What the other side says, until it is compared.
    private final Map<Balance, Claim> claims = new TreeMap<>();
    // The engine's balances join the claims when the comparison reaches their account.
    private final DiskSort ofEngine = new DiskSort();
    private long balances;
    private long breaks;

    /** The line is 0 where it is of no file. */
    private record Claim(BigDecimal amount, long line)
    {
    }

    private Reconciliation(final List<VenueSnapshot> snapshots, final Path file)
    {
        this.snapshots = List.copyOf(snapshots);
        hasShards = !snapshots.isEmpty() && !shardMembers(snapshots.get(0)).isEmpty();
        this.file = file;
    }

    /** Compares at the event of a snapshot that has the accounts. The ledger must have reached that. */
    public static Reconciliation withEngine(final VenueSnapshot snapshot)
    {
        return withEngines(List.of(snapshot));
    }

    /** The same with a snapshot of each shard, by id. It also compares the totals of the funds between them. */
    public static Reconciliation withEngines(final List<VenueSnapshot> snapshots)
    {
        return new Reconciliation(snapshots, null);
    }

    /** The members of each shard that a snapshot knows, by id. Those of shard 0 are an empty text. */
    public static List<String> shardMembers(final VenueSnapshot snapshot)
    {
        final List<String> members = new ArrayList<>();
        new TypedEvents().on(new SnapshotShardDecoder(), shard -> members.add(shard.members())).onSnapshot(snapshot);
        return members;
    }

    /**
     * Compares a CSV file of account, asset and balance. Without a participant or an account in the query, it is about
     * the participants whose accounts the file names. A balance that the file lacks is a break too.
     */
    public static Reconciliation withFile(final Path file)
    {
        return new Reconciliation(List.of(), file);
    }

    /** What its {@link Query} may have. */
    public List<String> names()
    {
        return null == file ? ENGINE_NAMES : List.of("day", "at", "participant", "account", "asset");
    }

    /** Whether each ledger has come as far as is needed. */
    public boolean isReady(final LedgerView ledger)
    {
        final List<LedgerReader> parts = ledger.parts();
        return parts.size() >= snapshots.size() && IntStream.range(0, snapshots.size()).allMatch(id ->
        {
            final Checkpoint reached = parts.get(id).reached();
            final Checkpoint place = snapshots.get(id).place();
            return reached.epoch() >= place.epoch() && reached.eventSeq() >= place.eventSeq();
        });
    }

    /**
     * Whether the ledgers have a send for all that the snapshots have received. A send may be newer than its own
     * shard's
     * snapshot, so a ledger that {@link #isReady} can lack it for a moment. One that stays away is a break.
     */
    public boolean hasAllSends(final LedgerView ledger)
    {
        return snapshots.size() < 2 || new FundsComparison(snapshots, ledger.parts()).unsent().isEmpty();
    }

    public long breaks()
    {
        return breaks;
    }

    @Override
    public List<String> columns()
    {
        final List<String> columns = List.of(">account", "participant", "asset", ">ours", ">theirs", ">difference");
        return hasShards ? ShardRows.columns(Stream.concat(columns.stream(), Stream.of("what")).toList()) :
            Stream.concat(columns.stream(), Stream.of(">line")).toList();
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        final List<Selection> parts = selection.parts();
        if (null != file)
        {
            readFile(selection, rows);
            compare(selection, new TreeMap<>(), rows);
        }
        else if (parts.size() != snapshots.size())
        {
            throw ReportException.missing("the ledgers are of " + parts.size() + " shards, and the snapshots of " +
                snapshots.size() + ": take new snapshots");
        }
        for (int id = 0; id < snapshots.size(); id++)
        {
            final Selection part = parts.get(id);
            final Rows ofPart = hasShards ? new ShardRows(rows, part.ledger().shard().id()) : rows;
            try (ofEngine)
            {
                compare(part, readEngine(part, snapshots.get(id), ofPart), ofPart);
            }
        }
        final String totals = hasShards ? compareFunds(selection, rows) + " totals of funds, " : "";
        rows.note("reconciled: " + balances + " balances, " + totals + breaks + " breaks");
    }

    /** Gives how many totals there are. */
    private long compareFunds(final Selection selection, final Rows rows)
    {
        final FundsComparison funds = new FundsComparison(snapshots, selection.view().parts());
        final IntPredicate assets = selection.assets();
        final Predicate<Funds> isMeant = key -> assets.test(key.assetId()) && isMeant(selection, key.accountId());
        Stream.concat(funds.unlike().stream(), funds.unsent().stream()).filter(each -> isMeant.test(each.key()))
            .forEach(each ->
        {
            final Asset asset = selection.catalog().asset(each.key().assetId());
            breaks++;
            rows.add(each.key().accountId(), selection.owner(each.key().accountId()), asset.symbol(),
                asset.toDecimal(each.oursMinor()), asset.toDecimal(each.theirsMinor()),
                asset.toDecimal(each.theirsMinor() - each.oursMinor()), each.what(), each.shardId());
        });
        funds.inTransit(isMeant).forEach((assetId, minor) ->
        {
            final Asset asset = selection.catalog().asset(assetId);
            rows.note("In transit between shards: " + asset.toDecimal(minor)
                .toPlainString() + " " + asset.symbol() + ".");
        });
        return funds.count(isMeant);
    }

    // An account that the ledger lacks is nobody's, and always a break.
    private static boolean isMeant(final Selection selection, final long accountId)
    {
        return selection.includes(accountId) || selection.view().participantId(accountId) < 0;
    }

    private void compare(final Selection selection, final NavigableMap<Balance, Long> later, final Rows rows)
    {
        final IntPredicate assets = selection.assets();
        final Set<Integer> owners = claims.keySet().stream()
            .map(balance -> selection.view().participantId(balance.accountId())).collect(Collectors.toSet());
        final boolean isOfAllMeant = null == file || selection.query().text("participant").isPresent() ||
            selection.query().text("account").isPresent();
        final DiskSort.Cursor<Map.Entry<Balance, Long>> theirs = ofEngine.sorted(row ->
            Map.entry(new Balance(row.getLong(1) >> Integer.SIZE, (int)row.getLong(1)), row.getLong(2)));
        final Consumer<Map.Entry<Balance, Long>> addClaim = each -> claims.put(each.getKey(),
            new Claim(selection.catalog().asset(each.getKey().assetId()).toDecimal(each.getValue()), 0));
        Holders.balances(selection, later, (balance, minor) ->
        {
            theirs.takeWhile(each -> each.getKey().accountId() <= balance.accountId(), addClaim);
            if (assets.test(balance.assetId()) &&
                (isOfAllMeant || owners.contains(selection.view().participantId(balance.accountId()))))
            {
                compare(selection, balance, minor, claims.remove(balance), rows);
            }
        });
        theirs.takeWhile(each -> true, addClaim);
        claims.forEach((balance, claim) -> compare(selection, balance, 0, claim, rows));
        claims.clear();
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
                null == claim ? null : claim.amount, difference,
                hasShards ? "balance" : null == claim || 0 == claim.line ? null : claim.line);
        }
    }

    private NavigableMap<Balance,
        Long> readEngine(final Selection selection, final VenueSnapshot snapshot, final Rows rows)
    {
        final long venueId = selection.ledger().reached().venueId();
        if (0 != venueId && 0 != snapshot.place().venueId() && venueId != snapshot.place().venueId())
        {
            throw ReportException.missing("the ledger is that of another venue");
        }
        final IntPredicate assets = selection.assets();
        new TypedEvents().on(new SnapshotBalancesDecoder(), record -> record.rows().forEach(row ->
        {
            if (0 != row.balanceMinor() && assets.test(row.assetId()) && isMeant(selection, row.accountId()))
            {
                ofEngine.add((long)row.accountId() << Integer.SIZE | row.assetId(), row.balanceMinor());
            }
        })).onSnapshot(snapshot);
        final NavigableMap<Balance, Long> later = new TreeMap<>();
        selection.ledger().entriesBehind(snapshot.place().eventSeq(), entry -> Holders.add(entry, later));
        rows.note("Theirs are the engine's balances at event " + snapshot.place().eventSeq() + ".");
        return later;
    }

    private void readFile(final Selection selection, final Rows rows)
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
            throw row.wrong("account", selection.view().participantId(accountId) < 0 ?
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
