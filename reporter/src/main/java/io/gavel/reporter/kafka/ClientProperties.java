package io.gavel.reporter.kafka;

import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/** The configurations of the export's Kafka clients: defaults, then the operator's properties, then what is fixed. */
final class ClientProperties
{
    private static final String PROVIDERS = "config.providers";
    private static final Map<String, String> DEFAULTS = Map.of(
        "batch.size", "262144",
        "linger.ms", "50",
        "compression.type", "lz4",
        "max.block.ms", "15000",
        // So long do consumers wait behind the transaction of an exporter that has died.
        "transaction.timeout.ms", "30000",
        "enable.metrics.push", "false");
    private static final Map<String, String> FIXED = Map.of(
        "acks", "all",
        "enable.idempotence", "true",
        "partitioner.ignore.keys", "false",
        "enable.auto.commit", "false",
        "allow.auto.create.topics", "false",
        "auto.offset.reset", "earliest",
        "key.serializer", ByteArraySerializer.class.getName(),
        "value.serializer", ByteArraySerializer.class.getName(),
        "key.deserializer", ByteArrayDeserializer.class.getName(),
        "value.deserializer", ByteArrayDeserializer.class.getName());
    private static final Set<String> REFUSED = Set.of("transactional.id", "transaction.two.phase.commit.enable",
        "isolation.level", "partitioner.class", "interceptor.classes", "group.id");

    private final Map<String, Object> all = new HashMap<>(DEFAULTS);

    /** Refuses by an {@link IllegalArgumentException} that shows no value, since any may be a secret. */
    ClientProperties(final String bootstrap, final Properties given)
    {
        for (final String key : new TreeSet<>(given.stringPropertyNames()))
        {
            check(key, given.getProperty(key).strip(), bootstrap);
            all.put(key, given.getProperty(key));
        }
        all.putAll(FIXED);
        all.put("bootstrap.servers", bootstrap);
    }

    private static void check(final String key, final String value, final String bootstrap)
    {
        if (REFUSED.contains(key) || !FIXED.getOrDefault(key, value).equals(value))
        {
            throw new IllegalArgumentException("the client property " + key + " could break exactly-once: remove it");
        }
        if ("bootstrap.servers".equals(key) && !bootstrap.equals(value))
        {
            throw new IllegalArgumentException("the client property " + key + " differs from --bootstrap: remove it");
        }
        if (!key.startsWith(PROVIDERS) && !ProducerConfig.configNames().contains(key) &&
            !ConsumerConfig.configNames().contains(key) && !AdminClientConfig.configNames().contains(key))
        {
            // The rest of a line that lacks its backslash is read as a key, and may be a password.
            throw new IllegalArgumentException(key.matches("[a-z]+(\\.[a-z0-9]+)+") ?
                "Kafka's clients have no property " + key :
                "a line of the client properties names no property: end a line that goes on with a backslash");
        }
    }

    /** Each client takes the properties that it knows. */
    Map<String, Object> common()
    {
        return new HashMap<>(all);
    }

    Map<String, Object> with(final String key, final String value)
    {
        final Map<String, Object> properties = common();
        properties.put(key, value);
        return properties;
    }

    /** Of an idempotent producer without transactions. */
    Map<String, Object> plainProducer()
    {
        final Map<String, Object> properties = with("linger.ms", "0");
        properties.remove("transaction.timeout.ms");
        return properties;
    }
}
