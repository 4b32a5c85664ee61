package io.gavel.reporter.compliance;

import io.gavel.client.ExecutionReport;
import io.gavel.client.session.MessageAdapter;
import io.gavel.events.TypedEvents;
import io.gavel.reporter.compliance.TrailRow.Column;
import io.gavel.reporter.compliance.TrailRow.Steps;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.*;
import io.gavel.schema.CommandsThrottledDecoder;
import io.gavel.schema.OrderRefusedDecoder;
import io.gavel.venue.OrderParties;
import io.gavel.venue.Retries;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * Every event of every order, under the names of RTS 24 (Regulation (EU) 2017/580). A row is an execution report
 * together with what the public events next to it did to the book. It keeps no book, so its memory is a few rows and
 * the orders that wait for a closing auction.
 */
public final class OrderTrail implements Report
{
    // Those beyond it join the book in a row without an owner, as those of an earlier day do.
    private static final int AT_THE_CLOSE_MAX = 1 << 18;
    private static final int NOBODY = -1;
    private static final int PLACE_BOOK = 1;

    private final Int2ObjectHashMap<Steps> steps = new Int2ObjectHashMap<>();
    private final Long2ObjectHashMap<Order> atTheClose = new Long2ObjectHashMap<>();
    // Of the snapshot's next orders.
    private final Long2ObjectHashMap<OrderParties> heldParties = new Long2ObjectHashMap<>();
    private final UnsafeBuffer termsBytes = new UnsafeBuffer(new byte[OrderTermsDecoder.BLOCK_LENGTH]);
    private final OrderTermsDecoder terms =
        new OrderTermsDecoder().wrap(termsBytes, 0, OrderTermsDecoder.BLOCK_LENGTH, OrderTermsDecoder.SCHEMA_VERSION);
    private Selection selection;
    private Rows rows;
    private ChangedTrades changedTrades;
    private IntPredicate instruments;
    // 0 for all.
    private long onlyOrderId;
    // The newest row, which the next events may add to, and its report; null where that report was not asked for.
    private TrailRow row;
    private ExecutionReport rowReport;
    // Invariant: an order that joins the book waited for the close, or has the newest report of its side.
    private Order lastBuy;
    private Order lastSell;
    // What the trade that is being reported leaves shown of its buy and its sell.
    private long buyShownLots;
    private long sellShownLots;
    // An order's report does not say who asked for a mass cancel, so the newest request counts.
    private boolean isOperatorsMassCancel;
    // The times of the newest report of any kind, and of the newest that was asked for.
    private long newestNs;
    private long meantNs = -1;

    private record Order(ExecutionReport report, OrderParties parties)
    {
    }

    @Override
    public List<String> columns()
    {
        return TrailRow.COLUMNS;
    }

    @Override
    public int originalColumnCount()
    {
        return Column.LEI.ordinal();
    }

