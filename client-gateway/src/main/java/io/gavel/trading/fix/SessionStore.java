package io.gavel.trading.fix;

import io.gavel.database.CheckpointHold;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.format.Directories;
import io.gavel.gateway.projection.Retention;
import quickfix.MessageStore;
import quickfix.MessageUtils;
import quickfix.SystemTime;
import quickfix.field.MsgType;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * All that a session remembers, in one SQLite file that its owner keeps locked. Nothing counts before {@link #commit},
 * so sequence numbers, messages, unanswered requests and the place in the venue's events always agree. For one thread.
 *
 * <p>Most commits go to a journal, whose syncs sessions share. The file is saved about once a second. Each save draws a
 * new key for the records that follow it, so the records with the file's key are exactly those that it lacks.
 */
final class SessionStore implements MessageStore, AutoCloseable
{
    private static final int SQLITE_BUSY = 5;
    private static final String DIRECTORY = "stores";
    private static final String SUFFIX = ".db";
    private static final String JOURNAL_SUFFIX = ".journal";
    // A broker may be back before its last connection has let go.
    private static final int LOCK_WAIT_MS = 1_000;
    private static final long UNSAVED_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long EARLY_SAVE_NS = UNSAVED_NS_MAX * 9 / 10;
    private static final int UNSAVED_BYTES_MAX = 256 * 1024;
    private static final Random KEYS = new SecureRandom();
    private static final List<String> SET_UP = List.of(
        "PRAGMA locking_mode = EXCLUSIVE",
        "PRAGMA journal_mode = WAL",
        "PRAGMA synchronous = FULL",
        // The log grows while a backup copies the file.
        "PRAGMA journal_size_limit = " + (32 << 20),
        "BEGIN EXCLUSIVE",
        "COMMIT");
    // A new Mark needs a breaking step, as older builds fail on its name.
    private static final List<Migration> STEPS = List.of(Migration.additive(
        "CREATE TABLE IF NOT EXISTS marks (name TEXT PRIMARY KEY, value INTEGER)",
        "CREATE TABLE IF NOT EXISTS messages (seq_num INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS requests (id INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS orders (order_id INTEGER PRIMARY KEY)"),
        Migration.additive("CREATE TABLE later_marks (name TEXT PRIMARY KEY, value INTEGER)"), StoreTrimmer.STEP,
        Migration.additive("CREATE TABLE routes (order_id INTEGER PRIMARY KEY, fields TEXT)",
        "CREATE TRIGGER order_gone AFTER DELETE ON orders " +
        "BEGIN DELETE FROM routes WHERE order_id = old.order_id; END"));

    private final Connection connection;
    private final Sql sql;
    private final Clock clock;
    private final Retention kept;
    private final Journals journals;
    private final Path journalPath;
    private final CheckpointHold hold;
    private final Map<Mark, Long> marks = new EnumMap<>(Mark.class);
    private final Set<Mark> changed = EnumSet.noneOf(Mark.class);
    private StoreTrimmer trimmer;
    private Unsaved unsaved;
    // Null until the first commit.
    private JournalFile journal;
    // Of the records since the last save, and when the first of them was written.
    private int journaledBytes;
    private long journaledNs;
    // Whether the transaction has a change that no record can tell, or the file has no key.
    private boolean mustSave;
    // Spares a session without routes a look-up for each report.
    private boolean hasRoutes;

    /** The numbers that are kept; each is 0 at first. */
    enum Mark
    {
        SENT_SEQ_NUM, RECEIVED_SEQ_NUM, RESET_MS,
        /** Tells whether version and CompIDs are those of the stored messages. */
        SESSION_ID_HASH,
        /** SendingTime of the last signed Logon. */
        SIGNED_MS,
        /** Missing while no journal counts. A build that would overlook the journal fails on this name. */
        JOURNAL_KEY,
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
        this(file(fixDirectory, session), new Journals(), clock, kept, LOCK_WAIT_MS);
    }

    /** The same with a journal that is shared. */
    SessionStore(final FixAcceptor.Settings settings, final SessionDefinition session, final Journals journals)
        throws IOException, SQLException
    {
        this(file(settings.directory, session), journals, settings.clock, settings.retention, LOCK_WAIT_MS);
    }

    private SessionStore(final Path file, final Journals journals, final Clock clock, final Retention kept,
        final int lockWaitMs) throws IOException, SQLException
    {
        this.journals = journals;
        this.clock = clock;
        this.kept = kept;
        journalPath = withSuffix(file, JOURNAL_SUFFIX);
        hold = new CheckpointHold(file);
        final Schema schema = schema(file);
        schema.inspect();
        JournalFile.inspect(journalPath);
        final Properties properties = new Properties();
        properties.setProperty("jdbc.get_generated_keys", "false");
        connection = DriverManager.getConnection("jdbc:sqlite:" + file, properties);
        sql = Sql.caching(connection);
        try
        {
            Sql.execute(connection, "PRAGMA busy_timeout = " + lockWaitMs);
            Sql.execute(connection, SET_UP.toArray(String[]::new));
            connection.setAutoCommit(false);
            schema.migrate(connection);
            recover(true);
        }
        catch (final IOException | SQLException | RuntimeException e)
        {
            connection.close();
            if (e instanceof SQLException failure && failure.getErrorCode() == SQLITE_BUSY)
            {
                throw new SQLException("the session is logged on already, here or at another gateway", e);
            }
            throw e;
        }
    }

    // A CompID that is given to another participant must not bring the messages of the first along.
    private static Path file(final Path fixDirectory, final SessionDefinition session) throws IOException
    {
        return Directories.create(fixDirectory.resolve(DIRECTORY).resolve(session.compId))
            .resolve((session.isDropCopy ? "drop-copy-" : "orders-") + session.participantId + SUFFIX);
    }

    private static Path withSuffix(final Path file, final String suffix)
    {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.\\w+$", suffix));
    }

    private static Schema schema(final Path file)
    {
        return new Schema(new SqliteDatabase(file), "FIX store", "marks", "marks", STEPS);
    }

    /** Refuses a store of an unknown format version. One that another gateway holds is checked at its next logon. */
    static void inspect(final Path fixDirectory) throws IOException
    {
        for (final Path file : files(fixDirectory))
        {
            schema(file).inspect();
            JournalFile.inspect(withSuffix(file, JOURNAL_SUFFIX));
        }
    }

    /** Saves the stores that a killed gateway has left with a journal, so that each file is whole by itself. */
    static void saveAbandoned(final FixAcceptor.Settings settings) throws IOException
    {
        for (final Path file : files(settings.directory))
        {
            try
            {
                if (Files.exists(withSuffix(file, JOURNAL_SUFFIX)))
                {
                    new SessionStore(file, new Journals(), settings.clock, settings.retention, 0).close();
                }
            }
            catch (final IOException | SQLException | RuntimeException e)
            {
                SessionLog.LOGGER.log(Level.INFO, file + " keeps its journal: " + e.getMessage());
            }
        }
    }

    /** Opens one of the {@link #files} of a backup, which has no journals. */
    static SessionStore ofBackup(final Path file) throws IOException, SQLException
    {
        Files.createFile(withSuffix(file, JOURNAL_SUFFIX));
        return new SessionStore(file, new Journals(), Clock.systemUTC(), Retention.DEFAULT, 0);
    }

    static List<Path> files(final Path fixDirectory) throws IOException
    {
        final List<Path> all = new ArrayList<>();
        final Path stores = fixDirectory.resolve(DIRECTORY);
        if (Files.isDirectory(stores))
        {
            for (final Path session : Directories.entries(stores).stream().filter(Files::isDirectory).toList())
            {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(session, "*" + SUFFIX))
                {
                    files.forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Goes back to the last commit, and leaves the file whole without a journal. */
    private void recover(final boolean mayHaveRecords) throws IOException, SQLException
    {
        connection.rollback();
        marks.clear();
        refresh();
        unsaved = new Unsaved();
        trimmer = new StoreTrimmer(sql, kept);
        final Long key = marks.remove(Mark.JOURNAL_KEY);
        if (key != null)
        {
            if (mayHaveRecords)
            {
                JournalFile.read(journalPath, key, record -> unsaved.replay(record, marks));
            }
            sql.update("DELETE FROM marks WHERE name = ?", Mark.JOURNAL_KEY.name());
            save();
        }
        Files.deleteIfExists(journalPath);
        hasRoutes = sql.number("SELECT EXISTS (SELECT 1 FROM routes)") != 0;
        mustSave = true;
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
        unsaved.addRequest(id, text);
        return id;
    }

    void removeRequest(final long id)
    {
        unsaved.removeRequest(id);
    }

    /** Those without an answer, oldest first. */
    List<Map.Entry<Long, String>> requests()
    {
        unsaved.moveTo(sql);
        return sql.list(row -> Map.entry(row.getLong(1), row.getString(2)),
            "SELECT id, text FROM requests ORDER BY id");
    }

    void addOrder(final long orderId)
    {
        unsaved.addOrder(orderId);
    }

    /** For an order that was added. The route is kept as long as the order's id. */
    void setRoute(final long orderId, final Route route)
    {
        hasRoutes = true;
        unsaved.setRoute(orderId, route.fields());
    }

    Route route(final long orderId)
    {
        if (!hasRoutes || orderId <= 0)
        {
            return Route.NONE;
        }
        final String fields = unsaved.route(orderId);
        return fields != null ? new Route(fields) :
            sql.list(row -> new Route(row.getString(1)), "SELECT fields FROM routes WHERE order_id = ?", orderId)
            .stream().findAny().orElse(Route.NONE);
    }

    /** Its id may be deleted once this time is long ago. */
    void endOrder(final long eventSeq, final long orderId, final long nowMs)
    {
        unsaved.endOrder(eventSeq, orderId, nowMs);
    }

    /** The orders that ended behind this event are open again. */
    void onRestore(final long keptSeq)
    {
        unsaved.moveTo(sql);
        trimmer.onRestore(keptSeq);
        mustSave = true;
    }

    boolean hasOrder(final long orderId)
    {
        return unsaved.hasOrder(orderId) ||
            sql.number("SELECT COUNT(*) FROM orders WHERE order_id = ?", orderId) != 0;
    }

    StoreTrimmer trimmer()
    {
        return trimmer;
    }

    /** Returns once all changes are on disk. Without any, it still saves the file when that is due. */
    void commit() throws IOException, SQLException
    {
        JournalFile.await(beginCommit(Runnable::run));
    }

    /**
     * The same without waiting for the journal's sync. Nobody may use the store until the future has completed.
     *
     * @param writer as in {@link JournalFile#append}.
     */
    CompletableFuture<Void> beginCommit(final Executor writer) throws IOException, SQLException
    {
        return beginCommit(UNSAVED_NS_MAX, writer);
    }

    /** A commit for a moment when nobody waits: it also makes a save that would soon hold up an order. */
    void commitAhead() throws IOException, SQLException
    {
        JournalFile.await(beginCommit(EARLY_SAVE_NS, Runnable::run));
    }

    private CompletableFuture<Void> beginCommit(final long unsavedNsMax, final Executor writer)
        throws IOException, SQLException
    {
        // Whatever changes a table also moves a mark.
        final boolean hasChanged = !changed.isEmpty();
        if (hasChanged && (mustSave || journal.isFull()) || isSaveDue(unsavedNsMax))
        {
            LinkLoop.leave();
            marks.put(Mark.JOURNAL_KEY, KEYS.nextLong());
            save();
            if (journal == null || journal.isFull())
            {
                leaveJournal();
                journal = journals.join(journalPath);
            }
        }
        else if (hasChanged)
        {
            return append(writer);
        }
        return CompletableFuture.completedFuture(null);
    }

    private boolean isSaveDue(final long unsavedNsMax)
    {
        return journaledBytes + unsaved.record().readableBytes() > UNSAVED_BYTES_MAX ||
            journaledBytes > 0 && System.nanoTime() - journaledNs > unsavedNsMax;
    }

    private CompletableFuture<Void> append(final Executor writer)
    {
        changed.forEach(mark -> unsaved.onMark(mark, get(mark)));
        final CompletableFuture<Void> synced = journal.append(get(Mark.JOURNAL_KEY), unsaved.record(), writer);
        journaledNs = journaledBytes == 0 ? System.nanoTime() : journaledNs;
        journaledBytes += unsaved.record().readableBytes();
        unsaved.record().clear();
        changed.clear();
        return synced;
    }

    private void save() throws SQLException
    {
        unsaved.moveTo(sql);
        marks.forEach((mark, value) ->
            sql.update("REPLACE INTO " + mark.table() + " (name, value) VALUES (?, ?)", mark.name(), value));
        trimmer.beforeCommit(clock.millis());
        hold.obey(connection, clock);
        connection.commit();
        unsaved = new Unsaved();
        changed.clear();
        journaledBytes = 0;
        mustSave = false;
    }

    private void leaveJournal() throws IOException
    {
        final JournalFile left = journal;
        journal = null;
        if (left != null)
        {
            journals.leave(left, journalPath);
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
            unsaved.addMessage(seqNum, message);
            trimmer.onMessage();
        }
        return true;
    }

    @Override
    public void get(final int first, final int last, final Collection<String> messages)
    {
        unsaved.moveTo(sql);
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

    @Override
    public Calendar getCreationTimeCalendar()
    {
        return SystemTime.getUtcCalendar(getCreationTime());
    }

    /** Requests, orders and the place in the events outlast a reset. */
    @Override
    public void reset()
    {
        unsaved.moveTo(sql);
        sql.update("DELETE FROM messages");
        trimmer.onReset();
        mustSave = true;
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
    public void close() throws IOException, SQLException
    {
        try (connection)
        {
            leaveJournal();
            recover(journaledBytes > 0);
        }
    }
}
