package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.book.PriorityWalk;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.order.Orders;
import io.gavel.engine.order.Parties;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.trade.Trade;
import io.gavel.engine.trade.TradeHistory;
import io.gavel.schema.*;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotAccountsEncoder;
import io.gavel.schema.SnapshotApiKeyEncoder;
import io.gavel.schema.SnapshotBalancesEncoder;
import io.gavel.schema.SnapshotBracketsEncoder;
import io.gavel.schema.SnapshotDayTradedEncoder;
import io.gavel.schema.SnapshotEndEncoder;
import io.gavel.schema.SnapshotFreeSlotsEncoder;
import io.gavel.schema.SnapshotFundsEncoder;
import io.gavel.schema.SnapshotLoggedActionEncoder;
import io.gavel.schema.SnapshotOrdersEncoder;
import io.gavel.schema.SnapshotRetiredSlotsEncoder;
import io.gavel.schema.SnapshotTradesEncoder;
import org.agrona.collections.IntArrayList;

import java.util.ArrayList;
import java.util.List;

/**
 * Writes the sections of the tables that grow with trading, for one snapshot. It keeps no way to the venue, so with
 * copies of the tables it can write while the venue goes on.
 */
final class TableWriter extends RecordWriter
{
    private static final int TRADES_PER_RECORD = 32;
    private static final Side[] SIDES = {Side.BUY, Side.SELL};

    private record Books(int instrumentId, OrderBook book, OrderBook stops, OrderBook atClose, WatchedOrders watched)
    {
    }

    final OwnerWriter owners;
    private final Accounts accounts;
    private final OrderPool pool;
    private final Orders orders;
    private final TradeHistory trades;
    private final ApiKeys.Frozen apiKeys;
    private final Exposures accountExposures;
    private final Exposures participantExposures;
    private final ActionLog.Rows actions;
    private final List<Books> books = new ArrayList<>();
    private final SnapshotOrdersEncoder ordersRecord = new SnapshotOrdersEncoder();
    private final PriorityWalk walk = new PriorityWalk();
    private final int[] slots = new int[ROWS_MAX];
    private final ClOrdId clOrdId = new ClOrdId();
    // Noted while the orders are written, which saves a second walk over all of them.
    private final IntArrayList bracketSlots = new IntArrayList();
    private final IntArrayList partySlots = new IntArrayList();

    /** For a venue's own tables, or a copy of them that was just made. */
    TableWriter(final Venue venue, final LargeTables tables)
    {
        schema(venue.behaviour().schema());
        accounts = tables.accounts();
        pool = tables.pool();
        orders = tables.orders();
        trades = tables.trades();
        apiKeys = venue.participants().apiKeys().freeze();
        accountExposures = tables.accountExposures();
        participantExposures = tables.participantExposures();
        actions = venue.assets().actionLog().freeze();
        takeBooks(venue);
        owners = new OwnerWriter(venue, tables.idBlocks(), this);
    }

    void writeApiKeys()
    {
        final SnapshotApiKeyEncoder record = new SnapshotApiKeyEncoder();
        apiKeys.forEach((key) ->
        {
            begin(record).keyId(key.keyId()).participantId(key.participantId()).mayWithdraw(flag(key.mayWithdraw()));
            buffer.putBytes(BODY + SnapshotApiKeyEncoder.kindEncodingOffset(), key.terms());
            send(record);
        });
    }

