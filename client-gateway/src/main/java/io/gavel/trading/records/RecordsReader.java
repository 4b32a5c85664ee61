package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.database.Sql;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.trading.records.Blocks.Choice;
import io.gavel.trading.records.Blocks.Span;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks orders and executions up, all of one question as of the same commit. Each is found for the participant whose it
 * is, and for nobody else. For one thread.
 */
public final class RecordsReader
{
    final Sql sql;
    final RowStore store;
    final Catalog catalog;

    /**
     * Some of many.
     *
     * @param next to go on behind them; null where these are the last.
     */
    public record Page<T>(List<T> rows, Cursor next)
    {
        <R> Page<R> map(final Function<T, R> change)
        {
            return new Page<>(rows.stream().map(change).toList(), next);
        }
    }

    /**
     * Which events the records have.
     *
     * @param rewrites     how often they were begun anew, or went back.
     * @param forgottenSeq they have all events behind this one, up to reachedSeq.
     */
    record Extent(long rewrites, long forgottenSeq, long reachedSeq, int epoch)
    {
    }

    RecordsReader(final Connection connection, final Catalog catalog)
    {
        this.catalog = catalog;
        sql = Sql.caching(connection);
        store = new RowStore(sql);
    }

    /** An order by the venue's id. */
    public Optional<OrderRecord> order(final int participantId, final long orderId)
    {
        return attributedOrder(participantId, orderId).map(Attributed::order);
    }

    public Optional<Attributed> attributedOrder(final int participantId, final long orderId)
    {
        return 0 == orderId ? Optional.empty() : store.newest(participantId, orderId).map(this::attributed)
            // Of an order that is forgotten there may still be the bust of a trade, which does not tell its status.
            .filter(newest -> participantId == newest.order().last().participantId() &&
                OrdStatus.NULL_VAL != newest.order().last().ordStatus());
    }

    /** The newest order that ever had a client's id; a rejected one only where no other has had it. */
    public Optional<OrderRecord> order(final int participantId, final String clOrdId)
    {
        return order(participantId, clOrdId, 0, Long.MAX_VALUE);
    }

    public Optional<Attributed> attributedOrder(final int participantId, final String clOrdId)
    {
        return attributedOrder(participantId, orderId(participantId, clOrdId, 0, Long.MAX_VALUE));
    }

    /** The same, among orders that were given the id in a time: log time, nanoseconds since 1970, the end exclusive. */
    public Optional<OrderRecord> order(
        final int participantId, final String clOrdId, final long fromNs, final long toNs)
    {
        return order(participantId, orderId(participantId, clOrdId, fromNs, toNs));
    }

    private long orderId(final int participantId, final String clOrdId, final long fromNs, final long toNs)
    {
        final long[] orderId = {0};
        store.index.scan(participantId, Set.of(OrderIndex.ofClient(clOrdId)), store.blocks.during(fromNs, toNs, false),
            row ->
            {
                if ((0 == orderId[0] || row.orderId() > 0) && row.timeNs() >= fromNs && row.timeNs() < toNs &&
                    clOrdId.equals(row.newClOrdId()))
                {
                    orderId[0] = row.orderId();
                }
                return orderId[0] <= 0;
            });
        return orderId[0];
    }

    /** The exit of a bracket, once the venue has placed it. */
    public Optional<OrderRecord> exitOf(final int participantId, final long parentOrderId)
    {
        return store.newest(participantId, OrderIndex.ofParent(parentOrderId),
            row -> parentOrderId > 0 && parentOrderId == row.parentId())
            .flatMap(row -> order(participantId, row.orderId()));
    }

    /** Lists orders in the order in which they were placed. */
    public Page<OrderRecord> orders(final RecordsQuery wanted)
    {
        return attributedOrders(wanted).map(Attributed::order);
    }

    public Page<Attributed> attributedOrders(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        return new RowLists(store, wanted).orders(this::attributed);
    }

    /** Lists all reports but those of trades. Among them are the ones by which orders were placed and replaced. */
    public Page<Execution> changes(final RecordsQuery wanted)
    {
        return new RowLists(store, wanted).page(Blocks.ANY, row -> 0 != row.orderId() && 0 == row.matchId(),
            this::execution);
    }

    /** Lists trades, and what was said of them later: each TRADE, TRADE_CANCEL and TRADE_CORRECT. */
    public Page<Execution> trades(final RecordsQuery wanted)
    {
        return attributedTrades(wanted).map(Attributed::execution);
    }

