package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.client.query.WireEnum;
import io.gavel.client.session.MessageAdapter;
import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.ApiKeyAddedDecoder;
import io.gavel.schema.ApiKeyResealedDecoder;
import io.gavel.schema.ApiKeyRevokedDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.CloseDayDecoder;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.CorporateActionPaidDecoder;
import io.gavel.schema.DayRolledDecoder;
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
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;
import io.gavel.schema.WorthLimitNearDecoder;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.YoungOrders.OpenOrder;
import io.gavel.venue.Epochs;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.gavel.venue.Retries;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Turns events into the rows of {@link Tables}. They go to the {@link LiveRows} at once, and to the database as one
 * batch for each commit, which another thread writes. For one thread.
 */
final class RecordsWriter implements ProjectionWriter
{
    private static final Retention NEW_RECORDS = new Retention(30, 16L << 30);
    // A trader's read waits for the commit under way, and then for that of his own rows. So both stay small.
    private static final int RIPE_ROWS = 4_096;
    private static final int CACHED_ORDERS_MAX = 50_000;
    private static final int LAST_SEQS_MAX = 65_536;
    private static final Changes NO_CHANGES = new Changes();

    private final Database database;
    private final Connection connection;
    private final WriterTables tables;
    private final Catalog catalog;
    private final Retention limits;
    private final ParticipantSet participants;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder decoder = new ExecutionReportDecoder();
    private final Int2ObjectHashMap<byte[]> copiesByLength = new Int2ObjectHashMap<>();
    // The newest update of some orders in the table of open orders.
    private final Long2ObjectHashMap<Row> cachedOrders = new Long2ObjectHashMap<>();
    // The newest event with a row of each participant, and the newest that may have changed anybody's holdings.
    private final Long2LongHashMap lastSeqs = new Long2LongHashMap(0);
    private long sharedSeq;
    private final Marks marks = new Marks();
    private final TypedEvents otherEvents = otherEvents();
    private LiveRows live = new LiveRows();
    // Of the present transaction, and of the one before it, which may not be committed yet.
    private Changes changes = new Changes();
    private Changes written = NO_CHANGES;
    private YoungOrders young = new YoungOrders();
    private boolean keepsReportsOnly;
    private long rewrites;
    RowStore store;
    private Trimmer trimmer;
    private Holdings holdings;
    private Holdings.Reversal reversal;
    // The terms of the report that comes next. A batch may end between the two, so a commit keeps them.
    private byte[] nextTerms;
    private byte[] committedTerms;
    // Likewise its origin.
    private byte[] nextOrigin = ExecutionBody.EMPTY;
    private final Origins origins = new Origins();
    private long eventSeq;
    // As the newest AdminReport says. One comes before each movement.
    private int epoch;
    private long newestNs;
    private long eventNs;
    private boolean isBehindGap;
    // Whether the balances in events are those of one shard among several.
    private boolean hasShards;
    private long inexactSeq;

    /**
     * Goes on with what is there.
     *
     * @param connection that has the right to write.
     * @param retention  its days count from an order's end.
     */
    RecordsWriter(final Database database, final Connection connection, final Catalog catalog,
        final Retention retention) throws SQLException
    {
        this(database, connection, catalog, retention, Coverage.ALL);
    }

    /** The same for some participants. */
    RecordsWriter(final Database database, final Connection connection, final Catalog catalog,
        final Retention retention, final Coverage coverage) throws SQLException
    {
        this.database = database;
        this.connection = connection;
        this.catalog = catalog;
        tables = new WriterTables(database, connection);
        participants = coverage.participants();
        coverage.check(database, tables.now());
        coverage.adopt(tables.now());
        limits = retention.orElse(NEW_RECORDS, 1 == tables.now().number("SELECT is_new FROM record_state"));
        load();
    }

    /** Names where it publishes its rows. */
    RecordsWriter publishingTo(final LiveRows rows)
    {
        live = rows;
        return this;
    }

