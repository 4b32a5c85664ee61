package io.gavel.gateway.alerts;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.http.ApiException;
import io.gavel.venue.Listing;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The alerts in an {@link AlertStore}: finds them by user, and triggers those that a trade meets. For the thread of the
 * {@link AlertDesk}.
 *
 * <p>A trigger is stored before anybody is told of it. After a kill, the trade that was being looked at is looked at
 * again, and what it had triggered already isn't triggered twice.
 */
final class KeptAlerts
{
    private static final Logger LOGGER = System.getLogger(AlertDesk.class.getName());
    private static final int EXPIRIES_AT_ONCE = 64;

    private final AlertStore store;
    private final int alertsMax;
    private final KeptTriggers triggers;
    private final Consumer<Trigger> listener;
    private final LongFunction<Condition> conditions;
    private final AlertBook book = new AlertBook();
    // Of all of these the key is a time, or stands for a user; the id is an alert's.
    private final Timers ownTimers = new Timers(new SortedPairs(), new SortedPairs());
    private final Timers outsideTimers = new Timers(new SortedPairs(), new SortedPairs());
    private final SortedPairs alertsOfUsers = new SortedPairs();
    private final LongArrayList found = new LongArrayList();
    private final Long2LongHashMap outsideLastTicks = new Long2LongHashMap(0);
    // The instruments whose successors another shard has.
    private final IntHashSet movedIds = new IntHashSet();

    /** When alerts go on, and when they end. Our own venue has the log's time, and other venues the gateway's. */
    private record Timers(SortedPairs resumes, SortedPairs expiries)
    {
    }

    /** The listener gets each new trigger, once that is stored. */
    KeptAlerts(
        final AlertStore store, final int alertsMax, final KeptTriggers triggers, final Consumer<Trigger> listener)
    {
        this.store = store;
        this.alertsMax = alertsMax;
        this.triggers = triggers;
        this.listener = listener;
        conditions = id -> store.alert(id).condition();
    }

    /** After the triggers are loaded, which may pause or end alerts. */
    void load()
    {
        store.forEachAlert(this::index);
    }

    /** Stores an alert under the next id, or fails with an {@link ApiException}. */
    Alert add(final Alert wanted)
    {
        if (movedIds.contains(wanted.condition().instrumentId()))
        {
            throw Refusals.moved(wanted.condition());
        }
        if (alertsOfUsers.size(AlertStore.userKey(wanted.user())) >= AlertDesk.ALERTS_OF_USER_MAX)
        {
            throw Refusals.userHasTooMany();
        }
        if (alertsOfUsers.size() >= alertsMax)
        {
            throw Refusals.gatewayHasTooMany(alertsMax);
        }
        final Alert alert = wanted.withId(store.newAlertId());
        store.put(alert);
        index(alert);
        return alert;
    }

    /** Returns null where the user has no alert of this id. */
    Alert remove(final String user, final long id)
    {
        final Alert alert = store.alert(id);
        if (null == alert || !alert.user().equals(user))
        {
            return null;
        }
        remove(alert);
        return alert;
    }

    List<Alert> of(final String user, final long afterId, final int max)
    {
        found.clear();
        alertsOfUsers.ids(AlertStore.userKey(user), afterId, max, found);
        return found.stream().map(store::alert).filter(alert -> alert.user().equals(user)).toList();
    }

    void onSplit(final int instrumentId)
    {
        book.onSplit(instrumentId);
    }

