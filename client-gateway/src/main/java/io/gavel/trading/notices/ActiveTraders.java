package io.gavel.trading.notices;

import io.gavel.notifier.Outbox;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.Subscriptions;
import io.gavel.venue.Epochs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;

/**
 * Finds the traders who may have something to be told, by walking the records. The gateways of a group share one
 * cursor for that, up to which all their traders were told. So a trader without news costs nothing.
 *
 * <p>A new group takes its cursor from the groups that had its traders. Only where there are none, it goes through all
 * traders' cursors once. For one thread, which it blocks.
 */
final class ActiveTraders
{
    private static final System.Logger LOGGER = System.getLogger(ActiveTraders.class.getName());
    private static final int PAGE_CURSORS = 256;
    private static final String NAMED_GROUP = "group:of ";
    // PostgreSQL bounds the keys of an index.
    private static final int NAME_LENGTH_MAX = 2_000;

    private final Outbox outbox;
    private final Subscriptions subscriptions;
    private final ParticipantSet served;
    private final String source;
    private final Listener listener;
    // Null until it has begun.
    private Epochs epochs;
    private long walkedSeq;
    private long storedId;
    // The last trader of the pass through all cursors; null without such a pass.
    private String passedPerson;

    interface Listener
    {
        /** The trader has nothing untold up to an event. His cursor may lie before or behind it. */
        void onActive(String person, long cursor, long toldId);
    }

    ActiveTraders(
        final Outbox outbox, final Subscriptions subscriptions, final ParticipantSet served, final Listener listener)
    {
        this.outbox = outbox;
        this.subscriptions = subscriptions;
        this.listener = listener;
        this.served = served;
        source = sourceOf(served);
    }

    /** The name of a group's cursor. */
    static String sourceOf(final ParticipantSet group)
    {
        return group.toString().length() <= NAME_LENGTH_MAX ? NAMED_GROUP + group :
            "group:" + UUID.nameUUIDFromBytes(group.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Hands the next traders to the listener. False once it has reached the records' newest event. */
    boolean walk(final long recordsSeq)
    {
        if (null == epochs || epochs.current() != subscriptions.epochs().current())
        {
            begin();
        }
        if (null != passedPerson)
        {
            final NavigableMap<String, Long> page = outbox.cursors(Notices.PERSON_PREFIX, passedPerson, PAGE_CURSORS);
            handOn(page);
            passedPerson = page.size() < PAGE_CURSORS ? null : page.lastKey();
        }
        final RecordsReader.Active active = recordsSeq > walkedSeq ? subscriptions.activeAfter(walkedSeq).join() : null;
        if (null == active || active.epoch() != epochs.current() || active.toSeq() <= walkedSeq)
        {
            return false;
        }
        if (active.hasGap())
        {
            LOGGER.log(System.Logger.Level.WARNING, "the records do not keep all events behind " + walkedId() +
                ", so traders get no notices of some");
        }
        handOn(outbox.cursorsOfAny(active.participantIds().stream().map(id -> Notices.person(id, "")).toList()));
        walkedSeq = active.toSeq();
        return walkedSeq < recordsSeq;
    }

    private void begin()
    {
        final long newestSeq = subscriptions.eventSeq().join();
        final Epochs now = subscriptions.epochs();
        storedId = outbox.cursor(source).orElseGet(() -> outbox.begin(source, inheritedId()));
        if (storedId > now.id(subscriptions.eventSeq().join()))
        {
            // It is another venue's.
            outbox.post(source, storedId, 0, List.of());
            storedId = 0;
        }
        passedPerson = 0 == storedId ? "" : null;
        walkedSeq = null == passedPerson ? now.seq(storedId) : newestSeq;
        epochs = now;
    }

    /** The newest event up to which other groups have told all of this one's traders; else 0. */
    private long inheritedId()
    {
        final List<ParticipantSet> groups = new ArrayList<>();
        for (final Map.Entry<String, Long> group : outbox.cursors(NAMED_GROUP).entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).toList())
        {
            groups.add(ParticipantSet.parse(group.getKey().substring(NAMED_GROUP.length())));
            if (served.firstOutside(groups) < 0)
            {
                return group.getValue();
            }
        }
        return 0;
    }

    // What another gateway has told is read too. Only its time shows that it was told, once a restore renumbers it.
    private void handOn(final Map<String, Long> cursors)
    {
        cursors.forEach((person, cursor) ->
            listener.onActive(person, cursor, null == passedPerson ? walkedId() : Math.max(cursor, storedId)));
    }

    /** A trader who was told all up to this event is handed on again when he has more. */
    long walkedId()
    {
        return null == epochs ? Long.MAX_VALUE : epochs.id(walkedSeq);
    }

    /** Moves the group's cursor. All traders who were handed on were told up to an event. */
    void onTold(final long toldId)
    {
        final long toId = Math.min(toldId, walkedId());
        if (null != epochs && null == passedPerson && toId > storedId)
        {
            storedId = outbox.post(source, storedId, toId, List.of()) ? toId : outbox.begin(source, 0);
        }
    }
}
