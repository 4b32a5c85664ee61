package io.gavel.events;

/** A follower has stopped, as its {@link RestorePolicy} says. */
public final class LostEventsException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final transient LostEvents lost;

    public LostEventsException(final LostEvents lost)
    {
        super(lost.toString());
        this.lost = lost;
    }

    public LostEvents lost()
    {
        return lost;
    }
}
