package io.gavel.engine.snapshot;

import io.gavel.engine.Behaviour;
import io.gavel.engine.ClOrdId;
import io.gavel.engine.Limits;
import io.gavel.engine.ParticipantCredential;
import io.gavel.engine.SnapshotOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.PriorityWalk;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.market.Group;
import io.gavel.engine.market.Indicatives;
import io.gavel.engine.market.Markets;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.order.Orders;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.IdSet;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ReportWindow;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.session.Session;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.*;
import io.gavel.schema.SnapshotCorporateActionEncoder;
import io.gavel.schema.SnapshotDayRollEncoder;
import io.gavel.schema.SnapshotCapacityEncoder;
import io.gavel.schema.SnapshotIdTableEncoder;
import io.gavel.venue.Epochs;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Writes the whole state as records, and hashes it by the same way, so that the hash misses nothing. Each section has
 * its method here, in the order of the schema, and its counterpart in {@link SnapshotLoader}.
 */
public final class SnapshotWriter
{
    static final int SNAPSHOT_VERSION = 1;

    /** Most rows of a record, where its section has no number of its own. */
    static final int ROWS_MAX = 64;

    /** Trailing stops are stops by their flags, and lie by themselves. */
    static final int PLACE_TRAILING = 4;

    /** In a snapshot: the whole market is not being resumed. */
    static final int NOTHING_RESUMED = -1;

    private static final int RECORD_BYTES_MAX = 32 * 1024;
    private static final int CL_ORD_IDS_PER_RECORD = 1_000;
    private static final int REPORTS_PER_RECORD = 32;
    private static final int TRADES_PER_RECORD = 32;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final Side[] SIDES = {Side.BUY, Side.SELL};
    private static final byte[] NO_CALENDAR = new byte[0];

