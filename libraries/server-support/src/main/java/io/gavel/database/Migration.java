package io.gavel.database;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * One step of a {@link Schema}. A released step is never changed or removed.
 *
 * @param isBreaking whether builds without this step must stop using the database. It raises the format version.
 */
public record Migration(boolean isBreaking, Change change)
{
    /** Changes tables or rows, and does not commit. */
    public interface Change
    {
        void apply(Connection connection) throws SQLException;
    }

    /** A step after which older builds still read and write correctly, such as a new table or index. */
    public static Migration additive(final String... statements)
    {
        return new Migration(false, connection -> Sql.execute(connection, statements));
    }

    /** A step that locks older builds out. */
    public static Migration breaking(final String... statements)
    {
        return new Migration(true, connection -> Sql.execute(connection, statements));
    }
}
