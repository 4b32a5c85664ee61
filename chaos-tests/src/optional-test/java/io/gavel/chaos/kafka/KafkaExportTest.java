package io.gavel.chaos.kafka;

import com.sun.net.httpserver.HttpServer;
import io.gavel.events.EventSource;
import io.gavel.events.MemoryEvents;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.ops.Gavel;
import io.gavel.ops.cli.Caller;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.reporter.kafka.KafkaExporter;
import io.gavel.schema.*;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Epochs;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.*;

/** The export against one real broker. Each test has topics of its own. The drill kills processes. */
@Tag("slow")
@Timeout(180)
class KafkaExportTest
{
    private static final String SECRET = "hunter2-hunter2";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final long LATER_NS = EventEncoder.FIRST_TIME_NS + 3_600_000_000_000L;

    @TempDir
    private static Path directory;
    private static KafkaBroker broker;
    private static Admin admin;
    private static int tests;

    private final String prefix = "test" + ++tests;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();
    private final EventEncoder events = new EventEncoder();
    private Members members;
    private KafkaExporter exporter;

    private record Ended(int status, String said)
    {
    }

    @BeforeAll
    static void startBroker() throws Exception
    {
        final Path keys = directory.resolve("broker.p12");
        new Subprocess(Jvm.tool("keytool"), "-J" + Jvm.SHORT_LIVED, "-genkeypair", "-keyalg", "EC",
            "-dname", "CN=broker", "-ext", "san=ip:127.0.0.1", "-storepass", SECRET, "-keystore", keys.toString())
            .run(Duration.ofMinutes(3));
        broker = new KafkaBroker(directory.resolve("kafka"), "ssl.keystore.location=" + keys,
            "ssl.keystore.password=" + SECRET, "sasl.enabled.mechanisms=PLAIN",
            "listener.name.sasl_ssl.plain.sasl.jaas.config=" + LOGIN + "user_gavel=\"" + SECRET + "\";");
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    @AfterAll
    static void stopBroker()
    {
        CloseHelper.closeAll(admin, broker);
    }

    @BeforeEach
    void findPorts() throws IOException
    {
        members = EventNode.freeMembers(1);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldFenceTheFirstExporterAndGoOnWithItsListings() throws Exception
    {
        batches.add(events.instrument(1, "AAPL", 10).batch());
        final CompletableFuture<Void> first = export(new MemoryEvents(batches), 1);
        awaitExported(3);

        export(new MemoryEvents(batches), 1);
        awaitExported(3);
        batches.add(events.added(1, 7, Side.BUY, 32_014, 3).batch());
        awaitExported(4);

        assertStops(first, "fenced: another exporter has taken over");
        assertEquals(List.of("0 USD ", "0 SHARE ", "0 AAPL ", "0 AAPL 30"), read(1, "quantity"));
    }

    /** Kafka fences a producer whose transaction has timed out just as it does here. */
    @Test
    void shouldGoOnWhenKafkaFencesItAndNobodyHasTakenOver() throws Exception
    {
        export(new MemoryEvents(batches), 1);
        awaitExported(0);

        admin.fenceProducers(List.of(prefix + ".export")).all().get();
        batches.add(events.deposit(1, 1).deposit(1, 2).batch());

        awaitExported(2);
        assertEquals(List.of("0 1 1", "0 1 2"), read(1, "eventSeq"));
    }

    @Test
    void shouldReadThePositionBehindAnotherOpenTransaction() throws Exception
    {
        export(new MemoryEvents(batches), 1);
        awaitExported(0);
        try (Producer<String, String> other = new KafkaProducer<>(Map.of("bootstrap.servers", broker.bootstrap(),
            "transactional.id", "other"), new StringSerializer(), new StringSerializer()))
        {
            other.initTransactions();
            other.beginTransaction();
            other.send(new ProducerRecord<>(prefix + ".position", "other", "")).get();
            batches.add(events.deposit(1, 1).batch());
            awaitExported(1);
            exporter.close();
            export(new MemoryEvents(batches), 1);
            await().during(Duration.ofSeconds(1)).until(() -> -1 == exporter.eventSeq());
            other.abortTransaction();
        }

        awaitExported(1);
        assertEquals(List.of("0 1 1"), read(1, "eventSeq"));
    }

    @Test
    void shouldStopAtAHoleAndAtTopicsThatWouldBreakTheGuarantee() throws Exception
    {
        batches.add(events.deposit(1, 1).batch());
        final CompletableFuture<Void> first = export(new MemoryEvents(batches), 1);
        awaitExported(1);
        batches.add(events.skip(1).deposit(1, 1).batch());
        assertStops(first, "expected 2, actual 3");
        assertStops(export(new MemoryEvents(batches), 2), "has 1 partitions, not 2");

        delete(".position");
        assertStops(export(new MemoryEvents(batches), 1), "events would come twice");
        delete(".position");
        admin.createTopics(List.of(new NewTopic(prefix + ".position", 1, (short)1))).all().get();
        await().until(() -> admin.listTopics().names().get().contains(prefix + ".position"));
        assertStops(export(new MemoryEvents(batches), 1), "expected cleanup.policy=compact");
        delete(".private");
        assertStops(export(new MemoryEvents(batches), 1), ".private is missing");

        admin.createTopics(List.of(new NewTopic(prefix + ".private", 1, (short)1)
            .configs(Map.of("cleanup.policy", "compact")))).all().get();
        await().until(() -> admin.listTopics().names().get().contains(prefix + ".private"));
        assertStops(export(new MemoryEvents(batches), 1), "would lose events");
    }

    @Test
    void shouldTellEveryPartitionWhatARestoreTookBack() throws Exception
    {
        final EventNode node = node("first", 0);
        try (VenueEvents venue = new VenueEvents(members, ArchiveCredentials.NONE))
        {
            node.publish(events.instrument(1, "AAPL", 1).batch());
            node.publish(events.instrument(2, "LOST", 1).batch());
            export(venue, 2);
            awaitExported(4);
            node.close();

            final EventEncoder restored = new EventEncoder();
            final EventNode second = node("restored", 0);
            second.publish(restored.instrument(1, "AAPL", 1).batch());
            second.publish(restored.at(LATER_NS).epoch(9, 0).batch());
            second.publish(restored.instrument(2, "KEPT", 1).added(2, 1, Side.BUY, 1, 1).batch());
            awaitExported(6);
            exporter.close();
        }

        assertEquals(List.of("0 notice 3 4", "0 notice 3 4", "1 notice 3 4", "1 notice 3 4"),
            read(2, "keptId", "lastId").stream().filter(line -> line.contains("notice")).sorted().toList());
        assertEquals(List.of("1", "2", "3", "4", "90000004", "90000005", "90000006"), read(2, "id").stream()
            .filter(line -> !line.contains("notice")).map(line -> line.split(" ")[2]).sorted().toList());
    }

    @Test
    void shouldNotFenceTheExporterOfAnotherVenue() throws Exception
    {
        final EventNode node = node("own", 0);
        try (VenueEvents venue = new VenueEvents(members, ArchiveCredentials.NONE))
        {
            node.publish(events.epoch(9, 0).batch());
            export(venue, 1);
            awaitExported(1);
            try (KafkaExporter other = new KafkaExporter(new KafkaExporter.Context().source(new MemoryEvents(batches))
                .venueId(() -> 12_345).bootstrap(broker.bootstrap()).prefix(prefix)))
            {
                assertStops(other.start(), "has the events of another venue");
            }
            node.publish(events.deposit(1, 1).batch());
            awaitExported(2);
            exporter.close();
        }
    }

    @Test
    void shouldGiveAShardItsOwnTopicsAndNoOtherShardThose() throws Exception
    {
        final EventNode node = node("shard", 0);
        node.publish(events.deposit(1, 250).batch());
        final HttpServer status =
            HttpServer.create(new InetSocketAddress("127.0.0.1", members.nodes().get(0).statusPort()), 0);
        opened.add(() -> status.stop(0));
        status.createContext(ShardPage.PATH, request ->
        {
            final byte[] page = (new ShardMap(3, List.of(), Epochs.NONE).text() + ShardPage.ELECTED + "=true\n")
                .getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(200, page.length);
            request.getResponseBody().write(page);
            request.close();
        });
        status.start();
        final PrintWriter log = new PrintWriter(System.err, true);
        final Thread running = new Thread(() -> Gavel.execute(Caller.PROGRAM, log, log, "kafka-export",
            "--members=" + members, "--bootstrap=" + broker.bootstrap(), "--partitions=1", "--consumer=none"));
        running.start();
        await().until(() -> admin.listTopics().names().get().contains("gavel.shard3.position"));
        running.interrupt();
        running.join();

        final KafkaExporter stranger = new KafkaExporter(new KafkaExporter.Context().source(new MemoryEvents(batches))
            .bootstrap(broker.bootstrap()).shard(0, () -> 3));
        opened.add(stranger);
        assertStops(stranger.start(), "are for shard 0, and these nodes are shard 3");
        assertFalse(admin.listTopics().names().get().contains("gavel.private"));
    }

    @Test
    void shouldSkipPurgedEventsOnlyWhenToldAndOverTlsWithAPassword() throws Exception
    {
        final EventNode node = node("purged", EventStream.TERM_LENGTH);
        final long position = node.publish(events.skip(99).deposit(1, 1).batch());
        node.snapshot(snapshot(100, position));
        node.publish(events.deposit(1, 250).batch());
        final String secure = secure("username=\"gavel\" password=\"" + SECRET + "\";");

        assertEnds(1, "purged the events after 0, and Kafka lacks them: --skip-after 0", command(secure));
        assertEnds(1, "purged the events after 0", command(secure, "--skip-after=7"));
        final Thread running = new Thread(() -> command(secure, "--skip-after=0"));
        running.start();
        final List<String> read = new ArrayList<>();
        try (TopicReader reader = new TopicReader(broker.bootstrap(), prefix, 1))
        {
            reader.readUntil(() -> 3 == read.size(), record -> read.add(record.value()));
        }
        running.interrupt();
        running.join();

        assertEquals(2, read.stream()
            .filter("{\"type\":\"Skipped\",\"firstSeq\":\"1\",\"lastSeq\":\"100\"}"::equals).count());
        assertTrue(read.toString().contains("\"delta\":\"2.50\""), read::toString);
    }

    @Test
    void shouldEndInOneLineWithoutTheSecretWhenTheLogonFails() throws IOException
    {
        assertEnds(1, "Authentication failed", command(secure("username=\"gavel\" password=\"" + SECRET + "x\";")));
        assertEnds(2, "sasl.jaas.config is missing or malformed", command(secure(SECRET + ";")));
        assertEnds(1, "delivery.timeout.ms should be",
            command(secure("username=\"gavel\" password=\"" + SECRET + "\";\ndelivery.timeout.ms=5")));
    }

    @Test
    void shouldLoseDoubleOrKeepARecordAsEachConsumerOfTheManualSays() throws Exception
    {
        batches.add(events.deposit(1, 1).deposit(1, 2).deposit(1, 3).batch());
        export(new MemoryEvents(batches), 1);
        awaitExported(3);

        assertEquals(List.of(1L, 4L), consumeWithACrash("most", 4, (consumers, database) -> consumers.atMostOnce()));
        assertEquals(List.of(1L, 1L, 2L, 3L, 4L, 5L),
            consumeWithACrash("least", 5, (consumers, database) -> consumers.atLeastOnce()));
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L), consumeWithACrash("exactly", 6, Consumers::exactlyOnce));
        // A group that has lost its offsets reads all again.
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L), consume("exactly", "new", 7, Consumers::exactlyOnce));

        final String example = Files.readString(Path.of("src/test/java/io/gavel/chaos/kafka/Consumers.java"));
        final String[] page = Files.readString(Path.of("../docs/operating/kafka.md")).split("```java");
        assertEquals(4, page.length);
        Stream.of(page).skip(1).map(rest -> rest.split("```")[0].replaceAll("\\s+", " "))
            .forEach(printed -> assertTrue(example.replaceAll("\\s+", " ").contains(printed), printed));
    }

    private interface Round
    {
        void run(Consumers consumers, Connection database) throws SQLException;
    }

    /** The consumer dies at the second event, and begins again. */
    private List<Long> consumeWithACrash(final String name, final long lastSeq, final Round round) throws SQLException
    {
        assertThrows(SQLException.class, () -> consume(name, name, round, 2, () -> false));
        return consume(name, name, lastSeq, round);
    }

    /** Adds an event, and consumes up to it. */
    private List<Long> consume(final String name, final String group, final long lastSeq, final Round round)
        throws SQLException
    {
        batches.add(events.deposit(1, 1).batch());
        consume(name, group, round, 0, () -> handled(name).contains(lastSeq));
        return handled(name);
    }

    private void consume(
        final String name, final String group, final Round round, final long fatalSeq, final BooleanSupplier isDone)
        throws SQLException
    {
        try (Connection database = database(name); Statement statement = database.createStatement();
            Consumers consumers = new Consumers(broker.bootstrap(), group, prefix + ".private", record ->
            {
                final long eventSeq = TopicReader.json(record).path("eventSeq").asLong();
                if (fatalSeq == eventSeq)
                {
                    throw new SQLException("crash");
                }
                statement.execute("INSERT INTO seen VALUES (" + eventSeq + ")");
            }))
        {
            statement.execute("CREATE TABLE IF NOT EXISTS seen (seq BIGINT)");
            Consumers.createOffsets(database);
            database.setAutoCommit(!"exactly".equals(name));
            while (!isDone.getAsBoolean())
            {
                round.run(consumers, database);
            }
        }
    }

    private static List<Long> handled(final String name)
    {
        try (Connection database = database(name); ResultSet rows =
            database.createStatement().executeQuery("SELECT seq FROM seen ORDER BY rowid"))
        {
            final List<Long> seen = new ArrayList<>();
            while (rows.next())
            {
                seen.add(rows.getLong(1));
            }
            return seen;
        }
        catch (final SQLException e)
        {
            throw new IllegalStateException(e);
        }
    }

    private static Connection database(final String name) throws SQLException
    {
        return DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(name + ".db"));
    }

    private CompletableFuture<Void> export(final EventSource source, final int partitions)
    {
        exporter = new KafkaExporter(new KafkaExporter.Context().source(source).bootstrap(broker.bootstrap())
            .prefix(prefix).partitions(partitions));
        opened.add(exporter);
        return exporter.start();
    }

    private void awaitExported(final long eventSeq)
    {
        await().failFast(() -> !exporter.isLive()).until(() -> exporter.eventSeq() == eventSeq);
    }

    private static void assertStops(final CompletableFuture<Void> export, final String expected)
    {
        final String message = assertThrows(ExecutionException.class, export::get).getCause().getMessage();
        assertTrue(message.contains(expected), message);
    }

    private void delete(final String suffix) throws Exception
    {
        admin.deleteTopics(List.of(prefix + suffix)).all().get();
        await().until(() -> !admin.listTopics().names().get().contains(prefix + suffix));
    }

    /** Of each record its partition, its key and some fields. */
    private List<String> read(final int partitions, final String... fields)
    {
        exporter.close();
        final List<String> lines = new ArrayList<>();
        try (TopicReader reader = new TopicReader(broker.bootstrap(), prefix, partitions))
        {
            reader.readToEnd(record -> lines.add(record.partition() + " " + record.key() + " " + String.join(" ",
                Stream.of(fields).map(field -> TopicReader.json(record).path(field).asString()).toList())));
        }
        return lines;
    }

    private EventNode node(final String name, final long startPosition)
    {
        final EventNode node = new EventNode(members.nodes().get(0), directory.resolve(name), startPosition).start();
        opened.add(node);
        return node;
    }

    private static List<byte[]> snapshot(final long eventSeq, final long position)
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final List<UnsafeBuffer> records = Stream.generate(() -> new UnsafeBuffer(new byte[128])).limit(3).toList();
        new SnapshotEventPositionEncoder().wrapAndApplyHeader(records.get(0), 0, header)
            .eventSeq(eventSeq).eventPosition(position);
        new SnapshotAssetEncoder().wrapAndApplyHeader(records.get(1), 0, header)
            .assetId(1).decimals((short)2).symbol("USD");
        new SnapshotEndEncoder().wrapAndApplyHeader(records.get(2), 0, header).records(1);
        return records.stream().map(UnsafeBuffer::byteArray).toList();
    }

    /** The option for a file as Notepad saves it. */
    private String secure(final String login) throws IOException
    {
        return "--client-properties=" + Files.writeString(directory.resolve(prefix + ".properties"), String.join("\r\n",
            "security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.jaas.config=" + LOGIN + login,
            "ssl.truststore.location=" + directory.resolve("broker.p12"), "ssl.truststore.password=" + SECRET));
    }

    private Ended command(final String... options)
    {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final int status = Gavel.execute(Caller.PROGRAM, out, out, Stream.concat(Stream.of("kafka-export",
            "--members=" + members, "--bootstrap=" + broker.secureBootstrap(), "--prefix=" + prefix, "--partitions=1",
            "--consumer=none"), Stream.of(options)).toArray(String[]::new));
        return new Ended(status, said.toString());
    }

    private static void assertEnds(final int status, final String expected, final Ended ended)
    {
        assertTrue(status == ended.status && ended.said.contains(expected), ended::toString);
        assertFalse(ended.said.contains("hunter2"), ended::toString);
    }
}
