package io.gavel.trading.records;

import io.gavel.trading.records.LiveRows.Page;
import io.gavel.trading.records.RecordsReader.Extent;
import io.gavel.venue.Sleeper;
import org.agrona.collections.Int2ObjectHashMap;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Hands rows to the subscriptions. One without news costs nothing. Nothing is queued for one that resumes or is slow:
 * it is <i>behind</i>, and gets its rows a page at a time and in turn with others. Those come from the
 * {@link LiveRows}, or else from the records, which other threads read. For the thread of the {@link Updates}.
 */
final class Subscribers
{
    private static final Logger LOGGER = System.getLogger(Subscribers.class.getName());
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int PAGES_PER_TURN = 8;
    private static final int QUESTIONS_MAX = 64;

    private final Records records;
    private final LiveRows live;
    private final Sleeper sleeper;
    // Subscriptions that were opened or closed, by any thread.
    private final Queue<Subscriber> changed = new ConcurrentLinkedQueue<>();
    private final Semaphore questions = new Semaphore(QUESTIONS_MAX);
    private final Int2ObjectHashMap<Audience> audiences = new Int2ObjectHashMap<>();
    private final List<Audience> withNews = new ArrayList<>();
    private final Queue<Subscriber> behind = new ArrayDeque<>();
    // Those that have yet to be told that they are not behind.
    private final Set<Subscriber> caughtUp = new HashSet<>();
    private volatile long tailSeq;
    private int epoch;
    private boolean isOpen;
    private boolean isFailing;

    /** A page of the records, and the commit that it is of. */
    record Stored(Extent extent, Page page)
    {
    }

    /** One participant's subscriptions, of which there is one at least, and his rows behind the tail. */
    private static final class Audience
    {
        private final Set<Subscriber> subscribers = new HashSet<>(2);
        private List<Row> news;
        private long holeSeq;
    }

    Subscribers(final Records records, final LiveRows live, final Sleeper sleeper)
    {
        this.records = records;
        this.live = live;
        this.sleeper = sleeper;
    }

    /** Any thread: a subscription was opened or closed. */
    void onChanged(final Subscriber subscriber)
    {
        changed.add(subscriber);
    }

    /** Any thread: every subscription that is not behind has all its rows up to this event. */
    long tailSeq()
    {
        return tailSeq;
    }

    void admit()
    {
        for (Subscriber next = changed.poll(); null != next; next = changed.poll())
        {
            final Set<Subscriber> own = audiences.computeIfAbsent(next.participantId, _ -> new Audience()).subscribers;
            if (next.isClosed())
            {
                own.remove(next);
            }
            else if (own.add(next))
            {
                queue(next);
            }
            if (own.isEmpty())
            {
                audiences.remove(next.participantId);
            }
        }
    }

    /** Goes on behind an event that does not follow the tail. */
    void open(final int ofEpoch, final long afterSeq)
    {
        close();
        epoch = ofEpoch;
        tailSeq = afterSeq;
        isOpen = true;
    }

    /** Nothing is delivered until it is opened again. */
    void close()
    {
        withNews.forEach(audience -> audience.news = null);
        withNews.clear();
        forAll(this::fallBehind);
        isOpen = false;
    }

    /** Ends those that may have had rows which a restore has lost. */
    void onRestore()
    {
        admit();
        forAll(each -> failIf(each.epoch <= epoch, each));
    }

    private static void failIf(final boolean isOfLostEpoch, final Subscriber subscriber)
    {
        if (isOfLostEpoch)
        {
            subscriber.fail(new VenueRestoredException());
        }
    }

    void forAll(final Consumer<Subscriber> action)
    {
        audiences.values().forEach(audience -> audience.subscribers.forEach(action));
    }

    /** Takes a row behind the tail. */
    void onRow(final int addressee, final Row row, final boolean isHole)
    {
        final Audience audience = audiences.get(addressee);
        if (null == audience)
        {
            return;
        }
        if (null == audience.news)
        {
            audience.news = new ArrayList<>();
            audience.holeSeq = Long.MAX_VALUE;
            withNews.add(audience);
        }
        audience.news.add(row);
        if (isHole)
        {
            audience.holeSeq = Math.min(audience.holeSeq, row.eventSeq());
        }
    }

