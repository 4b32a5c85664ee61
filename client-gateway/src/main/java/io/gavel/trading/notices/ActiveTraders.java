package io.gavel.trading.notices;

import io.gavel.notifier.Outbox;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.Subscriptions;
import io.gavel.venue.Epochs;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;

/**
 * Finds the traders who may have something to be told, by walking the records. The gateways of a group share one
 * cursor for that, up to which all their traders were told. So a trader without news costs nothing.
 *
 * <p>Where the group has no cursor yet, and after a restore, it also goes through all traders' cursors once. For one
 * thread, which it blocks.
 */
final class ActiveTraders
{
    private static final System.Logger LOGGER = System.getLogger(ActiveTraders.class.getName());
    private static final int PAGE_CURSORS = 256;

    private final Outbox outbox;
    private final Subscriptions subscriptions;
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
        source = "group:" + UUID.nameUUIDFromBytes(served.toString().getBytes(StandardCharsets.UTF_8));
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
        storedId = outbox.begin(source, 0);
        if (storedId > now.id(subscriptions.eventSeq().join()))
        {
            // It is another venue's.
            outbox.post(source, storedId, 0, List.of());
            storedId = 0;
        }
        passedPerson = 0 == storedId || isRestoredSince(storedId, now) ? "" : null;
        walkedSeq = null == passedPerson ? now.seq(storedId) : newestSeq;
        epochs = now;
    }

    static boolean isRestoredSince(final long eventId, final Epochs known)
    {
        return !known.restores().isEmpty() && eventId < Epochs.id(known.current(), known.afterSeq());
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
