package io.gavel.reporter.kafka;

import io.gavel.reporter.kafka.ListingLog.Instrument;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderOriginDecoder;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.venue.Epochs;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Turns each event into one record, in the order of the events. */
final class EventRecords
{
    private final Int2ObjectHashMap<EventFormat> formats = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    // An order's origin and terms name neither account nor instrument, so they wait for the report that follows them.
    private final List<Waiting> waiting = new ArrayList<>();
    private final ListingLog listings;
    private final Listener listener;
    private int epoch;

    private record Waiting(EventFormat format, long id, DirectBuffer event)
    {
    }

    /** Takes the records, and may keep their arrays. */
    interface Listener
    {
        void onRecord(boolean isPublic, byte[] key, byte[] value);
    }

    /** Goes on behind an event of an epoch. */
    EventRecords(final ListingLog listings, final int epoch, final Listener listener)
    {
        this.listings = listings;
        this.epoch = epoch;
        this.listener = listener;
        EventLayout.all().forEach(layout -> formats.put(layout.templateId(), new EventFormat(layout, listings)));
    }

    /** Of the last event. */
    int epoch()
    {
        return epoch;
    }

    /** Whether each event so far has its record. */
    boolean isComplete()
    {
        return waiting.isEmpty();
    }

    void onEvent(final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        final EventFormat format = formats.get(templateId);
        if (null == format || header.version() > EpochBeganDecoder.SCHEMA_VERSION)
        {
            throw new ExportException("event " + eventSeq + " is newer than this build (template " + templateId +
                ", version " + header.version() + "): upgrade the exporter");
        }
        if (EpochBeganDecoder.TEMPLATE_ID == templateId)
        {
            epoch = new EpochBeganDecoder().wrapAndApplyHeader(buffer, offset, header).epoch();
        }
        if (OrderTermsDecoder.TEMPLATE_ID == templateId || OrderOriginDecoder.TEMPLATE_ID == templateId)
        {
            final byte[] event = new byte[length];
            buffer.getBytes(offset, event);
            waiting.add(new Waiting(format, Epochs.id(epoch, eventSeq), new UnsafeBuffer(event)));
            return;
        }
        // A change of symbol is the last record of the old key.
        if (format.changesListings() && !format.isRename())
        {
            listings.add(buffer, offset, length);
        }
        publish(format, Epochs.id(epoch, eventSeq), buffer, offset);
        if (format.changesListings() && format.isRename())
        {
            listings.add(buffer, offset, length);
        }
    }

    private void publish(final EventFormat format, final long id, final DirectBuffer buffer, final int offset)
    {
        final Instrument instrument = format.instrument(buffer, offset);
        final byte[] key = format.key(buffer, offset, instrument);
        for (final Waiting each : waiting)
        {
            listener.onRecord(false, key, each.format.value(each.id, each.event, 0, instrument));
        }
        waiting.clear();
        listener.onRecord(format.isPublic(), key, format.value(id, buffer, offset, instrument));
    }
}
