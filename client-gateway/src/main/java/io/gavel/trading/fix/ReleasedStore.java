package io.gavel.trading.fix;

import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UnknownFormatException;
import io.gavel.trading.fix.SessionStore.Mark;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The store of a session as releases up to 0.5.0 wrote it: an SQLite file, and a journal with its last second.
 *
 * @param directory of the {@link SessionStore} that takes its place. The files lie beside that, and have its name.
 */
record ReleasedStore(Path directory)
{
    private static final String SUFFIX = ".db";
    private static final int SQLITE_BUSY = 5;
    private static final int PAGE_ROWS = 2_000;
    private static final List<Migration> STEPS = List.of(Migration.additive(
        "CREATE TABLE IF NOT EXISTS marks (name TEXT PRIMARY KEY, value INTEGER)",
        "CREATE TABLE IF NOT EXISTS messages (seq_num INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS requests (id INTEGER PRIMARY KEY, text TEXT)",
        "CREATE TABLE IF NOT EXISTS orders (order_id INTEGER PRIMARY KEY)"),
        Migration.additive("CREATE TABLE later_marks (name TEXT PRIMARY KEY, value INTEGER)"),
        Migration.additive(
        "CREATE TABLE ended_orders (event_seq INTEGER PRIMARY KEY, order_id INTEGER, time_ms INTEGER)",
        "CREATE TABLE kept (is_new INTEGER, gone_seq_num INTEGER, gone_event_seq INTEGER)",
        "INSERT INTO kept SELECT NOT EXISTS (SELECT 1 FROM marks), 0, 0"),
        Migration.additive("CREATE TABLE routes (order_id INTEGER PRIMARY KEY, fields TEXT)"));

    // A journal begins with GAVELFIX and a version. A record has its store's key, a length, a CRC-32C and its bytes.
    private static final String JOURNAL_KEY = "JOURNAL_KEY";
    private static final long JOURNAL_MAGIC = 0x474156454C464958L;
    private static final int JOURNAL_VERSION = 2;
    private static final int JOURNAL_HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int RECORD_HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;

    static boolean isOne(final Path file)
    {
        return file.getFileName().toString().endsWith(SUFFIX);
    }

    static ReleasedStore of(final Path file)
    {
        return new ReleasedStore(file.resolveSibling(file.getFileName().toString().replace(SUFFIX, "")));
    }

    private Path file(final String suffix)
    {
        return directory.resolveSibling(directory.getFileName() + suffix);
    }

    boolean exists()
    {
        return Files.exists(file(SUFFIX));
    }

    private Schema schema()
    {
        return new Schema(new SqliteDatabase(file(SUFFIX)), "FIX store", "marks", "marks", STEPS);
    }

    /** Refuses an unknown format version. Writes nothing. */
    void inspect() throws IOException
    {
        schema().inspect();
        if (Files.exists(file(".journal")))
        {
            try (InputStream in = Files.newInputStream(file(".journal")))
            {
                checkJournal(Unpooled.wrappedBuffer(in.readNBytes(JOURNAL_HEADER_BYTES)));
            }
        }
    }

    private void checkJournal(final ByteBuf header)
    {
        // No record was synced before the header had reached the disk.
        if (header.readableBytes() >= JOURNAL_HEADER_BYTES && header.getLong(0) != 0)
        {
            final Object version = header.readLong() == JOURNAL_MAGIC ? header.readInt() : "none";
            if (!version.equals(1) && !version.equals(JOURNAL_VERSION))
            {
                throw new UnknownFormatException("FIX journal", file(".journal"), version, JOURNAL_VERSION);
            }
        }
    }

