package io.gavel.reporter.kafka;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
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

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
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
    // The newest segment is never compacted, and each start reads it.
    private static final Map<String, String> COMPACTED =
        Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(4 << 20));
    // Compaction would keep only the last event of each key.
    private static final Map<String, String> KEPT = Map.of("cleanup.policy", "delete");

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
            createMissing(existing);
            checkExisting(existing);
            writeOwner();
            isClaimed = true;
        }
        return new KafkaProducer<>(ofTransactions());
    }

    // The position's topic is made last. So where it is there, a missing topic was deleted with its events.
    private void createMissing(final Set<String> existing)
    {
        for (final String topic : List.of(publicTopic, privateTopic))
        {
            if (!existing.contains(topic) && existing.contains(position.topic()))
            {
                throw new ExportException("topic " + topic + " is missing, and " + position.topic() +
                    " is there: make it again, or take another --prefix");
            }
            create(existing, topic, 0 == context.partitions ? PARTITIONS_DEFAULT : context.partitions, KEPT);
        }
        create(existing, position.topic(), 1, COMPACTED);
    }

    private void create(
        final Set<String> existing, final String topic, final int partitions, final Map<String, String> configs)
    {
        if (!existing.contains(topic))
        {
            final Optional<Short> replicas = Optional.of((short)context.replicas).filter(count -> count > 0);
            await(admin.createTopics(List.of(new NewTopic(topic, Optional.of(partitions), replicas).configs(configs)))
                .all());
        }
    }

    // A broker may not know a topic yet that was made a moment ago.
    private void checkExisting(final Set<String> existing)
    {
        for (final TopicDescription topic : describe(Stream.of(publicTopic, privateTopic).filter(existing::contains)))
        {
            checkOption(topic, "partitions", context.partitions, topic.partitions().size());
            checkOption(topic, "replicas", context.replicas, topic.partitions().get(0).replicas().size());
            checkPolicy(topic.name(), "delete", "events");
        }
        if (existing.contains(position.topic()))
        {
            checkPolicy(position.topic(), "compact", "the position");
            checkVenue();
        }
    }

    private void checkPolicy(final String topic, final String expected, final String content)
    {
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        final String policy =
            await(admin.describeConfigs(List.of(resource)).all()).get(resource).get("cleanup.policy").value();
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
            final long startNs = System.nanoTime();
            while (consumer.position(position, ANSWER_TIMEOUT) < end)
            {
                if (System.nanoTime() - startNs > ANSWER_TIMEOUT.toNanos())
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
