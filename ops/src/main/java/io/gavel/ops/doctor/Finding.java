package io.gavel.ops.doctor;

/**
 * What one check found.
 *
 * @param mend what to do about it; empty where nothing is to be done. It may have several lines.
 */
record Finding(String check, Level level, String seen, String mend)
{
    enum Level
    {
        OK,
        /** This system does not tell. */
        UNKNOWN,
        /** A node runs, but slower or less safely than it could. */
        WARNING,
        /** A node does not start, or is likely to fail. */
        PROBLEM
    }

    static Finding ok(final String check, final String seen)
    {
        return new Finding(check, Level.OK, seen, "");
    }

    static Finding unknown(final String check, final String why)
    {
        return new Finding(check, Level.UNKNOWN, why, "");
    }

    /** For what has to be seen to pass. */
    static Finding unseen(final String check, final String why, final String mend)
    {
        return new Finding(check, Level.UNKNOWN, why, mend);
    }

    /** From what a node would say at its start, which has the form "what is wrong: what to do". */
    static Finding ofRefusal(final String check, final Level level, final String message)
    {
        final int colon = message.lastIndexOf(": ");
        return colon < 0 ? new Finding(check, level, message, "correct it in the configuration") :
            new Finding(check, level, message.substring(0, colon), message.substring(colon + 2));
    }

    Finding warnIf(final boolean isSo, final String harm, final String newMend)
    {
        return isSo ? new Finding(check, Level.WARNING, seen + ": " + harm, newMend) : this;
    }

    Finding failIf(final boolean isSo, final String harm, final String newMend)
    {
        return isSo ? new Finding(check, Level.PROBLEM, seen + ": " + harm, newMend) : this;
    }
}
