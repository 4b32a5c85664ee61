package io.gavel.ops.carry;

import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.*;
import io.gavel.venue.EventStream;
import io.gavel.venue.PackedEvents;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Rewrites the event stream up to the snapshot. Gateways need two kinds of event that the old release lacked:
 * AssetAdded, and the OrderTerms of open orders. They are inserted, so the old events get higher numbers.
 */
final class EventHistory
{
    // An old report had its two client order ids before this field.
    private static final int OLD_EXEC_TYPE_AT = ExecutionReportDecoder.execTypeEncodingOffset() + 2 * Long.BYTES;
    private static final Set<Integer> CHANGE_NOTHING = Set.of(
        AdminReportDecoder.TEMPLATE_ID, StateHashedDecoder.TEMPLATE_ID, AuctionIndicativeDecoder.TEMPLATE_ID);

    private final OldNode old;
    private final AssetMap assets;
    private final KeyedRequests requests = new KeyedRequests();
    private final EventTranslator translator;
    private final Map<Long, OldOrder> ordersWithTerms = new HashMap<>();
    // From an old number on, so many events were inserted.
    private final NavigableMap<Long, Long> shifts = new TreeMap<>(Map.of(0L, 0L));
    private final Draft inserted = new Draft(AssetAddedEncoder.SCHEMA_ID);
    // Packing reads whole words beyond an event's end.
    private final UnsafeBuffer batch = new UnsafeBuffer(new byte[2 * EventStream.BATCH_BYTES_MAX]);
    private final PackedEvents packed = new PackedEvents();
    private SnapshotOutput output;
    private int batchLength;
    private long snapshotSeq;
    private long oldSeq;
    private long newSeq;

    EventHistory(final OldNode old, final AssetMap assets)
    {
        this.old = old;
        this.assets = assets;
        translator = new EventTranslator(assets, requests);
        old.forEachRecord(record ->
        {
            switch (record.templateId())
            {
                case SnapshotVenueDecoder.TEMPLATE_ID ->
                    snapshotSeq = record.body().getLong(SnapshotVenueDecoder.eventSeqEncodingOffset());
                case SnapshotRequestKeysDecoder.TEMPLATE_ID -> requests.expect(record);
                case SnapshotOrdersDecoder.TEMPLATE_ID -> OldOrder.of(record).stream().filter(OldOrder::hasTerms)
                    .forEach(order -> ordersWithTerms.put(order.orderId(), order));
                default ->
                {
                    // The events need nothing of the other records.
                }
            }
        });
    }

    /** Refuses a node on which a timer has changed something behind the snapshot. */
    void checkNothingFollows(final OldNode node)
    {
        node.forEachBatch(events -> events.forEach(event ->
        {
            if (event.eventSeq() > snapshotSeq && !CHANGE_NOTHING.contains(event.templateId()))
            {
                throw new NoFinalSnapshot("trading went on behind the newest snapshot: in " + node.dir() +
                    " a timer changed orders or phases at event " + event.eventSeq());
            }
        }));
    }

    /** Writes the packed batches, once. */
    void write(final SnapshotOutput target, final ReadingProgress progress)
    {
        output = target;
        old.forEachBatch(events ->
        {
            events.stream().filter(event -> event.eventSeq() <= snapshotSeq).forEach(this::onEvent);
            flush();
            progress.onProgress("rewriting the events", oldSeq, snapshotSeq);
        });
        checkNext(snapshotSeq + 1);
    }

    private void checkNext(final long eventSeq)
    {
        if (oldSeq + 1 != eventSeq)
        {
            throw new CommandFailure(old.dir() + " lacks event " + (oldSeq + 1) + " of " + snapshotSeq +
                ": upgrade a node that has all events");
        }
    }

    private void onEvent(final OldMessage event)
    {
        checkNext(event.eventSeq());
        if (1 == ++oldSeq)
        {
            assets.assets().forEach(asset -> append(insert(AssetAddedEncoder.TEMPLATE_ID, event).asset(asset)));
        }
        if (ExecutionReportDecoder.TEMPLATE_ID == event.templateId())
        {
            insertTerms(event);
        }
        append(translator.translate(event, ++newSeq));
    }

    private void insertTerms(final OldMessage report)
    {
        final ByteBuffer in = report.body();
        final OldOrder order = ordersWithTerms.get(in.getLong(ExecutionReportDecoder.orderIdEncodingOffset()));
        final ExecType type = ExecType.get(in.get(OLD_EXEC_TYPE_AT));
        if (null != order && (ExecType.NEW == type || ExecType.REPLACED == type))
        {
            append(insert(OrderTermsEncoder.TEMPLATE_ID, report).int64(order.orderId())
                .zerosUpTo(OrderTermsEncoder.displayQtyLotsEncodingOffset())
                .int64(order.displayLots()).int64(order.minLots()).int64(order.expireTimeNs())
                .zerosUpTo(OrderTermsEncoder.postOnlyEncodingOffset()).uint8(order.postOnly()));
        }
    }

    private Draft insert(final int templateId, final OldMessage before)
    {
        shifts.put(oldSeq, shifts.lastEntry().getValue() + 1);
        return inserted.begin(templateId).int64(++newSeq).int64(before.timeNs());
    }

    private void append(final Draft event)
    {
        if (batchLength + event.length() >= EventStream.BATCH_BYTES_MAX)
        {
            flush();
        }
        batch.putBytes(batchLength, event.buffer(), 0, event.length());
        batchLength += event.length();
    }

    private void flush()
    {
        if (batchLength > 0)
        {
            batch.putByte(batchLength, EventStream.BATCH_END);
            final int length = packed.pack(batch, 0, batchLength + 1);
            output.onRecord(packed.buffer(), 0, length);
            batchLength = 0;
        }
    }

    /** The old number of the snapshot's last event. */
    long snapshotSeq()
    {
        return snapshotSeq;
    }

    /** The new number of an event that has been written. */
    long renumber(final long eventSeq)
    {
        return eventSeq + shifts.floorEntry(eventSeq).getValue();
    }

    /** A report that a connection keeps, as it has been written. */
    Draft report(final OldMessage report)
    {
        return translator.translate(report, renumber(report.eventSeq()));
    }

    KeyedRequests requests()
    {
        return requests;
    }
}
