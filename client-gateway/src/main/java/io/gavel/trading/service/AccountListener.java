package io.gavel.trading.service;

import io.gavel.client.Account;
import io.gavel.trading.records.Updates;

/** Follows what happens to the orders and accounts of one participant. No call may block. */
public interface AccountListener extends Updates.Listener
{
    /** Before all else: the updates will be those after this event. */
    default void onBegin(final long afterSeq)
    {
    }

    /** Whether {@link #onBalances} is to be called, which costs a question to the venue each time. */
    default boolean wantsBalances()
    {
        return false;
    }

    /** Each account at the begin, and its newest state shortly after updates of it. */
    default void onBalances(final Account account)
    {
    }
}
