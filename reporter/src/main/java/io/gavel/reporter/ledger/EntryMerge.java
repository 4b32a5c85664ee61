package io.gavel.reporter.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Puts the entries of several shards into one order, and leaves out the funds that go between them. The order is that
 * of time, but no shard goes past a receipt before its source has come to the send. So nobody seems to spend what he
 * has not got yet, however the shards' clocks differ. For one thread.
 */
final class EntryMerge
{
    private final List<Queue> queues = new ArrayList<>();
    // By the receiving shard: what was sent to it and is not received. Empty where the order is that of time alone.
    private final List<Map<Funds, Long>> inTransit;

    private static final class Queue
    {
        private final int shardId;
        private final Iterator<List<Entry>> pages;
        private Iterator<Entry> page = Collections.emptyIterator();
        // Null at the end.
        private Entry head;

        private Queue(final int shardId, final Iterator<List<Entry>> pages)
        {
            this.shardId = shardId;
            this.pages = pages;
            advance();
        }

        private void advance()
        {
            while (!page.hasNext() && pages.hasNext())
            {
                page = pages.next().iterator();
            }
            head = page.hasNext() ? page.next() : null;
        }
    }

    /** Orders by time alone, which needs no memory for each account. */
    EntryMerge()
    {
        inTransit = List.of();
    }

    /** Begins with the totals that each shard has before the first entry. */
    EntryMerge(final List<Map<Funds, Long>> totals)
    {
        inTransit = totals.stream().<Map<Funds, Long>>map(each -> new HashMap<>()).toList();
        IntStream.range(0, totals.size()).forEach(id -> totals.get(id).forEach((key, minor) -> count(id, key, minor)));
    }

    /** Merges a further stretch of each shard's entries. The consumer gets each with its shard's id. */
    void merge(final List<Iterator<List<Entry>>> pagesByShard, final ObjIntConsumer<Entry> consumer)
    {
        queues.clear();
        pagesByShard.forEach(pages -> queues.add(new Queue(queues.size(), pages)));
        for (Queue next = next(); null != next; next = next())
        {
            if (next.head.kind().isBetweenShards())
            {
                count(next.shardId, Funds.of(next.head), next.head.base().minor());
            }
            else
            {
                consumer.accept(next.head, next.shardId);
            }
            next.advance();
        }
    }

    private void count(final int shardId, final Funds key, final long minor)
    {
        if (key.shardId() < inTransit.size())
        {
            inTransit.get(key.isSent() ? key.shardId() : shardId)
                .merge(key.isSent() ? key.opposite(shardId) : key, key.isSent() ? minor : -minor, Long::sum);
        }
    }

    // After a restore all may wait for each other, as a lost send is repeated behind its receipt.
    private Queue next()
    {
        final Queue free = earliest(queue -> !waits(queue));
        return null != free ? free : earliest(queue -> true);
    }

    private Queue earliest(final Predicate<Queue> isCandidate)
    {
        Queue first = null;
        for (final Queue queue : queues)
        {
            if (null != queue.head && isCandidate.test(queue) &&
                (null == first || queue.head.stamp().timeNs() < first.head.stamp().timeNs()))
            {
                first = queue;
            }
        }
        return first;
    }

    private boolean waits(final Queue queue)
    {
        if (Entry.Kind.FUNDS_RECEIVED != queue.head.kind() || 0 != queue.head.reversesId())
        {
            return false;
        }
        final Funds key = Funds.of(queue.head);
        return key.shardId() < inTransit.size() && null != queues.get(key.shardId()).head &&
            inTransit.get(queue.shardId).getOrDefault(key, 0L) < queue.head.base().minor();
    }
}
