package io.gavel.gateway.alerts;

import io.gavel.http.ShardIds;
import io.gavel.notifier.AlertCall;
import org.agrona.collections.LongArrayList;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The newest triggers in an {@link AlertStore}: gives them their ids, finds them by user, and notes how their webhooks
 * have answered. For the thread of the {@link AlertDesk}, unless a method says otherwise.
 */
final class KeptTriggers
{
    private final AlertStore store;
    // The key stands for a user, and the id is a trigger's.
    private final SortedPairs triggersOfUsers = new SortedPairs();
    private final SortedPairs deadOfUsers = new SortedPairs();
    private final LongArrayList found = new LongArrayList();
    private long nextId;
    private volatile int pending;

    KeptTriggers(final AlertStore store)
    {
        this.store = store;
    }

    /** Finishes what a killed process had begun. Returns the triggers whose webhooks are to be told, oldest first. */
    List<Long> load() throws IOException
    {
        final List<Long> pendingIds = new ArrayList<>();
        nextId = store.recover(trigger ->
        {
            index(trigger);
            if (Trigger.State.PENDING == trigger.state())
            {
                pendingIds.add(trigger.id());
            }
        });
        // A power cut may have lost the step to a shard's ids.
        raiseNextId(store.triggerIdMin() - store.triggerIdMin() % ShardIds.PER_SHARD);
        // Each id that is left out ends an old trigger's time, as if it had been given out.
        for (; nextId < store.triggerIdMin(); nextId++)
        {
            forget(nextId - AlertStore.TRIGGERS_MAX);
        }
        store.begin(nextId);
        Collections.sort(pendingIds);
        return pendingIds;
    }

    long nextId()
    {
        return nextId;
    }

    void raiseNextId(final long least)
    {
        nextId = Math.max(nextId, least);
    }

    /** Any thread: whether a webhook is still to be told. */
    boolean hasPending()
    {
        return pending > 0;
    }

    /** Makes an alert's trigger, and stores it. */
    Trigger add(final Alert alert, final Cause cause)
    {
        final Trigger made = cause.trigger(nextId++, alert);
        final boolean hasNoRoom = Trigger.State.PENDING == made.state() && pending >= AlertStore.PENDING_MAX;
        final Trigger trigger = hasNoRoom ? made.with(Trigger.State.DEAD, 0) : made;
        store.put(trigger);
        index(trigger);
        forget(trigger.id() - AlertStore.TRIGGERS_MAX);
        return trigger;
    }

    private void index(final Trigger trigger)
    {
        final long user = AlertStore.userKey(trigger.user());
        triggersOfUsers.add(user, trigger.id());
        if (Trigger.State.PENDING == trigger.state())
        {
            pending++;
        }
        else if (Trigger.State.DEAD == trigger.state())
        {
            deadOfUsers.add(user, trigger.id());
        }
    }

    /** Where it is one of the oldest; one whose webhook is still to be told is kept until then. */
    private void forget(final long triggerId)
    {
        final Trigger trigger = triggerId > 0 ? store.trigger(triggerId) : null;
        if (null != trigger && Trigger.State.PENDING != trigger.state())
        {
            store.removeTrigger(triggerId);
            triggersOfUsers.remove(AlertStore.userKey(trigger.user()), triggerId);
            deadOfUsers.remove(AlertStore.userKey(trigger.user()), triggerId);
        }
    }

    void onOutcome(final AlertCall.Outcome outcome)
    {
        final Trigger before = store.trigger(outcome.triggerId());
        if (null != before && Trigger.State.NO_WEBHOOK != before.state())
        {
            pending -= Trigger.State.PENDING == before.state() ? 1 : 0;
            deadOfUsers.remove(AlertStore.userKey(before.user()), before.id());
            final Trigger trigger = before.with(TriggerNotices.state(outcome), outcome.attempts());
            store.put(trigger);
            index(trigger);
            if (trigger.id() < nextId - AlertStore.TRIGGERS_MAX)
            {
                forget(trigger.id());
            }
        }
    }

    /** A user's triggers behind an id, with the notices that an alert has ended. */
    List<Trigger> all(final String user, final long afterId, final int max)
    {
        return find(triggersOfUsers, user, afterId, max);
    }

    /** Those of which a webhook could not be told. */
    List<Trigger> dead(final String user, final long afterId, final int max)
    {
        return find(deadOfUsers, user, afterId, max);
    }

    /** Either the notices of ends, or the others. */
    List<Trigger> told(final String user, final long afterId, final int max, final boolean areEnds)
    {
        final List<Trigger> wanted = new ArrayList<>();
        List<Trigger> page = all(user, afterId, max);
        while (!page.isEmpty())
        {
            page.stream().filter(each -> each.isEnd() == areEnds).limit(max - wanted.size()).forEach(wanted::add);
            page = wanted.size() == max ? List.of() : all(user, page.get(page.size() - 1).id(), max);
        }
        return wanted;
    }

    private List<Trigger> find(final SortedPairs ids, final String user, final long afterId, final int max)
    {
        found.clear();
        ids.ids(AlertStore.userKey(user), afterId, max, found);
        return found.stream().map(store::trigger).filter(trigger -> trigger.user().equals(user)).toList();
    }
}
