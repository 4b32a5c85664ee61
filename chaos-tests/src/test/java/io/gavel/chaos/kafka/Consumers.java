package io.gavel.chaos.kafka;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The manual's three consumers. Call one of the three methods in a loop. */
final class Consumers implements AutoCloseable
{
    private static final Duration WAIT = Duration.ofMillis(100);

    private final Consumer<String, String> consumer;
    private final Handler handler;

    /** What you do with a record. */
    interface Handler
    {
        void handle(ConsumerRecord<String, String> record) throws SQLException;
    }

    Consumers(final String bootstrap, final String group, final String topic, final Handler handler)
    {
        this.handler = handler;
        consumer = new KafkaConsumer<>(Map.of(
            "bootstrap.servers", bootstrap,
            "group.id", group,
            "isolation.level", "read_committed",
            "enable.auto.commit", "false",
            "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
    }

    void atMostOnce() throws SQLException
    {
        final ConsumerRecords<String, String> records = consumer.poll(WAIT);
        consumer.commitSync();
        handleAll(records);
    }

    void atLeastOnce() throws SQLException
    {
        handleAll(consumer.poll(WAIT));
        consumer.commitSync();
    }

    /** The handler writes by the same connection, which does not commit by itself. Close both after a failure. */
    void exactlyOnce(final Connection database) throws SQLException
    {
        for (final var record : consumer.poll(WAIT))
        {
            if (storeOffsetIfNew(database, record))
            {
                handler.handle(record);
            }
        }
        database.commit();
        consumer.commitSync();
    }

    private void handleAll(final ConsumerRecords<String, String> records) throws SQLException
    {
        for (final ConsumerRecord<String, String> record : records)
        {
            handler.handle(record);
        }
    }

    static void createOffsets(final Connection database) throws SQLException
    {
        try (Statement statement = database.createStatement())
        {
            statement.execute("CREATE TABLE IF NOT EXISTS offsets (part TEXT PRIMARY KEY, handled BIGINT)");
        }
    }

    private static boolean storeOffsetIfNew(final Connection database, final ConsumerRecord<String, String> record)
        throws SQLException
    {
        try (PreparedStatement statement = database.prepareStatement("INSERT INTO offsets VALUES (?, ?) " +
            "ON CONFLICT (part) DO UPDATE SET handled = excluded.handled WHERE offsets.handled < excluded.handled"))
        {
            statement.setString(1, record.topic() + "-" + record.partition());
            statement.setLong(2, record.offset());
            return 1 == statement.executeUpdate();
        }
    }

    @Override
    public void close()
    {
        consumer.close();
    }
}