    public Page<Attributed> attributedTrades(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        final Page<Attributed> page =
            new RowLists(store, wanted).page(Blocks.HAS_TRADE, row -> row.matchId() > 0, this::attributed);
        completeFrom().ifPresent(time ->
        {
            if (wanted.fromMatchId > 1 && !isKeptFrom(wanted.fromMatchId, wanted.instrumentIds) ||
                0 != wanted.orderId && page.rows().isEmpty() && order(wanted.participantId, wanted.orderId).isEmpty())
            {
                throw new IllegalArgumentException("the records are complete from " + time + " on only: " +
                    "ask for a later id, or name none to get what is kept");
            }
        });
        return page;
    }

    // Each shard numbers all its trades in one row. Those behind the forgotten events are whole.
    private boolean isKeptFrom(final long matchId, final int[] instrumentIds)
    {
        // With shards, only a trade of the same instrument is known to be in the same row.
        final int[] alike = sql.number("SELECT COUNT(*) FROM " + Lateness.TABLE) > 0 ? instrumentIds : new int[0];
        final long mask = IntStream.of(alike).mapToLong(Blocks::bit).reduce((a, b) -> a | b).orElse(-1);
        final List<Row> firstKept = new ArrayList<>();
        store.blocks.scanAll(Tables.lastId(extent().forgottenSeq()),
            Blocks.HAS_TRADE + " AND (instruments & (" + mask + ")) <> 0", collect(firstKept, row ->
            row.matchId() > 0 && (0 == alike.length || IntStream.of(alike).anyMatch(id -> id == row.instrumentId())),
            1));

        return !firstKept.isEmpty() && matchId >= firstKept.get(0).matchId();
    }

    /** Lists deposits, withdrawals and transfers. */
    public Page<Movement> movements(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        return new RowLists(store, wanted).page(Blocks.HAS_MOVEMENT, Row::isMovement, row -> (Movement)update(row));
    }

    /**
     * What was reported of an order, oldest first.
     *
     * @param afterSeq eventSeq of the last one that is known; 0 for none.
     * @param limit    at most so many.
     */
    public List<Execution> executions(final int participantId, final long orderId, final long afterSeq, final int limit)
    {
        return ofOrder(participantId, orderId, afterSeq, limit).map(this::execution).toList();
    }

    /** The first report of an order behind an event. */
    public Optional<Attributed> firstAfter(final int participantId, final long orderId, final long afterSeq)
    {
        return ofOrder(participantId, orderId, afterSeq, 1).findFirst().map(this::attributed);
    }

    private Stream<Row> ofOrder(final int participantId, final long orderId, final long afterSeq, final int limit)
    {
        final List<Row> rows = new ArrayList<>();
        if (0 != orderId && limit > 0)
        {
            store.newest(participantId, orderId).ifPresent(newest -> store.index.scan(participantId,
                Set.of(OrderIndex.ofOrder(orderId)),
                Span.from(Tables.lastId(afterSeq) + 1).within(newest.firstId(), newest.id()),
                collect(rows, row -> orderId == row.orderId(), limit)));
        }
        return rows.stream();
    }

    /** A trade as it stands: its newest correction, or the trade itself. Empty where it is busted. */
    public Optional<ExecutionReport> standing(final ExecutionReport trade)
    {
        final List<Row> reversal = new ArrayList<>();
        store.blocks.scan(trade.participantId(), Span.NEWEST_FIRST.within(Tables.id(trade.eventSeq()), Long.MAX_VALUE),
            new Choice(Blocks.HAS_REVERSAL), collect(reversal,
            row -> row.isReversal() && trade.orderId() == row.ofOrderId() && trade.matchId() == row.matchId(), 1));
        return Optional.of(reversal.isEmpty() ? trade : execution(reversal.get(0)).report())
            .filter(newest -> ExecType.TRADE_CANCEL != newest.execType());
    }

    /** What {@link #executions} gives, without a limit. A page is read when the stream gets to it. */
    public Stream<Execution> allExecutions(final int participantId, final long orderId, final long afterSeq)
    {
        final int limit = RecordsQuery.LIMIT_MAX;
        return Stream.iterate(executions(participantId, orderId, afterSeq, limit), Objects::nonNull, page ->
            page.size() < limit ? null : executions(participantId, orderId, page.get(limit - 1).eventSeq(), limit))
            .flatMap(List::stream);
    }

