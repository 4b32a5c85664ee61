package io.gavel.engine.instrument;

import io.gavel.engine.rule.Limits;

import java.util.Arrays;

/**
 * The stops of an instrument that have no level in its book of stops: those that trail, those that rest in the order
 * book meanwhile, and the exits of brackets, which must never lack room.
 */
public final class WatchedOrders
{
    private static final int BPS = 10_000;

    private final Terms terms;
    private final StopTree awaitingRise;
    private final StopTree awaitingFall;
    // Of both trees, so that a trade in an instrument without such orders reads neither.
    private int count;

    /** What is read of an order, by its slot, and what is kept with it. */
    public interface Terms
    {
        int participantId(int slot);

        long entrySeq(int slot);

        boolean awaitsRise(int slot);

        /** As in {@link WatchedOrders#trailed}; 0 for a stop price that stays. */
        long trail(int slot);

        /** That of a watched trailing stop lags behind the market until {@link WatchedOrders#refresh}. */
        long stopTicks(int slot);

        void stopTicks(int slot, long ticks);

        /** As it was last set; any number from 0 before that. */
        int watchPosition(int slot);

        void watchPosition(int slot, int position);
    }

    WatchedOrders(final Terms terms)
    {
        this.terms = terms;
        awaitingRise = new StopTree(terms, true);
        awaitingFall = new StopTree(terms, false);
    }

    /** These orders in their table, or in a copy of it that was just made, for a snapshot to read. */
    public WatchedOrders in(final Terms termsOrCopy)
    {
        if (termsOrCopy == terms)
        {
            return this;
        }
        final WatchedOrders copy = new WatchedOrders(termsOrCopy);
        awaitingRise.copyTo(copy.awaitingRise);
        awaitingFall.copyTo(copy.awaitingFall);
        copy.count = count;
        return copy;
    }

    /**
     * Where a stop price is that keeps its distance.
     *
     * @param trail above 0 ticks, below 0 basis points of the price, rounded up.
     * @return ticks; below 1 where a sell's distance is not below the price.
     */
    public static long trailed(final boolean isBuy, final long priceTicks, final long trail)
    {
        final long distance = trail > 0 ? trail : (priceTicks * -trail + BPS - 1) / BPS;
        return isBuy ? priceTicks + distance : priceTicks - distance;
    }

    public int count()
    {
        return count;
    }

    /** The slots of all orders, in the order of their entry. */
    public int[] slotsByEntry()
    {
        final long[] entrySeqs = new long[count];
        Arrays.setAll(entrySeqs, (i) -> terms.entrySeq(slot(i)));
        Arrays.sort(entrySeqs);
        final int[] slots = new int[count];
        for (int i = 0; i < count; i++)
        {
            slots[Arrays.binarySearch(entrySeqs, terms.entrySeq(slot(i)))] = slot(i);
        }
        return slots;
    }

    private int slot(final int at)
    {
        return at < awaitingRise.count() ? awaitingRise.slot(at) : awaitingFall.slot(at - awaitingRise.count());
    }

    /** Before behaviour 13: whether another order of a participant may be watched. */
    public boolean hasRoomFor(final int participantId)
    {
        int own = 0;
        for (int i = 0; i < count; i++)
        {
            own += participantId == terms.participantId(slot(i)) ? 1 : 0;
        }
        return count < Limits.WATCHED_MAX && own < Limits.WATCHED_PER_PARTICIPANT_MAX;
    }

    /** Watches an order. Nobody else may change its stop price until it is removed. */
    public void add(final int slot)
    {
        tree(slot).add(slot);
        count++;
    }

    /** Watches an order no longer, where it was watched. Its stop price is up to date then. */
    public void remove(final int slot)
    {
        tree(slot).remove(slot);
        count = awaitingRise.count() + awaitingFall.count();
    }

    /** Brings the stop price of an order up to date, where it is watched. */
    public void refresh(final int slot)
    {
        tree(slot).refresh(slot);
    }

    /** Has the trailing stops follow a trade, never back. */
    public void follow(final long priceTicks)
    {
        awaitingRise.follow(priceTicks);
        awaitingFall.follow(priceTicks);
    }

    public boolean isAnyReached(final long priceTicks)
    {
        return awaitingRise.isAnyReached(priceTicks) || awaitingFall.isAnyReached(priceTicks);
    }

    /** Removes any one of the orders that a price has reached, and gives its slot. There must be one. */
    public int pollReached(final long priceTicks)
    {
        count--;
        return (awaitingRise.isAnyReached(priceTicks) ? awaitingRise : awaitingFall).pollNearest();
    }

    private StopTree tree(final int slot)
    {
        return terms.awaitsRise(slot) ? awaitingRise : awaitingFall;
    }
}