    private final Venue venue;
    private final MassCancels massCancels;
    private final Indicatives indicatives;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[RECORD_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotOrdersEncoder orders = new SnapshotOrdersEncoder();
    private final PriorityWalk walk = new PriorityWalk();
    private final int[] slots = new int[ROWS_MAX];
    private final ClOrdId clOrdId = new ClOrdId();
    // Noted while the orders are written, which saves a second walk over all of them.
    private final IntArrayList bracketSlots = new IntArrayList();
    private SnapshotOutput output;
    private long records;
    private long hash;

    /** A writer. */
    public SnapshotWriter(final Venue venue, final MassCancels massCancels, final Indicatives indicatives)
    {
        this.venue = venue;
        this.massCancels = massCancels;
        this.indicatives = indicatives;
    }

    /** Writes a snapshot and gives the hash of its records; the target is null where only that is wanted. */
    public long write(final SnapshotOutput target, final long timeNs)
    {
        output = target;
        records = 0;
        hash = 0;
        send(begin(new SnapshotHeaderEncoder()).snapshotVersion(SNAPSHOT_VERSION)
            .behaviourVersion(venue.behaviour().version()).leaderVersionMax(venue.behaviour().leaderVersionMax())
            .strict(flag(venue.behaviour().isStrict())));
        send(begin(new SnapshotVenueEncoder()).timeNs(timeNs).eventSeq(venue.eventSeq()).matchId(venue.matchId())
            .malformedCount(venue.malformedCount()).slotCount(venue.pool().slotCount())
            .venueId(venue.lineage().venueId()));
        writeEpochs();
        if (venue.behaviour().version() >= Behaviour.FIFTH)
        {
            send(venue.capacity().write(begin(new SnapshotCapacityEncoder()), venue));
        }
        writeAssets();
        writeParticipants();
        writeUsedIds();
        writeClOrdIds();
        writeConnections();
        writeSessions();
        writeAccounts();
        writeBalances();
        writeInstruments();
        writeOrders();
        writeSlots();
        writeMarket();
        writeGroups();
        writeDayRoll();
        writeSteps();
        writeTrading();
        writeStatistics();
        writeIndicatives();
        writeMassCancels();
        writeLimits(Scope.ACCOUNT, venue.accountLimits());
        writeLimits(Scope.PARTICIPANT, venue.participantLimits());
        writeKilled(Scope.ACCOUNT, 1, venue.accounts().count() + 1);
        writeKilled(Scope.PARTICIPANT, 0, venue.participants().count());
        writeFees();
        writeTraded(Scope.ACCOUNT, venue.accountExposures());
        writeTraded(Scope.PARTICIPANT, venue.participantExposures());
        for (int id = RequestKeys.OF_OPERATORS; id < venue.participants().count(); id++)
        {
            writeRequestKeys(id);
        }
        writeTrades();
        writeApiKeys();
        writeTraderTimers();
        writeBrackets();
        if (0 != venue.corporateAction().actionId)
        {
            send(venue.corporateAction().write(begin(new SnapshotCorporateActionEncoder())));
        }
        final long hashOfAll = hash;
        send(begin(new SnapshotEndEncoder()).records(records).hash(hash));
        return hashOfAll;
    }

    /** The hash that the end record of a snapshot would carry, taken at this log time. */
    public long hash(final long timeNs)
    {
        return write(null, timeNs);
    }

    /** Begins a record in the buffer with its header. */
    private <R extends MessageEncoderFlyweight> R begin(final R record)
    {
        header.wrap(buffer, 0).blockLength(record.sbeBlockLength()).templateId(record.sbeTemplateId())
            .schemaId(record.sbeSchemaId()).version(record.sbeSchemaVersion());
        record.wrap(buffer, BODY);
        return record;
    }

    /** The record in the buffer is whole. */
    private void send(final MessageEncoderFlyweight record)
    {
        final int written = BODY + record.encodedLength();
        final int length = venue.behaviour().schema().rewrite(buffer, 0, written);
        hash = StateHash.hash(buffer, 0, length, hash);
        records++;
        if (null != output)
        {
            output.onRecord(buffer, 0, length);
        }
        // A field that the next record does not set is zero on every node.
        buffer.setMemory(0, written, (byte)0);
    }

    /** Begins a record of rows, and gives the group that takes them. */
    private interface Beginning<G>
    {
        G begin();
    }

    /** The rows of a section, in records of so many at most. */
    private final class Rows<G>
    {
        private final MessageEncoderFlyweight record;
        private final int max;
        private final Beginning<G> beginning;
        private G group;
        private int count;

        private Rows(final MessageEncoderFlyweight record, final int max, final Beginning<G> beginning)
        {
            this.record = record;
            this.max = max;
            this.beginning = beginning;
        }

        /** The group that the next row goes into. */
        private G group()
        {
            if (max == count)
            {
                end();
            }
            if (0 == count++)
            {
                group = beginning.begin();
            }
            return group;
        }

        /** There are no more rows for this record. */
        private void end()
        {
            if (count > 0)
            {
                // The group was begun for as many as fit: how many there are stands behind the length of a row.
                buffer.putShort(BODY + record.sbeBlockLength() + Short.BYTES, (short)count, ByteOrder.LITTLE_ENDIAN);
                send(record);
                count = 0;
            }
        }
    }

    /** Writes a section of so many rows: the group of the record that has room takes a row by its number, from 0. */
    private <R extends MessageEncoderFlyweight, G> void writeRows(
        final R record, final BiFunction<R, Integer, G> beginning, final int count, final ObjIntConsumer<G> row)
    {
        final Rows<G> rows = new Rows<>(record, ROWS_MAX, () -> beginning.apply(begin(record), ROWS_MAX));
        for (int i = 0; i < count; i++)
        {
            row.accept(rows.group(), i);
        }
        rows.end();
    }

    private void writeAssets()
    {
        final SnapshotAssetEncoder record = new SnapshotAssetEncoder();
        for (int id = 1; id <= venue.assets().count(); id++)
        {
            begin(record).assetId(id).decimals((short)venue.assets().decimals(id))
                .tradesBeforeSplit(venue.assets().tradesBeforeSplit(id));
            venue.assets().symbols().encode(id, buffer, BODY + SnapshotAssetEncoder.symbolEncodingOffset());
            send(record);
        }
    }

    private void writeParticipants()
    {
        final SnapshotParticipantEncoder record = new SnapshotParticipantEncoder();
        for (int id = 0; id < venue.participants().count(); id++)
        {
            final Participant participant = venue.participants().get(id);
            final ParticipantCredential credential = participant.credential();
            send(begin(record).participantId(id).iterations(credential.iterations()).role(participant.role())
                .name(credential.name()).putSalt(credential.salt(), 0, credential.salt().length)
                .putStoredKey(credential.storedKey(), 0, credential.storedKey().length)
                .putServerKey(credential.serverKey(), 0, credential.serverKey().length)
                .ofParticipantId(participant.ofParticipantId()).hashSalt(participant.hashSalt())
                .disabled(flag(participant.isDisabled())));
        }
    }

    private void writeClOrdIds()
    {
        for (int id = 0; id < venue.participants().count(); id++)
        {
            final Participant participant = venue.participants().get(id);
            writeClOrdIds(id, (hashes) -> participant.clOrdIds().forEach(hashes));
        }
    }

    private void writeClOrdIds(final int participantId, final Consumer<LongConsumer> hashes)
    {
        final SnapshotClOrdIdsEncoder record = new SnapshotClOrdIdsEncoder();
        final Rows<SnapshotClOrdIdsEncoder.IdsEncoder> rows = new Rows<>(record, CL_ORD_IDS_PER_RECORD, () ->
            begin(record).participantId(participantId).idsCount(CL_ORD_IDS_PER_RECORD));
        hashes.accept((hash) -> rows.group().next().hash(hash));
        rows.end();
    }

    private void writeUsedIds()
    {
        final List<Runnable> cells = new ArrayList<>();
        for (int id = 0; id < venue.participants().count(); id++)
        {
            for (short number = 0; number < UsedIdsLoader.TABLES; number++)
            {
                final IdSet set = venue.participants().get(id).usedIds().generation(number / 2);
                final IdTable table = set.table(number % 2);
                if (table.bucketCount() > 0)
                {
                    send(begin(new SnapshotIdTableEncoder()).idCount(set.count()).participantId(id)
                        .cellCount(table.cellCount()).bucketCount(table.bucketCount()).table(number));
                    final int participantId = id;
                    cells.add(() -> writeClOrdIds(participantId, (hashes) -> table.forEachCell(hashes)));
                }
            }
        }
        cells.forEach(Runnable::run);
    }

    private void writeConnections()
    {
        final List<Connection> connections = new ArrayList<>();
        for (int id = 0; id < venue.participants().count(); id++)
        {
            for (int i = 0; i < Limits.CONNECTIONS_PER_PARTICIPANT_MAX; i++)
            {
                if (null != venue.participants().get(id).connection(i))
                {
                    connections.add(venue.participants().get(id).connection(i));
                }
            }
        }
        final SnapshotConnectionEncoder record = new SnapshotConnectionEncoder();
        for (final Connection connection : connections)
        {
            send(begin(record).lastClientSeq(connection.outcomes().last())
                .lastReportSeq(connection.reports().last()).ownerSessionId(connection.ownerSessionId())
                .participantId(connection.participantId()).connectionId(connection.connectionId())
                .graceNs(connection.disconnectTimer().durationNs).graceEndNs(connection.disconnectTimer().deadlineNs)
                .deadManNs(connection.deadMansTimer().durationNs)
                .deadManEndNs(connection.deadMansTimer().deadlineNs));
        }
        connections.forEach(this::writeOutcomes);
        connections.forEach(this::writeReports);
    }

    private void writeOutcomes(final Connection connection)
    {
        final SnapshotOutcomesEncoder record = new SnapshotOutcomesEncoder();
        final OutcomeWindow window = connection.outcomes();
        for (long first = window.first(); first <= window.last(); first += ROWS_MAX)
        {
            final int count = (int)Math.min(ROWS_MAX, window.last() - first + 1);
            final SnapshotOutcomesEncoder.OutcomesEncoder rows = begin(record).firstClientSeq(first)
                .participantId(connection.participantId()).connectionId(connection.connectionId()).outcomesCount(count);
            for (long seq = first; seq < first + count; seq++)
            {
                rows.next().resultId(window.resultId(seq)).eventSeq(window.eventSeq(seq))
                    .reason(RejectReason.get(window.reason(seq)));
            }
            send(record);
        }
    }

    private void writeReports(final Connection connection)
    {
        final SnapshotReportsEncoder record = new SnapshotReportsEncoder();
        final int reportsAt = BODY + SnapshotReportsEncoder.BLOCK_LENGTH + SnapshotReportsEncoder.reportsHeaderLength();
        final ReportWindow window = connection.reports();
        for (long first = window.first(); first <= window.last(); first += REPORTS_PER_RECORD)
        {
            begin(record).firstReportSeq(first).participantId(connection.participantId())
                .connectionId(connection.connectionId());
            int at = reportsAt;
            for (long seq = first; seq < first + REPORTS_PER_RECORD && seq <= window.last(); seq++)
            {
                buffer.putBytes(at, window.buffer(), window.offset(seq), window.length(seq));
                at += window.length(seq);
            }
            buffer.putInt(reportsAt - Integer.BYTES, at - reportsAt, ByteOrder.LITTLE_ENDIAN);
            record.limit(at);
            send(record);
        }
    }

    private void writeSessions()
    {
        final SnapshotSessionEncoder record = new SnapshotSessionEncoder();
        for (int i = 0; i < venue.sessions().count(); i++)
        {
            final Session session = venue.sessions().at(i);
            send(begin(record).sessionId(session.sessionId()).participantId(session.participantId())
                .connectionId(session.connectionId()).fenced(flag(session.isFenced())).malformed(session.malformed)
                .resumesDoneNs(session.resumesDoneNs));
        }
    }

    private void writeAccounts()
    {
        writeRows(new SnapshotAccountsEncoder(), SnapshotAccountsEncoder::accountsCount, venue.accounts().count(),
            (rows, i) -> rows.next().accountId(i + 1).participantId(venue.accounts().participantId(i + 1))
                .status(venue.accounts().status(i + 1)));
    }

    private void writeBalances()
    {
        final SnapshotBalancesEncoder record = new SnapshotBalancesEncoder();
        final Rows<SnapshotBalancesEncoder.RowsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).rowsCount(ROWS_MAX));
        final Ledger ledger = venue.accounts().balances();
        for (int id = 1; id <= venue.accounts().count(); id++)
        {
            for (int row = ledger.first(id); Ledger.NIL != row; row = ledger.next(row))
            {
                rows.group().next().balanceMinor(ledger.balance(row)).heldMinor(ledger.held(row)).accountId(id)
                    .assetId(ledger.asset(row));
            }
        }
        rows.end();
    }

    private void writeInstruments()
    {
        final SnapshotInstrumentEncoder record = new SnapshotInstrumentEncoder();
        for (int id = 1; id <= venue.instruments().count(); id++)
        {
            final Instrument instrument = venue.instruments().get(id);
            begin(record).tickSize(instrument.tickSize()).lotSize(instrument.lotSize()).instrumentId(id)
                .baseAssetId(instrument.baseAssetId()).quoteAssetId(instrument.quoteAssetId())
                .delisted(flag(instrument.trading().isDelisted));
            venue.instruments().symbols().encode(id, buffer, BODY + SnapshotInstrumentEncoder.symbolEncodingOffset());
            send(record);
        }
    }

    private void writeOrders()
    {
        bracketSlots.clear();
        for (int id = 1; id <= venue.instruments().count(); id++)
        {
            final Instrument instrument = venue.instruments().get(id);
            writeBook(id, Orders.PLACE_BOOK, instrument.book());
            writeBook(id, Orders.PLACE_STOPS, instrument.trading().stops());
            writeBook(id, Orders.PLACE_AT_CLOSE, instrument.trading().atClose());
            writeTrailing(id, instrument.trading().watched());
        }
    }

    private void writeBook(final int instrumentId, final int place, final OrderBook book)
    {
        for (final Side side : SIDES)
        {
            walk.begin(book, side);
            int count;
            while ((count = walk.next(slots, ROWS_MAX)) > 0)
            {
                writeOrders(instrumentId, place, side, count);
            }
        }
    }

    private void writeTrailing(final int instrumentId, final WatchedOrders watched)
    {
        for (final Side side : SIDES)
        {
            int count = 0;
            for (int i = 0; i < watched.count(); i++)
            {
                final int slot = watched.slot(i);
                if (Orders.PLACE_STOPS == venue.orders().place(slot) && side != venue.orders().side(slot))
                {
                    slots[count++] = slot;
                }
                if (ROWS_MAX == count || count > 0 && watched.count() - 1 == i)
                {
                    writeOrders(instrumentId, PLACE_TRAILING, side, count);
                    count = 0;
                }
            }
        }
    }

    private void writeOrders(final int instrumentId, final int place, final Side side, final int count)
    {
        final SnapshotOrdersEncoder.OrdersEncoder rows = begin(orders).instrumentId(instrumentId).side(side)
            .place((short)place).ordersCount(count);
        for (int i = 0; i < count; i++)
        {
            writeOrder(slots[i], rows.next());
        }
        send(orders);
    }

    private void writeOrder(final int slot, final SnapshotOrdersEncoder.OrdersEncoder row)
    {
        final Orders of = venue.orders();
        final boolean isWatched = of.isWatched(slot);
        row.orderId(venue.pool().orderId(slot))
            .priceTicks(of.priceTicks(slot)).entryTimeNs(of.entryTimeNs(slot)).entrySeq(of.entrySeq(slot))
            .orderQtyLots(of.orderQty(slot)).cumQtyLots(of.cumQty(slot)).accountId(venue.accountId(slot))
            .connection(of.connection(slot)).stopPriceTicks(of.stopTicks(slot))
            .expireTimeNs(of.expireTimeNs(slot)).displayQtyLots(of.displayQty(slot))
            .hiddenQtyLots(Orders.PLACE_BOOK == of.place(slot) ? of.leavesQty(slot) - venue.pool().leavesLots(slot) : 0)
            .minQtyLots(of.minQty(slot))
            .feeRate(of.feeRate(slot)).flags(of.flags(slot)).trail(isWatched ? of.trail(slot) : 0)
            .stopLimitTicks(isWatched ? of.stopLimitTicks(slot) : 0);
        orders.limit(of.clOrdId(slot, clOrdId).write(buffer, orders.limit()));
        if (of.isOfBracket(slot))
        {
            bracketSlots.addInt(slot);
        }
    }

    private void writeSlots()
    {
        final SnapshotFreeSlotsEncoder free = new SnapshotFreeSlotsEncoder();
        final Rows<SnapshotFreeSlotsEncoder.SlotsEncoder> freeRows = new Rows<>(free, ROWS_MAX,
            () -> begin(free).slotsCount(ROWS_MAX));
        venue.pool().forEachFree((slot, generation) -> freeRows.group().next().slot(slot).generation(generation));
        freeRows.end();
        final SnapshotRetiredSlotsEncoder retired = new SnapshotRetiredSlotsEncoder();
        final Rows<SnapshotRetiredSlotsEncoder.SlotsEncoder> retiredRows = new Rows<>(retired, ROWS_MAX,
            () -> begin(retired).slotsCount(ROWS_MAX));
        venue.pool().forEachRetired((slot, generation) -> retiredRows.group().next().slot(slot));
        retiredRows.end();
    }

    private void writeMarket()
    {
        final SnapshotMarketEncoder record = new SnapshotMarketEncoder();
        final Markets.Step resume = venue.markets().resume();
        final SnapshotMarketEncoder.TimersEncoder timers = begin(record).day(venue.day())
            .tradingDate(venue.tradingDate()).timerSequence(venue.timers().sequence())
            .feeAccountId(venue.fees().accountId()).halted(flag(venue.markets().isHalted()))
            .killed(flag(venue.killSwitches().isKilled(Scope.MARKET, 0)))
            .resumeAuctionUntilNs(null == resume ? 0 : resume.auctionUntilNs)
            .resumedInstrumentId(null == resume ? NOTHING_RESUMED : resume.lastInstrumentId)
            .timersCount(venue.timers().lastKind());
        for (int id = 1; id <= venue.timers().lastKind(); id++)
        {
            timers.next().deadlineNs(venue.timers().deadlineNs(id)).timerId(venue.timers().id(id)).kind(id);
        }
        send(record);
    }

    private void writeGroups()
    {
        final SnapshotGroupEncoder record = new SnapshotGroupEncoder();
        for (int id = 0; id < Markets.GROUPS; id++)
        {
            final Group group = venue.markets().group(id);
            if (null != group.calendar() || TradingPhase.CONTINUOUS != group.phase() || 0 != group.tradingDate())
            {
                final byte[] calendar = null == group.calendar() ? NO_CALENDAR : group.calendar().bytes();
                send(begin(record).nextChangeNs(group.nextChangeNs()).groupId(id).tradingDate(group.tradingDate())
                    .phase(group.phase()).putCalendar(calendar, 0, calendar.length));
            }
        }
    }

    private void writeDayRoll()
    {
        final Markets markets = venue.markets();
        if (null != markets.roll())
        {
            send(markets.roll().encode(begin(new SnapshotDayRollEncoder()).nextRollNs(markets.nextRollNs())));
        }
    }

    private void writeSteps()
    {
        final List<Markets.Step> steps = venue.markets().steps();
        writeRows(new SnapshotStepsEncoder(), SnapshotStepsEncoder::stepsCount, steps.size(), (rows, i) ->
            rows.next().groupId(steps.get(i).groupId).lastInstrumentId(steps.get(i).lastInstrumentId)
                .phase(steps.get(i).phase).bySchedule(flag(steps.get(i).isBySchedule)));
    }

    private void writeTrading()
    {
        final SnapshotTradingEncoder record = new SnapshotTradingEncoder();
        final Rows<SnapshotTradingEncoder.InstrumentsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).instrumentsCount(ROWS_MAX));
        for (int id = 1; id <= venue.instruments().count(); id++)
        {
            final TradingState trading = venue.instruments().get(id).trading();
            final Collar collar = trading.collar;
            rows.group().next().phaseUntilNs(trading.phaseUntilNs()).lastTicks(trading.lastTicks)
                .referenceTicks(collar.referenceTicks()).pauseNs(collar.pauseNs())
                .indicativeTicks(trading.indicative.priceTicks()).indicativeLots(trading.indicative.volumeLots())
                .indicativeSurplusLots(trading.indicative.surplusLots()).dayEndSeq(trading.dayEndSeq).instrumentId(id)
                .groupId(trading.groupId).feeClass(trading.feeClass).tradingDate(trading.tradingDate)
                .staticBandBps(collar.staticBandBps()).dynamicBandBps(collar.dynamicBandBps()).phase(trading.phase())
                .halted(flag(trading.isHalted)).dayOver(flag(trading.isDayOver))
                .indicativeSide(trading.indicative.surplusSide()).uncountedTrades(trading.uncountedTrades);
        }
        rows.end();
    }

    private void writeStatistics()
    {
        final SnapshotStatisticsEncoder record = new SnapshotStatisticsEncoder();
        for (int id = 1; id <= venue.instruments().count(); id++)
        {
            final DayStatistics day = venue.instruments().get(id).trading().day();
            if (0 != day.openTicks())
            {
                begin(record).instrumentsCount(1).next().openTicks(day.openTicks()).highTicks(day.highTicks())
                    .lowTicks(day.lowTicks()).closeTicks(day.closeTicks()).volumeLots(day.volumeLots())
                    .turnoverHigh(day.turnoverHigh()).turnoverLow(day.turnoverLow()).tradeCount(day.tradeCount())
                    .instrumentId(id);
                send(record);
            }
        }
    }

    private void writeIndicatives()
    {
        writeRows(new SnapshotIndicativesEncoder(), SnapshotIndicativesEncoder::instrumentsCount, indicatives.count(),
            (rows, i) -> rows.next().instrumentId(indicatives.instrumentId(i)));
    }

    private void writeMassCancels()
    {
        final List<MassCancel> queue = massCancels.queue;
        writeRows(new SnapshotMassCancelsEncoder(), SnapshotMassCancelsEncoder::massCancelsCount, queue.size(),
            (rows, i) ->
        {
            final MassCancel massCancel = queue.get(i);
            rows.next().untilSeq(massCancel.untilSeq).participantId(massCancel.participantId)
                .connection(massCancel.connection).accountId(massCancel.accountId)
                .instrumentId(massCancel.instrumentId).cursor(massCancel.cursor).side(massCancel.side)
                .execType(massCancel.execType).reason(massCancel.reason);
        });
    }

    private void writeLimits(final Scope scope, final LimitTable limits)
    {
        final SnapshotLimitsEncoder record = new SnapshotLimitsEncoder();
        final Rows<SnapshotLimitsEncoder.LimitsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).scope(scope).limitsCount(ROWS_MAX));
        limits.forEach((ownerId, instrumentId, type, value, burst, arrivalNs) -> rows.group().next().value(value)
            .arrivalNs(arrivalNs).ownerId(ownerId).instrumentId(instrumentId).burst(burst).limitType(type));
        rows.end();
    }

    private void writeKilled(final Scope scope, final int firstId, final int endId)
    {
        final SnapshotKilledEncoder record = new SnapshotKilledEncoder();
        for (int id = firstId; id < endId; id++)
        {
            if (venue.killSwitches().isKilled(scope, id))
            {
                begin(record).scope(scope).ownersCount(1).next().ownerId(id)
                    .engagedBy((short)venue.killSwitches().engagedBy(scope, id));
                send(record);
            }
        }
    }

    private void writeFees()
    {
        final SnapshotFeesEncoder record = new SnapshotFeesEncoder();
        for (int id = -1; id < venue.participants().count(); id++)
        {
            for (int feeClass = 0; feeClass < FeeSchedule.CLASSES; feeClass++)
            {
                final int maker = venue.fees().own(id, feeClass, FeeSchedule.MAKER);
                final int taker = venue.fees().own(id, feeClass, FeeSchedule.TAKER);
                final int auction = venue.fees().own(id, feeClass, FeeSchedule.AUCTION);
                if (venue.fees().isSet(id, feeClass))
                {
                    begin(record).ratesCount(1).next().participantId(id).feeClass(feeClass).makerRate(maker)
                        .takerRate(taker).auctionRate(auction);
                    send(record);
                }
            }
        }
    }

    private void writeTraded(final Scope scope, final Exposures exposures)
    {
        final SnapshotDayTradedEncoder record = new SnapshotDayTradedEncoder();
        final Rows<SnapshotDayTradedEncoder.RowsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).scope(scope).rowsCount(ROWS_MAX));
        exposures.forEachTraded((ownerId, instrumentId, lots, notionalMinor) -> rows.group().next().lots(lots)
            .notionalMinor(notionalMinor).ownerId(ownerId).instrumentId(instrumentId));
        rows.end();
    }

    private void writeRequestKeys(final int participantId)
    {
        final RequestKeys keys = venue.requestKeys(participantId);
        writeRows(new SnapshotRequestKeysEncoder(),
            (record, count) -> record.participantId(participantId).keysCount(count), keys.count(), (rows, i) ->
            rows.next().key(keys.keyAt(i)).digest(keys.digest(keys.keyAt(i))).resultId(keys.resultId(keys.keyAt(i))));
    }

    private void writeEpochs()
    {
        final List<Epochs.Restore> restores = venue.lineage().events().restores();
        for (int i = 0; i < restores.size(); i++)
        {
            send(begin(new SnapshotEpochEncoder()).epoch(restores.get(i).epoch()).afterSeq(restores.get(i).afterSeq())
                .tradesBefore(venue.lineage().trades().restores().get(i).afterSeq())
                .block(venue.lineage().block(i)).firstBlockMax(venue.lineage().firstBlockMax()));
        }
    }

    private void writeTrades()
    {
        final SnapshotTradesEncoder record = new SnapshotTradesEncoder();
        final Rows<SnapshotTradesEncoder.TradesEncoder> rows = new Rows<>(record, TRADES_PER_RECORD,
            () -> begin(record).tradesCount(TRADES_PER_RECORD));
        for (long id = venue.trades().oldest(); id <= venue.trades().newest(); id++)
        {
            final Trade trade = venue.trades().get(id);
            rows.group().next().matchId(id).priceTicks(trade.priceTicks()).buyOrderId(trade.orderId(Side.BUY))
                .sellOrderId(trade.orderId(Side.SELL)).buyFeeMinor(trade.feeMinor(Side.BUY))
                .sellFeeMinor(trade.feeMinor(Side.SELL)).instrumentId(trade.instrumentId()).lots(trade.lots())
                .day(trade.day()).buyAccountId(trade.accountId(Side.BUY)).sellAccountId(trade.accountId(Side.SELL))
                .buyConnection(trade.connection(Side.BUY)).sellConnection(trade.connection(Side.SELL))
                .buyRate(trade.rate(Side.BUY)).sellRate(trade.rate(Side.SELL)).busted(flag(trade.busted()));
            record.limit(trade.clOrdId(Side.BUY, clOrdId).write(buffer, record.limit()));
            record.limit(trade.clOrdId(Side.SELL, clOrdId).write(buffer, record.limit()));
        }
        rows.end();
    }

    private void writeApiKeys()
    {
        final SnapshotApiKeyEncoder record = new SnapshotApiKeyEncoder();
        final ApiKeys keys = venue.participants().apiKeys();
        for (int i = 0; i < keys.count(); i++)
        {
            begin(record).keyId(keys.at(i).keyId()).participantId(keys.at(i).participantId());
            buffer.putBytes(BODY + SnapshotApiKeyEncoder.kindEncodingOffset(), keys.at(i).terms());
            send(record);
        }
    }

    private void writeTraderTimers()
    {
        final SnapshotTraderTimerEncoder record = new SnapshotTraderTimerEncoder();
        for (int id = 0; id < venue.participants().count(); id++)
        {
            final ConnectionTimer timer = venue.participants().get(id).deadMansTimer();
            if (0 != timer.durationNs)
            {
                send(begin(record).deadManNs(timer.durationNs).deadManEndNs(timer.deadlineNs).participantId(id));
            }
        }
    }

    private void writeBrackets()
    {
        final Orders of = venue.orders();
        writeRows(new SnapshotBracketsEncoder(), SnapshotBracketsEncoder::ordersCount, bracketSlots.size(), (rows, i) ->
        {
            final int slot = bracketSlots.getInt(i);
            rows.next().orderId(venue.pool().orderId(slot)).parentOrderId(of.parentOrderId(slot))
                .takeProfitTicks(of.takeProfitTicks(slot)).stopLossTicks(of.stopLossTicks(slot))
                .stopLossLimitTicks(of.stopLossLimitTicks(slot));
        });
    }

    private static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }
}
