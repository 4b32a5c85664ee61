package io.gavel.reporter.report;

import io.gavel.bank.BankStatement;
import io.gavel.bank.PaymentLine;
import io.gavel.bank.StatementSums;
import io.gavel.reporter.ledger.Catalog;
import io.gavel.reporter.ledger.PaymentHistory;
import io.gavel.reporter.ledger.PaymentState;
import io.gavel.reporter.report.CustodyDifferences.What;
import io.gavel.reporter.report.CustodyMatches.Match;
import io.gavel.text.TextException;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Holds a bank's or a custodian's file against the venue's payments and totals, as they stood at the end of some days.
 * Each row is a difference. Ours is the venue's, and theirs the file's.
 */
public final class Custody implements Report
{
    /** As people write it. */
    public static final String LABEL = "custody";

    // A payment with its line and their indexes takes less than 2 KiB of the heap.
    static final int ROWS_MAX = (int)Math.max(500_000, Runtime.getRuntime().maxMemory() / 2_048);

    private static final List<String> NAMES =
        List.of("day", "from", "to", "year", "asset", "custodian", "ignoreColumns");

    private final Path path;
    private final Set<Integer> assetIds = new TreeSet<>();
    private final Set<String> otherAssets = new TreeSet<>();
    private final Set<String> otherCustodians = new TreeSet<>();
    // By asset id: what the compared payments have brought in, less what they have paid out.
    private final Map<Integer, Long> ourSums = new HashMap<>();
    private final Map<Integer, BigDecimal> theirSums = new HashMap<>();
    // The same for the other custodians' payments of all days.
    private final Map<Integer, Long> elsewhere = new HashMap<>();
    private Selection selection;
    private Catalog newest;
    // Null for all.
    private Asset onlyAsset;
    private Rows rows;
    private CustodyMatches matches;
    private CustodyDifferences differences;

    /** Reads nothing yet. */
    public Custody(final Path path)
    {
        this.path = path;
    }

    /** Refuses a name that it does not take. Without a day it means all, so that no payment is left out unasked. */
    public static Query checked(final Query query)
    {
        query.checkNames(LABEL, NAMES);
        final Map<String, String> values = new HashMap<>(query.values());
        if (!hasFirstDay(query))
        {
            values.putIfAbsent("to", "today");
        }
        return new Query(values, query.traderId());
    }

    static boolean hasFirstDay(final Query query)
    {
        return Stream.of("day", "from", "year").anyMatch(query.values()::containsKey);
    }

    public long differences()
    {
        return null == differences ? 0 : differences.count();
    }

    @Override
    public List<String> columns()
    {
        return List.of("what", "asset", "kind", "reference", ">payment_id", ">account", ">ours", ">theirs",
            "our_status", "their_status", ">line", "detail");
    }

    @Override
    public void write(final Selection selected, final Rows sink)
    {
        selection = selected;
        rows = sink;
        newest = selection.view().catalog(Integer.MAX_VALUE);
        onlyAsset = selection.asset("asset").orElse(null);
        matches = new CustodyMatches(newest);
        differences = new CustodyDifferences(selection, rows);
        final BankStatement file = readFile();
        readVenue(file);
        matches.assign(file.payments());
        final long compared = comparePayments();
        file.otherRows().forEach(this::compareAsset);
        final CustodyTotals totals = new CustodyTotals(selection);
        assetIds.forEach(assetId -> compareTotals(asset(assetId), file, totals));

        final List<String> columns = new ArrayList<>(hasFirstDay(selection.query()) ? List.of() : file.dateColumns());
        columns.addAll(file.otherColumns());
        note("Columns not compared", columns);
        file.noteOfOtherRows().ifPresent(rows::note);
        note("Assets with payments that were not compared", otherAssets);
        note("Custodians with payments that were not compared", otherCustodians);
        rows.note("compared: " + compared + " payments, " + differences() +
            (1 == differences() ? " difference" : " differences"));
    }

    private void note(final String label, final Collection<String> names)
    {
        if (!names.isEmpty())
        {
            rows.note(label + ": " + CustodyDifferences.shown(String.join(", ", names)) + ".");
        }
    }

