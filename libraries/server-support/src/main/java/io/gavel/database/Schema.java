package io.gavel.database;

import io.gavel.format.UnknownFormatException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * The tables of one store, as the steps that make them. The store's row in the table {@code format_version} has the
 * number of steps taken, and the format version: 1 plus the number of breaking steps. Each step commits together with
 * that row. A build uses a database with more steps than its own as long as the version is its own. For any other
 * version, the methods fail with an {@link UnknownFormatException}, and write nothing.
 *
 * @param name        of the store, for people, and the key of its row.
 * @param mainTable   the table by which writers know each other. No step may drop or rename it.
 * @param commitTable a table that every transaction of a writer changes. No step may drop or rename it.
 * @param steps       oldest first. A database that has the main table and no row has taken the first one.
 */
public record Schema(Database database, String name, String mainTable, String commitTable, List<Migration> steps)
{
    private static final Logger LOGGER = System.getLogger(Schema.class.getName());

    /** The format version that this build writes. */
    public int version()
    {
        return versionAfter(steps.size());
    }

    private int versionAfter(final long taken)
    {
        return 1 + (int)steps.stream().limit(taken).filter(Migration::isBreaking).count();
    }

    /**
     * Checks the version before a process writes anything. A database that is missing, locked, damaged or away passes:
     * whoever opens it next reports that, and {@link #migrate} checks again.
     */
    public void inspect()
    {
        try (Connection connection = database.connectToInspect())
        {
            stepsRecorded(connection);
        }
        catch (final SQLException e)
        {
            LOGGER.log(Level.DEBUG, "cannot inspect the " + name + " in " + database, e);
        }
    }

    /** Migrates a shared database at a start. Where that fails, each {@link #claim} tries again and reports why. */
    public void tryMigrate()
    {
        try (Connection connection = database.connect())
        {
            migrate(connection);
        }
        catch (final SQLException e)
        {
            LOGGER.log(Level.DEBUG, "cannot migrate the " + name + " in " + database + " yet", e);
        }
    }

    /** Takes the steps that are missing. Any number of processes may do so at once. */
    public void migrate(final Connection connection) throws SQLException
    {
        try
        {
            while (stepsRecorded(connection) < steps.size())
            {
                database.changeTables(connection, this::takeNextStep);
            }
            connection.rollback();
        }
        catch (final SQLException | RuntimeException e)
        {
            CloseHelper.close(e::addSuppressed, connection::rollback);
            throw e;
        }
    }

    /**
     * Migrates, and takes the right to write, which ends with the connection.
     *
     * @return false where another process has it.
     */
    public boolean claim(final Connection connection) throws SQLException
    {
        migrate(connection);
        final boolean isWriter = database.claim(connection, mainTable);
        if (isWriter)
        {
            // A newer build may have taken a breaking step in between.
            check(connection);
            connection.rollback();
        }
        return isWriter;
    }

    /** Checks that the connection's transaction sees tables that this build can use. */
    public void check(final Connection connection) throws SQLException
    {
        final long taken = readRow(connection);
        if (taken < steps.size())
        {
            throw new SQLException("not migrated yet: expected " + steps.size() + " steps, actual " + taken);
        }
    }

    private void takeNextStep(final Connection connection) throws SQLException
    {
        // Another process may have taken it while this one waited for the lock.
        final long taken = stepsRecorded(connection);
        if (taken >= steps.size())
        {
            return;
        }
        final Migration step = steps.get((int)taken);
        final int version = versionAfter(taken + 1);
        if (step.isBreaking())
        {
            database.lockOutOlderWriters(connection, this, version);
        }
        if (taken > 0 || !database.hasTable(connection, mainTable))
        {
            step.change().apply(connection);
        }
        Sql.execute(connection, "CREATE TABLE IF NOT EXISTS format_version " +
            "(store TEXT PRIMARY KEY, version INTEGER NOT NULL, steps INTEGER NOT NULL)");
        try (PreparedStatement row = connection.prepareStatement("INSERT INTO format_version (version, steps, store) " +
            "VALUES (?, ?, ?) ON CONFLICT (store) DO UPDATE SET version = excluded.version, steps = excluded.steps"))
        {
            Sql.bind(row, version, taken + 1).setString(3, name);
            row.executeUpdate();
        }
    }

    private long stepsRecorded(final Connection connection) throws SQLException
    {
        return database.hasTable(connection, "format_version") ? readRow(connection) : 0;
    }

    /** Checks the version, and gives the steps taken; 0 without a row. */
    private long readRow(final Connection connection) throws SQLException
    {
        try (PreparedStatement query =
            connection.prepareStatement("SELECT version, steps FROM format_version WHERE store = ?"))
        {
            query.setString(1, name);
            final ResultSet row = query.executeQuery();
            if (!row.next())
            {
                return 0;
            }
            final String found = row.getString("version");
            final long taken = row.getLong("steps");
            if (taken < 1)
            {
                throw new UnknownFormatException(name, database, found + " after " + taken + " steps", version());
            }
            if (!Integer.toString(versionAfter(taken)).equals(found))
            {
                throw new UnknownFormatException(name, database, found, version());
            }
            return taken;
        }
    }
}
