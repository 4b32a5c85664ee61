package io.gavel.events;

import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.schema.MessageHeaderDecoder;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Decodes events and a snapshot's records for those who want their type. It does not allocate. For one thread. */
public final class TypedEvents implements EventListener
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Int2ObjectHashMap<ObjIntConsumer<DirectBuffer>> handlers = new Int2ObjectHashMap<>();
    private Consumer<LostEvents> lostHandler = lost -> {};

    /**
     * Adds a handler behind those that the type has.
     *
     * @param decoder of the type, such as {@code new OrderExecutedDecoder()}. It is valid during the handler's call.
     */
    public <D extends MessageDecoderFlyweight> TypedEvents on(final D decoder, final Consumer<D> handler)
    {
        final int type = type(decoder.sbeSchemaId(), decoder.sbeTemplateId());
        final ObjIntConsumer<DirectBuffer> before = handlers.get(type);
        handlers.put(type, (buffer, offset) ->
        {
            if (null != before)
            {
                before.accept(buffer, offset);
            }
            decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
            handler.accept(decoder);
        });
        return this;
    }

    /** Adds a handler for the events that a restore has lost. */
    public TypedEvents onLost(final Consumer<LostEvents> handler)
    {
        lostHandler = lostHandler.andThen(handler);
        return this;
    }

    private static int type(final int schemaId, final int templateId)
    {
        return schemaId << Short.SIZE | templateId;
    }

    /** Whether the message that begins at an offset has a handler. */
    public boolean takes(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        return handlers.containsKey(type(header.schemaId(), header.templateId()));
    }

    /** Hands on the message that begins at an offset with its header. */
    public void onMessage(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        final ObjIntConsumer<DirectBuffer> handler = handlers.get(type(header.schemaId(), header.templateId()));
        if (null != handler)
        {
            handler.accept(buffer, offset);
        }
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        onMessage(buffer, offset);
    }

    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        snapshot.records().forEach(record -> onMessage(record, 0));
    }

    @Override
    public void onLost(final LostEvents lost)
    {
        lostHandler.accept(lost);
    }
}