    /** Writes each report as it is, rejected cancels and status reports too, and follows no orders or holdings. */
    RecordsWriter reportsOnly()
    {
        keepsReportsOnly = true;
        return this;
    }

    private void load() throws SQLException
    {
        final Sql sql = tables.now();
        store = new RowStore(sql);
        store.listYoung();
        trimmer = new Trimmer(store, limits);
        holdings = new Holdings(tables, participants);
        final Checkpoint reached = Tables.REACHED.read(connection);
        eventSeq = reached.eventSeq();
        epoch = reached.epoch();
        hasShards = null != reached.merged();
        inexactSeq = 0;
        rewrites = sql.number("SELECT rewrites FROM record_state");
        newestNs = sql.number("SELECT last_ns FROM record_batches ORDER BY last_id DESC LIMIT 1");
        committedTerms = sql.first(row -> row.getBytes(1),
            "SELECT next_terms FROM record_state WHERE LENGTH(next_terms) > 0").orElse(ExecutionBody.EMPTY);
        final UnsafeBuffer pending = new UnsafeBuffer(committedTerms);
        final boolean hasOrigin =
            0 != committedTerms.length && OrderOriginDecoder.TEMPLATE_ID == header.wrap(pending, 0).templateId();
        nextOrigin = copy(pending, 0, hasOrigin ? EventStream.eventLength(pending, 0, committedTerms.length) : 0);
        nextTerms = Arrays.copyOfRange(committedTerms, nextOrigin.length, committedTerms.length);
        connection.commit();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        // Every event begins as a report does, with eventSeq and time.
        decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, 0, 0);
        skipTo(decoder.eventSeq() - 1);
        eventSeq++;
        eventNs = decoder.timeNs();
        newestNs = Math.max(newestNs, eventNs);
        if (isBehindGap)
        {
            completeFrom(newestNs);
        }
        if (ExecutionReportDecoder.TEMPLATE_ID == templateId &&
            (!participants.has(decoder.wrapAndApplyHeader(buffer, offset, header).participantId()) ||
            Retries.isSentAgain(decoder.rejectReasonRaw()) ||
            RejectReason.SESSION_FENCED.value() == decoder.rejectReasonRaw()))
        {
            skipReport();
        }
        else if (keepsReportsOnly)
        {
            if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
            {
                final byte[] body = ExecutionBody.ofReport(copy(buffer, offset, length)).bytes();
                // As with a rejected order, an id below 0 has this one row.
                addRow(Tables.id(eventSeq), decoder.participantId(), -eventSeq, body);
            }
        }
        else if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            onReport(decoder, borrowCopy(buffer, offset, length));
            nextOrigin = ExecutionBody.EMPTY;
        }
        else if (OrderOriginDecoder.TEMPLATE_ID == templateId)
        {
            nextOrigin = copy(buffer, offset, length);
        }
        else if (OrderTermsDecoder.TEMPLATE_ID == templateId)
        {
            nextTerms = copy(buffer, offset, length);
        }
        else if (PaymentChangedDecoder.TEMPLATE_ID == templateId)
        {
            onPayment(new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header),
                PaymentRows.body(epoch, copy(buffer, offset, length)));
        }
        else if (WorthLimitNearDecoder.TEMPLATE_ID == templateId)
        {
            onLimitWarning(new WorthLimitNearDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(),
                PaymentRows.body(epoch, copy(buffer, offset, length)));
        }
        else if (DestinationChangedDecoder.TEMPLATE_ID == templateId)
        {
            onDestination(new DestinationChangedDecoder().wrapAndApplyHeader(buffer, offset, header),
                PaymentRows.body(epoch, copy(buffer, offset, length)));
        }
        else
        {
            otherEvents.onMessage(buffer, offset);
        }
    }

    /** Of another group's report it reads only the fee. Some rejected commands come again. */
    private void skipReport()
    {
        nextTerms = ExecutionBody.EMPTY;
        nextOrigin = ExecutionBody.EMPTY;
        if (!keepsReportsOnly && ExecType.TRADE.value() == decoder.execTypeRaw() && 0 != decoder.feeMinor() &&
            holdings.followsFees())
        {
            holdings.onFeeOfOther(catalog.instrument(decoder.instrumentId()), decoder.feeMinor());
        }
    }

    /** Records that are written anew have had a history, and must not lose it. */
    @Override
    public boolean takesSnapshot()
    {
        return 0 == eventSeq && 0 == rewrites && !keepsReportsOnly;
    }

    @Override
    public boolean bridgesPurge()
    {
        return !keepsReportsOnly;
    }

    /** The snapshot replaces open orders and holdings. Trades and ended orders stay, unless a restore lost some. */
    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        if (0 != eventSeq && !hasOnlyKeptEvents(snapshot))
        {
            clear();
        }
        final long lastNs = newestNs;
        final Sql sql = tables.now();
        live.close();
        takeChanges().accept(sql);
        forgetOrders();
        trimmer.reset();
        skipTo(snapshot.place().eventSeq());
        sharedSeq = eventSeq;
        epoch = snapshot.place().epoch();
        hasShards = null != snapshot.place().merged();
        newestNs = 0;
        final List<Row> imported = new ArrayList<>();
        for (final ExecutionBody body : new SnapshotImport(snapshot, holdings).read())
        {
            final ExecutionReportDecoder event = ExecutionBody.decode(body.report());
            newestNs = Math.max(newestNs, body.placedNs());
            imported.add(new Row(body.firstId(), event.participantId(), newestNs, event.orderId(), body.bytes()));
        }
        store.replaceOpenOrders(imported);
        newestNs = Math.max(newestNs, lastNs);
        completeFrom(Math.max(newestNs, -snapshot.place().timeNs()) + 1);
    }

    private boolean hasOnlyKeptEvents(final VenueSnapshot snapshot)
    {
        final Epochs[] epochs = {Epochs.NONE};
        new TypedEvents()
            .on(new SnapshotEpochDecoder(), restore -> epochs[0] = epochs[0].then(restore.epoch(), restore.afterSeq()))
            .onSnapshot(snapshot);
        final Sql sql = tables.now();
        final long venueId = sql.number("SELECT venue_id FROM " + Tables.REACHED.tables());
        final int ownEpoch = (int)sql.number("SELECT epoch FROM " + Tables.REACHED.tables());
        return (0 == venueId || venueId == snapshot.place().venueId()) && eventSeq <= epochs[0].keptSeq(ownEpoch, 0);
    }

    private TypedEvents otherEvents()
    {
        return new TypedEvents()
            .on(new AdminReportDecoder(), this::onAdminReport)
            .on(new DayRolledDecoder(), this::onRolled)
            .on(new AccountAddedDecoder(), added -> holdings.onOwner(added.accountId(), added.participantId(), true))
            .on(new FeeAccountSetDecoder(), set -> holdings.onFeeAccount(set.accountId()))
            .on(new BalanceAdjustedDecoder(), this::onAdjusted)
            .on(new TransferredDecoder(), this::onTransferred)
            .on(new ShardsChangedDecoder(), changed -> hasShards = true)
            .on(new DebtChangedDecoder(), this::onDebtChanged)
            .on(new TradeBustedDecoder(), this::onBusted)
            .on(new TradeCorrectedDecoder(), this::onCorrected)
            .on(new TradeReversedDecoder(), this::onReversed)
            .on(new ApiKeyAddedDecoder(), this::onKeyAdded)
            .on(new CommandReportDecoder(), marks::onCommand)
            .on(new AdminReportDecoder(), marks::onAdminCommand)
            .on(new ApiKeyRevokedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ApiKeyResealedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ParticipantDisabledDecoder(), change -> onKeyChange(change.participantId()))
            .on(new RoleSetDecoder(), change -> onKeyChange(change.participantId()))
            .on(new FixSessionChangedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new InstrumentDelistedDecoder(), this::onDelisted)
            .on(new InstrumentAdjustedDecoder(), this::onPricesAdjusted)
            .on(new EntitlementDecoder(), this::onEntitlement)
            .on(new CorporateActionPaidDecoder(), this::onPaid)
            // The rows don't tell enough to take these back.
            .on(new FeeAccountSetDecoder(), set -> settle())
            .on(new TradeReversedDecoder(), reversed -> settle())
            .on(new InstrumentAddedDecoder(), added -> settle());
    }

    private void onAdminReport(final AdminReportDecoder report)
    {
        epoch = Math.max(0, report.epoch());
        if (CloseDayDecoder.TEMPLATE_ID == report.commandTemplateId() &&
            RejectReason.NONE.value() == report.rejectReasonRaw())
        {
            DayStarts.onClosed(tables.now(), report.timeNs());
            sharedSeq = eventSeq;
        }
    }

    private void onRolled(final DayRolledDecoder event)
    {
        DayStarts.onRolled(tables.now(), event.timeNs(), event.nextRollNs());
        sharedSeq = eventSeq;
    }

    private void onDelisted(final InstrumentDelistedDecoder event)
    {
        if (0 != event.successorId())
        {
            holdings.onSuccessor(event, catalog);
            settle();
        }
    }

    private void onPricesAdjusted(final InstrumentAdjustedDecoder event)
    {
        if (event.newShares() != event.oldShares())
        {
            holdings.onSplit(event.instrumentId(), event.newShares(), event.oldShares());
            settle();
        }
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

    private void settle()
    {
        sharedSeq = eventSeq;
        tables.now().update("UPDATE record_state SET settled_seq = ?", eventSeq);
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

    /** Notes where the stream has left out events, which the venue has purged. */
    private void skipTo(final long reachedSeq)
    {
        if (reachedSeq > eventSeq)
        {
            eventSeq = reachedSeq;
            // The next event says from when the records are complete.
            sharedSeq = reachedSeq + 1;
            nextTerms = ExecutionBody.EMPTY;
            nextOrigin = ExecutionBody.EMPTY;
            holdings.onGap();
            isBehindGap = true;
            live.close();
            Tables.forgetUpTo(tables.now(), reachedSeq);
        }
    }

    private void onReport(final ExecutionReportDecoder report, final byte[] event)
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
            holdings.onOwner(report.accountId(), report.participantId(), false);
        }
        final long orderId = ExecType.REJECTED == execType ?
            ExecutionBody.orderId(MessageAdapter.report(report, null)) : report.orderId();
        final ExecutionBody before = before(orderId, execType, report, event);
        final byte[] terms = ExecType.NEW == execType || ExecType.REPLACED == execType ? nextTerms : before.terms();
        // Most reports move nothing, and need not be decoded.
        final ExecutionBody body = 0 == report.matchId() ?
            before.then(terms, origin(execType, report, before), event) :
            afterTrade(before, MessageAdapter.report(report, null), event, catalog.instrument(report.instrumentId()));
        nextTerms = ExecutionBody.EMPTY;
        if (0 == report.leavesQtyLots() && !isReversal(execType))
        {
            origins.onEnded(report, body);
        }
        // An order's first row must have the id that its body names.
        final boolean isMarked = marks.isByOperator(report) && body.firstId() != Tables.id(eventSeq);
        addRow(isMarked ? Tables.lastId(eventSeq) : Tables.id(eventSeq), report.participantId(), orderId, body.bytes());
    }

    private byte[] origin(final ExecType execType, final ExecutionReportDecoder report, final ExecutionBody before)
    {
        return switch (execType)
        {
            case NEW, REJECTED -> origins.ofNew(report, nextTerms, OrderOrigin.bytesOfEvent(nextOrigin), id ->
                newest(report.participantId(), id).map(row -> ExecutionBody.of(row.body())).orElse(null));
            case REPLACED -> OrderOrigin.replaced(before.origin(), OrderOrigin.bytesOfEvent(nextOrigin));
            default -> before.origin();
        };
    }

    private Optional<Row> newest(final int participantId, final long orderId)
    {
        tables.awaitCommit();
        return changes.newest(orderId, row -> true).or(() -> store.newest(participantId, orderId));
    }

    private static boolean isReversal(final ExecType execType)
    {
        return ExecType.TRADE_CANCEL == execType || ExecType.TRADE_CORRECT == execType;
    }

    /** An order's newest update; a blank one where this report is the first that is seen of it. */
    private ExecutionBody before(
        final long orderId, final ExecType execType, final ExecutionReportDecoder report, final byte[] event)
    {
        Row known = remembered(orderId);
        if (null == known && isReversal(execType))
        {
            known = newest(report.participantId(), orderId).orElse(null);
        }
        else if (null == known && ExecType.NEW != execType && ExecType.REJECTED != execType)
        {
            known = RowStore.newestOfOpen(tables.unchanged(), orderId).orElse(null);
        }
        final long tradedLots = report.cumQtyLots() - (ExecType.TRADE == execType ? report.lastQtyLots() : 0);
        if (null != known)
        {
            return isReversal(execType) ? ExecutionBody.of(known.body()) : ExecutionBody.withoutReports(known.body());
        }
        return new ExecutionBody(Tables.id(eventSeq), report.timeNs(), 0, 0, 0, 0,
            ExecutionBody.EMPTY, ExecutionBody.EMPTY, event, Reversed.NOTHING, tradedLots <= 0,
            OrderOrigin.UNKNOWN_BYTES);
    }

    /** An order's newest update; null only where that is committed, or has ended it, or there is none. */
    private Row remembered(final long orderId)
    {
        if (NO_CHANGES != written && !tables.isCommitting())
        {
            cacheWritten();
        }
        Row known = young.newest(orderId);
        known = null != known ? known : changes.orders.get(orderId);
        known = null != known ? known : written.orders.get(orderId);
        return null != known ? known : cachedOrders.get(orderId);
    }

    /** Follows a trade, or its bust or correction. */
    private ExecutionBody afterTrade(
        final ExecutionBody before, final ExecutionReport report, final byte[] event, final Listing traded)
    {
        final boolean isTrade = !isReversal(report.execType());
        if (isTrade)
        {
            holdings.onTrade(report, traded);
        }
        final byte[] orderReport = 0 == before.orderReport().length ? before.report() : before.orderReport();
        return new ExecutionBody(before.firstId(), before.placedNs(),
            before.value() + (isTrade ? report.lastPxTicks() * report.lastQtyLots() : 0),
            before.feeMinor() + (isTrade ? report.feeMinor() : 0),
            null == traded ? Holdings.UNKNOWN : holdings.balanceMinor(report.accountId(), traded.base()),
            null == traded ? Holdings.UNKNOWN : holdings.balanceMinor(report.accountId(), traded.quote()),
            before.terms(), isTrade ? ExecutionBody.EMPTY : orderReport, event,
            isTrade ? before.reversed() : reversed(before.execution(catalog).order(), report), before.isCostKnown(),
            before.origin());
    }

    /** Adds what a bust or correction takes back of the trade as it stood. A trade that is forgotten adds nothing. */
    private Reversed reversed(final OrderRecord order, final ExecutionReport report)
    {
        final Reversed before = order.reversed();
        final long lots = ExecType.TRADE_CANCEL == report.execType() ? 0 : report.lastQtyLots();
        final Predicate<Row> isOfTrade = row -> row.orderId() == report.orderId() && row.matchId() == report.matchId();
        tables.awaitCommit();
        return changes.newest(report.orderId(), isOfTrade)
            .or(() -> store.newest(report.participantId(), OrderIndex.ofOrder(report.orderId()), isOfTrade))
            .map(row -> ExecutionBody.of(row.body()).execution(catalog).report())
            .map(stood -> new Reversed(before.lots() + stood.lastQtyLots() - lots,
                before.value() + stood.lastPxTicks() * stood.lastQtyLots() - report.lastPxTicks() * lots,
                before.lotsWhileOpen() + (order.isOpen() ? stood.lastQtyLots() - lots : 0)))
            .orElse(before);
    }

    private void onAdjusted(final BalanceAdjustedDecoder event)
    {
        final Movement.Carried carried = event.placedPaymentId() > 0 ? Movement.Carried.SHARES : null;
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.assetId(),
            event.deltaMinor(), event.balanceMinor(), 0, epoch).as(carried, 0));
    }

    private void onTransferred(final TransferredDecoder event)
    {
        final Movement.Carried carried = event.actionAssetId() <= 0 ? null :
            event.oldShares() > 0 ? Movement.Carried.CASH_IN_LIEU : Movement.Carried.DIVIDEND;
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
            addRow(Tables.lastId(eventSeq), PaymentRows.shadow(custodianId), 0, body);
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
            addRow(Tables.lastId(eventSeq), PaymentRows.WARNINGS, 0, body);
        }
    }

    private void addShadowRow(final int participantId, final byte[] body)
    {
        if (participants.has(participantId))
        {
            addRow(Tables.id(eventSeq), PaymentRows.shadow(participantId), 0, body);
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
        if (holdings.isFollowed(movement.accountId()))
        {
            final long balanceMinor =
                change(movement.accountId(), movement.assetId(), deltaMinor, movement.balanceMinor());
            addRow(id, holdings.participantId(movement.accountId()), 0, movement.withBalance(balanceMinor).bytes());
        }
    }

    /** Gives the balance over all shards. Where purged events hide that, it gives the one that the event tells. */
    private long change(final long accountId, final int assetId, final long deltaMinor, final long toldMinor)
    {
        if (!hasShards)
        {
            holdings.onBalance(accountId, assetId, toldMinor);

            return toldMinor;
        }
        final long sumMinor = holdings.add(accountId, assetId, deltaMinor);

        return Holdings.UNKNOWN == sumMinor ? toldMinor : sumMinor;
    }

    private void onBusted(final TradeBustedDecoder event)
    {
        reversal = new Holdings.Reversal(event.quantityLots(), event.priceTicks() * event.quantityLots());
    }

    private void onCorrected(final TradeCorrectedDecoder event)
    {
        reversal = new Holdings.Reversal(event.oldQuantityLots(),
            event.oldPriceTicks() * event.oldQuantityLots() - event.priceTicks() * event.quantityLots());
    }

    private void onReversed(final TradeReversedDecoder event)
    {
        holdings.onReversed(event, reversal, catalog.instrument(event.instrumentId()));
    }

    private void onKeyAdded(final ApiKeyAddedDecoder event)
    {
        final boolean isMarked = marks.takeNewKey() || !hasShards;
        changes.addedKeys.add(new Object[]{eventSeq, event.keyId()});
        addRow(isMarked ? Tables.lastId(eventSeq) : Tables.id(eventSeq), event.participantId(), 0, ExecutionBody.EMPTY);
    }

    private void onKeyChange(final int participantId)
    {
        addRow(Tables.id(eventSeq), participantId, 0, ExecutionBody.EMPTY);
    }

    private void addRow(final long id, final int participantId, final long orderId, final byte[] body)
    {
        changes.hasShards = hasShards;
        changes.add(new Row(id, participantId, hasShards ? eventNs : newestNs, orderId, body), young);
        if (lastSeqs.size() >= LAST_SEQS_MAX)
        {
            // Everybody's next read waits for this one commit.
            sharedSeq = Math.max(sharedSeq, eventSeq);
            lastSeqs.clear();
        }
        lastSeqs.put(participantId, eventSeq);
    }

    @Override
    public long lastSeqOf(final int participantId)
    {
        return Math.max(sharedSeq, lastSeqs.get(participantId));
    }

    @Override
    public boolean publish(final Checkpoint reached)
    {
        skipTo(reached.eventSeq());
        return live.add(changes.takeNewRows(), reached);
    }

    @Override
    public boolean isBatchRipe()
    {
        return changes.rows.size() >= RIPE_ROWS;
    }

    @Override
    public boolean isBatchFull()
    {
        return changes.rows.size() >= RowStore.ROWS_MAX;
    }

    @Override
    public CompletableFuture<Void> commitBehind(final Checkpoint reached)
    {
        if (!publish(reached))
        {
            live.open(rewrites, reached);
        }
        return tables.commitBehind(endTransaction(reached));
    }

    @Override
    public void commit(final Checkpoint reached)
    {
        live.close();
        skipTo(reached.eventSeq());
        final Sql sql = tables.now();
        endTransaction(reached).accept(sql);
    }

    /** Gives what writes the transaction and commits it, on any thread. */
    private Consumer<Sql> endTransaction(final Checkpoint reached)
    {
        final int addedRows = changes.rows.size();
        final long reachedNs = newestNs;
        // Other gateways have other numbers for these events, so no stream may begin among them.
        final long inexactBefore = inexactSeq;
        inexactSeq = null == reached.merged() ? 0 : Math.min(reached.eventSeq(), reached.merged().exactAfterSeq());
        final long forgottenSeq = inexactSeq > inexactBefore ? inexactSeq : 0;
        return takeChanges().andThen(sql ->
        {
            if (forgottenSeq > 0)
            {
                Tables.forgetUpTo(sql, forgottenSeq);
            }
            Sql.run("cannot commit", () ->
            {
                trimmer.trim(addedRows, reachedNs);
                Tables.REACHED.commit(connection, reached);
            });
            live.onCommitted(reached.eventSeq());
        });
    }

    /** Gives what writes all that is only in memory so far. No commit is under way. */
    private Consumer<Sql> takeChanges()
    {
        cacheWritten();
        final Changes taken = changes;
        written = taken;
        changes = new Changes();
        final List<OpenOrder> aged = young.takeAged(eventSeq, newestNs);
        // The cache keeps them at least until they are committed.
        aged.forEach(order -> cachedOrders.put(order.newest().orderId(), order.newest()));
        final long youngId = young.firstId();
        final Consumer<Sql> rows = holdings.takeChanges().andThen(sql -> store.append(taken, aged, youngId));
        final byte[] terms =
            ByteBuffer.allocate(nextOrigin.length + nextTerms.length).put(nextOrigin).put(nextTerms).array();
        final boolean hasNewTerms = !Arrays.equals(terms, committedTerms);
        committedTerms = terms;
        return hasNewTerms ?
            rows.andThen(sql -> sql.update("UPDATE record_state SET next_terms = ?", (Object)terms)) : rows;
    }

    /** The database has the last transaction's changes by now. */
    private void cacheWritten()
    {
        if (cachedOrders.size() >= CACHED_ORDERS_MAX)
        {
            cachedOrders.clear();
        }
        for (final Row row : written.orders.values())
        {
            if (row.leavesOpen())
            {
                cachedOrders.put(row.orderId(), row);
            }
            else
            {
                cachedOrders.remove(row.orderId());
            }
        }
        written = NO_CHANGES;
    }

    private void forgetOrders()
    {
        changes = new Changes();
        written = NO_CHANGES;
        young = new YoungOrders();
        cachedOrders.clear();
    }

    private void completeFrom(final long timeNs)
    {
        Tables.completeFrom(tables.now(), timeNs);
        isBehindGap = false;
    }

    @Override
    public boolean goBack(final Checkpoint kept)
    {
        if (!Rewind.to(kept.eventSeq(), store, catalog, holdings))
        {
            return false;
        }
        forgetOrders();
        eventSeq = kept.eventSeq();
        commit(kept);
        return true;
    }

    @Override
    public void clear()
    {
        tables.awaitCommit();
        live.close();
        forgetOrders();
        Sql.run("cannot delete what the records had", () ->
        {
            connection.rollback();
            Tables.clear(database, connection);
            load();
        });
    }

    @Override
    public void onRelease()
    {
        live.close();
        tables.close();
    }
}