    @Override
    public void write(final Selection selected, final Rows sink)
    {
        selection = selected;
        rows = sink;
        changedTrades = new ChangedTrades(selection);
        instruments = selection.instruments();
        onlyOrderId = selection.query().read("order", "the venue's id of an order",
            text -> Long.parseLong(text) > 0 ? Long.valueOf(text) : null).orElse(0L);
        selection.catalog().instruments().forEach(listing ->
            steps.put(listing.instrumentId(), new Steps(listing, listing.tick(), listing.lot())));

        selection.events(new TypedEvents()
            .on(new ExecutionReportDecoder(), this::onReport)
            .on(new OrderRefusedDecoder(), this::onRefused)
            .on(new CommandsThrottledDecoder(), this::onThrottled)
            .on(new OrderTermsDecoder(),
                event -> termsBytes.putBytes(0, event.buffer(), event.offset(), termsBytes.capacity()))
            .on(new OrderAddedDecoder(), this::onAdded)
            .on(new OrderReducedDecoder(), event -> show(event.orderId(), event.leavesQtyLots()))
            .on(new OrderDeletedDecoder(), event -> show(event.orderId(), 0))
            .on(new OrderExecutedDecoder(), event -> onTrade(Side.SELL == event.aggressorSide() ?
                event.leavesQtyLots() : 0, Side.BUY == event.aggressorSide() ? event.leavesQtyLots() : 0))
            .on(new AuctionExecutedDecoder(), event -> onTrade(event.buyLeavesQtyLots(), event.sellLeavesQtyLots()))
            .on(new AdminReportDecoder(), event -> isOperatorsMassCancel |=
                CancelOrdersDecoder.TEMPLATE_ID == event.commandTemplateId() && isDone(event.rejectReasonRaw()))
            .on(new CommandReportDecoder(), event -> isOperatorsMassCancel &=
                !(MassCancelRequestDecoder.TEMPLATE_ID == event.commandTemplateId() && isDone(event.rejectReasonRaw())))
            .on(new AdminReportDecoder(), event -> newestNs = event.timeNs())
            .on(new EpochBeganDecoder(), this::onRestore)
            .on(new SnapshotOrderPartiesDecoder(), held -> held.orders()
                .forEach(order -> heldParties.put(order.orderId(), new OrderParties(order.first(), order.second()))))
            .on(new SnapshotOrdersDecoder(), held -> held.orders().forEach(order -> bringForward(held, order))),
            this::awaitsMore);
        flush();
    }

    // A report's public events have its time, except that an order for the close joins the book later.
    private boolean awaitsMore()
    {
        return newestNs == meantNs || !atTheClose.isEmpty();
    }

    private static boolean isDone(final int rejectReason)
    {
        return RejectReason.NONE.value() == rejectReason;
    }

    private boolean isAsked(final int instrumentId, final long orderId)
    {
        return (0 == onlyOrderId || orderId == onlyOrderId) && instruments.test(instrumentId);
    }

    private void flush()
    {
        if (null != row)
        {
            rows.add(row.cells);
        }
        row = null;
        rowReport = null;
    }

    private void onTrade(final long buyLots, final long sellLots)
    {
        buyShownLots = buyLots;
        sellShownLots = sellLots;
    }

    private void onReport(final ExecutionReportDecoder event)
    {
        // The first copies the report before it for another connection. The second decides nothing.
        if (ExecType.ORDER_STATUS.value() == event.execTypeRaw() ||
            Retries.isSentAgain(event.rejectReasonRaw()))
        {
            return;
        }
        newestNs = event.timeNs();
        flush();
        if (!isAsked(event.instrumentId(), event.orderId()) ||
            !selection.includes(event.participantId(), event.accountId(), event.timeNs()))
        {
            keepAsLast(event.sideRaw(), null);
            return;
        }

        final Steps units = steps.get(event.instrumentId());
        final ExecutionReport report = MessageAdapter.report(event, null == units ? null : units.listing());
        final Order order = new Order(report, changedTrades.partiesOf(event));
        rowReport = report;
        meantNs = report.timeNs();
        row = new TrailRow(report.timeNs(), report.eventSeq(), event(report), units).execution(report);
        describe(order, report.eventSeq(), report.timeNs());
        if (event.senderId() != report.participantId() && !selection.isForTrader())
        {
            row.set(Column.ENTERED_BY, selection.participant(event.senderId(), report.timeNs()));
        }
        if (terms.eventSeq() + 1 == report.eventSeq() && terms.timeNs() == report.timeNs())
        {
            row.terms(terms);
        }
        if (ExecType.TRADE == report.execType())
        {
            row.quantity(Column.SHOWN, Side.BUY == report.side() ? buyShownLots : sellShownLots);
        }
        keepAsLast(event.sideRaw(), order);
        keepUntilTheClose(order);
    }