    /** Delivers the rows that it has taken, which are all up to an event. */
    void deliverUpTo(final long endSeq)
    {
        for (final Audience audience : withNews)
        {
            final Page page = new Page(audience.news, endSeq).upTo(audience.holeSeq - 1);
            final DecodedRows decoded = new DecodedRows(records.catalog());
            audience.news = null;
            for (final Subscriber each : audience.subscribers)
            {
                if (!each.isBehind)
                {
                    each.afterSeq = Math.max(each.afterSeq, tailSeq);
                    attempt(each, () -> each.take(page, decoded));
                    if (each.afterSeq < endSeq)
                    {
                        queue(each);
                    }
                }
            }
        }
        withNews.clear();
        tailSeq = endSeq;
    }

    private void fallBehind(final Subscriber subscriber)
    {
        if (!subscriber.isBehind)
        {
            subscriber.afterSeq = Math.max(subscriber.afterSeq, tailSeq);
            queue(subscriber);
        }
    }

    private void queue(final Subscriber subscriber)
    {
        subscriber.isBehind = true;
        subscriber.isCaughtUp = false;
        behind.add(subscriber);
    }

    /** Gives some of those that are behind a page each, and returns how many. No row waits to be delivered. */
    int catchUp()
    {
        int pages = 0;
        for (int turns = behind.size(); turns > 0 && pages < PAGES_PER_TURN; turns--)
        {
            final Subscriber next = behind.remove();
            failIf(next.epoch < epoch, next);
            // One of a later epoch waits for it, as the rows of this one may be lost.
            final boolean isServed = isOpen && next.epoch == epoch;
            final long beforeSeq = next.afterSeq;
            if (isServed && beforeSeq < tailSeq && System.nanoTime() - next.retryNs >= 0 && next.isReady())
            {
                attempt(next, () -> readOn(next));
                pages += next.afterSeq > beforeSeq ? 1 : 0;
            }
            if (isServed && next.afterSeq >= tailSeq)
            {
                next.isBehind = false;
                next.asked = null;
                caughtUp.add(next);
            }
            else if (!next.isClosed())
            {
                behind.add(next);
            }
        }
        if (!caughtUp.isEmpty())
        {
            caughtUp.removeIf(each -> each.isClosed() || each.isBehind || each.onCaughtUp(tailSeq));
        }
        return pages;
    }

    private void readOn(final Subscriber subscriber)
    {
        if (null == subscriber.asked)
        {
            final Page page =
                live.page(subscriber.participantId, 0, subscriber.afterSeq, tailSeq, Subscriber.PAGE_ROWS);
            if (page.reachedSeq() > subscriber.afterSeq)
            {
                subscriber.take(page, new DecodedRows(records.catalog()));
            }
            else if (questions.tryAcquire())
            {
                ask(subscriber);
            }
        }
        else if (subscriber.asked.isDone())
        {
            takeStored(subscriber);
        }
    }

    private void ask(final Subscriber subscriber)
    {
        final int participantId = subscriber.participantId;
        final long afterSeq = subscriber.afterSeq;
        subscriber.asked = records.ask(afterSeq + 1, RETRY_NS, reader ->
        {
            final Extent extent = reader.extent();
            return new Stored(extent, Page.of(reader.rowsWithPayments(participantId, afterSeq, Subscriber.PAGE_ROWS),
                Subscriber.PAGE_ROWS, extent.reachedSeq()));
        });
        subscriber.asked.whenComplete((stored, failure) ->
        {
            questions.release();
            sleeper.wake();
        });
    }

    private void takeStored(final Subscriber subscriber)
    {
        final Stored stored = subscriber.asked.join();
        subscriber.asked = null;
        isFailing = false;
        if (stored.extent.epoch() != subscriber.epoch)
        {
            // The records have not noticed a restore yet, or have noticed it first.
            subscriber.retryNs = System.nanoTime() + Sleeper.SLEEP_MAX_NS;
        }
        else if (subscriber.afterSeq < stored.extent.forgottenSeq())
        {
            subscriber.fail(new NotKeptException(subscriber.afterSeq, stored.extent.forgottenSeq()));
        }
        else
        {
            // It stops at the tail, so that the revocation of a key is known before anything that came after it.
            subscriber.take(stored.page.upTo(tailSeq), new DecodedRows(records.catalog()));
        }
    }

    /** The database may fail, and so may the venue when it is asked for an instrument. Both may mend. */
    private void attempt(final Subscriber subscriber, final Runnable step)
    {
        try
        {
            step.run();
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(isFailing ? Level.DEBUG : Level.ERROR,
                "a private stream waits behind event " + subscriber.afterSeq + ": " + e);
            isFailing = true;
            subscriber.asked = null;
            subscriber.retryNs = System.nanoTime() + RETRY_NS;
        }
    }
}
