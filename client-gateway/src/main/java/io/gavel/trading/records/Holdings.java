package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.database.Sql;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TradeReversedDecoder;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The balances and positions in the database. Changes stay in memory until they are flushed or taken. For the writer's
 * thread.
 */
final class Holdings extends Balances
{
    private static final int CACHED_MAX = 200_000;

    private final WriterTables tables;
    private final Map<Long, Owner> owners = new HashMap<>();
    private final Map<Key, Long> balances = new HashMap<>();
    private final Map<Key, Bought> positions = new HashMap<>();
    private final Map<Long, Object[]> changedOwners = new LinkedHashMap<>();
    private final Set<Key> changedBalances = new HashSet<>();
    private final Set<Key> changedPositions = new HashSet<>();

    private record Owner(int participantId, boolean isComplete)
    {
    }

    /** An asset or an instrument of an account. */
    private record Key(long accountId, int id)
    {
    }

    /**
     * A position. Lots are below 0 where more was sold than bought, so that a bust of that sale opens none. An average
     * of 0 is not known, and stays so until all is sold.
     */
    private record Bought(long lots, BigDecimal averageTicks)
    {
        Bought plus(final long moreLots)
        {
            return new Bought(lots + moreLots, averageTicks);
        }

        /** Adds a purchase that is worth some ticks times lots, or takes one back where they are below 0. */
        Bought plus(final long moreLots, final long moreValue)
        {
            if (lots > 0 && 0 == averageTicks.signum())
            {
                return plus(moreLots);
            }
            final long heldLots = Math.max(0, lots);
            final long newLots = heldLots + moreLots;
            final BigDecimal value =
                averageTicks.multiply(BigDecimal.valueOf(heldLots)).add(BigDecimal.valueOf(moreValue));
            return new Bought(newLots, newLots <= 0 || value.signum() <= 0 ? averageTicks :
                value.divide(BigDecimal.valueOf(newLots), MathContext.DECIMAL64));
        }
    }

    /** A trade's lots before it was busted or corrected, and by how many ticks times lots its worth fell. */
    record Reversal(long oldLots, long value)
    {
    }

    Holdings(final WriterTables tables, final ParticipantSet participants)
    {
        super(participants, tables.now().number("SELECT fee_account_id FROM record_state"));
        this.tables = tables;
    }

    @Override
    void putOwner(final long accountId, final int participantId, final boolean isComplete)
    {
        owners.put(accountId, new Owner(participantId, isComplete));
        changedOwners.put(accountId, new Object[]{accountId, participantId, isComplete ? 1 : 0});
    }

    @Override
    int participantId(final long accountId)
    {
        return owner(accountId).participantId();
    }

    @Override
    boolean isComplete(final long accountId)
    {
        return owner(accountId).isComplete();
    }

    private Owner owner(final long accountId)
    {
        return owners.computeIfAbsent(accountId, id -> tables.unchanged().first(
            row -> new Owner(row.getInt(1), 1 == row.getInt(2)),
            "SELECT participant_id, is_complete FROM record_accounts WHERE id = ?", id)
            .orElse(new Owner(NOBODY, false)));
    }

    @Override
    void onFeeAccount(final long accountId)
    {
        super.onFeeAccount(accountId);
        tables.now().update("UPDATE record_state SET fee_account_id = ?", accountId);
    }

    @Override
    void putBalance(final long accountId, final int assetId, final long minor)
    {
        final Key key = new Key(accountId, assetId);
        balances.put(key, minor);
        changedBalances.add(key);
    }

    @Override
    long balanceMinor(final long accountId, final int assetId)
    {
        return balances.computeIfAbsent(new Key(accountId, assetId), key -> tables.unchanged().first(
            row -> row.getLong(1), "SELECT minor FROM record_balances WHERE account_id = ? AND asset_id = ?",
            accountId, key.id()).orElse(owner(accountId).isComplete() ? 0L : UNKNOWN));
    }

    /** A snapshot tells what an account holds, and not what that has cost. */
    void onHeldAtUnknownPrice(final long accountId, final int instrumentId, final long lots)
    {
        if (isFollowed(accountId))
        {
            put(accountId, instrumentId, new Bought(lots, BigDecimal.ZERO));
        }
    }

    private void put(final long accountId, final int instrumentId, final Bought position)
    {
        final Key key = new Key(accountId, instrumentId);
        positions.put(key, position);
        changedPositions.add(key);
    }

    /** Positions go on in the ticks and lots of a successor. What is less than one of its lots counts no more. */
    void onSuccessor(final InstrumentDelistedDecoder event, final Catalog catalog)
    {
        for (final Map.Entry<Long, Bought> each : openPositions(event.instrumentId()))
        {
            final Listing old = catalog.instrument(event.instrumentId());
            put(each.getKey(), old.instrumentId(), new Bought(0, BigDecimal.ZERO));
            put(each.getKey(), event.successorId(), new Bought(each.getValue().lots() * old.lotSize() / event.lotSize(),
                each.getValue().averageTicks().multiply(BigDecimal.valueOf(old.tickSize()))
                    .divide(BigDecimal.valueOf(event.tickSize()), MathContext.DECIMAL64)));
        }
    }

    /** Positions go on in the new shares. What is less than a lot counts no more. */
    void onSplit(final int instrumentId, final int newShares, final int oldShares)
    {
        final BigDecimal more = BigDecimal.valueOf(newShares);
        final BigDecimal less = BigDecimal.valueOf(oldShares);
        for (final Map.Entry<Long, Bought> each : openPositions(instrumentId))
        {
            // Shares that were withdrawn still count, so the venue's bound on balances does not hold here.
            final long lots = BigDecimal.valueOf(each.getValue().lots()).multiply(more).divideToIntegralValue(less)
                .min(BigDecimal.valueOf(Long.MAX_VALUE / 2)).longValueExact();
            put(each.getKey(), instrumentId,
                new Bought(lots, each.getValue().averageTicks().multiply(less).divide(more, MathContext.DECIMAL64)));
        }
    }

