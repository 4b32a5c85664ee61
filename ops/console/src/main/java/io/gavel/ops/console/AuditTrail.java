package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.database.DatabaseException;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.format.Disks;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Progress;
import io.gavel.gateway.projection.Retention;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.lost.Restriction;
import io.gavel.ops.lost.RestrictionTable;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who did what, when, why and with which result, in an SQLite file. For any thread. */
final class AuditTrail implements AutoCloseable
{
    /** Stands for whoever is not logged on. No participant can have this name. */
    static final String NOBODY = "(not logged on)";

    // Strangers must not fill the disk, nor push out what people did.
    private static final int ROWS_OF_NOBODY_MAX = 10_000;
    // What a trader could cause before there was funding. A released step names it.
    private static final String OF_TRADERS = "(outcome = 'REFUSED' OR action IN " +
        "('Kill', 'Release', 'Transfer', 'Add api key', 'Revoke api key', 'Set password'";
    // Nor must a trader or an outside system: these are the rows that they can cause, and so many are kept of each.
    private static final String IS_ANYBODYS = OF_TRADERS + ", 'Add destination', 'Remove destination', " +
        "'Request withdrawal', 'Cancel withdrawal', 'Report deposit', 'Report withdrawal', 'Restate withdrawal', " +
        "'End reconciliation', 'Onboard trader', 'Report identity check'))";
    private static final int ROWS_OF_SENDER_KEPT = 1_000;
    private static final int TEXT_LENGTH_MAX = 500;
    private static final Pattern CONTROL = Pattern.compile("\\p{C}");
    // About what a name takes, with its index.
    private static final int NAME_BYTES = 90;
    // Finding the busiest sender reads all their rows, so he stays it until this part of his is deleted.
    private static final int PARTS_OF_BUSIEST = 8;
    private static final Progress REACHED = new Progress("reached", true);
    private static final List<Migration> STEPS = List.of(Migration.additive(REACHED.definition(),
        "CREATE TABLE IF NOT EXISTS audit (id INTEGER PRIMARY KEY, time_ns BIGINT, who TEXT, source TEXT, " +
        "action TEXT, detail TEXT, why TEXT, outcome TEXT, result TEXT, event_seq BIGINT)",
        "CREATE TABLE IF NOT EXISTS names (id TEXT PRIMARY KEY, name TEXT)",
        // A command of the console comes by the events too. The console's row knows more, and stays.
        "CREATE UNIQUE INDEX IF NOT EXISTS audit_event ON audit (event_seq, time_ns) WHERE event_seq > 0",
        "CREATE INDEX IF NOT EXISTS audit_time ON audit (time_ns)",
        "CREATE INDEX IF NOT EXISTS audit_who ON audit (who)"), REACHED.epochStep(),
        Migration.additive("CREATE TABLE audit_kept AS SELECT NOT EXISTS (SELECT 1 FROM audit) AS is_new",
        "CREATE INDEX audit_anybodys ON audit (who, time_ns) WHERE " + OF_TRADERS + "))"),
        // Each shard counts its own events.
        Migration.additive("ALTER TABLE audit ADD COLUMN shard INTEGER NOT NULL DEFAULT 0", "DROP INDEX audit_event",
        "CREATE UNIQUE INDEX audit_event ON audit (event_seq, time_ns, shard) WHERE event_seq > 0",
        "CREATE TABLE reached_shards (shard INTEGER PRIMARY KEY, event_seq BIGINT NOT NULL, " +
        "position BIGINT NOT NULL, time_ns BIGINT NOT NULL, venue_id BIGINT NOT NULL, epoch INTEGER NOT NULL)"),
        Migration.additive("CREATE INDEX audit_outsiders ON audit (who, time_ns) WHERE " + IS_ANYBODYS),
        RestrictionTable.STEP, Migration.additive("DROP INDEX audit_anybodys"));
    // Seven years.
    private static final Retention NEW_TRAIL = new Retention(2_557, 1L << 30);
    private static final int DELETED_ROWS_MIN = 1_000;