    private BankStatement readFile()
    {
        try
        {
            final BankStatement file = BankStatement.read(path, new BankStatement.Options(
                null == onlyAsset ? null : onlyAsset.symbol(),
                symbol -> null == onlyAsset ? null != asset(symbol) : matches.hasMeant(symbol, onlyAsset.assetId(), 0),
                selection.query().text("ignoreColumns").orElse(""), ROWS_MAX));
            for (final BankStatement.OtherRow row : file.otherRows())
            {
                if (null == onlyAsset || !row.isOfCurrency() && null == asset(row.symbol()))
                {
                    throw new TextException(path.toString(), row.number(), "asset is \"" + row.symbol() +
                        "\", expected one of the venue's" + (row.isOfCurrency() ? ": --asset leaves it out" : ""));
                }
            }
            if (null == onlyAsset && file.sums().isEmpty())
            {
                throw ReportException.wrong(path + " has no row below its header: if nothing has moved, give --asset");
            }
            return file;
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /** What a symbol meant at the end of the days, or else later; null for nothing. */
    private Asset asset(final String symbol)
    {
        return Stream.of(symbol, symbol.toUpperCase(Locale.ROOT))
            .flatMap(spelt -> selection.catalog().asset(spelt).or(() -> newest.asset(spelt)).stream())
            .findFirst().orElse(null);
    }

    private Asset asset(final int assetId)
    {
        return Objects.requireNonNullElse(selection.catalog().asset(assetId), newest.asset(assetId));
    }

    /** Empty for all. */
    private List<Integer> custodianIds()
    {
        final Query query = selection.query();
        return query.text("custodian").stream().flatMap(names -> Stream.of(names.split(",", -1)))
            .map(name -> newest.participant(name.strip())
            .orElseThrow(() -> query.wrong("custodian", "participants' names, with commas between")).id()).toList();
    }

    /** Keeps the payments that the file names, or should name. */
    private void readVenue(final BankStatement file)
    {
        // A symbol that was reused stands for each asset that has had it.
        newest.assets().stream().map(Asset::assetId).filter(id -> null != onlyAsset ? id == onlyAsset.assetId() :
            file.sums().keySet().stream().anyMatch(symbol -> matches.hasMeant(symbol, id, 0))).forEach(assetIds::add);
        final Set<Long> ids = new HashSet<>();
        final Set<String> references = new HashSet<>();
        file.payments().forEach(line -> ids.add(line.names().paymentId()));
        file.payments().forEach(line -> references.add(line.names().reference()));
        file.otherRows().forEach(row -> references.add(row.reference()));
        references.remove("");
        final List<Integer> custodianIds = custodianIds();
        selection.view().parts().get(0).payments(selection.view().rangeOf(0, selection.range()), payment ->
        {
            final PaymentState state = payment.state();
            final boolean isOfAssets = assetIds.contains(state.assetId());
            final boolean isNamed = ids.contains(state.paymentId()) || references.contains(state.reference());
            if (!custodianIds.isEmpty() && payment.custodianId() >= 0 && !custodianIds.contains(payment.custodianId()))
            {
                leaveToOtherCustodian(payment);
                return;
            }
            if (isNamed || isOfAssets && payment.hasMovedInDays())
            {
                matches.add(payment, asset(state.assetId()));
            }
            if (!isOfAssets && payment.hasMovedInDays())
            {
                otherAssets.add(asset(state.assetId()).symbol());
            }
        });
    }

    private void leaveToOtherCustodian(final PaymentHistory payment)
    {
        elsewhere.merge(payment.state().assetId(), payment.netMinor(), Long::sum);
        if (assetIds.contains(payment.state().assetId()) && payment.hasMovedInDays())
        {
            otherCustodians.add(selection.participant(payment.custodianId()));
        }
    }

    // Under a reused symbol, a line may have found a payment of an asset that was not asked for.
    private boolean isCompared(final Match match)
    {
        return assetIds.contains(match.asset().assetId()) || !match.lines().isEmpty();
    }

    /** Gives their number. */
    private long comparePayments()
    {
        final List<Match> compared = matches.all().stream().filter(this::isCompared).toList();
        for (final Match match : compared)
        {
            ourSums.merge(match.asset().assetId(), match.history().netInDaysMinor(), Long::sum);
            theirSums.merge(match.asset().assetId(), differences.compare(match), BigDecimal::add);
        }
        for (final List<PaymentLine> lines : matches.unknown())
        {
            final Asset asset = asset(lines.get(0).symbol());
            theirSums.merge(asset.assetId(), differences.addUnknown(asset, lines), BigDecimal::add);
        }
        return compared.size() + matches.unknown().size();
    }

    /** A row of another asset is a difference where it names a compared payment, and none of its own asset. */
    private void compareAsset(final BankStatement.OtherRow row)
    {
        final long paymentId = row.paymentId().matches("\\d{1,18}") ? Long.parseLong(row.paymentId()) : 0;
        final List<Match> named = matches.named(paymentId, row.reference());
        if (named.stream().noneMatch(match -> matches.isIn(match, row.symbol())))
        {
            named.stream().filter(this::isCompared).findFirst()
                .ifPresent(match -> differences.addOtherAsset(match, row));
        }
    }

    private void compareTotals(final Asset asset, final BankStatement file, final CustodyTotals totals)
    {
        final int id = asset.assetId();
        final List<StatementSums> sums = file.sums().entrySet().stream()
            .filter(each -> asset(each.getKey()).assetId() == id).map(Map.Entry::getValue).toList();
        compareByHand(asset, sums, totals);
        final long elsewhereMinor = elsewhere.getOrDefault(id, 0L);
        final long dueMinor = totals.dueMinor(id) - elsewhereMinor;
        sums.forEach(each -> differences.compareSum(What.OTHER_BALANCE, asset, dueMinor, each.closing()));
        rows.note("%s: deposits less withdrawals are %s here, and %s in the file. Booked by hand in these days: %s."
            .formatted(asset.symbol(), text(asset, ourSums.getOrDefault(id, 0L)), text(asset, theirSums.get(id)),
            text(asset, totals.byHandInDaysMinor(id))));
        rows.note("%s: the custodian should hold %s, balances of %s less debts of %s%s. Booked by hand so far: %s.%s"
            .formatted(asset.symbol(), text(asset, dueMinor), text(asset, totals.balancesMinor(id)),
            text(asset, totals.debtsMinor(id)),
            0 == elsewhereMinor ? "" : " and " + text(asset, elsewhereMinor) + " at other custodians",
            text(asset, totals.byHandMinor(id)),
            null != sum(sums, StatementSums::closing) ? "" : " The file has no balance."));
    }

    // The bank takes its charges out of the traders' money, until an operator books them on the fee account.
    private void compareByHand(final Asset asset, final List<StatementSums> sums, final CustodyTotals totals)
    {
        final long byHandMinor = totals.byHandInDaysMinor(asset.assetId());
        final BigDecimal manual = sum(sums, StatementSums::manual);
        final BigDecimal charges = sum(sums, StatementSums::charges);
        if (null != manual)
        {
            differences.compareSum(
                What.OTHER_MANUAL_SUM, asset, byHandMinor, null == charges ? manual : manual.add(charges));
        }
        else if (null != charges && 0 != charges.compareTo(asset.toDecimal(byHandMinor)))
        {
            differences.compareSum(What.OTHER_CHARGES, asset, totals.onFeeAccountMinor(asset.assetId()), charges);
        }
    }

    /** Null where none has it. */
    private static BigDecimal sum(final List<StatementSums> sums, final Function<StatementSums, BigDecimal> part)
    {
        return sums.stream().map(part).filter(Objects::nonNull).reduce(BigDecimal::add).orElse(null);
    }

    private static String text(final Asset asset, final BigDecimal amount)
    {
        return CustodyDifferences.scaled(asset, null == amount ? BigDecimal.ZERO : amount).toPlainString();
    }

    private static String text(final Asset asset, final long minor)
    {
        return asset.toDecimal(minor).toPlainString();
    }
}
