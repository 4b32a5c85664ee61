package io.gavel.trading.records;

import io.gavel.client.query.WireEnum;
import io.gavel.client.session.MessageAdapter;
import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.ApiKeyAddedDecoder;
import io.gavel.schema.ApiKeyResealedDecoder;
import io.gavel.schema.ApiKeyRevokedDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.CorporateActionPaidDecoder;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.DestinationChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FeeAccountSetDecoder;
import io.gavel.schema.FixSessionChangedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderOriginDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RoleSetDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;
import io.gavel.schema.WorthLimitNearDecoder;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.gavel.venue.Retries;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Turns events into {@link Row}s. One makes those that the database stores, and another the same ones for whoever
 * waits in this process. For one thread.
 */
final class RowMaker
{
    private final Catalog catalog;
    private final Balances balances;
    private final ParticipantSet participants;
    private final Keeper keeper;
    private final boolean keepsReportsOnly;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder decoder = new ExecutionReportDecoder();
    private final Int2ObjectHashMap<byte[]> copiesByLength = new Int2ObjectHashMap<>();
    private final Marks marks = new Marks();
    private final Origins origins = new Origins();
    private final TypedEvents otherEvents = otherEvents();
    // These two belong to the report that comes next.
    private byte[] nextTerms = ExecutionBody.EMPTY;
    private byte[] nextOrigin = ExecutionBody.EMPTY;
    private long eventSeq;
    // As the newest AdminReport says. One comes before each movement.
    private int epoch;
    private long newestNs;
    private long eventNs;
    // Whether the balances in events are those of one shard among several.
    private boolean hasShards;
    private long settledSeq;

    /** Takes the rows, and tells what earlier ones have said. An update that it does not know is null. */
    interface Keeper
    {
        /** An open order's newest update. It may lack its reports. */
        ExecutionBody ofOpen(long orderId);

        /** The newest update of any order, open or not. */
        ExecutionBody ofAny(int participantId, long orderId);

        /** The newest update that tells of one of an order's trades. */
        ExecutionBody ofTrade(int participantId, long orderId, long matchId);

        /** Takes the row of a report. The body's report is valid during the call only. */
        void addReport(long id, int participantId, long orderId, ExecutionBody body);

        /** Takes any other row. */
        void add(Row row);
    }

    /** With reports only, each is a row as it is, rejected cancels and status reports too, and nothing else is. */
    RowMaker(final Catalog catalog, final Balances balances, final Keeper keeper, final boolean keepsReportsOnly)
    {
        this.catalog = catalog;
        this.balances = balances;
        this.keeper = keeper;
        this.keepsReportsOnly = keepsReportsOnly;
        participants = balances.participants;
    }

    /** Goes on behind what a database has committed, and gives that place. */
    Checkpoint resume(final Sql sql)
    {
        final Checkpoint reached = Sql.call("cannot read the records", () -> Tables.REACHED.read(sql.connection()));
        moveTo(reached, sql.number("SELECT last_ns FROM record_batches ORDER BY last_id DESC LIMIT 1"));
        final byte[] pending = sql.first(row -> row.getBytes(1),
            "SELECT next_terms FROM record_state WHERE LENGTH(next_terms) > 0").orElse(ExecutionBody.EMPTY);
        final UnsafeBuffer buffer = new UnsafeBuffer(pending);
        int offset = 0;
        while (offset < pending.length)
        {
            final int length = EventStream.eventLength(buffer, offset, pending.length - offset);
            onPending(header.wrap(buffer, offset).templateId(), copy(buffer, offset, length));
            offset += length;
        }
        return reached;
    }

    /** Goes on behind another place. No later row is older than a log time. */
    void moveTo(final Checkpoint place, final long timeNs)
    {
        skipTo(place.eventSeq());
        epoch = place.epoch();
        hasShards = null != place.merged();
        newestNs = timeNs;
    }

    /** Leaves out the events up to one. */
    void skipTo(final long reachedSeq)
    {
        eventSeq = reachedSeq;
        endReport();
    }

