package io.gavel.client.query;

import io.gavel.client.GavelException;
import io.gavel.client.ListingStatus;
import io.gavel.client.transport.Transport;
import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the queries, page by page, and asks again where no answer comes. */
public final class QueryDesk
{
    /** Queries that may wait to be asked. */
    public static final int QUEUE_CAPACITY = 1024;

    /** Queries that are asked at the same time. */
    public static final int ACTIVE_MAX = 64;

    /** A page is asked for again after this time. */
    public static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final ManyToOneConcurrentArrayQueue<Query<?, ?, ?>> queue =
        new ManyToOneConcurrentArrayQueue<>(QUEUE_CAPACITY);
    private final Long2ObjectHashMap<Query<?, ?, ?>> active = new Long2ObjectHashMap<>();
    private final List<Held> held = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstrumentCache instruments;
    private boolean isRefreshing;
    private long nextCorrelationId = 1;

    /** A page that names an instrument which is not known yet. A refresh that began before may miss it. */
    private record Held(Query<?, ?, ?> query, DirectBuffer page, boolean isNewerThanRefresh)
    {
    }

    public QueryDesk(final InstrumentCache instruments)
    {
        this.instruments = instruments;
    }

    /** Takes a query in; any thread. False where too many wait already. */
    public boolean offer(final Query<?, ?, ?> query)
    {
        return queue.offer(query);
    }

    /** Begins to ask a query of the client's own, or for its next page. */
    public void ask(final Query<?, ?, ?> query)
    {
        active.put(nextCorrelationId, query);
        query.beginPage(nextCorrelationId++);
    }

    /** Sends what is due; 0 where there was nothing to do. */
    public int doWork(final long nowNs, final Transport transport)
    {
        int work = 0;
        // A queue that is not empty may have nothing to give yet, while somebody puts it in.
        Query<?, ?, ?> next;
        while (active.size() + held.size() < ACTIVE_MAX && (next = queue.poll()) != null)
        {
            ask(next);
            work++;
        }
        if (!active.isEmpty())
        {
            for (final Query<?, ?, ?> query : active.values())
            {
                if (query.isDue(nowNs, REPLY_TIMEOUT_NS))
                {
                    if (!query.send(nowNs, transport))
                    {
                        break;
                    }
                    work++;
                }
            }
        }
        return work;
    }

    /** What was asked may be lost: asks it again. */
    public void resend()
    {
        active.values().forEach(Query::resend);
    }

    /** A page of an answer. */
    public void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        // The correlationId is the first field of every reply.
        final long correlationId =
            buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final Query<?, ?, ?> query = active.get(correlationId);
        if (query == null || !query.isAnsweredBy(header.wrap(buffer, offset)))
        {
            return;
        }
        active.remove(correlationId);
        if (!read(query, buffer, offset))
        {
            final byte[] page = new byte[length];
            buffer.getBytes(offset, page);
            held.add(new Held(query, new UnsafeBuffer(page), isRefreshing));
            refreshInstruments();
        }
    }

    /** Reads a page; false where it names an instrument that is not known yet. */
    private boolean read(final Query<?, ?, ?> query, final DirectBuffer buffer, final int offset)
    {
        try
        {
            checkRows(buffer, offset);
            if (!query.onPage(buffer, offset, header.wrap(buffer, offset), instruments))
            {
                ask(query);
            }
            return true;
        }
        catch (final DateTimeException | IllegalArgumentException | IndexOutOfBoundsException e)
        {
            // Such as a time zone that this JDK does not know, or more rows than the message has room for.
            query.fail(new GavelException(query + " has an answer that can't be read: " + e.getMessage(), e));
            return true;
        }
        catch (final NoSuchElementException e)
        {
            return false;
        }
    }

    /** Other rows run into the end of the message. Rows of no bytes would be read 65,535 times from one place. */
    private void checkRows(final DirectBuffer page, final int offset)
    {
        final int at = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.wrap(page, offset).blockLength();
        final GroupSizeEncodingDecoder rows = new GroupSizeEncodingDecoder().wrap(page, at);
        if (at + rows.encodedLength() <= page.capacity() && rows.blockLength() == 0 && rows.numInGroup() > 0)
        {
            throw new IndexOutOfBoundsException("it has " + rows.numInGroup() + " rows of no bytes");
        }
    }

    /** Asks for the instruments and the assets again, unless that is under way. */
    public void refreshInstruments()
    {
        if (!isRefreshing)
        {
            isRefreshing = true;
            final Query<?, ?, List<ListingStatus>> refresh = Queries.listings();
            final Query<?, ?, ?> assets = Queries.assets();
            CompletableFuture.allOf(refresh.future(), assets.future()).whenComplete((both, failure) -> readHeld());
            ask(assets);
            ask(refresh);
        }
    }

    private void readHeld()
    {
        isRefreshing = false;
        instruments.isInDoubt = false;
        final List<Held> waiting = new ArrayList<>(held);
        held.clear();
        for (final Held each : waiting)
        {
            final boolean isRead = read(each.query, each.page, 0);
            if (!isRead && each.isNewerThanRefresh)
            {
                ask(each.query);
            }
            else if (!isRead)
            {
                each.query.fail(new GavelException(
                    each.query + " named an instrument or an asset that the venue does not list"));
            }
        }
    }

    /** A query has no answer. */
    public void onReject(final long correlationId, final RejectReason reason)
    {
        final Query<?, ?, ?> query = active.remove(correlationId);
        if (query != null)
        {
            query.reject(reason);
        }
    }

    /** No answer will come any more. */
    public void failAll(final Throwable cause)
    {
        final List<Query<?, ?, ?>> open = new ArrayList<>(active.values());
        held.forEach((each) -> open.add(each.query));
        active.clear();
        held.clear();
        queue.drain(open::add);
        open.forEach((each) -> each.fail(cause));
    }
}