    private void onRefused(final OrderRefusedDecoder event)
    {
        newestNs = event.timeNs();
        flush();
        final int instrumentId = selection.catalog().instrumentIds(event.symbol()).stream().findAny().orElse(0);
        if (isAsked(instrumentId, 0) && selection.includes(event.participantId(), 0, event.timeNs()))
        {
            row = new TrailRow(event.timeNs(), event.eventSeq(), "REMO", steps.get(instrumentId)).refusal(event);
            flushWithoutOrder(event.participantId(), event.senderId(), event.eventSeq());
        }
    }

    private void onThrottled(final CommandsThrottledDecoder event)
    {
        newestNs = event.timeNs();
        flush();
        if (isAsked(0, 0) && selection.includes(event.participantId(), 0, event.timeNs()))
        {
            row = new TrailRow(event.timeNs(), event.eventSeq(), "REMO", null)
                .set(Column.REASON, RejectReason.THROTTLED).set(Column.TERMS, "commands=" + event.count());
            flushWithoutOrder(event.participantId(), event.senderId(), event.eventSeq());
        }
    }

    private void flushWithoutOrder(final int ownerId, final int senderId, final long eventSeq)
    {
        row.set(Column.PARTICIPANT, selection.participant(ownerId, newestNs))
            .set(Column.LEI, selection.catalog().lei(ownerId, eventSeq, newestNs));
        if (senderId != ownerId && !selection.isForTrader())
        {
            row.set(Column.ENTERED_BY, selection.participant(senderId, newestNs));
        }
        flush();
    }

    private void describe(final Order order, final long eventSeq, final long timeNs)
    {
        final int ownerId = order.report.participantId();
        row.order(order.report).parties(order.parties).set(Column.PARTICIPANT, selection.participant(ownerId, timeNs))
            .set(Column.LEI, selection.catalog().lei(ownerId, eventSeq, timeNs));
    }

    private void keepAsLast(final int side, final Order order)
    {
        lastBuy = Side.BUY.value() == side ? order : lastBuy;
        lastSell = Side.SELL.value() == side ? order : lastSell;
    }

    private void keepUntilTheClose(final Order order)
    {
        final ExecutionReport report = order.report;
        if (TimeInForce.AT_THE_CLOSE == report.timeInForce())
        {
            atTheClose.remove(report.orderId());
            if (report.leavesQtyLots() > 0 && atTheClose.size() < AT_THE_CLOSE_MAX)
            {
                atTheClose.put(report.orderId(), order);
            }
        }
    }

    private String event(final ExecutionReport report)
    {
        return switch (report.execType())
        {
            case NEW -> "NEWO";
            case TRIGGERED -> "TRIG";
            case REPLACED -> "REME";
            case RESTATED -> "REMA";
            case TRADE -> 0 == report.leavesQtyLots() ? "FILL" : "PARF";
            case EXPIRED -> "EXPI";
            case CANCELED -> cancellation(report.cancelReason());
            case REJECTED, CANCEL_REJECTED, REPLACE_REJECTED -> "REMO";
            // RTS 24 has no names for these.
            case TRADE_CANCEL -> "BUST";
            case TRADE_CORRECT -> "CORRECTION";
            default -> "UNKNOWN";
        };
    }

    private String cancellation(final CancelReason reason)
    {
        return switch (reason)
        {
            case REQUESTED -> "CAME";
            case MASS_CANCEL -> isOperatorsMassCancel ? "CAMO" : "CAME";
            case IOC_REMAINDER, FOK_UNFILLABLE, MARKET_REMAINDER, MIN_QTY_UNFILLABLE, AUCTION_ENDED -> "EXPI";
            default -> "CAMO";
        };
    }

    private void show(final long orderId, final long lots)
    {
        if (null != rowReport && rowReport.orderId() == orderId)
        {
            row.quantity(Column.SHOWN, lots);
        }
    }

