package io.gavel.broker;

/** The broker did not do what was asked, and the message says why. Only {@link Code#UNAVAILABLE} leaves a doubt. */
public final class RefusedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** Why not. */
    public enum Code
    {
        INVALID,
        /** There is no such customer, order or symbol, or the order is another customer's. */
        NOT_FOUND,
        INSUFFICIENT_FUNDS,
        /** The key was used for another request, or the name is taken. */
        CONFLICT,
        /** The broker is overloaded, or its database is away. It may have been done: repeat it with the same key. */
        UNAVAILABLE
    }

    private final Code code;

    public RefusedException(final Code code, final String message)
    {
        super(message, null, false, false);
        this.code = code;
    }

    /** Refuses as {@link Code#INVALID} unless the condition holds. */
    public static void require(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw new RefusedException(Code.INVALID, message);
        }
    }

    public Code code()
    {
        return code;
    }
}
