package io.gavel.ops.carry;

/** The old venue has to take another snapshot before it can be carried over. */
final class NoFinalSnapshot extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    NoFinalSnapshot(final String reason)
    {
        super(reason);
    }
}
