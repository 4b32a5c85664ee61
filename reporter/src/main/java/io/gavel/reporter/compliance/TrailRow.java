package io.gavel.reporter.compliance;

import io.gavel.client.ExecutionReport;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrderRefusedDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** One row of the {@link OrderTrail}. A cell that is not set stays empty. */
final class TrailRow
{
    static final List<String> COLUMNS = Stream.of(Column.values())
        .map(column -> (column.isNumber ? ">" : "") + column.name().toLowerCase(Locale.ROOT)).toList();

    final Object[] cells = new Object[COLUMNS.size()];
    private final Steps steps;

    enum Column
    {
        TIME(false), SEQ(true), EVENT(false), EXEC_TYPE(false), PARTICIPANT(false), ACCOUNT(true), SYMBOL(false),
        ORDER_ID(true), CL_ORD_ID(false), SIDE(false), TYPE(false), TIME_IN_FORCE(false), PRICE(true),
        STOP_PRICE(true), QUANTITY(true), FILLED(true), OPEN(true), SHOWN(true), PRIORITY(true), BOOK_PRICE(true),
        TRADE_ID(true), LAST_PRICE(true), LAST_QUANTITY(true), LIQUIDITY(false), REASON(false), ORIG_CL_ORD_ID(false),
        ENTERED_BY(false), TERMS(false), LEI(false), CAPACITY(false), CLIENT(false), DECISION_MAKER(false),
        EXECUTOR(false), ALGORITHMIC(false), SHORT_SALE(false), CURRENCY(false);

        private final boolean isNumber;

        Column(final boolean isNumber)
        {
            this.isNumber = isNumber;
        }
    }

    /** An instrument with its tick and lot, which a listing works out anew at each call. */
    record Steps(Listing listing, BigDecimal tick, BigDecimal lot)
    {
    }

    /** Without steps, as where a rejected order names no instrument, it has no prices and quantities. */
    TrailRow(final long timeNs, final long eventSeq, final String event, final Steps steps)
    {
        this.steps = steps;
        set(Column.TIME, Selection.time(timeNs)).set(Column.SEQ, eventSeq).set(Column.EVENT, event)
            .set(Column.SYMBOL, null == steps ? null : steps.listing.symbol())
            .set(Column.CURRENCY, null == steps ? null : steps.listing.quote().symbol());
    }

    TrailRow set(final Column column, final Object value)
    {
        cells[column.ordinal()] = value;
        return this;
    }

    /** 0 is none. */
    TrailRow id(final Column column, final long id)
    {
        return set(column, 0 == id ? null : id);
    }

    /** 0 is none. */
    TrailRow price(final Column column, final long ticks)
    {
        return set(column, price(ticks));
    }

    TrailRow quantity(final Column column, final long lots)
    {
        return set(column, quantity(lots));
    }

    private BigDecimal price(final long ticks)
    {
        return null == steps || 0 == ticks ? null : steps.tick.multiply(BigDecimal.valueOf(ticks));
    }

    private BigDecimal quantity(final long lots)
    {
        return null == steps ? null : steps.lot.multiply(BigDecimal.valueOf(lots));
    }

    /** Which order it is, and how it stands. */
    TrailRow order(final ExecutionReport report)
    {
        id(Column.ACCOUNT, report.accountId()).id(Column.ORDER_ID, report.orderId())
            .set(Column.CL_ORD_ID, report.clOrdId()).set(Column.SIDE, report.side())
            .set(Column.TYPE, report.ordType()).set(Column.TIME_IN_FORCE, report.timeInForce())
            .price(Column.PRICE, report.priceTicks()).price(Column.STOP_PRICE, report.stopPriceTicks());
        // The report of a bust or correction has no quantities of the order.
        return 0 == report.orderQtyLots() ? this : quantity(Column.QUANTITY, report.orderQtyLots())
            .quantity(Column.FILLED, report.cumQtyLots()).quantity(Column.OPEN, report.leavesQtyLots());
    }

