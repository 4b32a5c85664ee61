package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.ApiKeyAddedDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.YoungOrders.OpenOrder;
import io.gavel.venue.Epochs;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.nio.ByteOrder;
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
 * Stores the rows of a {@link RowMaker} in the {@link Tables}, as one batch for each commit, which another thread
 * writes. For one thread.
 */
final class RecordsWriter implements ProjectionWriter, RowMaker.Keeper
{
    private static final Retention NEW_RECORDS = new Retention(30, 16L << 30);
    // A trader's read waits for the commit under way, and then for that of his own rows. So both stay small.
    private static final int RIPE_ROWS = 4_096;
    private static final int CACHED_ORDERS_MAX = 50_000;
    private static final Changes NO_CHANGES = new Changes();

    private final Database database;
    private final Connection connection;
    private final WriterTables tables;
    private final Catalog catalog;
    private final Retention limits;
    private final ParticipantSet participants;
    private final boolean keepsReportsOnly;
    // The newest update of some orders in the table of open orders.
    private final Long2ObjectHashMap<Row> cachedOrders = new Long2ObjectHashMap<>();
    private final TypedEvents otherEvents = otherEvents();
    // Of the present transaction, and of the one before it, which may not be committed yet.
    private Changes changes = new Changes();
    private Changes written = NO_CHANGES;
    private YoungOrders young = new YoungOrders();
    private long rewrites;
    RowStore store;
    private Trimmer trimmer;
    private Holdings holdings;
    private Holdings.Reversal reversal;
    private RowMaker maker;
    // What the maker said at the last commit.
    private byte[] committedPending;
    private long committedSettledSeq;
    private boolean isBehindGap;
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
        this(database, connection, catalog, retention, Coverage.ALL, false);
    }

    /** The same for some participants, and perhaps for reports only. */
    RecordsWriter(final Database database, final Connection connection, final Catalog catalog,
        final Retention retention, final Coverage coverage, final boolean keepsReportsOnly) throws SQLException
    {
        this.keepsReportsOnly = keepsReportsOnly;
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

    private void load() throws SQLException
    {
        final Sql sql = tables.now();
        store = new RowStore(sql);
        store.listYoung();
        trimmer = new Trimmer(store, limits);
        holdings = new Holdings(tables, participants);
        maker = new RowMaker(catalog, holdings, this, keepsReportsOnly);
        maker.resume(sql);
        committedPending = maker.pending();
        committedSettledSeq = 0;
        inexactSeq = 0;
        rewrites = sql.number("SELECT rewrites FROM record_state");
        connection.commit();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        // Every event begins with its eventSeq.
        skipTo(buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN) - 1);
        maker.onEvent(templateId, buffer, offset, length);
        if (isBehindGap)
        {
            completeFrom(maker.newestNs());
        }
        if (!keepsReportsOnly && ExecutionReportDecoder.TEMPLATE_ID != templateId)
        {
            otherEvents.onMessage(buffer, offset);
        }
    }

    /** Records that are written anew have had a history, and must not lose it. */
    @Override
    public boolean takesSnapshot()
    {
        return 0 == maker.eventSeq() && 0 == rewrites && !keepsReportsOnly;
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
        if (0 != maker.eventSeq() && !hasOnlyKeptEvents(snapshot))
        {
            clear();
        }
        final long lastNs = maker.newestNs();
        final Sql sql = tables.now();
        takeChanges().accept(sql);
        forgetOrders();
        trimmer.reset();
        skipTo(snapshot.place().eventSeq());
        long newestNs = 0;
        final List<Row> imported = new ArrayList<>();
        for (final ExecutionBody body : new SnapshotImport(snapshot, holdings).read())
        {
            final ExecutionReportDecoder event = ExecutionBody.decode(body.report());
            newestNs = Math.max(newestNs, body.placedNs());
            imported.add(new Row(body.firstId(), event.participantId(), newestNs, event.orderId(), body.bytes()));
        }
        store.replaceOpenOrders(imported);
        maker.moveTo(snapshot.place(), Math.max(newestNs, lastNs));
        completeFrom(Math.max(maker.newestNs(), -snapshot.place().timeNs()) + 1);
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
        return (0 == venueId || venueId == snapshot.place().venueId()) &&
            maker.eventSeq() <= epochs[0].keptSeq(ownEpoch, 0);
    }

    /** What the database has beside the rows and the balances. */
    private TypedEvents otherEvents()
    {
        return new TypedEvents()
            .on(new AdminReportDecoder(), this::onAdminReport)
            .on(new DayRolledDecoder(), roll -> DayStarts.onRolled(tables.now(), roll.timeNs(), roll.nextRollNs()))
            .on(new TradeBustedDecoder(), this::onBusted)
            .on(new TradeCorrectedDecoder(), this::onCorrected)
            .on(new TradeReversedDecoder(), this::onReversed)
            .on(new ApiKeyAddedDecoder(), key -> changes.addedKeys.add(new Object[]{key.eventSeq(), key.keyId()}))
            .on(new InstrumentDelistedDecoder(), this::onDelisted)
            .on(new InstrumentAdjustedDecoder(), this::onPricesAdjusted);
    }

    private void onAdminReport(final AdminReportDecoder report)
    {
        if (DayStarts.isClose(report))
        {
            DayStarts.onClosed(tables.now(), report.timeNs());
        }
    }

    private void onDelisted(final InstrumentDelistedDecoder event)
    {
        if (0 != event.successorId())
        {
            holdings.onSuccessor(event, catalog);
        }
    }

    private void onPricesAdjusted(final InstrumentAdjustedDecoder event)
    {
        if (event.newShares() != event.oldShares())
        {
            holdings.onSplit(event.instrumentId(), event.newShares(), event.oldShares());
        }
    }

    /** Notes where the stream has left out events, which the venue has purged. */
    private void skipTo(final long reachedSeq)
    {
        if (reachedSeq > maker.eventSeq())
        {
            maker.skipTo(reachedSeq);
            holdings.onGap();
            // The next event says from when the records are complete.
            isBehindGap = true;
            Tables.forgetUpTo(tables.now(), reachedSeq);
        }
    }

    @Override
    public ExecutionBody ofOpen(final long orderId)
    {
        final Row remembered = remembered(orderId);
        final Row known =
            null != remembered ? remembered : RowStore.newestOfOpen(tables.unchanged(), orderId).orElse(null);
        return null == known ? null : ExecutionBody.withoutReports(known.body());
    }

    @Override
    public ExecutionBody ofAny(final int participantId, final long orderId)
    {
        tables.awaitCommit();
        return Optional.ofNullable(remembered(orderId)).or(() -> changes.newest(orderId, row -> true))
            .or(() -> store.newest(participantId, orderId)).map(row -> ExecutionBody.of(row.body())).orElse(null);
    }

    @Override
    public ExecutionBody ofTrade(final int participantId, final long orderId, final long matchId)
    {
        final Predicate<Row> isOfTrade = row -> row.orderId() == orderId && row.matchId() == matchId;
        tables.awaitCommit();
        return changes.newest(orderId, isOfTrade)
            .or(() -> store.newest(participantId, OrderIndex.ofOrder(orderId), isOfTrade))
            .map(row -> ExecutionBody.of(row.body())).orElse(null);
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
        holdings.reversePositions(event, reversal, catalog.instrument(event.instrumentId()));
    }

    @Override
    public void addReport(final long id, final int participantId, final long orderId, final ExecutionBody body)
    {
        add(new Row(id, participantId, maker.rowNs(), orderId, body.bytes()));
    }

    @Override
    public void add(final Row row)
    {
        changes.hasShards = maker.hasShards();
        changes.add(row, young);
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
        skipTo(reached.eventSeq());
        return tables.commitBehind(endTransaction(reached));
    }

    @Override
    public void commit(final Checkpoint reached)
    {
        skipTo(reached.eventSeq());
        final Sql sql = tables.now();
        endTransaction(reached).accept(sql);
    }

    /** Gives what writes the transaction and commits it, on any thread. */
    private Consumer<Sql> endTransaction(final Checkpoint reached)
    {
        final int addedRows = changes.rows.size();
        final long reachedNs = maker.newestNs();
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
        });
    }

    /** Gives what writes all that is only in memory so far. No commit is under way. */
    private Consumer<Sql> takeChanges()
    {
        cacheWritten();
        final Changes taken = changes;
        written = taken;
        changes = new Changes();
        final List<OpenOrder> aged = young.takeAged(maker.eventSeq(), maker.newestNs());
        // The cache keeps them at least until they are committed.
        aged.forEach(order -> cachedOrders.put(order.newest().orderId(), order.newest()));
        final long youngId = young.firstId();
        return holdings.takeChanges().andThen(sql -> store.append(taken, aged, youngId)).andThen(takeState());
    }

    private Consumer<Sql> takeState()
    {
        final byte[] pending = maker.pending();
        final long settledSeq = maker.settledSeq();
        final boolean hasOtherPending = !Arrays.equals(pending, committedPending);
        final boolean hasSettled = settledSeq != committedSettledSeq;
        committedPending = pending;
        committedSettledSeq = settledSeq;
        return sql ->
        {
            if (hasOtherPending)
            {
                sql.update("UPDATE record_state SET next_terms = ?", (Object)pending);
            }
            if (hasSettled)
            {
                sql.update("UPDATE record_state SET settled_seq = ?", settledSeq);
            }
        };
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
        maker.skipTo(kept.eventSeq());
        commit(kept);
        return true;
    }

    @Override
    public void clear()
    {
        tables.awaitCommit();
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
        tables.close();
    }
}
