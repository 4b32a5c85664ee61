package io.gavel.trading.fix;

import quickfix.Application;

import java.io.IOException;

/** What stands behind the session layer of a {@link Link}. The link's cycles call it. */
interface Desk extends AutoCloseable
{
    /** The store is the link's now, and the Logon comes next. */
    Application open() throws IOException;

    /** Whether it has to be told which messages the broker lacks, as it has taken the session over. */
    default boolean awaitsGap()
    {
        return false;
    }

    /** The broker lacks the messages from this number on; 0 where he does not say. */
    default void onGap(final int missedSeqNum)
    {
    }

    /** Takes an order, a cancel or a replace that the engine has not seen. False leaves it to the engine. */
    default boolean takeOrder(final Incoming order)
    {
        return false;
    }

    default boolean isFull()
    {
        return false;
    }

    default boolean delaysLogout()
    {
        return false;
    }

    /** The broker is there, and the link has no time for a cycle. */
    default void onResending()
    {
    }

    /** Sends what is due; only while the session is logged on. */
    default void beforeCommit() throws IOException
    {
    }

    /** Returns once the committed messages may leave. */
    default void beforeSending() throws IOException
    {
    }

    /** Acts on what is stored now. Returns false to be called again within a millisecond. */
    default boolean afterCommit()
    {
        return true;
    }

    /** The connection has ended, and all that it did is committed. */
    default void onDisconnected()
    {
    }

    @Override
    default void close()
    {
    }
}
