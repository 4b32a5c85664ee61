package io.gavel.reporter.kafka;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.gavel.reporter.kafka.KafkaFailures.ANSWER_TIMEOUT;
import static io.gavel.reporter.kafka.KafkaFailures.await;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The three topics of an export, and who writes them.
 *
 * <p>Kafka fences a producer for two reasons, and does not say which: another one has begun, or its transaction has
 * timed out during an outage. So each exporter names itself as the owner before it begins. After a failure it begins
 * again only while it is still the owner.
 */
final class Topics implements AutoCloseable
{
    private static final String OWNER_KEY = "owner";
    private static final int PARTITIONS_DEFAULT = 8;
    private static final Duration POLL = Duration.ofMillis(100);
    // The newest segment is never compacted, and each start reads it. Hosted clusters refuse so small a one.
    private static final Map<String, String> SMALL_SEGMENTS = Map.of("segment.bytes", Integer.toString(4 << 20));
    private static final String COMPACTED = "compact";
    // Compaction would keep only the last event of each key.
    private static final String KEPT = "delete";
    // The brokers' default of seven days would delete events that a consumer has yet to read, and tell nobody.
    private static final Map<String, String> FOR_EVER = Map.of("retention.ms", "-1", "retention.bytes", "-1");

    final String publicTopic;
    final String privateTopic;

    private final TopicPartition position;
    private final KafkaExporter.Context context;
    private final ClientProperties properties;
    private final Admin admin;
    private final byte[] owner = UUID.randomUUID().toString().getBytes(UTF_8);
    private boolean isClaimed;

    /** Refuses wrong properties by an {@link IllegalArgumentException}, and waits for no broker. */
    Topics(final KafkaExporter.Context context)
    {
        this.context = context;
        publicTopic = context.prefix + ".public";
        privateTopic = context.prefix + ".private";
        position = new TopicPartition(context.prefix + ".position", 0);
        properties = new ClientProperties(context.bootstrap, context.clientProperties);
        try
        {
            new ProducerConfig(ofTransactions());
            new ConsumerConfig(properties.common());
            admin = Admin.create(properties.common());
        }
        catch (final KafkaException e)
        {
            throw new IllegalArgumentException("Kafka's client cannot start: " + KafkaFailures.describe(e));
        }
    }

    private Map<String, Object> ofTransactions()
    {
        return properties.with("transactional.id", context.prefix + ".export");
    }

    /**
     * Takes the export over, or sees that nobody else has since.
     *
     * @return a producer that has yet to initialise its transactions.
     */
    Producer<byte[], byte[]> claim()
    {
        if (isClaimed)
        {
            // Reading only what is committed would wait for this exporter's own open transaction.
            readAsOwner("read_uncommitted");
        }
        else
        {
            final Set<String> existing = await(admin.listTopics().names());
            context.checkShard(context.shardOfSource.getAsInt());
            final Replication replication = new Replication(admin);
            createMissing(existing, replication);
            check(replication);
            if (existing.contains(position.topic()))
            {
                checkVenue();
            }
            writeOwner();
            isClaimed = true;
        }
        return new KafkaProducer<>(ofTransactions());
    }

    // The position's topic is made last. So where it is there, a missing topic was deleted with its events.
    private void createMissing(final Set<String> existing, final Replication replication)
    {
        for (final String topic : List.of(publicTopic, privateTopic))
        {
            if (!existing.contains(topic) && existing.contains(position.topic()))
            {
                throw new ExportException("topic " + topic + " is missing, and " + position.topic() +
                    " is there: make it again, or take another --prefix");
            }
            if (!existing.contains(topic))
            {
                replication.create(topic, 0 == context.partitions ? PARTITIONS_DEFAULT : context.partitions,
                    context.replicas, KEPT, FOR_EVER);
            }
        }
        if (!existing.contains(position.topic()))
        {
            replication.create(position.topic(), 1, context.replicas, COMPACTED, SMALL_SEGMENTS);
        }
    }

    // A new topic is checked too, as a cluster may refuse or ignore its settings.
    private void check(final Replication replication)
    {
        for (final String name : List.of(publicTopic, privateTopic, position.topic()))
        {
            final TopicDescription topic = onceKnown(() -> describe(Stream.of(name)).get(0));
            final Config config = onceKnown(() -> replication.config(ConfigResource.Type.TOPIC, name));
            if (name.equals(position.topic()))
            {
                checkPolicy(name, config, COMPACTED, "the position");
            }
            else
            {
                checkOption(topic, "partitions", context.partitions, topic.partitions().size());
                checkOption(topic, "replicas", context.replicas, topic.partitions().get(0).replicas().size());
                checkPolicy(name, config, KEPT, "events");
            }
            replication.check(topic, config);
        }
    }