    /** By account. */
    private List<Map.Entry<Long, Bought>> openPositions(final int instrumentId)
    {
        flush();
        return tables.now().list(
            row -> Map.entry(row.getLong(1), new Bought(row.getLong(2), new BigDecimal(row.getString(3)))),
            "SELECT account_id, lots, average_ticks FROM record_positions WHERE instrument_id = ? AND lots > 0",
            instrumentId);
    }

    @Override
    void onTrade(final ExecutionReportDecoder report, final Listing instrument)
    {
        super.onTrade(report, instrument);
        final long lots = boughtLots(report);
        final long value = lots * report.lastPxTicks();
        change(report.accountId(), instrument, held -> lots > 0 ? held.plus(lots, value) : held.plus(lots));
    }

    /** Others' fees have no rows, and can't be taken back. The next transfer tells the fee account's balance. */
    void forgetFeesOfOthers()
    {
        if (!participants.isAll())
        {
            flush();
            evict();
            tables.now().update("UPDATE record_balances SET minor = ? WHERE account_id = ?", UNKNOWN, feeAccountId);
        }
    }

    /** Takes back the newest side of a trade. */
    void undo(final ExecutionReport report)
    {
        final Listing instrument = report.instrument();
        final long lots = Side.BUY == report.side() ? -report.lastQtyLots() : report.lastQtyLots();
        settle(report.accountId(), instrument, lots, report.lastPxTicks(), -report.feeMinor());
        // A purchase that opened a position has overwritten the average of any earlier one.
        change(report.accountId(), instrument, held -> lots > 0 ? held.plus(lots) : held.lots() + lots > 0 ?
            held.plus(lots, lots * report.lastPxTicks()) : new Bought(held.lots() + lots, BigDecimal.ZERO));
    }

    /** Follows a bust or a correction. A buyer who holds less than the trade by now keeps his average price. */
    void reversePositions(final TradeReversedDecoder event, final Reversal reversal, final Listing instrument)
    {
        final long lots = event.quantityLots();
        change(event.sellAccountId(), instrument, held -> held.plus(lots));
        change(event.buyAccountId(), instrument,
            held -> held.lots() < reversal.oldLots() ? held.plus(-lots) : held.plus(-lots, -reversal.value()));
    }

    private void change(final long accountId, final Listing instrument, final UnaryOperator<Bought> change)
    {
        if (!isFollowed(accountId))
        {
            return;
        }
        final Key key = new Key(accountId, instrument.instrumentId());
        positions.compute(key, (same, held) -> change.apply(null != held ? held : tables.unchanged().first(
            row -> new Bought(row.getLong(1), new BigDecimal(row.getString(2))), "SELECT lots, average_ticks " +
            "FROM record_positions WHERE participant_id = ? AND account_id = ? AND instrument_id = ?",
            participantId(accountId), accountId, key.id()).orElse(new Bought(0, BigDecimal.ZERO))));
        changedPositions.add(key);
    }

    /** Events are missing, so only the owners are still known. */
    void onGap()
    {
        flush();
        evict();
        final Sql sql = tables.now();
        sql.update("DELETE FROM record_balances");
        sql.update("DELETE FROM record_positions");
        sql.update("UPDATE record_accounts SET is_complete = 0");
        onFeeAccount(UNKNOWN);
    }

    /** Keeps the memory within its bound during a transaction that touches every account. */
    void flushIfFull()
    {
        if (isFull())
        {
            flush();
        }
    }

    private boolean isFull()
    {
        return owners.size() + balances.size() + positions.size() > CACHED_MAX;
    }

    void flush()
    {
        final Sql sql = tables.now();
        takeChanges().accept(sql);
    }

    /** Gives what writes the changes so far, on any thread. No commit is under way. */
    Consumer<Sql> takeChanges()
    {
        final List<Object[]> balanceRows =
            changedBalances.stream().map(key -> new Object[]{key.accountId(), key.id(), balances.get(key)}).toList();
        final List<Object[]> positionRows = changedPositions.stream().map(key -> new Object[]{
            participantId(key.accountId()), key.accountId(), key.id(), positions.get(key).lots(),
            positions.get(key).averageTicks().toString()}).toList();
        final List<Object[]> ownerRows = List.copyOf(changedOwners.values());
        changedOwners.clear();
        changedBalances.clear();
        changedPositions.clear();
        if (isFull())
        {
            evict();
        }
        return sql ->
        {
            sql.updateEach("INSERT INTO record_accounts (id, participant_id, is_complete) VALUES (?, ?, ?) " +
                "ON CONFLICT (id) DO UPDATE SET participant_id = excluded.participant_id, " +
                "is_complete = excluded.is_complete", ownerRows, row -> row);
            sql.updateEach("INSERT INTO record_balances (account_id, asset_id, minor) VALUES (?, ?, ?) " +
                "ON CONFLICT (account_id, asset_id) DO UPDATE SET minor = excluded.minor", balanceRows, row -> row);
            sql.updateEach("INSERT INTO record_positions (participant_id, account_id, instrument_id, lots, " +
                "average_ticks) VALUES (?, ?, ?, ?, ?) ON CONFLICT (participant_id, account_id, instrument_id) " +
                "DO UPDATE SET lots = excluded.lots, average_ticks = excluded.average_ticks", positionRows, row -> row);
        };
    }

    private void evict()
    {
        tables.onUncachedChanges();
        owners.clear();
        balances.clear();
        positions.clear();
    }
}
