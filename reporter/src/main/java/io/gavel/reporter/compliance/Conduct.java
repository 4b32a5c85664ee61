package io.gavel.reporter.compliance;

import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumMap;
import java.util.Map;

/** What one participant did in one instrument: its findings, and its orders and trades as RTS 9 counts them. */
final class Conduct
{
    // One large order that trades a little is no burden on the venue.
    private static final int JUDGED_ORDERS_MIN = 100;

    final int participantId;
    // Null where a restore has lost the participant.
    final String participant;
    final Listing listing;
    final Map<Finding.Type, Finding> findings = new EnumMap<>(Finding.Type.class);
    final Sizes sizes = new Sizes();
    final Layering.Stack buys = new Layering.Stack();
    final Layering.Stack sells = new Layering.Stack();
    private final Finding orders;
    private long orderLots;
    private long trades;
    private long tradedLots;

    /** The sizes of orders. Their geometric mean is not carried off by a few huge ones. */
    static final class Sizes
    {
        long count;
        double logSum;

        void add(final double logOfLots)
        {
            count++;
            logSum += logOfLots;
        }

        /** The mean of those that are not among some of them; 1 where there are none. */
        long usualLotsWithout(final Sizes own)
        {
            return count == own.count ? 1 : Math.round(Math.exp((logSum - own.logSum) / (count - own.count)));
        }
    }

    Conduct(final int participantId, final String participant, final Listing listing, final long timeNs)
    {
        this.participantId = participantId;
        this.participant = participant;
        this.listing = listing;
        orders = finding(Finding.Type.ORDER_TO_TRADE, timeNs);
    }

    Finding finding(final Finding.Type type, final long timeNs)
    {
        return findings.computeIfAbsent(type, absent -> new Finding(timeNs));
    }

    /** An entry and a cancel are an order each, and a replace is both. What the venue takes out is none. */
    void count(final ExecutionReportDecoder report, final ExecType type, final CancelReason reason)
    {
        switch (type)
        {
            case NEW -> count(report, 1, report.orderQtyLots());
            case REPLACED -> count(report, 2, report.leavesQtyLots());
            case CANCELED -> count(report, isCounted(reason) ? 1 : 0, report.lastQtyLots());
            case TRADE ->
            {
                trades++;
                tradedLots += report.lastQtyLots();
            }
            default ->
            {
            }
        }
    }

    private static boolean isCounted(final CancelReason reason)
    {
        return CancelReason.REQUESTED == reason || CancelReason.MASS_CANCEL == reason ||
            CancelReason.IOC_REMAINDER == reason || CancelReason.FOK_UNFILLABLE == reason;
    }

    private void count(final ExecutionReportDecoder report, final int times, final long lots)
    {
        orders.cases += times;
        orderLots += times * lots;
        orders.add(report.orderId());
    }

    /** Null without trades. */
    BigDecimal countRatio()
    {
        return ratio(orders.cases, trades);
    }

    /** Null without trades. */
    BigDecimal volumeRatio()
    {
        return ratio(orderLots, tradedLots);
    }

    private static BigDecimal ratio(final long ordered, final long traded)
    {
        return 0 == traded ? null :
            BigDecimal.valueOf(ordered - traded).divide(BigDecimal.valueOf(traded), 2, RoundingMode.HALF_UP);
    }

    boolean isAlarm(final Finding.Type type, final Thresholds thresholds)
    {
        return switch (type)
        {
            case SELF_TRADE_ACCOUNT, SELF_TRADE_PARTICIPANT -> findings.get(type).cases >= thresholds.selfTrades();
            case ORDER_TO_TRADE -> null != excess(thresholds);
            default -> true;
        };
    }

    // Who has not traded is judged as if by one trade, and by count only.
    private String excess(final Thresholds thresholds)
    {
        if (ratio(orders.cases, Math.max(1, trades)).doubleValue() > thresholds.countRatio())
        {
            return thresholds.countRatio() + " by count";
        }
        return trades > 0 && orders.cases >= JUDGED_ORDERS_MIN &&
            volumeRatio().doubleValue() > thresholds.volumeRatio() ? thresholds.volumeRatio() + " by volume" : null;
    }

    String whyOfRatios(final Thresholds thresholds)
    {
        final String excess = excess(thresholds);
        return "Orders: " + orders.cases + " for " + quantity(orderLots) + ". Trades: " + trades + " for " +
            quantity(tradedLots) + "." + (null == excess ? "" : " That is beyond the ratio of " + excess + ".");
    }

    String quantity(final long lots)
    {
        return listing.quantity(lots).toPlainString();
    }

    String price(final long ticks)
    {
        return listing.price(ticks).toPlainString();
    }
}