    /** The orders that a mass cancel took out at once, by the eventSeq of its answer; none where that is 0. */
    public List<OrderRecord> massCancelled(final int participantId, final long answerSeq)
    {
        return attributedCancels(participantId, answerSeq, false).stream().map(Attributed::order).toList();
    }

    public List<Attributed> attributedCancels(final int participantId, final long answerSeq, final boolean isOnShards)
    {
        return 0 == answerSeq ? List.of() :
            cancelsAmong(rows(participantId, answerSeq, RecordsQuery.LIMIT_MAX), isOnShards, catalog);
    }

    /** The same, given a participant's rows behind the answer. */
    static List<Attributed> cancelsAmong(final List<Row> rows, final boolean isOnShards, final Catalog catalog)
    {
        final Predicate<Attributed> isCancel = each -> CancelReason.MASS_CANCEL == each.order().last().cancelReason();
        return rows.stream().takeWhile(row -> isOnShards || 0 != row.orderId()).filter(row -> 0 != row.orderId())
            .map(row -> ExecutionBody.of(row.body()).attributed(catalog))
            .takeWhile(each -> isOnShards || isCancel.test(each)).filter(isCancel).toList();
    }

    /** The open positions of an account, or of each account where it is 0. */
    public List<Position> positions(final int participantId, final long accountId)
    {
        return sql.list(this::position, "SELECT instrument_id, lots, average_ticks FROM record_positions WHERE " +
            "participant_id = ? AND ? IN (0, account_id) AND lots > 0 ORDER BY account_id, instrument_id",
            participantId, accountId);
    }

    /** Whether the balances of all served accounts are known. A gap in the events hides the first account's too. */
    public boolean knowsBalances()
    {
        return 1 == sql.number("SELECT is_complete FROM record_accounts WHERE id = 1");
    }

    /** The next accounts that may hold an asset, each with its owner. It needs {@link #knowsBalances}. */
    public List<Map.Entry<Long, Integer>> holders(final int assetId, final long afterAccountId, final int limit)
    {
        return sql.list(row -> Map.entry(row.getLong(1), row.getInt(2)), "SELECT account_id, (SELECT participant_id " +
            "FROM record_accounts WHERE id = account_id) FROM record_balances WHERE account_id > ? AND asset_id = ? " +
            "AND minor <> 0 ORDER BY account_id LIMIT ?", afterAccountId, assetId, limit);
    }

    /** The time from which nothing is missing; empty where that is the venue's beginning. Open orders never are. */
    public Optional<Instant> completeFrom()
    {
        return Optional.of(sql.number("SELECT complete_ns FROM record_state")).filter(timeNs -> 0 != timeNs)
            .map(Instant.EPOCH::plusNanos);
    }

    /**
     * Refuses a question that would get a short answer.
     *
     * @param fromNs the log time that it asks from; 0 or less where it takes what there is.
     * @throws IllegalArgumentException where rows from that time on may be missing.
     */
    public void requireKept(final long fromNs)
    {
        if (fromNs > 0)
        {
            completeFrom().filter(Instant.EPOCH.plusNanos(fromNs)::isBefore).ifPresent(time ->
            {
                throw new IllegalArgumentException("the records are complete from " + time + " on only: " +
                    "ask from a later time, or name none to get what is kept");
            });
        }
    }

    /** When the day last began anew. */
    public DayStarts dayStarts()
    {
        return DayStarts.read(sql);
    }

    Extent extent()
    {
        // Without the limit, PostgreSQL expects a billion rows of tables that lack statistics, and compiles the query.
        return sql.first(row -> new Extent(row.getLong(1), row.getLong(2), row.getLong(3), row.getInt(4)),
            "SELECT rewrites, forgotten_seq, event_seq, epoch FROM record_state LEFT JOIN (SELECT event_seq, epoch " +
            "FROM " + Tables.REACHED.tables() + ") AS reached ON 1 = 1 LIMIT 1").orElseThrow();
    }

    /** Everybody's rows behind an event, oldest first. */
    List<Row> rows(final long afterSeq, final int limit)
    {
        final List<Row> rows = new ArrayList<>();
        store.blocks.scanAll(Tables.lastId(afterSeq), Blocks.ANY, collect(rows, row -> true, limit));
        return rows;
    }