    /** The events that belong to a report which has not come. A batch may end before it, so a commit keeps them. */
    byte[] pending()
    {
        return ByteBuffer.allocate(nextOrigin.length + nextTerms.length).put(nextOrigin).put(nextTerms).array();
    }

    long eventSeq()
    {
        return eventSeq;
    }

    /** The latest log time so far. */
    long newestNs()
    {
        return newestNs;
    }

    /** The time of the rows that the present event makes. */
    long rowNs()
    {
        return hasShards ? eventNs : newestNs;
    }

    boolean hasShards()
    {
        return hasShards;
    }

    /** The newest event that has changed more than its rows tell; 0 where it has seen none. */
    long settledSeq()
    {
        return settledSeq;
    }

    /** Takes the event behind {@link #eventSeq()}. */
    void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        eventSeq++;
        eventNs = EventStream.timeNs(buffer, offset);
        newestNs = Math.max(newestNs, eventNs);
        if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            onReport(decoder.wrapAndApplyHeader(buffer, offset, header), buffer, offset, length);
            endReport();
        }
        else if (!keepsReportsOnly)
        {
            onOther(templateId, buffer, offset, length);
        }
    }

    private void onOther(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case OrderTermsDecoder.TEMPLATE_ID, OrderOriginDecoder.TEMPLATE_ID ->
                onPending(templateId, copy(buffer, offset, length));
            case PaymentChangedDecoder.TEMPLATE_ID ->
                onPayment(new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header),
                    PaymentRows.body(epoch, copy(buffer, offset, length)));
            case WorthLimitNearDecoder.TEMPLATE_ID ->
                onLimitWarning(new WorthLimitNearDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(),
                    PaymentRows.body(epoch, copy(buffer, offset, length)));
            case DestinationChangedDecoder.TEMPLATE_ID ->
                onDestination(new DestinationChangedDecoder().wrapAndApplyHeader(buffer, offset, header),
                    PaymentRows.body(epoch, copy(buffer, offset, length)));
            default -> otherEvents.onMessage(buffer, offset);
        }
    }

    private void onPending(final int templateId, final byte[] event)
    {
        if (OrderTermsDecoder.TEMPLATE_ID == templateId)
        {
            nextTerms = event;
        }
        else
        {
            nextOrigin = event;
        }
    }

    private void endReport()
    {
        nextTerms = ExecutionBody.EMPTY;
        nextOrigin = ExecutionBody.EMPTY;
    }

    private TypedEvents otherEvents()
    {
        return new TypedEvents()
            .on(new AdminReportDecoder(), report -> epoch = Math.max(0, report.epoch()))
            .on(new AccountAddedDecoder(), added -> balances.onOwner(added.accountId(), added.participantId(), true))
            .on(new FeeAccountSetDecoder(), set -> balances.onFeeAccount(set.accountId()))
            .on(new BalanceAdjustedDecoder(), this::onAdjusted)
            .on(new TransferredDecoder(), this::onTransferred)
            .on(new ShardsChangedDecoder(), changed -> hasShards = true)
            .on(new DebtChangedDecoder(), this::onDebtChanged)
            .on(new TradeReversedDecoder(), done -> balances.onReversed(done, catalog.instrument(done.instrumentId())))
            .on(new ApiKeyAddedDecoder(), this::onKeyAdded)
            .on(new CommandReportDecoder(), marks::onCommand)
            .on(new AdminReportDecoder(), marks::onAdminCommand)
            .on(new ApiKeyRevokedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ApiKeyResealedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ParticipantDisabledDecoder(), change -> onKeyChange(change.participantId()))
            .on(new RoleSetDecoder(), change -> onKeyChange(change.participantId()))
            .on(new FixSessionChangedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new EntitlementDecoder(), this::onEntitlement)
            .on(new CorporateActionPaidDecoder(), this::onPaid)
            .on(new InstrumentDelistedDecoder(), delisted -> settleIf(0 != delisted.successorId()))
            .on(new InstrumentAdjustedDecoder(), adjusted -> settleIf(adjusted.newShares() != adjusted.oldShares()))
            .on(new FeeAccountSetDecoder(), set -> settle())
            .on(new TradeReversedDecoder(), reversed -> settle())
            .on(new InstrumentAddedDecoder(), added -> settle());
    }

    private void settle()
    {
        settledSeq = eventSeq;
    }

    private void settleIf(final boolean changesPositions)
    {
        settledSeq = changesPositions ? eventSeq : settledSeq;
    }

    private void onReport(
        final ExecutionReportDecoder report, final DirectBuffer buffer, final int offset, final int length)
    {
        if (!participants.has(report.participantId()) || isUndecided(report))
        {
            skipReport(report);
        }
        else if (keepsReportsOnly)
        {
            // As with a rejected order, an id below 0 has this one row.
            keeper.addReport(Tables.id(eventSeq), report.participantId(), -eventSeq,
                ExecutionBody.ofReport(borrowCopy(buffer, offset, length)));
        }
        else
        {
            onOrderReport(report, borrowCopy(buffer, offset, length));
        }
    }

    /** Whether its command comes again: from the SDK, from a gateway, or from the new owner of a FIX session. */
    private static boolean isUndecided(final ExecutionReportDecoder report)
    {
        return Retries.isSentAgain(report.rejectReasonRaw()) ||
            RejectReason.SESSION_FENCED.value() == report.rejectReasonRaw();
    }

    /** Of another group's report it reads only the fee. */
    private void skipReport(final ExecutionReportDecoder report)
    {
        final boolean hasFee = ExecType.TRADE.value() == report.execTypeRaw() && 0 != report.feeMinor();
        if (hasFee && !keepsReportsOnly && balances.followsFees())
        {
            balances.addFee(catalog.instrument(report.instrumentId()), report.feeMinor());
        }
    }

    private void onOrderReport(final ExecutionReportDecoder report, final byte[] event)
    {
        final ExecType execType = WireEnum.EXEC_TYPE.get(report.execTypeRaw());
        if (ExecType.ORDER_STATUS == execType || ExecType.CANCEL_REJECTED == execType ||
            ExecType.REPLACE_REJECTED == execType ||
            RejectReason.DUPLICATE_CL_ORD_ID.value() == report.rejectReasonRaw())
        {
            // Nothing was executed, and the ids are what the sender said. An order that is sent again is no second one.
            return;
        }
        if (ExecType.REJECTED != execType)
        {
            balances.onOwner(report.accountId(), report.participantId(), false);
        }
        final long orderId = ExecType.REJECTED == execType ?
            ExecutionBody.orderId(MessageAdapter.report(report, null)) : report.orderId();
        final ExecutionBody before = before(execType, report, event);
        final byte[] terms = ExecType.NEW == execType || ExecType.REPLACED == execType ? nextTerms : before.terms();
        final ExecutionBody body = 0 == report.matchId() ?
            before.then(terms, origin(execType, report, before), event) : afterTrade(before, execType, report, event);
        if (0 == report.leavesQtyLots() && !isReversal(execType))
        {
            origins.onEnded(report, body);
        }
        // An order's first row must have the id that its body names.
        final boolean isMarked = marks.isByOperator(report) && body.firstId() != Tables.id(eventSeq);
        final long id = isMarked ? Tables.lastId(eventSeq) : Tables.id(eventSeq);
        keeper.addReport(id, report.participantId(), orderId, body);
    }

    private static boolean isReversal(final ExecType execType)
    {
        return ExecType.TRADE_CANCEL == execType || ExecType.TRADE_CORRECT == execType;
    }

    /** An order's newest update; a blank one where this report is the first that is seen of it. */
    private ExecutionBody before(final ExecType execType, final ExecutionReportDecoder report, final byte[] event)
    {
        final ExecutionBody known = switch (execType)
        {
            case NEW, REJECTED -> null;
            case TRADE_CANCEL, TRADE_CORRECT -> keeper.ofAny(report.participantId(), report.orderId());
            default -> keeper.ofOpen(report.orderId());
        };
        if (null != known)
        {
            return known;
        }
        final long tradedLots = report.cumQtyLots() - (ExecType.TRADE == execType ? report.lastQtyLots() : 0);
        return new ExecutionBody(Tables.id(eventSeq), report.timeNs(), 0, 0, 0, 0, ExecutionBody.EMPTY,
            ExecutionBody.EMPTY, event, Reversed.NOTHING, tradedLots <= 0, OrderOrigin.UNKNOWN_BYTES);
    }

    private byte[] origin(final ExecType execType, final ExecutionReportDecoder report, final ExecutionBody before)
    {
        return switch (execType)
        {
            case NEW, REJECTED -> origins.ofNew(report, nextTerms, OrderOrigin.bytesOfEvent(nextOrigin), keeper);
            case REPLACED -> OrderOrigin.replaced(before.origin(), OrderOrigin.bytesOfEvent(nextOrigin));
            default -> before.origin();
        };
    }

    /** Follows a trade, or its bust or correction. */
    private ExecutionBody afterTrade(
        final ExecutionBody before, final ExecType execType, final ExecutionReportDecoder report, final byte[] event)
    {
        final Listing traded = catalog.instrument(report.instrumentId());
        final boolean isTrade = !isReversal(execType);
        if (isTrade)
        {
            balances.onTrade(report, traded);
        }
        final long accountId = report.accountId();
        final byte[] orderReport = 0 == before.orderReport().length ? before.report() : before.orderReport();
        return new ExecutionBody(before.firstId(), before.placedNs(),
            before.value() + (isTrade ? report.lastPxTicks() * report.lastQtyLots() : 0),
            before.feeMinor() + (isTrade ? report.feeMinor() : 0),
            null == traded ? Balances.UNKNOWN : balances.balanceMinor(accountId, traded.base().assetId()),
            null == traded ? Balances.UNKNOWN : balances.balanceMinor(accountId, traded.quote().assetId()),
            before.terms(), isTrade ? ExecutionBody.EMPTY : orderReport, event,
            isTrade ? before.reversed() : reversed(before.execution(catalog).order(), report), before.isCostKnown(),
            before.origin());
    }

    /** Adds what a bust or correction takes back of the trade as it stood. A trade that is forgotten adds nothing. */
    private Reversed reversed(final OrderRecord order, final ExecutionReportDecoder report)
    {
        final Reversed before = order.reversed();
        final ExecutionBody trade = keeper.ofTrade(report.participantId(), report.orderId(), report.matchId());
        if (null == trade)
        {
            return before;
        }
        final ExecutionReportDecoder stood = ExecutionBody.decode(trade.report());
        final long lots = ExecType.TRADE_CANCEL.value() == report.execTypeRaw() ? 0 : report.lastQtyLots();
        return new Reversed(before.lots() + stood.lastQtyLots() - lots,
            before.value() + stood.lastPxTicks() * stood.lastQtyLots() - report.lastPxTicks() * lots,
            before.lotsWhileOpen() + (order.isOpen() ? stood.lastQtyLots() - lots : 0));
    }

    // An event has room for two rows, so the payer gets one for its sum at the end.
    private void onEntitlement(final EntitlementDecoder event)
    {
        if (0 != event.deltaMinor())
        {
            move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.assetId(),
                event.deltaMinor(), event.heldMinor() + event.deltaMinor(), 0, epoch, event.actionType(), 0));
        }
        if (0 != event.cashMinor())
        {
            move(Tables.lastId(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.cashAssetId(),
                event.cashMinor(), event.cashBalanceMinor(), 0, epoch, event.actionType(), event.assetId()));
            change(event.payerAccountId(), event.cashAssetId(), -event.cashMinor(), event.payerBalanceMinor());
            settle();
        }
    }

    private void onPaid(final CorporateActionPaidDecoder event)
    {
        addMovement(Tables.id(eventSeq), 0,
            new MovementBody(event.timeNs(), event.payerAccountId(), event.cashAssetId(),
            -event.paidMinor(), event.balanceMinor(), 0, epoch, event.actionType(), 0));
        settle();
    }

    private void onAdjusted(final BalanceAdjustedDecoder event)
    {
        final Movement.Carried carried = event.placedPaymentId() > 0 ? Movement.Carried.SHARES : null;
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.assetId(),
            event.deltaMinor(), event.balanceMinor(), 0, epoch).as(carried, 0));
    }

    private void onTransferred(final TransferredDecoder event)
    {
        final Movement.Carried cash = event.oldShares() > 0 ? Movement.Carried.CASH_IN_LIEU : Movement.Carried.DIVIDEND;
        final Movement.Carried carried = event.actionAssetId() > 0 ? cash : null;
        final boolean isToHolder = event.actionId() > 0;
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.fromAccountId(), event.assetId(),
            -event.amountMinor(), event.fromBalanceMinor(), event.toAccountId(), epoch)
            .as(carried, isToHolder ? 0 : event.actionAssetId()));
        move(Tables.lastId(eventSeq), new MovementBody(event.timeNs(), event.toAccountId(), event.assetId(),
            event.amountMinor(), event.toBalanceMinor(), event.fromAccountId(), epoch)
            .as(carried, isToHolder ? event.actionAssetId() : 0));
    }

    // One row for the trader, and one for the asset's custodian.
    private void onPayment(final PaymentChangedDecoder event, final byte[] body)
    {
        final int custodianId = event.assetCustodianId();
        addShadowRow(event.participantId(), body);
        if (custodianId >= 0 && custodianId != event.participantId() && participants.has(custodianId))
        {
            addRow(Tables.lastId(eventSeq), PaymentRows.shadow(custodianId), body);
        }
    }

    private void onDestination(final DestinationChangedDecoder event, final byte[] body)
    {
        if (1 == event.registered())
        {
            addShadowRow(event.participantId(), body);
        }
    }

    private void onLimitWarning(final int participantId, final byte[] body)
    {
        if (participants.has(participantId))
        {
            onKeyChange(participantId);
            addRow(Tables.lastId(eventSeq), PaymentRows.WARNINGS, body);
        }
    }

    private void addShadowRow(final int participantId, final byte[] body)
    {
        if (participants.has(participantId))
        {
            addRow(Tables.id(eventSeq), PaymentRows.shadow(participantId), body);
        }
    }

    private void onDebtChanged(final DebtChangedDecoder event)
    {
        move(Tables.lastId(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.assetId(),
            event.deltaMinor(), event.balanceMinor(), 0, epoch));
    }

    private void move(final long id, final MovementBody movement)
    {
        addMovement(id, movement.amountMinor(), movement);
    }

    private void addMovement(final long id, final long deltaMinor, final MovementBody movement)
    {
        if (balances.isFollowed(movement.accountId()))
        {
            final long balanceMinor =
                change(movement.accountId(), movement.assetId(), deltaMinor, movement.balanceMinor());
            addRow(id, balances.participantId(movement.accountId()), movement.withBalance(balanceMinor).bytes());
        }
    }

    /** Gives the balance over all shards. Where purged events hide that, it gives the one that the event tells. */
    private long change(final long accountId, final int assetId, final long deltaMinor, final long toldMinor)
    {
        if (!hasShards)
        {
            balances.onBalance(accountId, assetId, toldMinor);

            return toldMinor;
        }
        final long sumMinor = balances.add(accountId, assetId, deltaMinor);

        return Balances.UNKNOWN == sumMinor ? toldMinor : sumMinor;
    }

    private void onKeyAdded(final ApiKeyAddedDecoder event)
    {
        final boolean isMarked = marks.takeNewKey() || !hasShards;
        addRow(isMarked ? Tables.lastId(eventSeq) : Tables.id(eventSeq), event.participantId(), ExecutionBody.EMPTY);
    }

    private void onKeyChange(final int participantId)
    {
        addRow(Tables.id(eventSeq), participantId, ExecutionBody.EMPTY);
    }

    private void addRow(final long id, final int participantId, final byte[] body)
    {
        keeper.add(new Row(id, participantId, rowNs(), 0, body));
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** A copy that is valid until the next call. It saves an allocation for each report. */
    private byte[] borrowCopy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = copiesByLength.computeIfAbsent(length, byte[]::new);
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
