package io.gavel.gateway.alerts;

import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.book.Trade;
import io.gavel.venue.Listing;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongArrayList;

import java.util.List;
import java.util.function.LongFunction;

/**
 * The conditions that are waited for, sorted by their levels for each instrument, so that a trade touches only those
 * that it meets. For one thread.
 */
final class AlertBook
{
    private static final int WINDOWS = Condition.WINDOWS_MINUTES.size();

    private final Int2ObjectHashMap<SortedPairs[]> instruments = new Int2ObjectHashMap<>();
    // By instrument: a later one that has traded in its place. A symbol won't do, as another company may take it.
    private final Int2ObjectHashMap<Listing> successors = new Int2ObjectHashMap<>();
    private final TradeWindows windows = new TradeWindows();
    private final LongArrayList resumed = new LongArrayList();

    private static int index(final Kind kind, final int minutes)
    {
        return switch (kind)
        {
            case MOVES -> Kind.MOVES.ordinal() + Condition.WINDOWS_MINUTES.indexOf(minutes);
            case AVERAGE_CROSSES -> Kind.MOVES.ordinal() + WINDOWS + Condition.WINDOWS_MINUTES.indexOf(minutes);
            default -> kind.ordinal();
        };
    }

    /** Waits for a condition; does nothing where it does so already. */
    void add(final Condition stored, final long id)
    {
        final Condition condition = current(stored);
        final SortedPairs[] levels = instruments.computeIfAbsent(
            condition.instrumentId(), (int key) -> new SortedPairs[Kind.MOVES.ordinal() + 2 * WINDOWS]);
        final int index = index(condition.kind(), condition.minutes());
        if (null == levels[index])
        {
            levels[index] = new SortedPairs();
        }
        levels[index].add(condition.level(), id);
    }

    /** Waits for an alert's condition. A paused alert is noted by the end of its pause instead. */
    void arm(final Alert alert, final Condition stored, final SortedPairs resumes)
    {
        if (alert.pausedUntilNs() > 0)
        {
            resumes.add(alert.pausedUntilNs(), alert.id());
        }
        else
        {
            add(stored, alert.id());
        }
    }

    /** Waits again for the conditions of the alerts whose pauses are over at a time. */
    void resume(final SortedPairs resumes, final long timeNs, final LongFunction<Condition> storedConditions)
    {
        resumed.clear();
        resumes.take(Long.MIN_VALUE, timeNs, Integer.MAX_VALUE, resumed);
        for (int i = 0; i < resumed.size(); i++)
        {
            add(storedConditions.apply(resumed.getLong(i)), resumed.getLong(i));
        }
    }

    /** Waits no more; does nothing where it did not. */
    void remove(final Condition stored, final long id)
    {
        final Condition condition = current(stored);
        final SortedPairs[] levels = instruments.get(condition.instrumentId());
        final int index = index(condition.kind(), condition.minutes());
        if (null != levels && null != levels[index])
        {
            levels[index].remove(condition.level(), id);
        }
    }

    // A stored condition never changes: it keeps the ticks of the instrument that it was made for.
    private Condition current(final Condition stored)
    {
        final Listing successor = successors.get(stored.instrumentId());
        return null == successor ? stored : current(stored.in(successor));
    }

    /** An instrument trades: it takes over the conditions of its predecessors, whatever their symbol was. */
    void follow(
        final Listing instrument, final List<Listing> predecessors, final LongFunction<Condition> storedConditions)
    {
        for (int i = 0; i < predecessors.size(); i++)
        {
            follow(instrument, predecessors.get(i).instrumentId(), storedConditions);
        }
    }

    /** The same for one predecessor. */
    void follow(final Listing instrument, final int predecessorId, final LongFunction<Condition> storedConditions)
    {
        if (!successors.containsKey(predecessorId))
        {
            successors.put(predecessorId, instrument);
            handOver(instruments.remove(predecessorId), storedConditions);
        }
    }

    /**
     * Gives all conditions back to the instruments that they were made for. Those that are still succeeded follow
     * again.
     */
    void forgetSuccessors(final LongFunction<Condition> storedConditions)
    {
        final List<SortedPairs[]> taken =
            successors.values().stream().map(each -> instruments.remove(each.instrumentId())).toList();
        successors.clear();
        taken.forEach(levels -> handOver(levels, storedConditions));
    }

    private void handOver(final SortedPairs[] levels, final LongFunction<Condition> storedConditions)
    {
        final LongArrayList moved = new LongArrayList();
        for (int i = 0; null != levels && i < levels.length; i++)
        {
            take(levels, i, Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE, moved);
        }
        moved.forEachOrderedLong(id -> add(storedConditions.apply(id), id));
    }

    /** An instrument's windows begin anew. */
    void onSplit(final int instrumentId)
    {
        windows.forget(instrumentId);
    }

    /** Takes a trade in that conditions don't look at: it counts for the windows of those that look at later ones. */
    void onOldTrade(final int instrumentId, final Trade trade)
    {
        windows.onTrade(instrumentId, trade);
    }

    /**
     * Takes a trade in, and removes the conditions that it meets.
     *
     * @param lastTicks price of the trade before, 0 for none.
     * @param met       gets their ids.
     */
    void onTrade(final int instrumentId, final long lastTicks, final Trade trade, final LongArrayList met)
    {
        final SortedPairs[] levels = instruments.get(instrumentId);
        boolean needsWindows = false;
        for (int i = Kind.MOVES.ordinal(); null != levels && i < levels.length; i++)
        {
            needsWindows |= !isEmpty(levels, i);
        }
        if (!needsWindows)
        {
            onOldTrade(instrumentId, trade);
        }
        take(instrumentId, needsWindows ? windows.figures(instrumentId, lastTicks, trade) :
            TradeWindows.Figures.ofPrices(lastTicks, trade.priceTicks()), Integer.MAX_VALUE, met);
    }

    /** Removes conditions that a trade's figures meet, until the list of their ids has so many. */
    void take(final int instrumentId, final TradeWindows.Figures trade, final int max, final LongArrayList met)
    {
        final SortedPairs[] levels = instruments.get(instrumentId);
        take(levels, index(Kind.AT_OR_ABOVE, 0), Long.MIN_VALUE, trade.priceTicks(), max, met);
        take(levels, index(Kind.AT_OR_BELOW, 0), trade.priceTicks(), Long.MAX_VALUE, max, met);
        takeCrossed(levels, index(Kind.CROSSES, 0), trade.lastTicks(), trade.priceTicks(), max, met);
        for (int i = 0; i < WINDOWS; i++)
        {
            final int minutes = Condition.WINDOWS_MINUTES.get(i);
            take(levels, index(Kind.MOVES, minutes), 0, trade.move(i), max, met);
            takeCrossed(levels, index(Kind.AVERAGE_CROSSES, minutes), trade.averageBefore(i), trade.average(i), max,
                met);
        }
    }

    private static boolean isEmpty(final SortedPairs[] levels, final int index)
    {
        return null == levels || null == levels[index] || levels[index].isEmpty();
    }

    private static void take(final SortedPairs[] levels, final int index, final long from, final long to, final int max,
        final LongArrayList met)
    {
        if (!isEmpty(levels, index) && met.size() < max)
        {
            levels[index].take(from, to, max - met.size(), met);
        }
    }

    private static void takeCrossed(final SortedPairs[] levels, final int index, final long before, final long now,
        final int max, final LongArrayList met)
    {
        if (before > 0 && now > before)
        {
            take(levels, index, before + 1, now, max, met);
        }
        else if (before > 0 && now < before)
        {
            take(levels, index, now, before - 1, max, met);
        }
    }
}
