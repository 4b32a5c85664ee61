package io.gavel.chaos.kafka;

import io.gavel.events.MemoryEvents;
import io.gavel.reporter.kafka.KafkaExporter;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The export's topics on two real brokers with unsafe defaults, and with the policies of hosted clusters. */
@Tag("slow")
@Tag("long")
@Timeout(180)
class KafkaReplicationTest
{
    private static final String IN_SYNC = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String EXPORTS = "exports";

    @TempDir
    private static Path directory;
    private static KafkaBroker first;
    private static KafkaBroker second;
    private static Admin admin;

    /** Runs in the broker. A topic's prefix chooses its rules. */
    public static final class Policy implements CreateTopicPolicy, AlterConfigPolicy
    {
        @Override
        public void validate(final CreateTopicPolicy.RequestMetadata topic)
        {
            final Map<String, String> configs = topic.configs();
            if (topic.topic().startsWith("cloud") && (configs.containsKey("segment.bytes") ||
                !configs.containsKey(IN_SYNC)) || topic.topic().startsWith("full"))
            {
                throw new PolicyViolationException("against the rules");
            }
            if (topic.topic().matches("(serverless|fixed).*") && !Set.of("cleanup.policy").equals(configs.keySet()))
            {
                throw new InvalidConfigurationException("not configurable");
            }
        }

        @Override
        public void validate(final AlterConfigPolicy.RequestMetadata change)
        {
            if (change.resource().name().startsWith("fixed") && change.configs().containsKey(IN_SYNC))
            {
                throw new PolicyViolationException("not editable");
            }
        }

        @Override
        public void configure(final Map<String, ?> configs)
        {
        }

        @Override
        public void close()
        {
        }
    }

    @BeforeAll
    static void startBrokers() throws Exception
    {
        final String[] lines = {UNCLEAN + "=true", "transaction.state.log.replication.factor=2",
            "transaction.state.log.min.isr=2", "create.topic.policy.class.name=" + Policy.class.getName(),
            "alter.config.policy.class.name=" + Policy.class.getName()};
        first = KafkaBroker.with(directory.resolve("first"), lines);
        admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()));
        second = first.second(directory.resolve("second"), lines);
        await().until(() -> 2 == admin.describeCluster().nodes().get().size());
    }

    @AfterAll
    static void stopBrokers()
    {
        CloseHelper.closeAll(admin, second, first);
    }

    @Test
    void shouldMakeTopicsThatKeepEachCommitOnTwoBrokers() throws Exception
    {
        assertEquals(EXPORTS, export("new", 0));
        assertSafe("new");
        assertEquals("4194304", config("new.position").get("segment.bytes").value());
        assertEquals("-1", config("new.public").get("retention.ms").value());
        assertEquals("-1", config("new.private").get("retention.ms").value());
    }

    @Test
    void shouldLeaveOutOnlyWhatAPolicyRefuses() throws Exception
    {
        for (final String prefix : List.of("cloud", "serverless"))
        {
            assertEquals(EXPORTS, export(prefix, 0));
            assertSafe(prefix);
        }
        assertEquals("Kafka refuses to make topic full.public: against the rules", export("full", 0));
        assertEquals("topic fixed.public could lose events with one broker: expected min.insync.replicas=2, " +
            "actual 1, and Kafka refuses the change: not editable", export("fixed", 0));
    }

    @Test
    void shouldMendTheTopicsOfAnEarlierRelease() throws Exception
    {
        create("old.public", Map.of());
        create("old.private", Map.of());
        create("old.position", Map.of("cleanup.policy", "compact"));

        assertEquals(EXPORTS, export("old", 0));
        assertSafe("old");
    }

    @Test
    void shouldRefuseATopicThatWasGivenAWeakerSetting() throws Exception
    {
        create("weak.private", Map.of(IN_SYNC, "1"));
        create("unclean.public", Map.of(UNCLEAN, "true"));

        assertTrue(export("weak", 0).matches("topic weak.private .* expected min.insync.replicas=2, actual 1"));
        assertTrue(export("unclean", 0).endsWith("expected " + UNCLEAN + "=false, actual true"));
    }

    @Test
    void shouldRefuseReplicatedTopicsOverATransactionLogThatCanLoseACommit() throws Exception
    {
        assertEquals(EXPORTS, export("logged", 0));
        setTransactionLogInSync("1");
        try
        {
            assertTrue(export("logged", 0).contains("__transaction_state could lose a commit"));
            assertTrue(export("unmade", 2).contains("transaction.state.log.min.isr"));
            assertFalse(admin.listTopics().names().get().contains("unmade.public"));
            assertEquals(EXPORTS, export("single", 0));
        }
        finally
        {
            setTransactionLogInSync("2");
        }
    }

    private static void setTransactionLogInSync(final String count) throws Exception
    {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "__transaction_state"),
            List.of(new AlterConfigOp(new ConfigEntry(IN_SYNC, count), AlterConfigOp.OpType.SET)))).all().get();
        awaitOnBoth(() -> count.equals(config("__transaction_state").get(IN_SYNC).value()));
    }

    private static void create(final String topic, final Map<String, String> configs) throws Exception
    {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short)2).configs(configs))).all().get();
        awaitOnBoth(() -> admin.listTopics().names().get().contains(topic));
    }

    /** Either broker may answer, and each learns of a change by itself. */
    private static void awaitOnBoth(final Callable<Boolean> condition)
    {
        await().during(Duration.ofMillis(500)).until(condition);
    }

    /** Gives why an exporter has ended, unless it commits. */
    private static String export(final String prefix, final int replicas)
    {
        try (KafkaExporter exporter = new KafkaExporter(new KafkaExporter.Context().source(new MemoryEvents(List.of()))
            .bootstrap(first.bootstrap()).prefix(prefix).partitions(1).replicas(replicas)))
        {
            final CompletableFuture<String> end = exporter.start().handle((none, failure) -> "" + failure);
            await().until(() -> end.isDone() || 0 == exporter.eventSeq());
            return end.getNow(EXPORTS).replaceFirst("^\\S+ExportException: ", "");
        }
    }

    private static void assertSafe(final String prefix) throws Exception
    {
        for (final String topic : List.of(prefix + ".public", prefix + ".private", prefix + ".position"))
        {
            assertEquals(2, admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0)
                .replicas().size());
            assertEquals("2 false", config(topic).get(IN_SYNC).value() + " " + config(topic).get(UNCLEAN).value());
        }
    }

    private static Config config(final String topic) throws Exception
    {
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource);
    }
}
