package io.gavel.database;

import java.sql.SQLException;

/** A database failed. */
public final class DatabaseException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** Says what could not be done, and why. */
    public DatabaseException(final String message, final SQLException cause)
    {
        // Of a batch the second one says why, and the first repeats the batch.
        super(message + ": " +
            (null == cause.getNextException() ? cause : cause.getNextException()).getMessage(), cause);
    }

    @Override
    public SQLException getCause()
    {
        return (SQLException)super.getCause();
    }
}
