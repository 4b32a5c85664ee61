package io.gavel.reporter.report;

import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.PaymentState;
import io.gavel.reporter.report.CustodyFile.Line;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds a bank's or a custodian's file against the venue's payments and totals, as they stood at the end of some days.
 * Each row is a difference. Ours is the venue's, and theirs the file's.
 */
public final class Custody implements Report
{
    /** As people write it. */
    public static final String LABEL = "custody";

    private static final List<String> NAMES = List.of("day", "from", "to", "year", "asset");

    private final Path path;
    // The venue's payments that the file names or should name, each with its lines.
    private final Map<Long, Match> matches = new LinkedHashMap<>();
    private final Map<Key, List<Match>> byReference = new HashMap<>();
    private final Set<String> otherAssets = new TreeSet<>();
    // By asset id: what the compared payments have brought in, less what they have paid out.
    private final Map<Integer, BigDecimal> ourSums = new HashMap<>();
    private final Map<Integer, BigDecimal> theirSums = new HashMap<>();
    private Selection selection;
    private Rows rows;
    private long differences;

    private enum Difference
    {
        MISSING_AT_VENUE, MISSING_IN_FILE, DOUBLED, OTHER_AMOUNT, OTHER_STATUS, OTHER_ACCOUNT, OTHER_REFERENCE,
        OTHER_MANUAL_SUM, OTHER_BALANCE
    }

    /** Names one deposit. Withdrawals that were paid together may share one. */
    private record Key(int assetId, PaymentKind kind, String reference)
    {
        Key(final Line line)
        {
            this(line.asset().assetId(), line.kind(), line.reference());
        }
    }