    private void takeBooks(final Venue venue)
    {
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            final TradingState trading = instrument.trading();
            final WatchedOrders watched = trading.watched().in(orders);
            books.add(new Books(
                id, instrument.book().in(pool), trading.stops().in(pool), trading.atClose().in(pool), watched));
        }
    }

    void writeAccounts()
    {
        writeRows(new SnapshotAccountsEncoder(), SnapshotAccountsEncoder::accountsCount, accounts.count(),
            (rows, i) ->
            {
                final int id = accounts.ids().id(i + 1);
                rows.next().accountId(id).participantId(accounts.participantId(id)).status(accounts.status(id));
            });
    }

    void writeBalances()
    {
        final SnapshotBalancesEncoder record = new SnapshotBalancesEncoder();
        final Rows<SnapshotBalancesEncoder.RowsEncoder> rows = new Rows<>(record, ROWS_MAX,
            () -> begin(record).rowsCount(ROWS_MAX));
        final Ledger ledger = accounts.balances();
        for (int index = 1; index <= accounts.count(); index++)
        {
            final int id = accounts.ids().id(index);
            for (int row = ledger.first(id); Ledger.NIL != row; row = ledger.next(row))
            {
                rows.group().next().balanceMinor(ledger.balance(row)).heldMinor(ledger.held(row)).accountId(id)
                    .assetId(ledger.asset(row));
            }
        }
        rows.end();
    }

    void writeFunds()
    {
        final Funds funds = accounts.funds();
        writeRows(new SnapshotFundsEncoder(), SnapshotFundsEncoder::rowsCount, funds.rowCount(), (rows, row) ->
            rows.next().accountId(funds.owner(row)).assetId(funds.assetId(row)).shardId(funds.shardId(row))
            .sentHigh(funds.sent(row).high()).sentLow(funds.sent(row).low())
            .receivedHigh(funds.received(row).high()).receivedLow(funds.received(row).low())
            .sendSeq(funds.sendSeq(row)).debtMinor(funds.debtMinor(row)).partMinor(funds.partMinor(row)));
    }

    void writeOrders()
    {
        for (final Books each : books)
        {
            final int id = each.instrumentId;
            writeBook(id, Orders.PLACE_BOOK, each.book);
            writeBook(id, Orders.PLACE_STOPS, each.stops);
            writeBook(id, Orders.PLACE_AT_CLOSE, each.atClose);
            writeTrailing(id, each.watched);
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
        final int[] watchedSlots = watched.slotsByEntry();
        for (final Side side : SIDES)
        {
            int count = 0;
            for (int i = 0; i < watchedSlots.length; i++)
            {
                final int slot = watchedSlots[i];
                if (Orders.PLACE_STOPS == orders.place(slot) && side != orders.side(slot))
                {
                    watched.refresh(slot);
                    slots[count++] = slot;
                }
                if (ROWS_MAX == count || count > 0 && watchedSlots.length - 1 == i)
                {
                    writeOrders(instrumentId, SnapshotWriter.PLACE_TRAILING, side, count);
                    count = 0;
                }
            }
        }
    }

    private void writeOrders(final int instrumentId, final int place, final Side side, final int count)
    {
        final SnapshotOrdersEncoder.OrdersEncoder rows = begin(ordersRecord).instrumentId(instrumentId).side(side)
            .place((short)place).ordersCount(count);
        for (int i = 0; i < count; i++)
        {
            writeOrder(slots[i], rows.next());
        }
        send(ordersRecord);
    }

    private void writeOrder(final int slot, final SnapshotOrdersEncoder.OrdersEncoder row)
    {
        final boolean isWatched = orders.isWatched(slot);
        row.orderId(pool.orderId(slot))
            .priceTicks(orders.priceTicks(slot)).entryTimeNs(orders.entryTimeNs(slot)).entrySeq(orders.entrySeq(slot))
            .orderQtyLots(orders.orderQty(slot)).cumQtyLots(orders.cumQty(slot))
            .accountId(accounts.balances().accountId(orders.quoteRow(slot)))
            .connection(orders.connection(slot)).stopPriceTicks(orders.stopTicks(slot))
            .expireTimeNs(orders.expireTimeNs(slot)).displayQtyLots(orders.displayQty(slot))
            .hiddenQtyLots(Orders.PLACE_BOOK == orders.place(slot) ? orders.leavesQty(slot) - pool.leavesLots(slot) : 0)
            .minQtyLots(orders.minQty(slot))
            .feeRate(orders.feeRate(slot)).flags(orders.flags(slot)).trail(isWatched ? orders.trail(slot) : 0)
            .stopLimitTicks(isWatched ? orders.stopLimitTicks(slot) : 0).surplusMinor(orders.surplusMinor(slot))
            .countedStopTicks(orders.countedStopTicksIfSet(slot)).turnSeq(orders.turnSeqIfSet(slot));
        ordersRecord.limit(orders.clOrdId(slot, clOrdId).write(buffer, ordersRecord.limit()));
        if (orders.isOfBracket(slot))
        {
            bracketSlots.addInt(slot);
        }
        if (orders.hasParties(slot))
        {
            partySlots.addInt(slot);
        }
    }

    void writeSlots()
    {
        final SnapshotFreeSlotsEncoder free = new SnapshotFreeSlotsEncoder();
        final Rows<SnapshotFreeSlotsEncoder.SlotsEncoder> freeRows = new Rows<>(free, ROWS_MAX,
            () -> begin(free).slotsCount(ROWS_MAX));
        pool.forEachFree((slot, generation) -> freeRows.group().next().slot(slot).generation(generation));
        freeRows.end();
        final SnapshotRetiredSlotsEncoder retired = new SnapshotRetiredSlotsEncoder();
        final Rows<SnapshotRetiredSlotsEncoder.SlotsEncoder> retiredRows = new Rows<>(retired, ROWS_MAX,
            () -> begin(retired).slotsCount(ROWS_MAX));
        pool.forEachRetired((slot, generation) -> retiredRows.group().next().slot(slot));
        retiredRows.end();
    }

    void writeTraded()
    {
        writeTraded(Scope.ACCOUNT, accountExposures);
        writeTraded(Scope.PARTICIPANT, participantExposures);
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

    void writeTrades()
    {
        final SnapshotTradesEncoder record = new SnapshotTradesEncoder();
        final Rows<SnapshotTradesEncoder.TradesEncoder> rows = new Rows<>(record, TRADES_PER_RECORD,
            () -> begin(record).tradesCount(TRADES_PER_RECORD));
        for (long id = trades.oldest(); id <= trades.newest(); id++)
        {
            final Trade trade = trades.get(id);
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

    void writeBrackets()
    {
        writeRows(new SnapshotBracketsEncoder(), SnapshotBracketsEncoder::ordersCount, bracketSlots.size(), (rows, i) ->
        {
            final int slot = bracketSlots.getInt(i);
            rows.next().orderId(pool.orderId(slot)).parentOrderId(orders.parentOrderId(slot))
                .takeProfitTicks(orders.takeProfitTicks(slot)).stopLossTicks(orders.stopLossTicks(slot))
                .stopLossLimitTicks(orders.stopLossLimitTicks(slot));
        });
    }

    void writeParties()
    {
        final Parties parties = new Parties();
        writeRows(new SnapshotOrderPartiesEncoder(), SnapshotOrderPartiesEncoder::ordersCount, partySlots.size(),
            (rows, i) ->
            {
                final int slot = partySlots.getInt(i);
                orders.parties(slot, parties);
                rows.next().orderId(pool.orderId(slot)).first(parties.first).second(parties.second);
            });
    }

    void writeActionLog()
    {
        final SnapshotLoggedActionEncoder record = new SnapshotLoggedActionEncoder();
        for (int i = 0; i < actions.count(); i++)
        {
            send(actions.write(i, begin(record)));
        }
    }

    /** Ends the snapshot, and gives the hash of the records before its end. */
    long writeEnd(final RecordChain chain)
    {
        final long hash = chain.hash();
        send(begin(new SnapshotEndEncoder()).records(chain.count()).hash(hash));
        return hash;
    }
}
