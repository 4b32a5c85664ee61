package io.gavel.reporter.compliance;

import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.Side;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.gavel.reporter.compliance.Thresholds.BPS;
import static io.gavel.reporter.compliance.Thresholds.PERCENT;

/**
 * Finds who marks the close of one instrument: who, in some last stretch of its trading, took most of the volume in
 * the direction in which the price then moved far. Nobody knows the close beforehand, so it keeps the newest trades as
 * sums in slices of time. The closing auction is a slice of its own, and the window ends where that begins.
 */
final class Close
{
    static final int SLICES = 10;
    private static final long NEVER = Long.MAX_VALUE;

    private final Thresholds thresholds;
    // Newest first.
    private final Deque<Slice> slices = new ArrayDeque<>();
    // A copy as of each close, for the participants that are examined after the day's other events.
    private final List<Close> past = new ArrayList<>(0);
    private long sliceCount;
    private long closeNs;
    private long auctionNs = NEVER;
    private long lastTicks;

    /** A stretch of trades, with the price before them. */
    private static final class Slice
    {
        private Map<Conduct, Share> shares = new HashMap<>();
        private long number;
        private long beginNs;
        private long endNs;
        private long beforeTicks;
        private long volumeLots;
    }

    /** What a participant bought less what it sold, as a taker or in an auction. */
    private static final class Share
    {
        private final Finding evidence = new Finding(0);
        private long netLots;
    }

    Close(final Thresholds thresholds)
    {
        this.thresholds = thresholds;
    }

    void onClosingAuction(final long nowNs)
    {
        auctionNs = Math.min(auctionNs, nowNs);
    }

    /** Continuous trading begins, so an auction before it was not the last. */
    void onContinuous()
    {
        auctionNs = NEVER;
    }

    /** A split or a dividend has moved the price, so earlier trades can't be compared with later ones. */
    void onAdjusted(final long priceTicks)
    {
        slices.clear();
        lastTicks = priceTicks;
    }

    /** Each side of each trade. The conduct is null where its participant is not examined. */
    void onTrade(final Conduct conduct, final ExecutionReportDecoder report)
    {
        final Slice slice = slice(report.timeNs(), report.lastPxTicks());
        final boolean isBuy = Side.BUY == report.side();
        lastTicks = report.lastPxTicks();
        slice.volumeLots += isBuy ? report.lastQtyLots() : 0;
        addShare(slice, conduct, report);
    }

    /** That of the newest trade. */
    long sliceNumber()
    {
        return sliceCount;
    }

    /** Names the conduct of a trade that {@link #onTrade} has got without one. */
    void onPastTrade(final Conduct conduct, final ExecutionReportDecoder report, final long sliceNumber)
    {
        past.stream().flatMap(close -> close.slices.stream()).filter(slice -> slice.number == sliceNumber)
            .forEach(slice -> addShare(slice, conduct, report));
    }

    /** Judges those trades. */
    void judgePast()
    {
        past.forEach(Close::judgeShares);
    }

    private static void addShare(final Slice slice, final Conduct conduct, final ExecutionReportDecoder report)
    {
        if (null != conduct && Liquidity.MAKER != report.liquidity())
        {
            final Share share = slice.shares.computeIfAbsent(conduct, absent -> new Share());
            share.netLots += Side.BUY == report.side() ? report.lastQtyLots() : -report.lastQtyLots();
            share.evidence.add(report.orderId());
        }
    }

    private Slice slice(final long nowNs, final long priceTicks)
    {
        final Slice newest = slices.peekFirst();
        if (null == newest || nowNs >= newest.endNs || nowNs > auctionNs && newest.beginNs <= auctionNs)
        {
            forgetBeforeWindow(nowNs);
            final Slice slice = new Slice();
            slice.number = ++sliceCount;
            slice.beginNs = nowNs;
            slice.endNs = nowNs + thresholds.closeNs() / SLICES;
            slice.beforeTicks = 0 == lastTicks ? priceTicks : lastTicks;
            slices.addFirst(slice);
        }
        return slices.peekFirst();
    }

    private void forgetBeforeWindow(final long nowNs)
    {
        final long windowNs = Math.min(nowNs, auctionNs) - thresholds.closeNs();
        while (!slices.isEmpty() && (slices.peekLast().endNs <= windowNs || slices.size() > 2 * SLICES))
        {
            slices.removeLast();
        }
    }

    /** The instrument has closed. */
    void judge(final long nowNs)
    {
        forgetBeforeWindow(nowNs);
        if (!slices.isEmpty())
        {
            final Close copy = new Close(thresholds);
            copy.slices.addAll(slices);
            copy.closeNs = nowNs;
            copy.auctionNs = auctionNs;
            copy.lastTicks = lastTicks;
            copy.judgeShares();
            past.add(copy);
        }
        slices.clear();
        auctionNs = NEVER;
    }

    /** Looks at the last slice, then at the last two, and so on. Then it forgets the shares. */
    private void judgeShares()
    {
        final Map<Conduct, Long> netLots = new HashMap<>();
        final Set<Conduct> found = new HashSet<>();
        long volumeLots = 0;
        for (final Slice slice : slices)
        {
            volumeLots += slice.volumeLots;
            slice.shares.forEach((conduct, share) -> netLots.merge(conduct, share.netLots, Long::sum));
            final long movedTicks = lastTicks - slice.beforeTicks;
            if (Math.abs(movedTicks) * BPS >= slice.beforeTicks * thresholds.closeBps())
            {
                for (final Map.Entry<Conduct, Long> net : netLots.entrySet())
                {
                    final long lots = net.getValue() * Long.signum(movedTicks);
                    if (lots * PERCENT >= volumeLots * thresholds.closePercent() && found.add(net.getKey()))
                    {
                        report(net.getKey(), slice, lots, volumeLots);
                    }
                }
            }
        }
        slices.forEach(slice -> slice.shares = new HashMap<>());
    }

    private void report(final Conduct conduct, final Slice first, final long lots, final long volumeLots)
    {
        final Finding finding = conduct.finding(Finding.Type.MARKING_THE_CLOSE, first.beginNs);
        slices.stream().filter(slice -> slice.beginNs >= first.beginNs && slice.shares.containsKey(conduct))
            .forEach(slice -> finding.addAll(slice.shares.get(conduct).evidence));
        if (1 == ++finding.cases)
        {
            finding.why = "It %s %s of the %s that traded in %s, and the price went from %s to %s.".formatted(
                lastTicks > first.beforeTicks ? "bought" : "sold", conduct.quantity(lots), conduct.quantity(volumeLots),
                first.beginNs > auctionNs ? "the closing auction" :
                    "the last " + (1 + TimeUnit.NANOSECONDS.toSeconds(closeNs - first.beginNs)) + " s before the close",
                conduct.price(first.beforeTicks), conduct.price(lastTicks));
        }
    }
}
