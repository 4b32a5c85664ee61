package io.gavel.ops.orders;

import io.gavel.client.ExecutionReport;
import io.gavel.ops.action.FeeTexts;
import io.gavel.ops.cli.Rejections;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.Side;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** All that the venue reported of one order, oldest first, and the money that moved. */
public final class OrderLife
{
    private final List<Step> steps = new ArrayList<>();
    private final Map<Long, ExecutionReport> standingTrades = new HashMap<>();
    // By eventSeq, of the reports that have any.
    private final Map<Long, OrderParties> parties = new HashMap<>();
    private final String owner;
    private OrdStatus status = OrdStatus.NULL_VAL;

    /**
     * One report.
     *
     * @param session    whose command caused it; empty where the venue or another order did.
     * @param baseMoved  into the order's account; null where nothing moved.
     * @param quoteMoved the same, fees included.
     */
    public record Step(ExecutionReport report, String session, BigDecimal baseMoved, BigDecimal quoteMoved)
    {
        public Instant time()
        {
            return Instant.EPOCH.plusNanos(report.timeNs());
        }

        /** What happened, for a person. */
        public String sentence()
        {
            final String lastQty = report.lastQty().toPlainString();
            final String fill = lastQty + " at " + report.lastPx().toPlainString();
            final String fee = ", " + FeeTexts.paid(report.fee());
            return switch (report.execType())
            {
                case NEW -> "Accepted: " + terms(report);
                case TRADE -> "Traded " + fill + " (trade " + report.matchId() + ", " + words(report.liquidity()) +
                    fee + "), " + report.leavesQty().toPlainString() + " left";
                case TRADE_CANCEL -> "Trade " + report.matchId() + " busted: " + fill + " taken back";
                case TRADE_CORRECT -> "Trade " + report.matchId() + " corrected to " + fill + fee;
                case REPLACED -> "Replaced as " + report.clOrdId() + ": " + terms(report);
                case TRIGGERED -> "Triggered: " + terms(report);
                case CANCELED -> "Cancelled " + lastQty + ": " + words(report.cancelReason());
                case EXPIRED -> "Expired with " + lastQty + " left: " + words(report.cancelReason());
                case REJECTED -> "Rejected, " + Rejections.sentence(report.rejectReason());
                case CANCEL_REJECTED -> "Not cancelled, " + Rejections.sentence(report.rejectReason());
                case REPLACE_REJECTED -> "Not replaced, " + Rejections.sentence(report.rejectReason());
                default -> "Restated: " + terms(report) + ", " + report.leavesQty().toPlainString() + " left" +
                    (report.cancelReason() == CancelReason.NONE ? "" : ", " + words(report.cancelReason()));
            };
        }

        /** As "+5 AAPL, -1,600.70 USD"; empty where nothing moved. */
        public String moved()
        {
            return baseMoved == null ? "" : amounts(report.instrument(), baseMoved, quoteMoved);
        }
    }

    OrderLife(final String owner)
    {
        this.owner = owner;
    }

    void add(final ExecutionReport report, final OrderParties ofReport, final String session)
    {
        if (!ofReport.isEmpty())
        {
            parties.put(report.eventSeq(), ofReport);
        }
        final ExecType type = report.execType();
        if (report.ordStatus() != OrdStatus.NULL_VAL && (!report.isRejected() || report.orderId() == 0))
        {
            status = report.ordStatus();
        }
        if (type == ExecType.TRADE_CANCEL)
        {
            standingTrades.remove(report.matchId());
            steps.add(new Step(report, session, base(report).negate(), quote(report).negate()));
        }
        else if (type == ExecType.TRADE)
        {
            standingTrades.put(report.matchId(), report);
            steps.add(new Step(report, session, base(report), quote(report)));
        }
        else
        {
            final ExecutionReport old =
                type == ExecType.TRADE_CORRECT ? standingTrades.put(report.matchId(), report) : null;
            steps.add(old == null ? new Step(report, session, null, null) :
                new Step(report, session, base(report).subtract(base(old)), quote(report).subtract(quote(old))));
        }
    }

    private static BigDecimal base(final ExecutionReport trade)
    {
        return trade.side() == Side.BUY ? trade.lastQty() : trade.lastQty().negate();
    }

    private static BigDecimal quote(final ExecutionReport trade)
    {
        final long minor = trade.instrument().notionalMinor(trade.lastPxTicks(), trade.lastQtyLots());
        return trade.instrument().quote().toDecimal((trade.side() == Side.BUY ? -minor : minor) - trade.feeMinor());
    }

    /** At least one. */
    public List<Step> steps()
    {
        return Collections.unmodifiableList(steps);
    }

    /** Those that a step's report has. */
    public OrderParties parties(final Step step)
    {
        return parties.getOrDefault(step.report.eventSeq(), OrderParties.NONE);
    }

    /** What happened, with the parties in the first step and after each replace. */
    public String sentence(final Step step)
    {
        final boolean mayHaveChanged = step == steps.get(0) || step.report.execType() == ExecType.REPLACED;
        return step.sentence() + (mayHaveChanged && !parties(step).isEmpty() ? " (" + parties(step) + ")" : "");
    }

    public ExecutionReport first()
    {
        return steps.get(0).report;
    }

    /** False where the order was placed before the events that were read. */
    public boolean hasBeginning()
    {
        return first().execType() == ExecType.NEW || first().orderId() == 0;
    }

    public String owner()
    {
        return owner;
    }

    /** NULL_VAL where no report that was read tells it. */
    public OrdStatus status()
    {
        return status;
    }

    /** A trade as it stands after corrections; null where it was busted, or is not this order's. */
    public ExecutionReport trade(final long matchId)
    {
        return standingTrades.get(matchId);
    }

    /** What the trades that stand have moved, fees included. */
    public String moved()
    {
        return standingTrades.isEmpty() ? "nothing" : amounts(first().instrument(),
            standingTrades.values().stream().map(OrderLife::base).reduce(BigDecimal.ZERO, BigDecimal::add),
            standingTrades.values().stream().map(OrderLife::quote).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    /** As "buy 100 AAPL at 320.14, limit, DAY". */
    public static String terms(final ExecutionReport report)
    {
        return report.instrument() == null ? "no known instrument" :
            words(report.side()) + " " + report.orderQty().toPlainString() + " " + report.symbol() +
            (report.priceTicks() > 0 ? " at " + report.price().toPlainString() : "") + ", " + words(report.ordType()) +
            (report.stopPriceTicks() > 0 ? " from " + report.stopPrice().toPlainString() : "") + ", " +
            report.timeInForce();
    }

    private static String amounts(final Listing instrument, final BigDecimal base, final BigDecimal quote)
    {
        return amount(base, instrument.base()) + ", " + amount(quote, instrument.quote());
    }

    private static String amount(final BigDecimal amount, final Asset asset)
    {
        return String.format(Locale.ROOT, "%+,." + Math.max(0, amount.scale()) + "f %s", amount, asset.symbol());
    }

    private static String words(final Enum<?> value)
    {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
