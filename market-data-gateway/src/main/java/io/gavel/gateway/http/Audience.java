package io.gavel.gateway.http;

import io.gavel.gateway.republish.StreamFormat;
import io.gavel.gateway.republish.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ReferenceCountUtil;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Clients of one event loop that are subscribed to the same topics: what they are told is put together once, and each
 * is written the very same bytes. For the event loop.
 */
final class Audience
{
    final StreamFormat format;
    /** Not changed while the audience is shared. */
    final Set<Topic> topics;
    /** Of which one may leave while the others are written to. */
    final List<StreamHandler> clients = new CopyOnWriteArrayList<>();
    /** Whether others may come who are subscribed to the same. */
    boolean isShared;
    /** Whether it is among those that are written to next. */
    boolean hasTurn;
    /** No topic of it has a later {@link Topic#part()}. */
    int lastPart;
    private final List<Told> told = new ArrayList<>();
    private int bytes;

    /**
     * What is to be written.
     *
     * @param topic null where everybody is told.
     */
    private record Told(Topic topic, byte[] frame)
    {
    }

    Audience(final StreamFormat format, final Set<Topic> topics)
    {
        this.format = format;
        this.topics = new HashSet<>(topics);
    }

    /** What its clients have in common. */
    Map.Entry<StreamFormat, Set<Topic>> interest()
    {
        return Map.entry(format, topics);
    }

    /** Has a frame written next; true where it is the first one. */
    boolean tell(final Topic topic, final byte[] frame)
    {
        told.add(new Told(topic, frame));
        bytes += frame.length;
        return 1 == told.size();
    }

    /** Writes what it was told; returns to how many clients. */
    int flush()
    {
        if (told.isEmpty())
        {
            return 0;
        }
        ByteBuf frames = null;
        try
        {
            frames = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
            write(frames);
        }
        catch (final RuntimeException | OutOfMemoryError e)
        {
            // Memory outside of the heap can run out while the process lives on. The other audiences get their turns.
            clients.forEach(client -> client.onFailure(e));
        }
        finally
        {
            ReferenceCountUtil.release(frames);
            told.clear();
            bytes = 0;
        }
        return clients.size();
    }

    private void write(final ByteBuf frames)
    {
        told.forEach(each -> frames.writeBytes(each.frame()));
        final ByteBuffer view = frames.nioBuffer();
        for (final StreamHandler client : clients)
        {
            if (client.isUpToDate())
            {
                client.writeShared(frames, view.rewind(), told.size());
            }
            else
            {
                told.forEach(each -> client.tell(each.topic(), each.frame()));
            }
        }
    }
}
