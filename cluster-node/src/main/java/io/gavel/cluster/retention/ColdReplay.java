package io.gavel.cluster.retention;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.ArchiveException;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.logon.ArchiveAdditions;
import io.gavel.cluster.storage.FaultException;
import io.gavel.venue.EventStream;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends cold events as the archive would have replayed them, on a thread of its own. It ends a little behind the start
 * of the recording. A follower goes on with the last batch that it had, and so asks the archive next.
 */
final class ColdReplay implements ArchiveAdditions.Replay, Runnable
{
    /** So much of the recording follows the cold files. It is more than two batches. */
    static final int HOT_BYTES = 4 * EventStream.BATCH_BYTES_MAX;

    private static final int BLOCK_BYTES = 64 << 10;
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long STALL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final ArchiveAdditions.Request request;
    private final ColdDirectory cold;
    private final Path segment;
    private final Supplier<Aeron> aeron;
    private final Consumer<FaultException> damage;
    private final CompletableFuture<Long> id = new CompletableFuture<>();
    private final long limit;
    private volatile boolean isOver;

    /** The segment is the recording's first file. */
    ColdReplay(final ArchiveAdditions.Request request, final ColdDirectory cold, final Path segment,
        final Supplier<Aeron> aeron, final Consumer<FaultException> damage)
    {
        this.request = request;
        this.cold = cold;
        this.segment = segment;
        this.aeron = aeron;
        this.damage = damage;
        limit = request.position() + Math.min(request.length() < 0 ? Long.MAX_VALUE : request.length(),
            request.recordingStart() + HOT_BYTES - request.position());
    }

    @Override
    public CompletableFuture<Long> id()
    {
        return id;
    }

    @Override
    public boolean isOver()
    {
        return isOver;
    }

    @Override
    public void end()
    {
        isOver = true;
    }

    @Override
    public void run()
    {
        try (ColdTerm term = new ColdTerm())
        {
            final int offset = (int)(request.position() % ColdTerm.LENGTH);
            final long first = request.position() - offset;
            term.readCold(cold.file(first), first);
            if (!term.isFrame(offset))
            {
                throw new ArchiveException("position " + request.position() + " does not point to a valid frame",
                    ArchiveException.INVALID_POSITION);
            }
            try (ExclusivePublication publication = aeron.get().addExclusivePublication(
                new ChannelUriStringBuilder(request.channel()).mtu(EventStream.MTU_LENGTH).sparse(true)
                .initialPosition(request.position(), 0, ColdTerm.LENGTH).build(), request.streamId()))
            {
                id.complete(Integer.toUnsignedLong(publication.sessionId()));
                sendAll(term, publication, first, offset);
            }
        }
        catch (final FaultException e)
        {
            damage.accept(e);
            id.completeExceptionally(e);
        }
        catch (final IOException | RuntimeException | OutOfMemoryError e)
        {
            // Amid a replay the follower sees its end, asks again from there, and is told then.
            id.completeExceptionally(e);
        }
        finally
        {
            isOver = true;
        }
    }

    private void sendAll(final ColdTerm term, final ExclusivePublication publication, final long first,
        final int offset) throws IOException
    {
        send(term, publication, offset, ColdTerm.LENGTH);
        for (long base = first + ColdTerm.LENGTH; base < limit && !isOver; base += ColdTerm.LENGTH)
        {
            if (base < request.recordingStart())
            {
                term.readCold(cold.file(base), base);
                send(term, publication, 0, ColdTerm.LENGTH);
            }
            else
            {
                send(term, publication, 0, term.readRecorded(segment, 0, base, HOT_BYTES));
            }
        }
    }

    private void send(final ColdTerm term, final ExclusivePublication publication, final int from, final int to)
    {
        int at = from;
        while (at < to && publication.position() < limit && !isOver)
        {
            final long bytes = Math.min(BLOCK_BYTES, limit - publication.position());
            int end = at;
            while (end < to && end - at < bytes && !term.isPadding(end))
            {
                FrameDescriptor.frameSessionId(term.frames(), end, publication.sessionId());
                term.frames().putInt(
                    end + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, publication.streamId(), ByteOrder.LITTLE_ENDIAN);
                end += term.alignedLength(end);
            }
            offer(term, publication, at, end - at);
            at = end > at ? end : at + term.alignedLength(at);
        }
    }

    // Without a length it is the padding that ends a term.
    private void offer(final ColdTerm term, final ExclusivePublication publication, final int at, final int length)
    {
        final long startNs = System.nanoTime();
        final long patienceNs = publication.position() == request.position() ? CONNECT_NS : 0;
        while (!isOver)
        {
            final long result = length > 0 ? publication.offerBlock(term.frames(), at, length) :
                publication.appendPadding(term.alignedLength(at) - DataHeaderFlyweight.HEADER_LENGTH);
            if (result > 0)
            {
                return;
            }
            final boolean isWaiting = Publication.BACK_PRESSURED == result || Publication.ADMIN_ACTION == result;
            if (System.nanoTime() - startNs > (isWaiting ? STALL_NS : patienceNs))
            {
                end();
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }
}
