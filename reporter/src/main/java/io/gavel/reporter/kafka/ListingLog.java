package io.gavel.reporter.kafka;

import io.gavel.events.Listings;
import io.gavel.events.TypedEvents;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotAssetDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The assets and instruments as they were at the last exported event, with the messages that told of them. Kafka keeps
 * those beside the position, since the venue may have purged them, or changed a symbol since.
 */
final class ListingLog
{
    private final List<byte[]> messages = new ArrayList<>();
    private final Int2ObjectHashMap<Instrument> instruments = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private Listings listings;
    private TypedEvents listener;

    /** A listing, with the key of its records. */
    record Instrument(Listing listing, byte[] key)
    {
        private Instrument(final Listing listing)
        {
            this(listing, listing.symbol().getBytes(UTF_8));
        }
    }

    ListingLog(final List<byte[]> stored)
    {
        messages.addAll(stored);
        replay();
    }

    private void replay()
    {
        listings = new Listings();
        listener = listings.listener();
        instruments.clear();
        messages.forEach(message -> listener.onMessage(new UnsafeBuffer(message), 0));
    }

    /** Oldest first. */
    List<byte[]> messages()
    {
        return messages;
    }

    void add(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        messages.add(message);
        listener.onMessage(buffer, offset);
        instruments.clear();
    }

    void addSnapshot(final List<DirectBuffer> records)
    {
        for (final DirectBuffer record : records)
        {
            final int templateId = header.wrap(record, 0).templateId();
            if (SnapshotAssetDecoder.TEMPLATE_ID == templateId || SnapshotInstrumentDecoder.TEMPLATE_ID == templateId)
            {
                add(record, 0, record.capacity());
            }
        }
    }

    /** Forgets the events that a restore has lost. What a snapshot told stays until its ids are given out again. */
    void takeBackAfter(final long keptSeq)
    {
        while (!messages.isEmpty() && isEventAfter(new UnsafeBuffer(messages.get(messages.size() - 1)), keptSeq))
        {
            messages.remove(messages.size() - 1);
        }
        replay();
    }

    private boolean isEventAfter(final DirectBuffer message, final long eventSeq)
    {
        return AssetAddedDecoder.SCHEMA_ID == header.wrap(message, 0).schemaId() &&
            message.getLong(MessageHeaderDecoder.ENCODED_LENGTH, LITTLE_ENDIAN) > eventSeq;
    }

    /** Null where there is none: a rejected order may name any id. */
    Instrument instrument(final int instrumentId)
    {
        Instrument instrument = instruments.get(instrumentId);
        if (null == instrument && null != listings.instrument(instrumentId))
        {
            instrument = new Instrument(listings.instrument(instrumentId));
            instruments.put(instrumentId, instrument);
        }
        return instrument;
    }

    /** Null where there is none. */
    Asset asset(final int assetId)
    {
        return listings.asset(assetId);
    }
}
