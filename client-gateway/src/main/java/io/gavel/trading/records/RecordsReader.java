package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Looks orders and executions up, all of one question as of the same commit. Each is found for the participant whose it
 * is, and for nobody else. For one thread.
 */
public final class RecordsReader
{
    static final String ROWS = "SELECT id, participant_id, order_id, body FROM updates WHERE ";

    private final Statements sql;
    private final Catalog catalog;

    /**
     * Some of many.
     *
     * @param next to go on behind them; null where these are the last.
     */
    public record Page<T>(List<T> rows, Cursor next)
    {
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

    /** A row that is not decoded yet. */
    record Row(long eventSeq, int participantId, long orderId, byte[] body)
    {
        static Row of(final ResultSet row) throws SQLException
        {
            return new Row(Tables.eventSeq(row.getLong(1)), row.getInt(2), row.getLong(3), row.getBytes(4));
        }

        boolean isKeyChange()
        {
            return 0 == body.length;
        }
    }

    RecordsReader(final Connection connection, final Catalog catalog)
    {
        this.catalog = catalog;
        sql = new Statements(connection);
    }

    /** An order by the venue's id. */
    public Optional<OrderRecord> order(final int participantId, final long orderId)
    {
        return 0 == orderId ? Optional.empty() : sql.first(this::execution, Tables.NEWEST_BODY, orderId)
            .map(Execution::order)
            // Of an order that is forgotten there may still be the bust of a trade, which does not tell its status.
            .filter(order -> participantId == order.last().participantId() &&
                OrdStatus.NULL_VAL != order.last().ordStatus());
    }

    /** The newest order that ever had a client's id; a rejected one only where no other has had it. */
    public Optional<OrderRecord> order(final int participantId, final String clOrdId)
    {
        return order(participantId, clOrdId, 0, Long.MAX_VALUE);
    }

    /** The same, among orders that were given the id in a time: log time, nanoseconds since 1970, the end exclusive. */
    public Optional<OrderRecord> order(
        final int participantId, final String clOrdId, final long fromNs, final long toNs)
    {
        return order(participantId, sql.number("SELECT order_id FROM updates WHERE participant_id = ? AND " +
            "cl_ord_id = ? AND +time_ns >= ? AND +time_ns < ? ORDER BY CASE WHEN order_id > 0 THEN 0 ELSE 1 END, " +
            "id DESC LIMIT 1", participantId, clOrdId.getBytes(UTF_8), fromNs, toNs));
    }

    /** The exit of a bracket, once the venue has placed it. */
    public Optional<OrderRecord> exitOf(final int participantId, final long parentOrderId)
    {
        return order(participantId,
            sql.number("SELECT order_id FROM updates WHERE parent_id > 0 AND parent_id = ?", parentOrderId));
    }

    /** Lists orders in the order in which they were placed. */
    public Page<OrderRecord> orders(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        return page(row -> execution(row).order(), "(" + Tables.NEWEST_BODY.replace("?", "listed.order_id") + ")",
            null == wanted.isOpen ? Tables.IS_ORDER : wanted.isOpen ? Tables.IS_OPEN : "is_open = 0", wanted);
    }

    /** Lists all reports but those of trades. Among them are the ones by which orders were placed and replaced. */
    public Page<Execution> changes(final RecordsQuery wanted)
    {
        return page(this::execution, "body", "order_id <> 0 AND match_id = 0", wanted);
    }

    /** Lists trades, and what was said of them later: each TRADE, TRADE_CANCEL and TRADE_CORRECT. */
    public Page<Execution> trades(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        final Page<Execution> page = page(this::execution, "body", Tables.IS_TRADE, wanted);
        completeFrom().ifPresent(time ->
        {
            if (wanted.fromMatchId > 1 && !isKeptFrom(wanted.fromMatchId) ||
                0 != wanted.orderId && page.rows().isEmpty() && order(wanted.participantId, wanted.orderId).isEmpty())
            {
                throw new IllegalArgumentException("the records are complete from " + time + " on only: " +
                    "ask for a later id, or name none to get what is kept");
            }
        });
        return page;
    }

