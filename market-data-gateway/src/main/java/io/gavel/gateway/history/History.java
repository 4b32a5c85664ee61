package io.gavel.gateway.history;

import io.gavel.database.DatabaseException;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** All trades of the venue and the candles made of them, in a database. */
public final class History extends Projection<HistoryReader>
{
    /** The file's name in the data directory. */
    public static final String FILE_NAME = "history.db";

    private static final long COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final HistoryStore store;
    private final Schema schema;
    private final Retention retention;
    private final boolean isOlderThanTheVenue;
    // Null where it follows our own venue.
    private final OutsideTrades outside;

    private History(final HistoryStore store, final Retention retention, final boolean isOlderThanTheVenue,
        final BiFunction<Checkpoint, EventListener, Stream> streams, final OutsideTrades outside)
    {
        super(null == outside ? "history" : "outside-history", store, HistoryStore.REACHED, COMMIT_INTERVAL_NS,
            streams);
        this.outside = outside;
        this.store = store;
        schema = store.schema();
        this.retention = retention;
        this.isOlderThanTheVenue = isOlderThanTheVenue;
        start();
    }

    /** Refuses the file of a directory where its format version is unknown. Writes nothing. */
    public static void inspect(final Path directory)
    {
        new SqliteStore(directory.resolve(FILE_NAME)).schema().inspect();
    }

    /**
     * Opens the file of a directory, or begins one, and follows the venue.
     *
     * @param retentionDays that trades are kept for; 0 for ever.
     * @param streams       begins behind a place in the events.
     * @throws IOException where the file cannot be used.
     */
    public static History launch(final Path directory, final int retentionDays,
        final BiFunction<Checkpoint, EventListener, Stream> streams) throws IOException
    {
        return launch(directory, Retention.ofDays(retentionDays), streams);
    }

    /** The same with limits of age and size. */
    public static History launch(final Path directory, final Retention retention,
        final BiFunction<Checkpoint, EventListener, Stream> streams) throws IOException
    {
        final HistoryStore store = new SqliteStore(directory.resolve(FILE_NAME));
        store.schema().inspect();
        final boolean isOlder;
        try (Connection connection = store.connect())
        {
            store.claim(connection);
            isOlder = 0 == HistoryStore.REACHED.read(connection).eventSeq() &&
                !Sql.numbers(connection, "SELECT instrument_id FROM trading_day").isEmpty();
        }
        catch (final SQLException e)
        {
            throw new IOException(store + " cannot be opened as a history (" + e.getMessage() +
                "): move it away, and it is written anew from the venue's events", e);
        }
        return new History(store, retention, isOlder, streams, null);
    }

    /**
     * Begins the file of a directory with trades from before the venue's first event, as a demo makes them up.
     *
     * @param trades by instrument, oldest first, with match ids below 0.
     * @throws IOException where the file cannot be written, or has such trades already.
     */
    public static void begin(final Path directory, final Map<Integer, List<Trade>> trades) throws IOException
    {
        final HistoryStore store = new SqliteStore(directory.resolve(FILE_NAME));
        store.schema().inspect();
        try (Connection connection = store.connect())
        {
            store.claim(connection);
            final HistoryWriter writer = new HistoryWriter(store, connection, Retention.ofDays(0));
            trades.forEach((instrumentId, all) -> all.forEach(trade -> writer.onTrade(instrumentId, trade)));
            writer.commit(Checkpoint.BEGINNING);
        }
        catch (final SQLException | DatabaseException e)
        {
            throw new IOException("cannot begin " + store + ": " + e.getMessage(), e);
        }
    }

    /** Whether there were trades from before the venue's first event when the file was opened. */
    boolean isOlderThanTheVenue()
    {
        return isOlderThanTheVenue;
    }

    /**
     * Follows the venue, and writes to a PostgreSQL database as soon as that answers and no other gateway does.
     *
     * @param url of JDBC, without a password.
     */
    public static History launch(final String url, final Retention retention,
        final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        return launch(new PostgresStore(url), retention, streams);
    }

    static History launch(final HistoryStore store, final Retention retention,
        final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        store.schema().tryMigrate();
        return new History(store, retention, false, streams, null);
    }

    /** Follows the trades of other venues. */
    static History launch(final HistoryStore store, final Retention retention, final OutsideTrades trades)
        throws IOException
    {
        if (store.isShared())
        {
            store.schema().tryMigrate();
        }
        else
        {
            store.schema().inspect();
            try (Connection connection = store.connect())
            {
                store.claim(connection);
            }
            catch (final SQLException e)
            {
                throw new IOException(store + " cannot be opened as a history (" + e.getMessage() +
                    "): put back a copy, or move it away to begin an empty one", e);
            }
        }
        return new History(store, retention, false, (from, listener) -> trades.new Reader(from, listener), trades);
    }

    @Override
    protected boolean claim(final Connection connection) throws SQLException
    {
        return schema.claim(connection);
    }

    @Override
    protected void checkFormat(final Connection connection) throws SQLException
    {
        schema.check(connection);
    }

    @Override
    protected ProjectionWriter writer(final Connection connection) throws SQLException
    {
        final HistoryWriter writer = new HistoryWriter(store, connection, retention);
        return null == outside ? writer : outside.new Writer(writer, connection);
    }

    @Override
    protected HistoryReader reader(final Connection connection)
    {
        return new HistoryReader(connection);
    }
}