    TrailRow parties(final OrderParties parties)
    {
        return parties.isEmpty() ? this : set(Column.CAPACITY, parties.capacity()).set(Column.CLIENT, parties.client())
            .set(Column.DECISION_MAKER, parties.decisionMaker()).set(Column.EXECUTOR, parties.executor())
            .set(Column.ALGORITHMIC, parties.has(OrderParties.Term.ALGORITHMIC) ? parties.isAlgorithmic() : null)
            .set(Column.SHORT_SALE, parties.shortSale());
    }

    /** What happened to it. */
    TrailRow execution(final ExecutionReport report)
    {
        set(Column.EXEC_TYPE, report.execType()).id(Column.TRADE_ID, report.matchId())
            .price(Column.LAST_PRICE, report.lastPxTicks()).set(Column.LIQUIDITY, report.liquidity())
            .set(Column.ORIG_CL_ORD_ID, report.origClOrdId().isEmpty() ? null : report.origClOrdId())
            .set(Column.REASON, RejectReason.NONE != report.rejectReason() ? report.rejectReason() :
                CancelReason.NONE != report.cancelReason() ? report.cancelReason() : null);
        return 0 == report.lastQtyLots() ? this : quantity(Column.LAST_QUANTITY, report.lastQtyLots());
    }

    /** An order that a gateway has refused. Its price need not fit a tick, nor its symbol be known. */
    TrailRow refusal(final OrderRefusedDecoder order)
    {
        return set(Column.EXEC_TYPE, ExecType.REJECTED).set(Column.SYMBOL, textOrNull(order.symbol()))
            .set(Column.CL_ORD_ID, textOrNull(order.clOrdId()))
            .set(Column.SIDE, Side.NULL_VAL == order.side() ? null : order.side())
            .set(Column.PRICE, numberOrNull(order.price())).set(Column.QUANTITY, numberOrNull(order.quantity()))
            .set(Column.REASON, "Refused by the gateway: " + order.reason());
    }

    private static String textOrNull(final String text)
    {
        return text.isEmpty() ? null : text;
    }

    private static BigDecimal numberOrNull(final String text)
    {
        return text.matches("-?[0-9]+(\\.[0-9]+)?") ? new BigDecimal(text) : null;
    }

    /** As {@code display=10 post_only=REJECT}. */
    TrailRow terms(final OrderTermsDecoder terms)
    {
        final StringJoiner text = new StringJoiner(" ");
        add(text, "display", 0 == terms.displayQtyLots() ? null : quantity(terms.displayQtyLots()));
        add(text, "minimum", 0 == terms.minQtyLots() ? null : quantity(terms.minQtyLots()));
        add(text, "amount", 0 == terms.amountMinor() ? null : steps.listing.quote().toDecimal(terms.amountMinor()));
        add(text, "expires", 0 == terms.expireTimeNs() ? null : Selection.time(terms.expireTimeNs()));
        add(text, "post_only", PostOnly.NONE == terms.postOnly() ? null : terms.postOnly());
        add(text, "stop_limit", price(terms.stopLimitTicks()));
        add(text, "trail", price(terms.trailTicks()));
        add(text, "trail_bps", 0 == terms.trailBps() ? null : terms.trailBps());
        add(text, "take_profit", price(terms.takeProfitTicks()));
        add(text, "stop_loss", price(terms.stopLossTicks()));
        add(text, "stop_loss_limit", price(terms.stopLossLimitTicks()));
        add(text, "exit_of", 0 == terms.parentOrderId() ? null : terms.parentOrderId());
        return set(Column.TERMS, text.toString());
    }

    private static void add(final StringJoiner text, final String name, final Object value)
    {
        if (null != value)
        {
            text.add(name + "=" + (value instanceof BigDecimal number ? number.toPlainString() : value));
        }
    }
}