    private final Path directory;
    private final SqliteDatabase database;
    private final Retention limits;
    // Null after a failure, until the next transaction.
    private Connection connection;
    private Sql statements;
    // From a failure until a trial write has worked.
    private volatile boolean isFailing;
    // With the rows that he may lose before the next count.
    private Sender busiest = new Sender("", 0);

    /** BEGUN stays where the console ended before the action did. */
    enum Outcome
    {
        BEGUN, DONE, REFUSED, FAILED, PROPOSED
    }

    /** The eventSeq is that of the venue's answer; 0 where there is none. */
    record Entry(long timeNs, String who, String source, String action, String detail, String why, Outcome outcome,
        String result, long eventSeq)
    {
    }

    private record Sender(String who, long rows)
    {
    }

    AuditTrail(final Path file) throws IOException
    {
        this(file, Retention.DEFAULT);
    }

    AuditTrail(final Path file, final Retention retention) throws IOException
    {
        directory = file.toAbsolutePath().getParent();
        database = new SqliteDatabase(file);
        try
        {
            final Schema schema = new Schema(database, "audit trail", "audit", "audit", STEPS);
            schema.inspect();
            connect();
            schema.claim(connection);
            limits = retention.orElse(NEW_TRAIL, Sql.numbers(connection, "SELECT is_new FROM audit_kept").contains(1L));
            connection.rollback();
        }
        catch (final SQLException e)
        {
            throw new IOException(file + " cannot be opened as an audit trail: " + e.getMessage(), e);
        }
    }

    private void connect() throws SQLException
    {
        connection = database.connect();
        connection.setAutoCommit(true);
        Sql.execute(connection, "PRAGMA synchronous = FULL");
        connection.setAutoCommit(false);
        statements = Sql.caching(connection);
    }

