package io.gavel.database;

import java.sql.Connection;
import java.sql.SQLException;

/** A database, and what one does otherwise than another. All else is the same SQL. */
public interface Database
{
    /** A connection for one thread. Its transactions read as of one commit. */
    Connection connect() throws SQLException;

    /**
     * A connection to {@link #claim} with. A shared database ends it, and the right to write with it, once it has been
     * silent for some seconds outside a migration.
     */
    default Connection connectWithLease() throws SQLException
    {
        return connect();
    }

    /** Breaks a connection's silence, and leaves its transaction as it is. Fails where the lease is over. */
    default void renewLease(final Connection connection) throws SQLException
    {
    }

    /** Lets the connection be silent for a minute in its present transaction, which prepares very many rows. */
    default void extendLease(final Connection connection) throws SQLException
    {
    }

    /** Ends the connections of others whose lease is over, where the database does not do so by itself. */
    default void endExpiredLeases(final Connection connection) throws SQLException
    {
    }

    /** A connection for reading, which neither makes nor changes the database when it opens or closes. */
    Connection connectToInspect() throws SQLException;

    boolean hasTable(Connection connection, String table) throws SQLException;

    /** Applies a change in a new transaction, and commits it. It waits for, and sees, those of other processes. */
    void changeTables(Connection connection, Migration.Change change) throws SQLException;

    /** Within {@link #changeTables}: sees to it that no running build before a format version writes any more. */
    void lockOutOlderWriters(Connection connection, Schema schema, int version) throws SQLException;

    /** Whether other processes may change it while this one has it open. */
    boolean isShared();

    /**
     * Takes the right to write, which ends with the connection.
     *
     * @param table by which writers know each other.
     * @return false where another process has it.
     */
    boolean claim(Connection connection, String table) throws SQLException;

    /** The writer has committed. Returns at once. */
    default void onCommitted()
    {
    }

    /** The type of a column of 64 bits that is its table's key. */
    String keyType();

    /** Deletes all rows of tables. */
    void clear(Connection connection, String... tables) throws SQLException;

    /**
     * What the rows take, without the free space that later ones will use. It includes the present transaction.
     *
     * @param table    that has nearly all rows.
     * @param rowBytes what one of them takes, for a database that only counts them.
     */
    default long usedBytes(final Connection connection, final String table, final int rowBytes) throws SQLException
    {
        return rowBytes * Sql.numbers(connection, "SELECT COUNT(*) FROM " + table).get(0);
    }

    /** Where it is, for people. */
    @Override
    String toString();
}
