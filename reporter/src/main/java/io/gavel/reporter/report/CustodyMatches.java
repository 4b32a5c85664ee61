package io.gavel.reporter.report;

import io.gavel.bank.PaymentLine;
import io.gavel.reporter.ledger.Catalog;
import io.gavel.reporter.ledger.PaymentHistory;
import io.gavel.reporter.ledger.PaymentState;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the venue's payment for each line of a custodian's file. */
final class CustodyMatches
{
    private final Catalog catalog;
    private final Map<Long, Match> byId = new LinkedHashMap<>();
    // Withdrawals that were paid together share a reference. So may the deposits of two custodians or two assets.
    private final Map<String, List<Match>> byReference = new HashMap<>();
    private final Map<List<?>, List<Match>> byReferenceAndAmount = new HashMap<>();
    private final Map<List<?>, List<PaymentLine>> unknown = new LinkedHashMap<>();

    /** A payment of the venue's, with its lines. */
    record Match(PaymentHistory history, Asset asset, BigDecimal amount, List<PaymentLine> lines)
    {
        PaymentState ours()
        {
            return history.state();
        }

        private boolean has(final PaymentStatus status)
        {
            return lines.stream().anyMatch(line -> line.status() == status);
        }

        private boolean awaits(final PaymentLine line)
        {
            return history.hasMovedInDays() && !has(line.status());
        }
    }

    /** Takes the newest catalog, as a file may have a symbol from after its days. */
    CustodyMatches(final Catalog catalog)
    {
        this.catalog = catalog;
    }

    void add(final PaymentHistory payment, final Asset asset)
    {
        if (byId.size() >= Custody.ROWS_MAX)
        {
            throw ReportException.wrong(
                "these days have more than " + Custody.ROWS_MAX + " payments: name fewer, or use a larger heap");
        }
        final PaymentState state = payment.state();
        final Match match = new Match(payment, asset, asset.toDecimal(state.amountMinor()), new ArrayList<>(1));
        byId.put(state.paymentId(), match);
        if (!state.reference().isEmpty())
        {
            byReference.computeIfAbsent(state.reference(), key -> new ArrayList<>(1)).add(match);
            byReferenceAndAmount.computeIfAbsent(
                List.of(state.reference(), match.amount.stripTrailingZeros()), key -> new ArrayList<>(1)).add(match);
        }
    }

    /** The payments that the file has, or should have. */
    List<Match> all()
    {
        return byId.values().stream().filter(match -> !match.lines.isEmpty() || match.history.hasMovedInDays())
            .toList();
    }

    /** The lines of each payment that the venue lacks. */
    Collection<List<PaymentLine>> unknown()
    {
        return unknown.values();
    }

    /** The payments of any asset with an id, or for 0 with a reference. */
    List<Match> named(final long paymentId, final String reference)
    {
        return 0 == paymentId ? byReference.getOrDefault(reference, List.of()) :
            Stream.ofNullable(byId.get(paymentId)).toList();
    }

    /** Whether a file may call a payment's asset by a symbol. */
    boolean isIn(final Match match, final String symbol)
    {
        final long beganSeq = match.history.firstEventSeq();
        final boolean wasReportedSo = hasMeant(symbol, match.history.firstAssetId(), beganSeq);
        return hasMeant(symbol, match.asset.assetId(), wasReportedSo ? 0 : beganSeq);
    }

    boolean hasMeant(final String symbol, final int assetId, final long sinceEventSeq)
    {
        final String spelt = catalog.asset(symbol).isPresent() ? symbol : symbol.toUpperCase(Locale.ROOT);
        return catalog.hasMeant(spelt, assetId, sinceEventSeq);
    }

    /** Lines with the least choice go first: those with an id, then those with one payment's amount, then batches. */
    void assign(final List<PaymentLine> lines)
    {
        final List<PaymentLine> rest = new ArrayList<>();
        final List<PaymentLine> sorted = lines.stream().map(this::meant)
            .sorted(Comparator.comparing((PaymentLine line) -> 0 == line.names().paymentId())
            .thenComparing(line -> 0 == line.names().accountId())).toList();
        for (final PaymentLine line : sorted)
        {
            final boolean hasId = 0 != line.names().paymentId();
            best(hasId ? candidates(line) : ofSameAmount(line), line).filter(match -> hasId || match.awaits(line))
                .map(Match::lines).orElse(rest).add(line);
        }
        for (final PaymentLine line : rest)
        {
            if (!assignBatch(line))
            {
                best(candidates(line), line).map(Match::lines).orElseGet(() -> unknownLike(line)).add(line);
            }
        }
    }

    private List<PaymentLine> unknownLike(final PaymentLine line)
    {
        return unknown.computeIfAbsent(List.of(line.symbol(), line.kind(), line.names().reference(),
            line.names().paymentId(), line.amount().stripTrailingZeros()), key -> new ArrayList<>());
    }

    private PaymentLine meant(final PaymentLine line)
    {
        if (line.names().reference().isEmpty() || candidates(line).findAny().isPresent())
        {
            return line;
        }
        return line.asTakenBack().filter(other -> candidates(other).findAny().isPresent()).orElse(line);
    }

    private Stream<Match> candidates(final PaymentLine line)
    {
        return fitting(named(line.names().paymentId(), line.names().reference()), line);
    }

    private Stream<Match> ofSameAmount(final PaymentLine line)
    {
        final List<?> key = List.of(line.names().reference(), line.amount().stripTrailingZeros());
        return fitting(byReferenceAndAmount.getOrDefault(key, List.of()), line);
    }

    private Stream<Match> fitting(final List<Match> some, final PaymentLine line)
    {
        return some.stream().filter(match -> match.ours().kind() == line.kind() && isIn(match, line.symbol()));
    }

    private static Optional<Match> best(final Stream<Match> candidates, final PaymentLine line)
    {
        return candidates.min(Comparator.comparing((Match match) -> 0 != match.amount.compareTo(line.amount()))
            .thenComparing(match -> match.has(line.status()))
            .thenComparing(match -> match.ours().status() == match.history.earlierStatus())
            .thenComparing(match -> match.ours().accountId() != line.names().accountId())
            .thenComparing(match -> match.ours().status() != line.status()));
    }

    /** Shares a line out among withdrawals of its reference, if they add up to it. */
    private boolean assignBatch(final PaymentLine line)
    {
        final List<Match> all = candidates(line).filter(match -> PaymentKind.WITHDRAWAL == line.kind()).toList();
        final List<Match> open = all.stream().filter(match -> match.ours().status() == line.status() &&
            match.history.earlierStatus() != line.status() && !match.has(line.status())).toList();
        // A bank may use one reference for each day's batch.
        final Collection<List<Match>> byDay = open.stream()
            .collect(Collectors.groupingBy(match -> match.history.dayId(), TreeMap::new, Collectors.toList())).values();
        final Optional<List<Match>> batch = Stream.concat(byDay.stream(), Stream.of(open, all)).filter(some ->
            0 == line.amount().compareTo(some.stream().map(Match::amount).reduce(BigDecimal.ZERO, BigDecimal::add)))
            .findFirst();
        batch.ifPresent(some -> some.forEach(match -> match.lines.add(line.part(match.amount))));
        return batch.isPresent();
    }
}