    /** Writes what the console was asked, before it is done. Gives the row's id. */
    long begin(final String who, final String address, final String action, final String detail, final String why)
    {
        return transaction(() ->
        {
            insert(new Entry(ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()), who, "console, " + address,
                action, detail, why, Outcome.BEGUN, "", 0), 0);
            update("DELETE FROM audit WHERE id IN (SELECT id FROM audit WHERE who = ? ORDER BY id DESC " +
                "LIMIT -1 OFFSET ?)", NOBODY, ROWS_OF_NOBODY_MAX);
            return Sql.numbers(connection, "SELECT last_insert_rowid()").get(0);
        });
    }

    /** Writes what has happened in the console alone, such as a logon. */
    void note(final String who, final String address, final String action, final String detail, final Outcome outcome,
        final String result)
    {
        end(begin(who, address, action, detail, ""), outcome, result, null);
    }

    /** The report is null where the venue gave none. */
    void end(final long id, final Outcome outcome, final String result, final AdminReport report)
    {
        // Only the events say which shard has answered. They may have been read already.
        // Without the plus, SQLite searches all of the sender's rows by their index.
        transaction(() -> update("UPDATE OR REPLACE audit SET outcome = ?1, result = ?2, event_seq = ?3, " +
            "time_ns = coalesce(?4, time_ns), " +
            "shard = coalesce((SELECT shard FROM audit told WHERE told.event_seq > 0 " +
            "AND told.event_seq = ?3 AND told.time_ns = ?4 AND +told.who = audit.who), 0) WHERE id = ?5",
            outcome.name(), result, report == null ? 0 : report.eventSeq(), report == null ? null : report.timeNs(),
            id));
    }

    /** Adds what the events of shard 0, or of a venue without shards, say. */
    void add(final List<Entry> entries, final Checkpoint reached)
    {
        add(0, entries, reached);
    }

    /** Adds what a shard's events say, together with the place where they end. */
    void add(final int shardId, final List<Entry> entries, final Checkpoint reached)
    {
        transaction(() ->
        {
            for (final Entry entry : entries)
            {
                if (shardId > 0)
                {
                    update("UPDATE OR IGNORE audit SET shard = ? WHERE event_seq > 0 AND event_seq = ? " +
                        "AND time_ns = ? AND who = ? AND shard = 0 AND source LIKE 'console, %'", shardId,
                        entry.eventSeq, entry.timeNs, entry.who);
                }
                insert(entry, shardId);
            }
            trim(reached.timeNs(), DELETED_ROWS_MIN + 2 * entries.size());
            if (shardId == 0)
            {
                REACHED.commit(connection, reached);
            }
            else
            {
                update("REPLACE INTO reached_shards VALUES (?, ?, ?, ?, ?, ?)", shardId, reached.eventSeq(),
                    reached.position(), reached.timeNs(), reached.venueId(), reached.epoch());
            }
            return null;
        });
    }

    /** Deletes some of the oldest rows where they are beyond a limit. Row 0 says up to when. */
    private void trim(final long nowNs, final int count) throws SQLException
    {
        // Names can't be deleted, and those of millions of customers would leave no room for any entry.
        final boolean isTooLarge = limits.bytes() != 0 && database.usedBytes(connection, "audit", 0) -
            NAME_BYTES * statements.number("SELECT MAX(rowid) FROM names") > limits.bytes();
        if (isTooLarge && trimBusiestSender(count))
        {
            return;
        }
        final long beforeNs =
            isTooLarge ? Long.MAX_VALUE : limits.days() == 0 ? 0 : nowNs - TimeUnit.DAYS.toNanos(limits.days());
        final String oldest =
            " FROM (SELECT id, time_ns FROM audit WHERE id > 0 AND time_ns < ? ORDER BY time_ns LIMIT ?)";
        final long lastNs = Sql.numbers(connection, "SELECT MAX(time_ns)" + oldest, beforeNs, count).get(0);
        if (update("DELETE FROM audit WHERE id IN (SELECT id" + oldest + ")", beforeNs, count) > 0)
        {
            update("REPLACE INTO audit (id, time_ns, who, source, action, detail, why, outcome, result, event_seq) " +
                "VALUES (0, ?, '', 'console', 'Retention', '', '', 'DONE', 'Earlier entries are deleted.', 0)", lastNs);
        }
    }

    /** Gives false where no sender has too many rows. Row -1 says whose went last, and up to when. */
    private boolean trimBusiestSender(final int count)
    {
        if (busiest.rows <= 0)
        {
            busiest = statements.first(row -> new Sender(row.getString(1),
                Math.min(row.getLong(2) - ROWS_OF_SENDER_KEPT, Math.max(count, row.getLong(2) / PARTS_OF_BUSIEST))),
                "SELECT who, COUNT(*) FROM audit WHERE " + IS_ANYBODYS + " GROUP BY who ORDER BY 2 DESC LIMIT 1")
                .orElse(busiest);
        }
        if (busiest.rows <= 0)
        {
            return false;
        }
        final String who = busiest.who;
        final long spare = Math.min(count, busiest.rows);
        busiest = new Sender(who, busiest.rows - spare);
        final String oldest =
            " FROM (SELECT id, time_ns FROM audit WHERE who = ? AND " + IS_ANYBODYS + " ORDER BY time_ns LIMIT ?)";
        update("REPLACE INTO audit (id, time_ns, who, source, action, detail, why, outcome, result, event_seq) " +
            "SELECT -1, MAX(time_ns), '', 'console', 'Retention', '', '', 'DONE', ?, 0" + oldest,
            "Some earlier entries of the busiest senders are deleted, last of " + who + ".", who, spare);
        update("DELETE FROM audit WHERE id IN (SELECT id" + oldest + ")", who, spare);
        return true;
    }

    /** Marks what was done behind an event and before a restore, which has lost it. Gives how many rows that is. */
    int lose(final int shardId, final long keptSeq, final long restoredNs)
    {
        return transaction(() -> update("UPDATE audit SET outcome = 'FAILED', result = 'Lost in the restore: ' || " +
            "result WHERE event_seq > ? AND time_ns < ? AND outcome = 'DONE' AND shard = ?", keptSeq, restoredNs,
            shardId));
    }

    /** Keeps what {@code ./gavel lost} repeats after a restore. */
    void addRestrictions(final List<Restriction> restrictions)
    {
        transaction(() ->
        {
            RestrictionTable.add(connection, restrictions);
            return null;
        });
    }

    /** The event id of a participant's last reset of second factors, lost or not; 0 where none is known. */
    long lastFactorReset(final int participantId)
    {
        return transaction(() -> RestrictionTable.lastFactorReset(connection, participantId));
    }

    /** Keeps names for ids such as "participant 3": an event tells a name only once. */
    void putNames(final Map<String, String> names)
    {
        transaction(() ->
        {
            statements.updateEach("INSERT INTO names VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET name = excluded.name",
                new TreeMap<>(names).entrySet(), name -> printable(name.getKey(), name.getValue()));
            return null;
        });
    }

    Optional<String> name(final String id)
    {
        return transaction(() -> statements.first(row -> row.getString(1), "SELECT name FROM names WHERE id = ?", id));
    }

    Checkpoint reached()
    {
        return transaction(() -> REACHED.read(connection));
    }

    Checkpoint reached(final int shardId)
    {
        return shardId == 0 ? reached() : transaction(() -> Sql.first(connection,
            row -> new Checkpoint(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5), row.getInt(6)),
            "SELECT * FROM reached_shards WHERE shard = ?", shardId).orElse(Checkpoint.BEGINNING));
    }

    /** The newest entries that have a text anywhere, in upper or lower case. */
    List<Entry> find(final String text, final long skipped, final int limit)
    {
        // A search may read all rows, and a kill switch must not wait for that.
        try (Connection own = database.connect())
        {
            return Sql.list(own, AuditTrail::entry, "SELECT * FROM audit WHERE instr(lower(concat_ws(' ', who, " +
                "source, action, detail, why, outcome, result)), lower(?)) ORDER BY time_ns DESC, id DESC " +
                "LIMIT ? OFFSET ?", List.of(printable(text, limit, skipped)));
        }
        catch (final SQLException e)
        {
            throw new CommandFailure("the audit trail can't be read: " + e.getMessage(), e);
        }
    }

    private static Entry entry(final ResultSet row) throws SQLException
    {
        return new Entry(row.getLong("time_ns"), row.getString("who"), row.getString("source"),
            row.getString("action"), row.getString("detail"), row.getString("why"),
            Outcome.valueOf(row.getString("outcome")), row.getString("result"), row.getLong("event_seq"));
    }

    private void insert(final Entry entry, final int shardId)
    {
        statements.update("INSERT OR IGNORE INTO audit (time_ns, who, source, action, detail, why, outcome, result, " +
            "event_seq, shard) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", printable(entry.timeNs, entry.who,
            entry.source, entry.action, entry.detail, entry.why, entry.outcome.name(), entry.result, entry.eventSeq,
            shardId));
    }

    private int update(final String sql, final Object... values)
    {
        return statements.update(sql, printable(values));
    }

    /** Cuts long texts short, and replaces their control characters. */
    private static Object[] printable(final Object... values)
    {
        return Stream.of(values).map(value -> value instanceof String text ?
            CONTROL.matcher(text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX))).replaceAll("?") : value)
            .toArray();
    }

    /** A clause for an operator, while nothing can be written. It does not wait. */
    Optional<String> problem()
    {
        return Disks.problem(directory).or(() -> Optional.of("its audit trail fails").filter(_ -> isFailing));
    }

    /** After a failure, finds out whether it can write again. It leaves no row. */
    synchronized void retry()
    {
        if (isFailing)
        {
            transaction(() -> update("REPLACE INTO names VALUES ('', '')") + update("DELETE FROM names WHERE id = ''"));
            isFailing = false;
        }
    }

    private synchronized <T> T transaction(final Sql.Query<T> work)
    {
        try
        {
            if (connection == null)
            {
                connect();
            }
            final T result = work.call();
            connection.commit();
            return result;
        }
        catch (final SQLException | DatabaseException e)
        {
            // After some failures SQLite has ended the transaction by itself, and the driver begins no other.
            CloseHelper.close(e::addSuppressed, connection);
            connection = null;
            isFailing = true;
            throw new CommandFailure("the audit trail fails, so use the command line: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void close()
    {
        CloseHelper.close(connection);
    }
}