    /** It is expected where it has moved money in the days. */
    private record Match(PaymentState ours, BigDecimal amount, boolean isExpected, List<Line> lines)
    {
        boolean isEarlier()
        {
            return ours.hasMovedMoney() && !isExpected;
        }
    }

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
        if (Stream.of("day", "from", "year").noneMatch(values::containsKey))
        {
            values.putIfAbsent("to", "today");
        }
        return new Query(values, query.traderId());
    }

    public long differences()
    {
        return differences;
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
        final CustodyFile file = new CustodyFile(path, selection);
        readVenue(file);
        final List<List<Line>> unknown = assign(file.payments);
        matches.values().forEach(this::compare);
        unknown.forEach(lines -> add(Difference.MISSING_AT_VENUE, null, newest(lines, null), null));
        final CustodyTotals totals = new CustodyTotals(selection);
        file.assetIds.forEach(assetId -> compareTotals(selection.catalog().asset(assetId), file, totals));
        final long earlier = matches.values().stream().filter(Match::isEarlier).count();
        if (earlier > 0)
        {
            rows.note(earlier + " of the file's payments were booked here before these days. See that no earlier " +
                "file has them too.");
        }
        if (!file.otherColumns.isEmpty())
        {
            rows.note("Columns not compared: " + shown(String.join(", ", file.otherColumns)) + ".");
        }
        if (!otherAssets.isEmpty())
        {
            rows.note("Assets with payments that were not compared: " + String.join(", ", otherAssets) + ".");
        }
        rows.note("compared: " + (matches.size() + unknown.size()) + " payments, " + differences +
            (1 == differences ? " difference" : " differences"));
    }

    private void readVenue(final CustodyFile file)
    {
        final Set<Long> namedIds = new HashSet<>();
        final Set<String> namedReferences = new HashSet<>();
        file.payments.forEach(line -> namedIds.add(line.paymentId()));
        file.payments.forEach(line -> namedReferences.add(line.reference()));
        namedReferences.remove("");
        final LedgerReader.Range days = selection.view().rangeOf(0, selection.range());
        selection.view().parts().get(0).payments(days.endDayId(), (payment, dayId) ->
        {
            final Asset asset = selection.catalog().asset(payment.assetId());
            final boolean isExpected = payment.hasMovedMoney() && dayId >= days.firstDayId();
            final boolean isNamed =
                namedIds.contains(payment.paymentId()) || namedReferences.contains(payment.reference());
            if (file.assetIds.contains(payment.assetId()) && (isExpected || isNamed))
            {
                keep(new Match(payment, asset.toDecimal(payment.amountMinor()), isExpected, new ArrayList<>(1)));
            }
            else if (isExpected)
            {
                otherAssets.add(asset.symbol());
            }
        });
    }

    private void keep(final Match match)
    {
        if (matches.size() >= CustodyFile.ROWS_MAX)
        {
            throw ReportException.wrong("these days have more than " + CustodyFile.ROWS_MAX + " payments: name fewer");
        }
        final PaymentState ours = match.ours;
        matches.put(ours.paymentId(), match);
        byReference.computeIfAbsent(new Key(ours.assetId(), ours.kind(), ours.reference()), key -> new ArrayList<>(1))
            .add(match);
    }

    /** Gives each line to its payment. Gives back the lines of each payment that the venue lacks. */
    private List<List<Line>> assign(final List<Line> lines)
    {
        final Map<List<?>, List<Line>> unknown = new LinkedHashMap<>();
        // Lines with an id go first, as they have no choice among the payments of one reference.
        lines.stream().sorted(Comparator.comparing(line -> 0 == line.paymentId())).map(this::meant).forEach(line ->
        {
            final Match match = find(line);
            final List<Line> own = null != match ? match.lines : unknown.computeIfAbsent(
                List.of(new Key(line), line.paymentId(), line.amount().stripTrailingZeros()), key -> new ArrayList<>());
            own.add(line);
        });
        matches.values().removeIf(match -> match.lines.isEmpty() && !match.isExpected);
        return List.copyOf(unknown.values());
    }

    // A bank's statement has a reversal as a debit with the deposit's reference.
    private Line meant(final Line line)
    {
        return line.isBareDebit() && !byReference.containsKey(new Key(line)) &&
            byReference.containsKey(new Key(line.asReversal())) ? line.asReversal() : line;
    }

    /** Null where the venue has none such. */
    private Match find(final Line line)
    {
        if (0 != line.paymentId())
        {
            final Match match = matches.get(line.paymentId());
            return null != match && match.ours.kind() == line.kind() && match.ours.assetId() == line.asset().assetId() ?
                match : null;
        }
        return byReference.getOrDefault(new Key(line), List.of()).stream()
            .min(Comparator.comparing((Match match) -> 0 != match.amount.compareTo(line.amount()))
            .thenComparing(match -> !match.lines.isEmpty())
            .thenComparing(match -> match.ours.accountId() != line.accountId())).orElse(null);
    }

    private void compare(final Match match)
    {
        final PaymentState ours = match.ours;
        count(ourSums, ours.assetId(), ours.status(), match.amount);
        if (match.lines.isEmpty())
        {
            add(Difference.MISSING_IN_FILE, match, null, null);
            return;
        }
        final Line newest = newest(match.lines, match);
        if (newest.status() != ours.status())
        {
            add(Difference.OTHER_STATUS, match, newest, null);
        }
        for (final Line line : match.lines)
        {
            if (0 != match.amount.compareTo(line.amount()))
            {
                add(Difference.OTHER_AMOUNT, match, line, null);
            }
            if (0 != line.accountId() && line.accountId() != ours.accountId())
            {
                add(Difference.OTHER_ACCOUNT, match, line, "the file has account " + line.accountId());
            }
            final boolean haveBothOne = !line.reference().isEmpty() && !ours.reference().isEmpty();
            if (haveBothOne && !line.reference().equals(ours.reference()))
            {
                add(Difference.OTHER_REFERENCE, match, line, "the file has " + shown(line.reference()));
            }
        }
    }

    /**
     * The line of one payment that has come furthest. A file may have a line for each status, but two of the same
     * status are a difference. Counts the payment, and each double, into the file's sum.
     */
    private Line newest(final List<Line> lines, final Match match)
    {
        final Set<PaymentStatus> seen = EnumSet.noneOf(PaymentStatus.class);
        for (final Line line : lines)
        {
            if (!seen.add(line.status()))
            {
                add(Difference.DOUBLED, match, line, "also in line " +
                    lines.stream().filter(first -> first.status() == line.status()).findFirst().orElseThrow().number());
                count(theirSums, line.asset().assetId(), line.status(), line.amount());
            }
        }
        // Money that has left is not hidden by another try that has failed.
        final Line newest = Collections.max(lines,
            Comparator.comparing((Line line) -> PaymentStatus.COMPLETED == line.status()).thenComparing(Line::status));
        count(theirSums, newest.asset().assetId(), newest.status(), newest.amount());
        return newest;
    }

    private static void count(
        final Map<Integer, BigDecimal> sums, final int assetId, final PaymentStatus status, final BigDecimal amount)
    {
        if (PaymentStatus.CREDITED == status || PaymentStatus.COMPLETED == status)
        {
            sums.merge(assetId, PaymentStatus.CREDITED == status ? amount : amount.negate(), BigDecimal::add);
        }
    }

    private void compareTotals(final Asset asset, final CustodyFile file, final CustodyTotals totals)
    {
        final int id = asset.assetId();
        compareTotal(Difference.OTHER_MANUAL_SUM, asset, totals.byHandInDaysMinor(id), file.manual.get(id));
        compareTotal(Difference.OTHER_BALANCE, asset, totals.dueMinor(id), file.balances.get(id));
        rows.note("%s: deposits less withdrawals are %s here, and %s in the file. Booked by hand in these days: %s."
            .formatted(asset.symbol(), text(asset, ourSums.get(id)), text(asset, theirSums.get(id)),
            text(asset, totals.byHandInDaysMinor(id))));
        rows.note("%s: the custodian should hold %s, balances of %s less debts of %s. Booked by hand so far: %s.%s"
            .formatted(asset.symbol(), text(asset, totals.dueMinor(id)), text(asset, totals.balancesMinor(id)),
            text(asset, totals.debtsMinor(id)), text(asset, totals.byHandMinor(id)),
            file.balances.containsKey(id) ? "" : " The file has no balance."));
    }

    /** Theirs is null where the file does not say it. */
    private void compareTotal(final Difference what, final Asset asset, final long oursMinor, final BigDecimal theirs)
    {
        final BigDecimal ours = asset.toDecimal(oursMinor);
        if (null != theirs && 0 != ours.compareTo(theirs))
        {
            differences++;
            rows.add(what, asset.symbol(), null, null, null, null, ours, scaled(asset, theirs), null, null, null,
                "the file has " + text(asset, theirs.subtract(ours).abs()) +
                (theirs.compareTo(ours) > 0 ? " more" : " less"));
        }
    }

    /** One of the match and the line may be null. */
    private void add(final Difference what, final Match match, final Line line, final String detail)
    {
        differences++;
        if (null == match)
        {
            rows.add(what, line.asset().symbol(), line.kind(), shown(line.reference()), given(line.paymentId()),
                given(line.accountId()), null, scaled(line.asset(), line.amount()), null, line.status(), line.number(),
                detail);
            return;
        }
        final PaymentState ours = match.ours;
        final Asset asset = selection.catalog().asset(ours.assetId());
        rows.add(what, asset.symbol(), ours.kind(), shown(ours.reference()), ours.paymentId(), ours.accountId(),
            match.amount, null == line ? null : scaled(asset, line.amount()), ours.status(),
            null == line ? null : line.status(), null == line ? null : line.number(), detail);
    }

    private static Long given(final long id)
    {
        return 0 == id ? null : id;
    }

    private static String shown(final String text)
    {
        return text.isEmpty() ? null : text.replaceAll("\\p{Cc}", "?");
    }

    /** With the asset's decimals, or more where the number needs them. */
    private static BigDecimal scaled(final Asset asset, final BigDecimal amount)
    {
        return amount.setScale(Math.max(asset.decimals(), amount.stripTrailingZeros().scale()));
    }

    private static String text(final Asset asset, final BigDecimal amount)
    {
        return scaled(asset, null == amount ? BigDecimal.ZERO : amount).toPlainString();
    }

    private static String text(final Asset asset, final long minor)
    {
        return asset.toDecimal(minor).toPlainString();
    }
}