    private void onAdded(final OrderAddedDecoder event)
    {
        final Order last = Side.BUY == event.side() ? lastBuy : lastSell;
        final Order waiting = atTheClose.remove(event.orderId());
        final Order order = null != last && last.report.orderId() == event.orderId() ? last : waiting;
        final ExecutionReport report = null == order ? null : order.report;
        final boolean isNextPeak = null != report && isOfRestingOrder(report);
        if (null == report || report != rowReport || report.timeNs() != event.timeNs() || isNextPeak)
        {
            flush();
            if (null == report &&
                !(isAsked(event.instrumentId(), event.orderId()) && selection.includes(NOBODY, 0, event.timeNs())))
            {
                return;
            }
            row = new TrailRow(event.timeNs(), event.eventSeq(), isNextPeak ? "REMA" : "CHMO",
                steps.get(event.instrumentId())).id(Column.ORDER_ID, event.orderId()).set(Column.SIDE, event.side());
            if (null != report)
            {
                describe(order, event.eventSeq(), event.timeNs());
            }
        }
        row.quantity(Column.SHOWN, event.quantityLots()).id(Column.PRIORITY, event.eventSeq())
            .price(Column.BOOK_PRICE, event.priceTicks());
        flush();
    }

    private boolean isOfRestingOrder(final ExecutionReport report)
    {
        return Liquidity.MAKER == report.liquidity() || Liquidity.AUCTION == report.liquidity() ||
            ExecType.RESTATED == report.execType() && report != rowReport;
    }

    private void onRestore(final EpochBeganDecoder event)
    {
        flush();
        atTheClose.values().removeIf(order -> order.report.eventSeq() >= event.eventSeq());
        lastBuy = null;
        lastSell = null;
        rows.add(new TrailRow(event.timeNs(), event.eventSeq(), "RESTORE", null)
            .set(Column.REASON, "Every earlier row with a seq of " + event.eventSeq() + " or more is void.").cells);
    }

    // A snapshot has each side's orders in the order of their priority.
    private void bringForward(final SnapshotOrdersDecoder held, final SnapshotOrdersDecoder.OrdersDecoder order)
    {
        final String clOrdId = order.clOrdId();
        final OrderParties parties = Objects.requireNonNullElse(heldParties.remove(order.orderId()), OrderParties.NONE);
        final long timeNs = selection.day(1).beginNs();
        final int ownerId = selection.view().participantId(order.accountId());
        if (!isAsked(held.instrumentId(), order.orderId()) || !selection.includes(ownerId, order.accountId(), timeNs))
        {
            return;
        }

        final long eventSeq = selection.ledger().snapshotSeq();
        final long openLots = order.orderQtyLots() - order.cumQtyLots();
        row = new TrailRow(timeNs, eventSeq, "BROUGHT_FORWARD", steps.get(held.instrumentId()))
            .set(Column.PARTICIPANT, selection.participant(ownerId)).id(Column.ACCOUNT, order.accountId())
            .id(Column.ORDER_ID, order.orderId()).set(Column.CL_ORD_ID, clOrdId)
            .parties(parties).set(Column.LEI, selection.catalog().lei(ownerId, eventSeq, timeNs))
            // The lowest of the engine's flags. The record's side is where an order lies, and stops lie opposite.
            .set(Column.SIDE, 0 == (order.flags() & 1) ? Side.BUY : Side.SELL)
            .price(Column.PRICE, order.priceTicks()).price(Column.STOP_PRICE, order.stopPriceTicks())
            .quantity(Column.QUANTITY, order.orderQtyLots()).quantity(Column.FILLED, order.cumQtyLots())
            .quantity(Column.OPEN, openLots);
        if (PLACE_BOOK == held.place())
        {
            row.quantity(Column.SHOWN, openLots - order.hiddenQtyLots()).id(Column.PRIORITY, eventSeq)
                .price(Column.BOOK_PRICE, order.priceTicks());
        }
        flush();
    }
}
