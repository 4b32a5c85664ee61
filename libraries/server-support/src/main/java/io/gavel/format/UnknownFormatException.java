package io.gavel.format;

/**
 * A store has a format version that this build does not read. It is no {@link java.io.IOException}, so that nobody
 * takes the store for damaged and writes it anew.
 */
public final class UnknownFormatException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /**
     * Says it in one line.
     *
     * @param store what is stored, such as "audit trail".
     * @param place its path or address.
     * @param found the version as the store names it; any text.
     * @param known the version that this build writes.
     */
    public UnknownFormatException(final String store, final Object place, final Object found, final int known)
    {
        this(store, place, String.format("found format version '%.32s', and this build knows version %s. Run the " +
            "build that wrote it, or a newer one", found.toString().replaceAll("[^ -~]", "?"), known));
    }

    /** For a format that has another remedy: the cause says what was found, and what to do. */
    public UnknownFormatException(final String store, final Object place, final String cause)
    {
        super("cannot open the " + store + " in " + place + ": " + cause);
    }
}
