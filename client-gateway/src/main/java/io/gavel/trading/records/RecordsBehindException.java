package io.gavel.trading.records;

import io.gavel.client.OutOfReachException;

import java.util.Optional;

/** The records do not have an event yet that they were asked for: the same question may be answered a little later. */
public final class RecordsBehindException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    RecordsBehindException(final OutOfReachException stall)
    {
        super(stall.getMessage(), stall);
    }

    RecordsBehindException(final long wantedSeq, final long reachedSeq)
    {
        super("expected event " + wantedSeq + ", the records reach event " + reachedSeq);
    }

    /** As {@link Records#stall()}. */
    public Optional<OutOfReachException> stall()
    {
        return Optional.ofNullable((OutOfReachException)getCause());
    }
}
