package io.gavel.notifier;

import io.gavel.gateway.projection.PostgresServer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import static io.gavel.notifier.NotifierRig.await;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
@Tag("slow")
class QueuesTest
{
    private static PostgresServer server;

    @TempDir
    private Path directory;

    @AfterAll
    static void stopServer()
    {
        CloseHelper.close(server);
    }

    private String database(final String kind) throws Exception
    {
        server = null == server && "postgres".equals(kind) ? new PostgresServer() : server;
        return "postgres".equals(kind) ? server.newSchema() : directory.resolve("notifier.db").toString();
    }

    private static String[] numbered(final int count)
    {
        return IntStream.range(0, count).mapToObj(i -> "Fill " + i).toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgres"})
    void shouldTellEachCauseUnderOneIdThroughRestartsOfTwoProcesses(final String kind) throws Exception
    {
        final String database = database(kind);
        final Random random = new Random(1);
        final Set<String> taken = ConcurrentHashMap.newKeySet();
        try (NotifierRig first = new NotifierRig(database, "retry.ms", "0"); NotifierRig second =
            new NotifierRig(database, "retry.ms", "0"))
        {
            final List<NotifierRig> both = List.of(first, second);
            final Random answers = new Random(2);
            both.forEach(rig -> rig.receiver = post -> 0 == answers.nextInt(4) ? completedFuture(503) :
                completedFuture(200).whenComplete((status, none) -> taken.add(post.text())));
            first.hook("ann");
            first.notifier.outbox().begin("source", 0);
            for (int at = 0; at < 100; at++)
            {
                int stored = 0;
                for (final NotifierRig rig : both)
                {
                    stored += rig.notifier.outbox().post(
                        "source", at, at + 1, List.of(NotifierRig.notice("ann", Topic.FILL, "Fill " + at))) ? 1 : 0;
                }
                assertEquals(1, stored);
                if (0 == random.nextInt(20))
                {
                    final NotifierRig restarted = both.get(random.nextInt(2));
                    restarted.close();
                    restarted.start();
                }
            }
            first.awaitEmpty(Channel.WEBHOOK);

            assertEquals(100, taken.size());
            assertEquals(100, both.stream().flatMap(rig -> rig.posts.stream())
                .map(post -> post.headers().get("webhook-id") + post.text()).distinct().count());
            assertEquals(Map.of("source", 100L), second.notifier.outbox().cursors("sou"));
            assertEquals(Map.of("source", 100L), second.notifier.outbox().cursorsOfAny(List.of("sou", "Sou", "x")));
            assertEquals(Map.of(), second.notifier.outbox().cursors("sou", "source", 1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgres"})
    void shouldNotWaitForTimesThatAClockStoredWhileItWasAhead(final String kind) throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database(kind), "retry.ms", "60000"))
        {
            final Store store = rig.notifier.outbox().store();
            rig.hook("ann");
            rig.advance(Duration.ofHours(8));
            rig.receiver = post -> completedFuture(503);
            rig.tell("ann", Topic.FILL, "Fill");
            await(() -> store.run(sql -> sql.exists("SELECT 1 FROM notifier_messages WHERE error <> ''")));
            store.run(sql -> sql.update("UPDATE notifier_senders SET sender = 'killed'"));

            rig.receiver = post -> completedFuture(200);
            rig.advance(Duration.ofHours(-8));

            rig.awaitEmpty(Channel.WEBHOOK);
            assertEquals(2, rig.posts.size());
        }
    }

    @Test
    void shouldSendAgainAMessageWhoseAttemptTheDatabaseHasLostTheEndOf() throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database("file"), "retry.ms", "3600000"))
        {
            final Store store = rig.notifier.outbox().store();
            rig.hook("ann");
            rig.receiver = post -> completedFuture(post.text().contains("Lost") ? 503 : 200);
            rig.tell("ann", Topic.FILL, "Lost");
            await(() -> 1 == store.run(sql -> sql.update("UPDATE notifier_messages SET due_ms = 0, state = " +
                Message.SENDING + " WHERE attempts = 1 AND state = " + Message.WAITING)));

            // Other messages keep the lease from ending.
            for (int i = 0; i < 8; i++)
            {
                final String text = "Other " + i;
                rig.advance(Duration.ofSeconds(1));
                rig.tell("ann", Topic.FILL, text);
                await(() -> rig.posts.stream().anyMatch(post -> post.text().contains(text)));
            }

            assertEquals(2, rig.posts.stream().filter(post -> post.text().contains("Lost")).count());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgres"})
    void shouldMakeOneDigestOfAFloodAndLeaveANewKeyOutOfIt(final String kind) throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database(kind), "mailbox", "EMAIL", "digest.seconds", "3600"))
        {
            rig.confirmAddress("ann");
            rig.call("ann", "PUT", "/choices", "{'FILL':['EMAIL'],'API_KEY':['EMAIL']}");
            rig.tell("ann", Topic.FILL, numbered(500));
            await(() -> 3 == rig.subjects("ann").size());
            rig.tell("ann", Topic.FILL, numbered(20_000));
            rig.tell("ann", Topic.FUNDS, "Not chosen");
            rig.tell("ann", Topic.API_KEY, "A new key");
            await(() -> 4 == rig.subjects("ann").size() && 0 == rig.count(Channel.EMAIL).overdueSeconds() &&
                1 == rig.count(Channel.EMAIL).waiting());
            rig.advance(Duration.ofHours(1));
            rig.awaitEmpty(Channel.EMAIL);

            assertEquals(List.of("Gavel: Fill 0", "Gavel: Fill 1", "Gavel: Fill 2", "Gavel: A new key",
                "Gavel: 20,497 more notices"), rig.subjects("ann"));
            final String digest = rig.mailbox("ann").get(5).get("text").asString();
            assertTrue(digest.startsWith("Fill 3\nFill 4\n") && digest.contains("Fill 102\nand 20,397 more"), digest);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgres"})
    void shouldGiveUpAfterSixteenAttemptsAndSendADeadLetterAgain(final String kind) throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database(kind), "retry.ms", "0"))
        {
            rig.receiver = post -> completedFuture(500);
            rig.hook("ann");
            rig.tell("ann", Topic.FILL, "One");
            await(() -> 1 == rig.count(Channel.WEBHOOK).dead());
            final DeadLetters.Letter letter = rig.notifier.deadLetters().list(9).get(0);
            assertEquals(new DeadLetters.Letter(
                letter.id(), letter.time(), "ann", Channel.WEBHOOK, "One", 16, "answered 500"), letter);

            rig.receiver = post -> completedFuture(204);
            assertTrue(rig.notifier.deadLetters().sendAgain(letter.id()));
            rig.awaitEmpty(Channel.WEBHOOK);

            assertEquals(Collections.nCopies(17, letter.id()),
                rig.posts.stream().map(post -> post.headers().get("webhook-id")).toList());
            assertFalse(rig.notifier.deadLetters().sendAgain(letter.id()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgres"})
    void shouldBoundThePersonWhoseServerIsSilentAndServeTheOthers(final String kind) throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database(kind)))
        {
            rig.receiver = post -> post.url().endsWith("bob") ? new CompletableFuture<>() : completedFuture(200);
            rig.hook("ann");
            rig.hook("bob");
            rig.tell("bob", Topic.FILL, numbered(Queues.OF_PERSON_MAX + 5));
            rig.tell("ann", Topic.FILL, "One");
            await(() -> rig.posts.stream().anyMatch(post -> post.url().endsWith("ann")));

            assertEquals(1 + Lane.OF_PERSON_MAX, rig.posts.size());
            assertEquals(5, rig.count(Channel.WEBHOOK).dead());
            assertEquals("the queue was full", rig.notifier.deadLetters().list(1).get(0).error());
        }
    }

    @Test
    void shouldNotLetOnePersonsLongQueueGoFirstWhereHisServerIsQuick() throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database("file")))
        {
            rig.hook("ann");
            rig.hook("bob");
            rig.notifier.outbox()
                .post("both", rig.notifier.outbox().begin("both", 0), 1, IntStream.rangeClosed(0, 3_000)
                .mapToObj(i -> NotifierRig.notice(i < 3_000 ? "bob" : "ann", Topic.FILL, "One")).toList());
            await(() -> rig.posts.size() > Lane.OF_PERSON_MAX);

            assertEquals("https://example.com/ann", rig.posts.get(Lane.OF_PERSON_MAX).url());
        }
    }

    @Test
    void shouldRefuseWhileTheDatabaseIsAwayAndGoOnAfterwards() throws Exception
    {
        try (NotifierRig rig = new NotifierRig(database("postgres")))
        {
            final CompletableFuture<Integer> answer = new CompletableFuture<>();
            rig.receiver = post -> answer;
            rig.hook("ann");
            rig.tell("ann", Topic.FILL, "One");
            await(() -> 1 == rig.posts.size());
            server.kill();
            answer.complete(200);
            assertEquals("NOTIFIER_UNAVAILABLE", rig.refusal("ann", "GET", "", "").code());
            await(() -> rig.notifier.warning().equals("the notifier's database does not answer"));

            server.start();
            rig.tell("ann", Topic.FILL, "Two");
            rig.awaitEmpty(Channel.WEBHOOK);
            assertEquals(2, rig.posts.size());
        }
    }
}