    /** Fills a blank store. The files are deleted once that is on disk. Fails while a gateway uses them. */
    void moveTo(final SessionStore store) throws IOException
    {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file(SUFFIX)))
        {
            Sql.execute(connection, "PRAGMA locking_mode = EXCLUSIVE", "BEGIN EXCLUSIVE", "COMMIT");
            connection.setAutoCommit(false);
            schema().migrate(connection);
            final Sql sql = Sql.caching(connection);
            applyJournal(sql);
            copy(sql, store);
            store.sync();
        }
        catch (final SQLException e)
        {
            throw new IOException(e.getErrorCode() == SQLITE_BUSY ? StoreLock.IN_USE :
                file(SUFFIX) + " can't be opened as a FIX store: " + e.getMessage(), e);
        }
        for (final String suffix : List.of(SUFFIX, SUFFIX + "-wal", SUFFIX + "-shm", ".journal"))
        {
            Files.deleteIfExists(file(suffix));
        }
        SyncedFiles.sync(directory.getParent());
    }

    private static void copy(final Sql sql, final SessionStore store) throws IOException
    {
        store.set(Mark.KEEPS_ALL, 1 - sql.number("SELECT is_new FROM kept"));
        store.set(Mark.GONE_SEQ_NUM, sql.number("SELECT gone_seq_num FROM kept"));
        List<Map.Entry<Long, String>> page;
        do
        {
            page = texts(sql, "SELECT seq_num, text FROM messages WHERE seq_num > " + store.get(Mark.SENT_SEQ_NUM) +
                " ORDER BY seq_num LIMIT " + PAGE_ROWS);
            for (final Map.Entry<Long, String> message : page)
            {
                store.set(message.getKey().intValue(), message.getValue());
                store.set(Mark.SENT_SEQ_NUM, message.getKey());
            }
            store.commit();
        }
        while (page.size() == PAGE_ROWS);

        texts(sql, "SELECT value, name FROM marks UNION ALL SELECT value, name FROM later_marks").stream()
            .filter(mark -> !JOURNAL_KEY.equals(mark.getValue()))
            .forEach(mark -> store.set(Mark.valueOf(mark.getValue()), mark.getKey()));
        texts(sql, "SELECT id, text FROM requests ORDER BY id")
            .forEach(request -> store.putRequest(request.getKey(), request.getValue()));
        texts(sql, "SELECT order_id, COALESCE(fields, '') FROM orders LEFT JOIN routes USING (order_id) " +
            "WHERE order_id NOT IN (SELECT order_id FROM ended_orders)")
            .forEach(order -> store.putOrder(order.getKey(), new Route(order.getValue())));
        if (store.has(Mark.REQUEST_ID) || store.has(Mark.ADOPTED_NS))
        {
            store.raiseToNow(Mark.UNNAMED_NS);
        }
    }

    private static List<Map.Entry<Long, String>> texts(final Sql sql, final String query)
    {
        return sql.list(row -> Map.entry(row.getLong(1), row.getString(2)), query);
    }

    // Sessions shared a journal. Keys are random, and are searched for, so damage to another's record hides nothing.
    private void applyJournal(final Sql sql) throws IOException
    {
        final long key = sql.number("SELECT MAX(value) FROM marks WHERE name = ?", JOURNAL_KEY);
        if (key == 0 || Files.notExists(file(".journal")))
        {
            return;
        }
        final ByteBuf journal = Unpooled.wrappedBuffer(Files.readAllBytes(file(".journal")));
        boolean isTorn = false;
        while (journal.readableBytes() >= RECORD_HEAD_BYTES)
        {
            if (journal.getLong(journal.readerIndex()) != key)
            {
                journal.skipBytes(1);
                continue;
            }
            if (isTorn)
            {
                throw new IOException(file(".journal") + " is damaged: the operator has to move the store away");
            }
            final int length = journal.skipBytes(Long.BYTES).readInt();
            final int checksum = journal.readInt();
            isTorn = length <= 0 || length > journal.readableBytes() || checksum(journal, length) != checksum;
            if (!isTorn)
            {
                apply(journal.readSlice(length), sql);
            }
        }
    }

    private static int checksum(final ByteBuf from, final int length)
    {
        final CRC32C crc = new CRC32C();
        crc.update(from.nioBuffer(from.readerIndex(), length));
        return (int)crc.getValue();
    }

    private static void apply(final ByteBuf record, final Sql sql)
    {
        while (record.isReadable())
        {
            final char kind = (char)record.readByte();
            final long number = record.readLong();
            switch (kind)
            {
                // This table is read last.
                case 'N' -> sql.update("REPLACE INTO later_marks (value, name) VALUES (?, ?)", number, text(record));
                case 'M' -> sql.update("REPLACE INTO messages VALUES (?, ?)", number, text(record));
                case 'R' -> sql.update("REPLACE INTO requests VALUES (?, ?)", number, text(record));
                case 'A' -> sql.update("DELETE FROM requests WHERE id = ?", number);
                case 'O' -> sql.update("INSERT OR IGNORE INTO orders VALUES (?)", number);
                case 'T' -> sql.update("REPLACE INTO routes VALUES (?, ?)", number, text(record));
                case 'E' -> sql.update(
                    "REPLACE INTO ended_orders VALUES (?, ?, ?)", number, record.readLong(), record.readLong());
                default -> throw new IllegalStateException("the journal has a change of the unknown kind " + kind);
            }
        }
    }

    private static String text(final ByteBuf from)
    {
        return from.readCharSequence(from.readInt(), UTF_8).toString();
    }
}