    // A broker may not know a topic yet that was made a moment ago.
    private static <T> T onceKnown(final Supplier<T> question)
    {
        for (final long startNs = System.nanoTime(); ; LockSupport.parkNanos(POLL.toNanos()))
        {
            try
            {
                return question.get();
            }
            catch (final UnknownTopicOrPartitionException e)
            {
                if (System.nanoTime() - startNs > ANSWER_TIMEOUT.toNanos())
                {
                    throw e;
                }
            }
        }
    }

    private static void checkPolicy(
        final String topic, final Config config, final String expected, final String content)
    {
        final String policy = Replication.value(config, "cleanup.policy").orElse("unknown");
        if (!expected.equals(policy))
        {
            throw new ExportException("topic " + topic + " would lose " + content + ": expected cleanup.policy=" +
                expected + ", actual " + policy);
        }
    }

    private static void checkOption(final TopicDescription topic, final String name, final int given, final int actual)
    {
        if (0 != given && given != actual)
        {
            throw new ExportException("topic " + topic.name() + " has " + actual + " " + name + ", not " + given +
                ": leave --" + name + " out, or take another --prefix");
        }
    }

    private List<TopicDescription> describe(final Stream<String> topics)
    {
        return List.copyOf(await(admin.describeTopics(topics.toList()).allTopicNames()).values());
    }

    /** A start at the wrong venue must not fence the right venue's exporter. */
    private void checkVenue()
    {
        final Map<String, byte[]> values = read("read_uncommitted");
        final long storedId = null == values.get(Position.KEY) ? 0 : Position.venueId(position.topic(), values);
        final long venueId = 0 == storedId ? 0 : context.venueId.getAsLong();
        if (0 != venueId && venueId != storedId)
        {
            throw new ExportException("topic " + publicTopic + " has the events of another venue: check the venue, " +
                "or take another --prefix");
        }
    }

    private void writeOwner()
    {
        final Producer<byte[], byte[]> producer = new KafkaProducer<>(properties.plainProducer());
        try
        {
            await(producer.send(positionRecord(OWNER_KEY, owner)));
        }
        finally
        {
            producer.close(Duration.ZERO);
        }
    }

    ProducerRecord<byte[], byte[]> positionRecord(final String key, final byte[] value)
    {
        return new ProducerRecord<>(position.topic(), position.partition(), key.getBytes(UTF_8), value);
    }

    /** Valid only once the producer has initialised its transactions, which ends those of all before it. */
    Position readPosition()
    {
        final Map<String, byte[]> values = readAsOwner("read_committed");
        if (null != values.get(Position.KEY))
        {
            return Position.decode(position.topic(), values);
        }
        // An export commits a position before its first event.
        for (final TopicDescription topic : describe(Stream.of(publicTopic, privateTopic)))
        {
            if (topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition()))
                .anyMatch(partition -> end(partition) > 0))
            {
                throw new ExportException("topic " + topic.name() + " has records, and " + position.topic() +
                    " has no position, so events would come twice: take another --prefix");
            }
        }
        return Position.BEGINNING;
    }

    private Map<String, byte[]> readAsOwner(final String isolation)
    {
        final Map<String, byte[]> values = read(isolation);
        if (!Arrays.equals(owner, values.get(OWNER_KEY)))
        {
            throw new ExportException("fenced: another exporter has taken over the topics of " + context.prefix);
        }
        return values;
    }

    private Map<String, byte[]> read(final String isolation)
    {
        // A consumer's own end stops at anybody's open transaction, and would give an older position.
        final long end = end(position);
        final Map<String, byte[]> values = new HashMap<>();
        final Map<String, Object> reading = properties.with("isolation.level", isolation);
        // Closing waits for the fetch that is under way.
        reading.put("fetch.max.wait.ms", "20");
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(reading))
        {
            consumer.assign(List.of(position));
            // A large segment takes long, so only standing still is a failure.
            long reached = -1;
            long reachedNs = 0;
            for (long offset; (offset = consumer.position(position, ANSWER_TIMEOUT)) < end; )
            {
                if (offset > reached)
                {
                    reached = offset;
                    reachedNs = System.nanoTime();
                }
                if (System.nanoTime() - reachedNs > ANSWER_TIMEOUT.toNanos())
                {
                    throw new TimeoutException("topic " + position.topic() + " was not read to its end in time");
                }
                consumer.poll(POLL).forEach(record -> values.put(new String(record.key(), UTF_8), record.value()));
            }
        }
        return values;
    }

    private long end(final TopicPartition partition)
    {
        return await(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition)).offset();
    }

    @Override
    public void close()
    {
        admin.close(Duration.ZERO);
    }
}
