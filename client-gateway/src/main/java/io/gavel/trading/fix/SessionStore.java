package io.gavel.trading.fix;

import io.gavel.gateway.projection.Migration;
import io.gavel.gateway.projection.Retention;
import io.gavel.gateway.projection.Schema;
import io.gavel.gateway.projection.SqliteDatabase;
import io.gavel.trading.records.Statements;
import quickfix.MessageStore;
import quickfix.MessageUtils;
import quickfix.field.MsgType;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * All that a session remembers, in one SQLite file that its owner keeps locked. Nothing counts before {@link #commit},
 * so sequence numbers, messages, unanswered requests and the place in the venue's events always agree. For one thread.
 */
final class SessionStore implements MessageStore, AutoCloseable
{
    private static final int SQLITE_BUSY = 5;
    private static final String DIRECTORY = "stores";
    private static final List<String> SET_UP = List.of(
        // A broker may be back before its last connection has let go.
        "PRAGMA busy_timeout = 1000",
        "PRAGMA locking_mode = EXCLUSIVE",
        "PRAGMA journal_mode = WAL",
        "PRAGMA synchronous = FULL",
        "BEGIN EXCLUSIVE",
        "COMMIT");
    // A new Mark needs a breaking step, as older builds fail on its name.
    private static final List<Migration> STEPS = List.of(Migration.additive(
        "CREATE TABLE IF NOT EXISTS marks (name TEXT PRIMARY KEY, value INTEGER)",
        "CREATE TABLE IF NOT EXISTS messages (seq_num INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS requests (id INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS orders (order_id INTEGER PRIMARY KEY)"),
        Migration.additive("CREATE TABLE later_marks (name TEXT PRIMARY KEY, value INTEGER)"), StoreTrimmer.STEP);

    private final Connection connection;
    private final Statements sql;
    private final Clock clock;
    private final StoreTrimmer trimmer;
    private final Map<Mark, Long> marks = new EnumMap<>(Mark.class);
    private final Set<Mark> changed = EnumSet.noneOf(Mark.class);
    // What the next commit writes.
    private final List<Object[]> newRequests = new ArrayList<>();
    private final Set<Long> newOrderIds = new HashSet<>();
    private long answeredFromId = 1;
    private long answeredToId;

    /** The numbers that are kept; each is 0 at first. */
    enum Mark
    {
        SENT_SEQ_NUM, RECEIVED_SEQ_NUM, RESET_MS,
        /** Tells whether version and CompIDs are those of the stored messages. */
        SESSION_ID_HASH,
        /** SendingTime of the last signed Logon. */
        SIGNED_MS,
        /** The id of the last request. */
        REQUEST_ID,
        /** The reports up to this event were sent. */
        REPORTED_SEQ,
        /** Reports up to this event may have been sent before. */
        REPLAYED_SEQ,
        /** After the loss of a store, the participant's orders up to this log time count as the session's. */
        ADOPTED_NS,
        /** The venue and the epoch that the events above are of, and the last event before that epoch. */
        VENUE_ID, EPOCH, EPOCH_AFTER_SEQ;

        /** The first builds fail on a name that they don't know in their table. */
        private String table()
        {
            return compareTo(ADOPTED_NS) > 0 ? "later_marks" : "marks";
        }
    }

    SessionStore(final Path fixDirectory, final SessionDefinition session) throws IOException, SQLException
    {
        this(fixDirectory, session, Clock.systemUTC(), Retention.DEFAULT);
    }

    /** Fails where another connection, of any gateway, has the session. */
    SessionStore(final Path fixDirectory, final SessionDefinition session, final Clock clock, final Retention kept)
        throws IOException, SQLException
    {
        this.clock = clock;
        // A CompID that is given to another participant must not bring the messages of the first along.
        final Path file = Files.createDirectories(fixDirectory.resolve(DIRECTORY).resolve(session.compId))
            .resolve((session.isDropCopy ? "drop-copy-" : "orders-") + session.participantId + ".db");
        final Schema schema = schema(file);
        schema.inspect();
        final Properties properties = new Properties();
        properties.setProperty("jdbc.get_generated_keys", "false");
        connection = DriverManager.getConnection("jdbc:sqlite:" + file, properties);
        sql = new Statements(connection);
        try (Statement statement = connection.createStatement())
        {
            for (final String step : SET_UP)
            {
                statement.execute(step);
            }
            connection.setAutoCommit(false);
            schema.migrate(connection);
            refresh();
            trimmer = new StoreTrimmer(sql, kept);
        }
        catch (final SQLException | RuntimeException e)
        {
            connection.close();
            if (e instanceof SQLException failure && failure.getErrorCode() == SQLITE_BUSY)
            {
                throw new SQLException("the session is logged on already, here or at another gateway", e);
            }
            throw e;
        }
    }

    private static Schema schema(final Path file)
    {
        return new Schema(new SqliteDatabase(file), "FIX store", "marks", "marks", STEPS);
    }

    /** Refuses a store of an unknown format version. One that another gateway holds is checked at its next logon. */
    static void inspect(final Path fixDirectory) throws IOException
    {
        final Path stores = fixDirectory.resolve(DIRECTORY);
        if (Files.isDirectory(stores))
        {
            try (DirectoryStream<Path> sessions = Files.newDirectoryStream(stores, Files::isDirectory))
            {
                for (final Path session : sessions)
                {
                    try (DirectoryStream<Path> files = Files.newDirectoryStream(session, "*.db"))
                    {
                        files.forEach(file -> schema(file).inspect());
                    }
                }
            }
        }
    }

    boolean has(final Mark mark)
    {
        return marks.containsKey(mark);
    }

    long get(final Mark mark)
    {
        return marks.getOrDefault(mark, 0L);
    }

    void set(final Mark mark, final long value)
    {
        marks.put(mark, value);
        changed.add(mark);
    }

    long addRequest(final String text)
    {
        final long id = get(Mark.REQUEST_ID) + 1;
        set(Mark.REQUEST_ID, id);
        newRequests.add(new Object[] {id, text});
        return id;
    }

    void removeRequest(final long id)
    {
        // Most are answered in order, and go together.
        if (id != answeredToId + 1)
        {
            deleteAnswered();
            answeredFromId = id;
        }
        answeredToId = id;
    }

    private void deleteAnswered()
    {
        if (answeredFromId <= answeredToId)
        {
            sql.update("DELETE FROM requests WHERE id BETWEEN ? AND ?", answeredFromId, answeredToId);
            answeredFromId = answeredToId + 1;
        }
    }

    /** Those without an answer, oldest first. */
    List<Map.Entry<Long, String>> requests()
    {
        return sql.list(row -> Map.entry(row.getLong(1), row.getString(2)),
            "SELECT id, text FROM requests ORDER BY id");
    }

    void addOrder(final long orderId)
    {
        newOrderIds.add(orderId);
    }

    boolean hasOrder(final long orderId)
    {
        return newOrderIds.contains(orderId) ||
            sql.number("SELECT COUNT(*) FROM orders WHERE order_id = ?", orderId) != 0;
    }

    StoreTrimmer trimmer()
    {
        return trimmer;
    }

    void commit() throws SQLException
    {
        // Whatever changes a table also moves a mark.
        if (!changed.isEmpty())
        {
            sql.updateEach("INSERT INTO requests (id, text) VALUES (?, ?)", newRequests, row -> row);
            newRequests.clear();
            deleteAnswered();
            if (!newOrderIds.isEmpty())
            {
                sql.update("INSERT OR IGNORE INTO orders (order_id) SELECT value FROM json_each(?)",
                    newOrderIds.toString());
                newOrderIds.clear();
            }
            changed.forEach(mark ->
                sql.update("REPLACE INTO " + mark.table() + " (name, value) VALUES (?, ?)", mark.name(), get(mark)));
            changed.clear();
            trimmer.beforeCommit(clock.millis());
            connection.commit();
        }
    }

    /** Session messages and prices are not kept: a resend fills their gap. */
    @Override
    public boolean set(final int seqNum, final String message)
    {
        final String type = MessageUtils.getStringField(message, MsgType.FIELD);
        if (!MessageUtils.isAdminMessage(type) && !MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH.equals(type) &&
            !MsgType.MARKET_DATA_INCREMENTAL_REFRESH.equals(type))
        {
            sql.update("REPLACE INTO messages (seq_num, text) VALUES (?, ?)", seqNum, message);
            trimmer.onMessage();
        }
        return true;
    }

    @Override
    public void get(final int first, final int last, final Collection<String> messages)
    {
        messages.addAll(sql.list(row -> row.getString(1),
            "SELECT text FROM messages WHERE seq_num BETWEEN ? AND ? ORDER BY seq_num", first, last));
    }

    @Override
    public int getNextSenderMsgSeqNum()
    {
        return (int)get(Mark.SENT_SEQ_NUM) + 1;
    }

    @Override
    public int getNextTargetMsgSeqNum()
    {
        return (int)get(Mark.RECEIVED_SEQ_NUM) + 1;
    }

    @Override
    public void setNextSenderMsgSeqNum(final int next)
    {
        set(Mark.SENT_SEQ_NUM, next - 1);
    }

    @Override
    public void setNextTargetMsgSeqNum(final int next)
    {
        set(Mark.RECEIVED_SEQ_NUM, next - 1);
    }

    @Override
    public void incrNextSenderMsgSeqNum()
    {
        set(Mark.SENT_SEQ_NUM, getNextSenderMsgSeqNum());
    }

    @Override
    public void incrNextTargetMsgSeqNum()
    {
        set(Mark.RECEIVED_SEQ_NUM, getNextTargetMsgSeqNum());
    }

    @Override
    public Date getCreationTime()
    {
        return new Date(get(Mark.RESET_MS));
    }

    /** Requests, orders and the place in the events outlast a reset. */
    @Override
    public void reset()
    {
        sql.update("DELETE FROM messages");
        trimmer.onReset();
        set(Mark.SENT_SEQ_NUM, 0);
        set(Mark.RECEIVED_SEQ_NUM, 0);
        set(Mark.RESET_MS, clock.millis());
    }

    @Override
    public void refresh()
    {
        sql.list(row -> Map.entry(Mark.valueOf(row.getString(1)), row.getLong(2)),
            "SELECT name, value FROM marks UNION ALL SELECT name, value FROM later_marks")
            .forEach(mark -> marks.putIfAbsent(mark.getKey(), mark.getValue()));
    }

    /** Drops what is not committed, as a kill does. */
    @Override
    public void close() throws SQLException
    {
        connection.close();
    }
}