    void onTrade(final Listing instrument, final List<Listing> predecessors, final Trade trade, final long eventSeq)
    {
        final int instrumentId = instrument.instrumentId();
        book.follow(instrument, predecessors, conditions);
        if (OutsideMarkets.isOutside(instrument.symbol()))
        {
            // Such a trade never comes again, so there is no place to go on from.
            meet(instrument, trade, eventSeq, outsideLastTicks.put(instrumentId, trade.priceTicks()), outsideTimers);
            store.finish(triggers.nextId());
            return;
        }
        if (eventSeq > 0 && eventSeq <= store.eventSeq() && trade.timeNs() > store.timeNs())
        {
            LOGGER.log(Level.WARNING, "alerts have looked at trades up to event " + store.eventSeq() +
                ", and event " + eventSeq + " is newer: the venue was restored from a backup, or is another " +
                "one. They look at its trades from here on");
            store.restartBehind(eventSeq - 1);
            book.forgetSuccessors(conditions);
            book.follow(instrument, predecessors, conditions);
        }
        if (eventSeq <= store.eventSeq())
        {
            book.onOldTrade(instrumentId, trade);
            return;
        }
        meet(instrument, trade, eventSeq, store.lastTicks(instrumentId), ownTimers);
        store.finish(eventSeq, trade.timeNs(), instrumentId, trade.priceTicks(), triggers.nextId());
    }

    /** Ends the alerts of instruments that have moved to other shards. Those are given by their ids. */
    void onMoves(final Map<Integer, Listing> moved, final boolean areAll, final long eventSeq, final long timeNs)
    {
        final boolean hasNews = !movedIds.containsAll(moved.keySet());
        if (areAll)
        {
            // A restore may have lost a move.
            movedIds.clear();
        }
        movedIds.addAll(moved.keySet());
        if (!hasNews)
        {
            return;
        }
        found.clear();
        store.forEachAlert(alert ->
        {
            final Listing instrument = moved.get(alert.condition().instrumentId());
            if (null != instrument && alert.condition().isFor(instrument) && !alert.isExpiredAt(timeNs))
            {
                found.addLong(alert.id());
            }
        });
        for (final long id : LongStream.of(found.toLongArray()).sorted().toArray())
        {
            final Alert alert = store.alert(id);
            trigger(alert, new Cause(moved.get(alert.condition().instrumentId()), null, eventSeq, timeNs));
            store.finish(triggers.nextId());
        }
    }

    /** Triggers the alerts whose conditions a trade meets. */
    private void meet(
        final Listing instrument, final Trade trade, final long eventSeq, final long lastTicks, final Timers timers)
    {
        passTime(timers, trade.timeNs());
        found.clear();
        book.onTrade(instrument.instrumentId(), lastTicks, trade, found);
        for (int i = 0; i < found.size(); i++)
        {
            final Alert alert = store.alert(found.getLong(i));
            if (!alert.isExpiredAt(trade.timeNs()) && alert.condition().isFor(instrument))
            {
                trigger(alert, new Cause(instrument, trade, eventSeq));
            }
        }
    }

    private void passTime(final Timers timers, final long timeNs)
    {
        book.resume(timers.resumes(), timeNs, conditions);
        found.clear();
        timers.expiries().take(Long.MIN_VALUE, timeNs, EXPIRIES_AT_ONCE, found);
        for (int i = 0; i < found.size(); i++)
        {
            remove(store.alert(found.getLong(i)));
        }
    }

    private void trigger(final Alert alert, final Cause cause)
    {
        final Trigger trigger = triggers.add(alert, cause);
        final Alert next = store.onTrigger(alert, trigger);
        if (null == next)
        {
            forget(alert);
        }
        else
        {
            book.arm(next, next.condition(), timers(next).resumes());
        }
        listener.accept(trigger);
    }

    private void index(final Alert alert)
    {
        alertsOfUsers.add(AlertStore.userKey(alert.user()), alert.id());
        if (Alert.NEVER != alert.expiresNs())
        {
            timers(alert).expiries().add(alert.expiresNs(), alert.id());
        }
        book.arm(alert, alert.condition(), timers(alert).resumes());
    }

    private void remove(final Alert alert)
    {
        store.removeAlert(alert.id());
        forget(alert);
    }

    private void forget(final Alert alert)
    {
        book.remove(alert.condition(), alert.id());
        alertsOfUsers.remove(AlertStore.userKey(alert.user()), alert.id());
        timers(alert).expiries().remove(alert.expiresNs(), alert.id());
        timers(alert).resumes().remove(alert.pausedUntilNs(), alert.id());
    }

    private Timers timers(final Alert alert)
    {
        return OutsideMarkets.isOutside(alert.condition().symbol()) ? outsideTimers : ownTimers;
    }
}
