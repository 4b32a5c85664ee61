package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.client.session.MessageAdapter;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.DatabaseException;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.AccountAddedDecoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.ApiKeyAddedDecoder;
import io.gavel.schema.ApiKeyResealedDecoder;
import io.gavel.schema.ApiKeyRevokedDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.CorporateActionPaidDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FeeAccountSetDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RoleSetDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.schema.TransferredDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Turns events into the rows of {@link Tables}, and writes those of a commit as one batch. For one thread. */
final class RecordsWriter implements ProjectionWriter
{
    private static final String INSERT_UPDATE = "INSERT INTO updates (id, participant_id, account_id, time_ns, " +
        "order_id, instrument_id, side, match_id, parent_id, is_open, cl_ord_id, body) " +
        "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final Retention NEW_RECORDS = new Retention(30, 16L << 30);
    // Requests are sent again for minutes, and get their first answer from here. So these rows stay, whatever the size.
    private static final long KEPT_NS_MIN = TimeUnit.MINUTES.toNanos(5);
    // About what a row takes in PostgreSQL, with its indexes.
    private static final int ROW_BYTES = 600;
    private static final int MEASURED_ROWS = 250;
    private static final int FORGOTTEN_MIN = 1_000;
    private static final int CACHED_ORDERS_MAX = 50_000;

    private final Database database;
    private final Connection connection;
    private final Statements sql;
    private final Catalog catalog;
    private final Retention limits;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder decoder = new ExecutionReportDecoder();
    // Invariant: has the newest update of each order that this transaction changes. Other open orders are a cache.
    private final Map<Long, ExecutionBody> orders = new HashMap<>();
    // Of this transaction: its rows, the orders that it ends, and the first rows of those.
    private final List<Row> rows = new ArrayList<>();
    private final List<Long> endedOrderIds = new ArrayList<>();
    private final Set<Long> endedFirstIds = new HashSet<>();
    private final TypedEvents otherEvents = otherEvents();
    private boolean keepsReportsOnly;
    private boolean wasRewritten;
    private Holdings holdings;
    private Holdings.Reversal reversal;
    // The terms of the report that comes next. A batch may end between the two, so a commit keeps them.
    private byte[] nextTerms;
    private byte[] committedTerms;
    private long eventSeq;
    // As the newest AdminReport says. One comes before each movement.
    private int epoch;
    private long newestNs;
    // Rows up to this one were looked at, whether they are too old. The next one is of that time.
    private long lookedAtId;
    private long nextNs;
    private long unmeasuredRows = MEASURED_ROWS;
    private boolean isTooLarge;
    private boolean isBehindGap;

    /** A row of updates. */
    private static final class Row
    {
        private long id;
        private int participantId;
        private long accountId;
        private long timeNs;
        private long orderId;
        private int instrumentId;
        private int side;
        private long matchId;
        private long parentId;
        private boolean isFirst;
        private byte[] clOrdId;
        private byte[] body;
    }

    /**
     * Goes on with what is there.
     *
     * @param connection that has the right to write.
     * @param retention  its days count from an order's end.
     */
    RecordsWriter(final Database database, final Connection connection, final Catalog catalog,
        final Retention retention) throws SQLException
    {
        this.database = database;
        this.connection = connection;
        this.catalog = catalog;
        sql = new Statements(connection);
        limits = retention.orElse(NEW_RECORDS, 1 == sql.number("SELECT is_new FROM updates_kept"));
        load();
    }

    /** Writes each report as it is, rejected cancels and status reports too, and follows no orders or holdings. */
    RecordsWriter reportsOnly()
    {
        keepsReportsOnly = true;
        return this;
    }

