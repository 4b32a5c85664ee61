package io.gavel.ops.cli;

/** A command could not do what it says, for a reason that its message tells in one sentence. */
public final class CommandFailure extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** What the process ends with. */
    private final int exitStatus;

    /** A failure with exit status 1. */
    public CommandFailure(final String message)
    {
        this(message, Errors.FAILED, null);
    }

    /** A failure that something else caused. */
    public CommandFailure(final String message, final Throwable cause)
    {
        this(message, Errors.FAILED, cause);
    }

    /**
     * A failure with an exit status of its own.
     *
     * @param exitStatus 1 or 2.
     * @param cause      of it, or null.
     */
    public CommandFailure(final String message, final int exitStatus, final Throwable cause)
    {
        super(message, cause);
        this.exitStatus = exitStatus;
    }

    /** What the process ends with: 1 or 2. */
    public int exitStatus()
    {
        return exitStatus;
    }
}