    // The venue numbers all its trades in one row. Those behind the forgotten events are whole.
    private boolean isKeptFrom(final long matchId)
    {
        final long firstKept = sql.number("SELECT match_id FROM updates WHERE id > ? AND +match_id > 0 " +
            "ORDER BY id LIMIT 1", Tables.lastId(extent().forgottenSeq()));
        return 0 != firstKept && matchId >= firstKept;
    }

    /** Lists deposits, withdrawals and transfers. */
    public Page<Movement> movements(final RecordsQuery wanted)
    {
        requireKept(wanted.closedFromNs());
        return page(row -> MovementBody.of(row.getBytes(1)).movement(
            Tables.eventSeq(row.getLong(3)), wanted.participantId, catalog), "body", Tables.IS_MOVEMENT, wanted);
    }

    /**
     * What was reported of an order, oldest first.
     *
     * @param afterSeq eventSeq of the last one that is known; 0 for none.
     * @param limit    at most so many.
     */
    public List<Execution> executions(final int participantId, final long orderId, final long afterSeq, final int limit)
    {
        return 0 == orderId ? List.of() : sql.list(this::execution, "SELECT body FROM updates WHERE order_id = ? AND " +
            "+participant_id = ? AND id > ? ORDER BY id LIMIT ?",
            orderId, participantId, Tables.lastId(afterSeq), limit);
    }

    /** A trade as it stands: its newest correction, or the trade itself. Empty where it is busted. */
    public Optional<ExecutionReport> standing(final ExecutionReport trade)
    {
        final boolean isUntouched = order(trade.participantId(), trade.orderId())
            .map(order -> Reversed.NOTHING.equals(order.reversed())).orElse(true) &&
            0 == sql.number("SELECT 1 FROM updates WHERE order_id = ? LIMIT 1", Tables.detached(trade.orderId()));
        return isUntouched ? Optional.of(trade) :
            sql.first(this::execution, Tables.NEWEST_OF_TRADE, trade.orderId(), trade.matchId())
            .or(() -> sql.first(
                this::execution, Tables.NEWEST_OF_TRADE, Tables.detached(trade.orderId()), trade.matchId()))
            .map(Execution::report).filter(newest -> ExecType.TRADE_CANCEL != newest.execType());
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
        return 0 == answerSeq ? List.of() : rows(participantId, answerSeq, RecordsQuery.LIMIT_MAX).stream()
            .takeWhile(row -> 0 != row.orderId()).map(row -> ((Execution)update(row)).order())
            .takeWhile(order -> CancelReason.MASS_CANCEL == order.last().cancelReason()).toList();
    }

    /** The open positions of an account, or of each account where it is 0. */
    public List<Position> positions(final int participantId, final long accountId)
    {
        return sql.list(this::position, "SELECT instrument_id, lots, average_ticks FROM positions WHERE " +
            "participant_id = ? AND ? IN (0, account_id) AND lots > 0 ORDER BY account_id, instrument_id",
            participantId, accountId);
    }