    private void load() throws SQLException
    {
        holdings = new Holdings(sql);
        final Checkpoint reached = Tables.REACHED.read(connection);
        eventSeq = reached.eventSeq();
        epoch = reached.epoch();
        wasRewritten = 0 != sql.number("SELECT rewrites FROM updates_state");
        newestNs = sql.number("SELECT time_ns FROM updates ORDER BY id DESC LIMIT 1");
        nextTerms = sql.first(row -> row.getBytes(1),
            "SELECT next_terms FROM updates_state WHERE LENGTH(next_terms) > 0").orElse(ExecutionBody.EMPTY);
        committedTerms = nextTerms;
        lookedAtId = 0;
        nextNs = 0;
        connection.commit();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        // Every event begins as a report does, with eventSeq and time.
        decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, 0, 0);
        skipTo(decoder.eventSeq() - 1);
        eventSeq++;
        newestNs = Math.max(newestNs, decoder.timeNs());
        if (isBehindGap)
        {
            completeFrom(newestNs);
        }
        if (keepsReportsOnly)
        {
            if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
            {
                final int participantId = decoder.wrapAndApplyHeader(buffer, offset, header).participantId();
                final byte[] body = ExecutionBody.ofReport(copy(buffer, offset, length)).bytes();
                // As with a rejected order, an id below 0 has this one row.
                addRow(Tables.id(eventSeq), participantId, 0, body).orderId = -eventSeq;
            }
        }
        else if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            onReport(MessageAdapter.report(decoder.wrapAndApplyHeader(buffer, offset, header), null),
                decoder.instrumentId(), copy(buffer, offset, length));
        }
        else if (OrderTermsDecoder.TEMPLATE_ID == templateId)
        {
            nextTerms = copy(buffer, offset, length);
        }
        else
        {
            otherEvents.onMessage(buffer, offset);
        }
    }

    /** Records that are written anew have had a history, and must not lose it. */
    @Override
    public boolean takesSnapshot()
    {
        return 0 == eventSeq && !wasRewritten && !keepsReportsOnly;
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
        final long lastId = Tables.lastId(eventSeq);
        final long lastNs = newestNs;
        writeRows();
        endTransaction();
        orders.clear();
        final List<Long> open = sql.list(row -> row.getLong(1), "SELECT order_id FROM updates WHERE " + Tables.IS_OPEN);
        sql.updateEach("UPDATE updates SET order_id = ?, is_open = NULL, cl_ord_id = NULL, parent_id = 0 " +
            "WHERE order_id = ? AND +match_id > 0", open, id -> new Object[]{Tables.detached(id), id});
        sql.updateEach("DELETE FROM updates WHERE order_id = ?", open, id -> new Object[]{id});
        lookedAtId = 0;
        nextNs = 0;
        skipTo(snapshot.place().eventSeq());
        epoch = snapshot.place().epoch();
        newestNs = 0;
        for (final ExecutionBody body : new SnapshotImport(snapshot, holdings).read())
        {
            if (body.firstId() <= lastId)
            {
                // The import may guess an order's event wrong by one.
                sql.update("DELETE FROM updates WHERE id = ?", body.firstId());
            }
            final ExecutionReportDecoder event = ExecutionBody.decode(body.report());
            newestNs = Math.max(newestNs, body.placedNs());
            addReport(body.firstId(), MessageAdapter.report(event, null), event.instrumentId(), body);
        }
        newestNs = Math.max(newestNs, lastNs);
        completeFrom(Math.max(newestNs, -snapshot.place().timeNs()) + 1);
    }

    private boolean hasOnlyKeptEvents(final VenueSnapshot snapshot)
    {
        final Epochs[] epochs = {Epochs.NONE};
        new TypedEvents()
            .on(new SnapshotEpochDecoder(), restore -> epochs[0] = epochs[0].then(restore.epoch(), restore.afterSeq()))
            .onSnapshot(snapshot);
        final long venueId = sql.number("SELECT venue_id FROM " + Tables.REACHED.tables());
        final int ownEpoch = (int)sql.number("SELECT epoch FROM " + Tables.REACHED.tables());
        return (0 == venueId || venueId == snapshot.place().venueId()) && eventSeq <= epochs[0].keptSeq(ownEpoch, 0);
    }

    private TypedEvents otherEvents()
    {
        return new TypedEvents()
            .on(new AdminReportDecoder(), report -> epoch = Math.max(0, report.epoch()))
            .on(new AccountAddedDecoder(), added -> holdings.onOwner(added.accountId(), added.participantId(), true))
            .on(new FeeAccountSetDecoder(), set -> holdings.onFeeAccount(set.accountId()))
            .on(new BalanceAdjustedDecoder(), this::onAdjusted)
            .on(new TransferredDecoder(), this::onTransferred)
            .on(new TradeBustedDecoder(), this::onBusted)
            .on(new TradeCorrectedDecoder(), this::onCorrected)
            .on(new TradeReversedDecoder(), this::onReversed)
            .on(new ApiKeyAddedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ApiKeyRevokedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ApiKeyResealedDecoder(), change -> onKeyChange(change.participantId()))
            .on(new ParticipantDisabledDecoder(), change -> onKeyChange(change.participantId()))
            .on(new RoleSetDecoder(), change -> onKeyChange(change.participantId()))
            .on(new InstrumentDelistedDecoder(), this::onDelisted)
            .on(new InstrumentAdjustedDecoder(), this::onPricesAdjusted)
            .on(new EntitlementDecoder(), this::onEntitlement)
            .on(new CorporateActionPaidDecoder(), this::onPaid)
            // The rows don't tell enough to take these back.
            .on(new FeeAccountSetDecoder(), set -> settle())
            .on(new TradeReversedDecoder(), reversed -> settle())
            .on(new InstrumentAddedDecoder(), added -> settle());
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
                event.deltaMinor(), event.heldMinor() + event.deltaMinor(), 0, epoch, event.actionType()));
        }
        if (0 != event.cashMinor())
        {
            move(Tables.lastId(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.cashAssetId(),
                event.cashMinor(), event.cashBalanceMinor(), 0, epoch, event.actionType()));
            holdings.onBalance(event.payerAccountId(), event.cashAssetId(), event.payerBalanceMinor());
            settle();
        }
    }

    private void onPaid(final CorporateActionPaidDecoder event)
    {
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.payerAccountId(), event.cashAssetId(),
            -event.paidMinor(), event.balanceMinor(), 0, epoch, event.actionType()));
        settle();
    }

    private void settle()
    {
        sql.update("UPDATE updates_settled SET settled_seq = ?", eventSeq);
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** Notes where the stream has left out events, which the venue has purged. */
    private void skipTo(final long reachedSeq)
    {
        if (reachedSeq > eventSeq)
        {
            eventSeq = reachedSeq;
            nextTerms = ExecutionBody.EMPTY;
            holdings.onGap();
            isBehindGap = true;
            onForgotten(reachedSeq);
        }
    }

    private void onReport(final ExecutionReport report, final int instrumentId, final byte[] event)
    {
        final ExecType execType = report.execType();
        if (ExecType.ORDER_STATUS == execType || ExecType.CANCEL_REJECTED == execType ||
            ExecType.REPLACE_REJECTED == execType || RejectReason.DUPLICATE_CL_ORD_ID == report.rejectReason())
        {
            // Nothing was executed, and the ids are what the sender said. An order that is sent again is no second one.
            return;
        }
        if (ExecType.REJECTED != execType)
        {
            holdings.onOwner(report.accountId(), report.participantId(), false);
        }
        final Listing traded = 0 == report.matchId() ? null : catalog.instrument(instrumentId);
        if (ExecType.TRADE == execType)
        {
            holdings.onTrade(report, traded);
        }
        final long orderId = ExecutionBody.orderId(report);
        final ExecutionBody body = next(before(orderId, report, event), report, event, traded);
        nextTerms = ExecutionBody.EMPTY;
        addReport(Tables.id(eventSeq), report, instrumentId, body);
    }

    private void addReport(
        final long id, final ExecutionReport report, final int instrumentId, final ExecutionBody body)
    {
        final ExecType execType = report.execType();
        final long orderId = ExecutionBody.orderId(report);
        orders.put(orderId, body);

        final Row row = addRow(id, report.participantId(), report.accountId(), body.bytes());
        row.orderId = orderId;
        row.instrumentId = instrumentId;
        row.side = report.side().value();
        row.matchId = report.matchId();
        if (!isReversal(execType))
        {
            row.isFirst = row.id == body.firstId();
            if (row.isFirst && 0 != body.terms().length)
            {
                row.parentId = ExecutionBody.decodeTerms(body.terms()).parentOrderId();
            }
            if (!report.clOrdId().isEmpty() &&
                (row.isFirst || ExecType.REPLACED == execType && !report.clOrdId().equals(report.origClOrdId())))
            {
                row.clOrdId = report.clOrdId().getBytes(UTF_8);
            }
            if (!OrderRecord.isOpen(report))
            {
                endedOrderIds.add(orderId);
                endedFirstIds.add(body.firstId());
            }
        }
    }

    private static boolean isReversal(final ExecType execType)
    {
        return ExecType.TRADE_CANCEL == execType || ExecType.TRADE_CORRECT == execType;
    }

    /** An order's newest update; a blank one where this report is the first that is seen of it. */
    private ExecutionBody before(final long orderId, final ExecutionReport report, final byte[] event)
    {
        ExecutionBody known = orders.get(orderId);
        if (null == known && ExecType.NEW != report.execType() && ExecType.REJECTED != report.execType())
        {
            known = sql.first(row -> ExecutionBody.of(row.getBytes(1)), Tables.NEWEST_BODY, orderId).orElse(null);
        }
        final long tradedLots = report.cumQtyLots() - (ExecType.TRADE == report.execType() ? report.lastQtyLots() : 0);
        return null != known ? known : new ExecutionBody(Tables.id(eventSeq), report.timeNs(), 0, 0, 0, 0,
            ExecutionBody.EMPTY, ExecutionBody.EMPTY, event, Reversed.NOTHING, tradedLots <= 0);
    }

    private ExecutionBody next(
        final ExecutionBody before, final ExecutionReport report, final byte[] event, final Listing traded)
    {
        final ExecType execType = report.execType();
        final boolean isTrade = ExecType.TRADE == execType;
        final byte[] orderReport = 0 == before.orderReport().length ? before.report() : before.orderReport();
        return new ExecutionBody(before.firstId(), before.placedNs(),
            before.value() + (isTrade ? report.lastPxTicks() * report.lastQtyLots() : 0),
            before.feeMinor() + (isTrade ? report.feeMinor() : 0),
            null == traded ? Holdings.UNKNOWN : holdings.balanceMinor(report.accountId(), traded.base()),
            null == traded ? Holdings.UNKNOWN : holdings.balanceMinor(report.accountId(), traded.quote()),
            ExecType.NEW == execType || ExecType.REPLACED == execType ? nextTerms : before.terms(),
            isReversal(execType) ? orderReport : ExecutionBody.EMPTY, event,
            isReversal(execType) ? reversed(before.execution(catalog).order(), report) : before.reversed(),
            before.isCostKnown());
    }

    /** Adds what a bust or correction takes back of the trade as it stood. A trade that is forgotten adds nothing. */
    private Reversed reversed(final OrderRecord order, final ExecutionReport report)
    {
        final Reversed before = order.reversed();
        final long lots = ExecType.TRADE_CANCEL == report.execType() ? 0 : report.lastQtyLots();
        return rows.stream().filter(row -> row.orderId == report.orderId() && row.matchId == report.matchId())
            .map(row -> row.body).reduce((older, newer) -> newer)
            .or(() -> sql.first(row -> row.getBytes(1), Tables.NEWEST_OF_TRADE, report.orderId(), report.matchId()))
            .map(body -> ExecutionBody.of(body).execution(catalog).report())
            .map(stood -> new Reversed(before.lots() + stood.lastQtyLots() - lots,
                before.value() + stood.lastPxTicks() * stood.lastQtyLots() - report.lastPxTicks() * lots,
                before.lotsWhileOpen() + (order.isOpen() ? stood.lastQtyLots() - lots : 0)))
            .orElse(before);
    }

    private void onAdjusted(final BalanceAdjustedDecoder event)
    {
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.accountId(), event.assetId(),
            event.deltaMinor(), event.balanceMinor(), 0, epoch, null));
    }

    private void onTransferred(final TransferredDecoder event)
    {
        move(Tables.id(eventSeq), new MovementBody(event.timeNs(), event.fromAccountId(), event.assetId(),
            -event.amountMinor(), event.fromBalanceMinor(), event.toAccountId(), epoch, null));
        move(Tables.lastId(eventSeq), new MovementBody(event.timeNs(), event.toAccountId(), event.assetId(),
            event.amountMinor(), event.toBalanceMinor(), event.fromAccountId(), epoch, null));
    }

    private void move(final long id, final MovementBody movement)
    {
        holdings.onBalance(movement.accountId(), movement.assetId(), movement.balanceMinor());
        addRow(id, holdings.participantId(movement.accountId()), movement.accountId(), movement.bytes());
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

    private void onKeyChange(final int participantId)
    {
        addRow(Tables.id(eventSeq), participantId, 0, ExecutionBody.EMPTY);
    }

    private Row addRow(final long id, final int participantId, final long accountId, final byte[] body)
    {
        final Row row = new Row();
        row.id = id;
        row.participantId = participantId;
        row.accountId = accountId;
        row.timeNs = newestNs;
        row.body = body;
        rows.add(row);
        return row;
    }

    @Override
    public void commit(final Checkpoint reached)
    {
        skipTo(reached.eventSeq());
        writeRows();
        try
        {
            trim();
            Tables.REACHED.commit(connection, reached);
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot commit", e);
        }
        endTransaction();
    }

    private void writeRows()
    {
        // An order that begins and ends in one transaction is never written as open.
        sql.updateEach(INSERT_UPDATE, rows, row -> new Object[]{
            row.id, row.participantId, row.accountId, row.timeNs, row.orderId, row.instrumentId, row.side, row.matchId,
            row.parentId, !row.isFirst ? null : endedFirstIds.remove(row.id) ? 0 : 1, row.clOrdId, row.body});
        sql.updateEach("UPDATE updates SET is_open = 0 WHERE id = ?", endedFirstIds, id -> new Object[]{id});
        holdings.flush();
        if (nextTerms != committedTerms)
        {
            sql.update("UPDATE updates_state SET next_terms = ?", (Object)nextTerms);
            committedTerms = nextTerms;
        }
    }

    private void trim() throws SQLException
    {
        unmeasuredRows += rows.size();
        if (0 != limits.bytes() && (isTooLarge || unmeasuredRows >= MEASURED_ROWS))
        {
            unmeasuredRows = 0;
            isTooLarge = database.usedBytes(connection, "updates", ROW_BYTES) > limits.bytes();
        }
        final long keptNs = isTooLarge ? KEPT_NS_MIN : TimeUnit.DAYS.toNanos(limits.days());
        if (0 != keptNs && newestNs - keptNs > nextNs)
        {
            // About twice as much as came, so that no commit takes long.
            forget(newestNs - keptNs, FORGOTTEN_MIN + 2L * rows.size());
        }
    }

    private void endTransaction()
    {
        endedOrderIds.forEach(orders::remove);
        if (orders.size() > CACHED_ORDERS_MAX)
        {
            orders.clear();
        }
        rows.clear();
        endedOrderIds.clear();
        endedFirstIds.clear();
    }

    /** Looks at the next rows of before a time. An order goes as a whole, with the last of its own. */
    private void forget(final long oldestNs, final long count)
    {
        final long endId = sql.number("SELECT MAX(id) FROM (SELECT id, time_ns FROM updates " +
            "WHERE id > ? ORDER BY id LIMIT ?) AS next WHERE time_ns < ?", lookedAtId, count, oldestNs);
        if (0 != endId)
        {
            completeFrom(sql.number("SELECT time_ns FROM updates WHERE id = ?", endId) + 1);
            final List<Long> ended = sql.list(row -> row.getLong(1), "SELECT order_id FROM updates AS seen " +
                "WHERE id > ? AND id <= ? AND order_id <> 0 AND " +
                "id = (SELECT MAX(id) FROM updates WHERE order_id = seen.order_id) AND " +
                "0 = (SELECT COALESCE(is_open, 0) FROM updates WHERE order_id = seen.order_id ORDER BY id LIMIT 1)",
                lookedAtId, endId);
            sql.updateEach("DELETE FROM updates WHERE order_id = ?", ended, orderId -> new Object[]{orderId});
            sql.update("DELETE FROM updates WHERE order_id = 0 AND id <= ?", endId);
            onForgotten(Tables.eventSeq(endId));
            lookedAtId = endId;
        }
        nextNs = sql.number("SELECT time_ns FROM updates WHERE id > ? ORDER BY id LIMIT 1", lookedAtId);
    }

    private void completeFrom(final long timeNs)
    {
        sql.update("UPDATE updates_kept SET complete_ns = ? WHERE complete_ns < ?", timeNs, timeNs);
        isBehindGap &= timeNs < newestNs;
    }

    private void onForgotten(final long lastSeq)
    {
        sql.update("UPDATE updates_state SET forgotten_seq = ? WHERE forgotten_seq < ?", lastSeq, lastSeq);
    }

    @Override
    public boolean goBack(final Checkpoint kept)
    {
        if (!Rewind.to(kept.eventSeq(), sql, catalog, holdings))
        {
            return false;
        }
        eventSeq = kept.eventSeq();
        commit(kept);
        return true;
    }

    @Override
    public void clear()
    {
        endTransaction();
        orders.clear();
        try
        {
            connection.rollback();
            Tables.clear(database, connection);
            load();
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot delete what the records had", e);
        }
    }
}
