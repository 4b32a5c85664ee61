package io.gavel.reporter.kafka;

import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.PurgedEventsException;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The life of one transactional producer: it goes on from the position in Kafka, and commits each new position with
 * the events before it. After any failure it is thrown away, since only Kafka knows what became of its last commit.
 */
final class ExportSession implements EventListener, AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(ExportSession.class.getName());
    private static final byte[] NOTICE_KEY = "notice".getBytes(UTF_8);
    private static final long COMMIT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    // A commit waits for the broker, so few and large ones catch up soonest.
    private static final long BEHIND_COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    // Only a commit shows that the broker is gone, or that another exporter has taken over.
    private static final long QUIET_COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(2);

    private final KafkaExporter.Context context;
    private final Topics topics;
    private final ExportProgress progress;
    private final Producer<byte[], byte[]> producer;
    private ListingLog listings;
    private EventRecords records;
    private Projection.Stream stream;
    private int committedListings;
    private long lastSeq;
    private long committedNs;
    private boolean isInTransaction;

    ExportSession(final KafkaExporter.Context context, final Topics topics, final ExportProgress progress)
    {
        this.context = context;
        this.topics = topics;
        this.progress = progress;
        producer = topics.claim();
    }

    void open()
    {
        producer.initTransactions();
        final Position stored = topics.readPosition();
        listings = new ListingLog(stored.listings());
        committedListings = stored.listings().size();
        follow(stored.checkpoint());
        LOGGER.log(Level.INFO, "kafka export: going on behind event " + lastSeq +
            (context.skipAfterSeq < 0 || bridgesPurge() ? "" : ", so --skip-after has no effect"));
    }

    private void follow(final Checkpoint from)
    {
        goOnBehind(from);
        commit(from);
        stream = context.source.apply(from, this);
    }

    private void goOnBehind(final Checkpoint place)
    {
        lastSeq = place.eventSeq();
        records = new EventRecords(listings, place.epoch(), (isPublic, key, value) ->
            send(new ProducerRecord<>(isPublic ? topics.publicTopic : topics.privateTopic, key, value)));
    }

    int doWork()
    {
        final int work = poll();
        final long intervalNs =
            !isInTransaction ? QUIET_COMMIT_INTERVAL_NS : 0 == work ? COMMIT_INTERVAL_NS : BEHIND_COMMIT_INTERVAL_NS;
        if (System.nanoTime() - committedNs > intervalNs)
        {
            commitWholeBatches();
        }
        else if (0 == work && !isInTransaction)
        {
            progress.onIdle();
        }
        return work;
    }

    private int poll()
    {
        try
        {
            return stream.poll();
        }
        catch (final LostEventsException e)
        {
            takeBack(e.lost());
            return 1;
        }
        catch (final PurgedEventsException e)
        {
            throw purged();
        }
    }

    void commitWholeBatches()
    {
        final Checkpoint reached = stream.reached();
        if (reached.eventSeq() == lastSeq && records.isComplete())
        {
            commit(reached);
        }
    }

    private void commit(final Checkpoint reached)
    {
        final List<byte[]> messages = listings.messages();
        for (int i = committedListings; i < messages.size(); i++)
        {
            send(topics.positionRecord(Position.listingKey(i), messages.get(i)));
        }
        // A source in memory knows no epoch.
        final Checkpoint checkpoint = new Checkpoint(
            reached.eventSeq(), reached.position(), reached.timeNs(), reached.venueId(), records.epoch());
        send(topics.positionRecord(Position.KEY, new Position(checkpoint, messages).encode()));
        producer.commitTransaction();
        isInTransaction = false;
        committedListings = messages.size();
        committedNs = System.nanoTime();
        progress.onCommitted(checkpoint);
    }

    // It blocks while the producer's buffer is full. A record that fails later fails the commit.
    private void send(final ProducerRecord<byte[], byte[]> record)
    {
        if (!isInTransaction)
        {
            producer.beginTransaction();
            isInTransaction = true;
        }
        producer.send(record);
    }

    private void takeBack(final LostEvents lost)
    {
        if (0 == lost.epoch())
        {
            throw new ExportException("topic " + topics.publicTopic + " has the events of another venue, up to event " +
                lastSeq + ": check the venue, or take another --prefix");
        }
        final Checkpoint kept = lost.kept();
        tellRestored(kept.eventSeq(), kept.epoch(), lost.epoch());
        stream.close();
        stream = null;
        progress.isLive = false;
        follow(kept);
    }

    private void tellRestored(final long keptSeq, final int keptEpoch, final int epoch)
    {
        tellEveryPartition(notice("Restored")
            .put("keptSeq", Long.toString(keptSeq)).put("lastSeq", Long.toString(lastSeq))
            .put("keptId", Long.toString(Epochs.id(keptEpoch, keptSeq)))
            .put("lastId", Long.toString(Epochs.id(records.epoch(), lastSeq))).put("epoch", epoch));
        listings.takeBackAfter(keptSeq);
        committedListings = Math.min(committedListings, listings.messages().size());
        lastSeq = keptSeq;
    }

    private static ObjectNode notice(final String type)
    {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    private void tellEveryPartition(final ObjectNode fields)
    {
        final String notice = fields.toString();
        LOGGER.log(Level.WARNING, "kafka export: every partition gets " + notice);
        for (final String topic : List.of(topics.publicTopic, topics.privateTopic))
        {
            producer.partitionsFor(topic).forEach(
                each -> send(new ProducerRecord<>(topic, each.partition(), NOTICE_KEY, notice.getBytes(UTF_8))));
        }
    }

    private ExportException purged()
    {
        final long eventSeq = progress.committed.eventSeq();
        return new ExportException("the venue has purged the events after " + eventSeq + ", and Kafka lacks them: " +
            "--skip-after " + eventSeq + " goes on from the newest snapshot, and tells consumers of the gap");
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (eventSeq != lastSeq + 1)
        {
            throw new ExportException("the events have a hole: expected " + (lastSeq + 1) + ", actual " + eventSeq);
        }
        if (ShardsChangedDecoder.TEMPLATE_ID == templateId)
        {
            context.checkShard(
                new ShardsChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).shardId());
        }
        records.onEvent(buffer, offset, length, eventSeq);
        lastSeq = eventSeq;
    }

    @Override
    public boolean bridgesPurge()
    {
        return context.skipAfterSeq == lastSeq;
    }

    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        if (!bridgesPurge() || snapshot.records().isEmpty())
        {
            throw purged();
        }
        // A restore may lie in the gap.
        final Epochs[] epochs = {Epochs.NONE};
        new TypedEvents()
            .on(new SnapshotEpochDecoder(), restore -> epochs[0] = epochs[0].then(restore.epoch(), restore.afterSeq()))
            .onSnapshot(snapshot);
        final long keptSeq = epochs[0].keptSeq(records.epoch(), 0);
        if (keptSeq < lastSeq)
        {
            tellRestored(keptSeq, epochs[0].epochOf(keptSeq), epochs[0].current());
        }
        tellEveryPartition(notice("Skipped").put("firstSeq", Long.toString(lastSeq + 1))
            .put("lastSeq", Long.toString(snapshot.place().eventSeq())));
        listings.addSnapshot(snapshot.records());
        goOnBehind(snapshot.place());
    }

    @Override
    public void onStateChange(final FeedState state, final int node)
    {
        progress.isLive = FeedState.LIVE == state;
    }

    /** Aborts what is not committed. */
    @Override
    public void close()
    {
        try
        {
            CloseHelper.close(stream);
        }
        finally
        {
            producer.close(ABORT_TIMEOUT);
        }
    }
}
