package io.gavel.engine.id;

/**
 * What a new leader says about the restores that its files have come through.
 *
 * @param count         how many there were. It is {@link Lineage#RESTORES_MAX} after a power cut that lost commands.
 * @param closedRestore which of them leaves the venue closed, from 1; 0 for none.
 */
public record Restores(int count, int closedRestore)
{
    /** The leader's files were never restored, or its build does not say. */
    public static final Restores NONE = new Restores(0, 0);

    /** So many restores, of which none leaves the venue closed. */
    public static Restores leftOpen(final int count)
    {
        return new Restores(count, 0);
    }
}
