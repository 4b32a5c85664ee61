package io.gavel.benchmarks.engine;

import io.gavel.schema.LimitType;

/**
 * Who trades a flow in a venue, as a function of numbers: participants that own equally many accounts, and accounts
 * that each trade in a few instruments. All have as much money, and as many shares of what they trade, as fits: no sum
 * of all money, or of all shares of an instrument, may exceed 2^62.
 *
 * @param instruments           that are traded, 1 and up.
 * @param instrumentsPerAccount that each account trades in, at most as many as there are.
 * @param participants          that own the accounts, at most as many as these, each with one session; none may have
 *                              more than 262,144 open orders.
 */
record VenueShape(int instruments, int accounts, int instrumentsPerAccount, int participants)
{
    /** A tick, in 1/10,000 of the currency. */
    static final long TICK_MINOR = 1;

    private static final int ACCOUNTS_MIN = 1_000;
    private static final int INSTRUMENTS_PER_ACCOUNT_MAX = 10;
    private static final int PARTICIPANTS = 8;
    private static final long TOTAL_MAX = 1L << 62;
    private static final long HIGH = 1L << 62;
    private static final int ORDERS_PER_SECOND = 1_000_000;
    private static final int MAKER_MILLIONTHS = 10;
    private static final int TAKER_MILLIONTHS = 30;

    /**
     * The venue of a flow.
     *
     * @return with a thousand accounts, or as many as instruments, that trade in ten instruments, or in all.
     */
    static VenueShape of(final int instruments)
    {
        final int each = Math.max(1, (ACCOUNTS_MIN + instruments - 1) / instruments);
        return new VenueShape(
            instruments, each * instruments, Math.min(INSTRUMENTS_PER_ACCOUNT_MAX, instruments), PARTICIPANTS);
    }

    /** Accounts that trade an instrument: the same count for each. */
    int accountsPerInstrument()
    {
        return accounts / instruments * instrumentsPerAccount;
    }

    /** What an account trades in. */
    int instrument(final int account, final int i)
    {
        return (account + i * stride()) % instruments;
    }

    /**
     * Who trades in an instrument.
     *
     * @param i which of {@link #accountsPerInstrument()}.
     */
    int account(final int instrument, final int i)
    {
        final int each = instrumentsPerAccount;
        return Math.floorMod(instrument - i % each * stride(), instruments) + i / each * instruments;
    }

    /** Whose an order is: any of those who trade the instrument, in an order that repeats itself nowhere. */
    int accountOfOrder(final int instrument, final int order)
    {
        return account(
            instrument, (int)Long.remainderUnsigned(order * 0x9E3779B97F4A7C15L >>> 16, accountsPerInstrument()));
    }

    /** The money of each account. */
    long cashMinor()
    {
        return TOTAL_MAX / (accounts + 1);
    }

    /** What each account has of each instrument that it trades in. */
    long shares()
    {
        return TOTAL_MAX / (accountsPerInstrument() + 1);
    }

    private int stride()
    {
        return instruments / instrumentsPerAccount;
    }

    /** Whose an account is: neighbours belong together, so that those who trade in an instrument have many owners. */
    int owner(final int account)
    {
        return (int)((long)account * participants / accounts);
    }

    /** Encodes what makes the venue. */
    void encode(final VenueCommands operator)
    {
        operator.resume(VenueCommands.OPERATOR_SESSION);
        for (int i = 0; i < instruments; i++)
        {
            operator.addShare("S" + i, TICK_MINOR);
        }
        for (int i = 0; i < participants; i++)
        {
            operator.addTrader("broker" + i);
        }
        for (int account = 0; account < accounts; account++)
        {
            operator.addAccount(owner(account) + 1);
            operator.depositMoney(account + 1, cashMinor());
            for (int i = 0; i < instrumentsPerAccount; i++)
            {
                operator.depositShares(account + 1, instrument(account, i) + 1, shares());
            }
        }
        limit(operator);
        for (int i = 0; i < participants; i++)
        {
            operator.resume(VenueCommands.session(i));
        }
    }

    // Each limit and fee is there, so that it is checked, and each limit so high that none is reached.
    private void limit(final VenueCommands operator)
    {
        for (int participantId = 1; participantId <= participants; participantId++)
        {
            operator.limit(participantId, LimitType.MAX_ORDER_LOTS, HIGH, 0);
            operator.limit(participantId, LimitType.MAX_ORDER_NOTIONAL, HIGH, 0);
            operator.limit(participantId, LimitType.MAX_DAY_LOTS, Long.MAX_VALUE, 0);
            operator.limit(participantId, LimitType.MAX_DAY_NOTIONAL, Long.MAX_VALUE, 0);
            operator.limit(participantId, LimitType.MAX_POSITION_LOTS, Long.MAX_VALUE, 0);
            operator.limit(participantId, LimitType.MAX_OPEN_ORDERS, HIGH, 0);
            operator.limit(participantId, LimitType.ORDER_RATE, ORDERS_PER_SECOND, ORDERS_PER_SECOND);
        }
        operator.addAccount(1);
        operator.fees(accounts + 1, MAKER_MILLIONTHS, TAKER_MILLIONTHS);
    }
}
