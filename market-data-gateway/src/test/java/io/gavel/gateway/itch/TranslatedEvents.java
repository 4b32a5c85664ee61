package io.gavel.gateway.itch;

import io.gavel.gateway.EventEncoder;
import io.gavel.itch.MoldUdp64;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A translator and its store, without sockets. */
final class TranslatedEvents implements EventStream.EventConsumer
{
    final ItchCounters counters = new ItchCounters();
    final MessageStore store = new MessageStore(1 << 20);
    final EventTranslator translator;

    /** One message; no bytes for the end of a session. */
    record Message(String session, long sequence, ByteBuffer bytes)
    {
    }

    TranslatedEvents()
    {
        this(new SessionState());
    }

    TranslatedEvents(final SessionState state)
    {
        translator = new EventTranslator(state, store, counters);
    }

    static void play(final EventEncoder events, final EventStream.EventConsumer consumer)
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, consumer);
    }

    static List<Message> messages(final UnsafeBuffer packet, final int length)
    {
        assertTrue(MoldUdp64.isWellFormed(packet, length));
        final List<Message> messages = new ArrayList<>();
        int index = MoldUdp64.HEADER_LENGTH;
        while (index < length)
        {
            final int from = index + MoldUdp64.PREFIX_LENGTH;
            index = from + MoldUdp64.messageLength(packet, index);
            messages.add(new Message(MoldUdp64.session(packet), MoldUdp64.sequence(packet) + messages.size(),
                ByteBuffer.wrap(Arrays.copyOfRange(packet.byteArray(), from, index))));
        }
        if (MoldUdp64.END_OF_SESSION == MoldUdp64.count(packet))
        {
            messages.add(new Message(MoldUdp64.session(packet), MoldUdp64.sequence(packet), ByteBuffer.allocate(0)));
        }
        return messages;
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        translator.onEvent(templateId, buffer, offset);
    }

    /** The messages since the last call. */
    List<Message> take()
    {
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[MoldUdp64.PACKET_LENGTH_MAX]);
        final List<Message> messages = new ArrayList<>();
        while (store.unsentBytes() > 0)
        {
            messages.addAll(messages(packet, store.nextPacket(packet)));
        }
        return messages;
    }
}