    /** A participant's rows behind an event, oldest first. */
    List<Row> rows(final int participantId, final long afterSeq, final int limit)
    {
        final List<Row> rows = new ArrayList<>();
        store.blocks.scan(
            participantId, Span.from(Tables.lastId(afterSeq) + 1), Choice.ALL, collect(rows, row -> true, limit));
        return rows;
    }

    /** The same with the rows of his payments and warnings among them. */
    List<Row> rowsWithPayments(final int participantId, final long afterSeq, final int limit)
    {
        final List<Row> rows = rows(participantId, afterSeq, limit);
        for (final Row change : rows.stream().filter(row -> row.isKeyChange() && !row.isMarked()).toList())
        {
            rows(PaymentRows.WARNINGS, change.eventSeq() - 1, 1).stream()
                .filter(warning -> warning.eventSeq() == change.eventSeq()).forEach(rows::add);
        }
        rows.addAll(rows(PaymentRows.shadow(participantId), afterSeq, limit));
        rows.sort(Comparator.comparingLong(Row::id));
        return rows.subList(0, Math.min(limit, rows.size()));
    }

    /** The id of the API key that an event has added; empty where an older build has recorded that event. */
    public Optional<String> addedKeyId(final long eventSeq)
    {
        return sql.first(row -> row.getString(1), "SELECT key_id FROM record_keys WHERE event_seq = ?", eventSeq);
    }

    /** The participants whose keys changed behind an event, and perhaps just before it. */
    List<Integer> keyChanges(final long afterSeq)
    {
        final long afterId = Tables.lastId(afterSeq);
        final long toId = store.blocks.pageEnd(afterId);
        final boolean hasTooMany = 0 != toId && toId < store.blocks.lastId();
        return hasTooMany || afterSeq < extent().forgottenSeq() ? List.of(Updates.ANYBODY) :
            store.blocks.owners(afterId, toId, Blocks.HAS_KEY_CHANGE);
    }

    /**
     * The participants who may have updates in some events.
     *
     * @param toSeq  the last of those events.
     * @param hasGap whether some of those events are not kept.
     */
    public record Active(List<Integer> participantIds, int epoch, long toSeq, boolean hasGap)
    {
    }

    /** The next thousand or so behind an event. */
    public Active activeAfter(final long afterSeq)
    {
        final Extent extent = extent();
        final long afterId = Tables.lastId(Math.max(afterSeq, extent.forgottenSeq()));
        final long toId = store.blocks.pageEnd(afterId);
        final long toSeq = 0 == toId ? extent.reachedSeq() : Tables.eventSeq(toId);
        return new Active(store.blocks.owners(afterId, Tables.lastId(toSeq), Blocks.ANY).stream()
            .filter(id -> PaymentRows.WARNINGS != id)
            .map(id -> PaymentRows.isShadow(id) ? PaymentRows.shadow(id) : id).distinct().toList(),
            extent.epoch(), toSeq, afterSeq < extent.forgottenSeq());
    }

    /** A visitor that adds wanted rows to a list until that has so many. */
    static Predicate<Row> collect(final List<Row> rows, final Predicate<Row> isWanted, final int limit)
    {
        return row -> !isWanted.test(row) || rows.add(row) && rows.size() < limit;
    }

    Update update(final Row row)
    {
        return 0 != row.orderId() ? execution(row) :
            MovementBody.of(row.body()).movement(row, catalog);
    }

    Attributed attributed(final Row row)
    {
        return ExecutionBody.of(row.body()).attributed(catalog);
    }

    private Execution execution(final Row row)
    {
        return ExecutionBody.of(row.body()).execution(catalog);
    }

    private Position position(final ResultSet row) throws SQLException
    {
        final Listing instrument = catalog.instrument(row.getInt(1));
        final BigDecimal averageTicks = new BigDecimal(row.getString(3));
        return new Position(instrument, instrument.quantity(row.getLong(2)),
            0 == averageTicks.signum() ? null : OrderRecord.averagePrice(instrument, averageTicks));
    }

    /** Where a participant's updates can be followed from: behind this event, or later where some are not kept. */
    public long keptAfter(final int participantId, final long afterSeq)
    {
        final Extent extent = extent();
        return afterSeq >= extent.forgottenSeq() ? afterSeq :
            rowsWithPayments(participantId, extent.forgottenSeq(), 1).stream()
            .mapToLong(row -> row.eventSeq() - 1).findFirst().orElse(extent.reachedSeq());
    }
}