    /** The time from which nothing is missing; empty where that is the venue's beginning. Open orders never are. */
    public Optional<Instant> completeFrom()
    {
        return Optional.of(sql.number("SELECT complete_ns FROM updates_kept")).filter(timeNs -> 0 != timeNs)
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

    Extent extent()
    {
        // Without the limit, PostgreSQL expects a billion rows of tables that lack statistics, and compiles the query.
        return sql.first(row -> new Extent(row.getLong(1), row.getLong(2), row.getLong(3), row.getInt(4)),
            "SELECT rewrites, forgotten_seq, event_seq, epoch FROM updates_state LEFT JOIN (SELECT event_seq, epoch " +
            "FROM " + Tables.REACHED.tables() + ") AS reached ON 1 = 1 LIMIT 1").orElseThrow();
    }

    /** Everybody's rows behind an event, oldest first. */
    List<Row> rows(final long afterSeq, final int limit)
    {
        return sql.list(Row::of, ROWS + "id > ? ORDER BY id LIMIT ?", Tables.lastId(afterSeq), limit);
    }

    /** A participant's rows behind an event, oldest first. */
    List<Row> rows(final int participantId, final long afterSeq, final int limit)
    {
        final long id = Tables.lastId(afterSeq);
        return sql.list(Row::of, ROWS + "participant_id = ? AND +id > ? AND " +
            "time_ns >= (SELECT time_ns FROM updates WHERE id > ? ORDER BY id LIMIT 1) ORDER BY time_ns, id LIMIT ?",
            participantId, id, id, limit);
    }

    /** The participants whose keys changed behind an event. */
    List<Integer> keyChanges(final long afterSeq)
    {
        return sql.list(row -> row.getInt(1), "SELECT DISTINCT +participant_id FROM updates WHERE " +
            Tables.IS_KEY_CHANGE + " AND id > ?", Tables.lastId(afterSeq));
    }

    Update update(final Row row)
    {
        return 0 != row.orderId() ? ExecutionBody.of(row.body()).execution(catalog) :
            MovementBody.of(row.body()).movement(row.eventSeq(), row.participantId(), catalog);
    }

    private <T> Page<T> page(
        final Statements.Mapper<T> mapper, final String body, final String kind, final RecordsQuery wanted)
    {
        final StringBuilder query = new StringBuilder("SELECT " + body + ", time_ns, id FROM updates AS listed WHERE " +
            // An order has few rows: the plus keeps the database from looking at all of the participant.
            kind + (0 == wanted.orderId ? " AND " : " AND +") + "participant_id = ? AND time_ns >= ? AND time_ns < ?");
        final List<Object> values = new ArrayList<>(List.of(wanted.participantId, wanted.beginNs(), wanted.endNs()));
        final ObjLongConsumer<String> whereSet = (condition, value) ->
        {
            if (0 != value)
            {
                query.append(" AND ").append(condition);
                values.add(value);
            }
        };
        whereSet.accept("account_id = ?", wanted.accountId);
        if (0 != wanted.orderId)
        {
            query.append(" AND order_id IN (?, ?)");
            values.addAll(List.of(wanted.orderId, Tables.detached(wanted.orderId)));
        }
        if (wanted.instrumentIds.length > 0)
        {
            query.append(IntStream.of(wanted.instrumentIds).mapToObj(Integer::toString)
                .collect(Collectors.joining(", ", " AND instrument_id IN (", ")")));
        }
        whereSet.accept("match_id >= ?", wanted.fromMatchId);
        whereSet.accept(wanted.isOldestFirst ? "+id > ?" : "+id < ?", null == wanted.after ? 0 : wanted.after.id());
        if (null != wanted.side)
        {
            query.append(" AND side = ").append(wanted.side.value());
        }
        query.append(wanted.isOldestFirst ? " ORDER BY time_ns, id" : " ORDER BY time_ns DESC, id DESC");
        values.add(wanted.limit + 1);
        final List<Map.Entry<T, Cursor>> rows = sql.list(
            row -> Map.entry(mapper.read(row), new Cursor(row.getLong(2), row.getLong(3))),
            query + " LIMIT ?", values.toArray());
        return new Page<>(rows.stream().limit(wanted.limit).map(Map.Entry::getKey).toList(),
            rows.size() <= wanted.limit ? null : rows.get(wanted.limit - 1).getValue());
    }

    private Execution execution(final ResultSet row) throws SQLException
    {
        return ExecutionBody.of(row.getBytes(1)).execution(catalog);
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
        return afterSeq >= extent.forgottenSeq() ? afterSeq : rows(participantId, extent.forgottenSeq(), 1).stream()
            .mapToLong(row -> row.eventSeq() - 1).findFirst().orElse(extent.reachedSeq());
    }
}
