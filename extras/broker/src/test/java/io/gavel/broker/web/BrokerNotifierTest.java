package io.gavel.broker.web;

import io.gavel.broker.Child;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.NotifierSettings;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static io.gavel.broker.web.ServedBroker.buy;
import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A broker on the sandbox, whose notifier delivers mail into the mailbox. */
@Tag("slow")
@Timeout(90)
class BrokerNotifierTest
{
    private static final String MAILBOX = "/v1/notifier/mailbox";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path directory;
    private ServedBroker broker;
    private String carol;

    @AfterEach
    void close()
    {
        CloseHelper.close(broker);
    }

    @Test
    void shouldTellEachNotificationOnceThroughRestarts() throws IOException
    {
        open(directory.resolve("notifier.db").toString(), settings -> {});
        broker.fill(carol, 2);
        final long withdrawn = rest("300");
        broker.call(carol, "DELETE", "/v1/orders/" + withdrawn, "").ok();
        broker.awaitStatus(carol, withdrawn, "CANCELED");
        final long overtaken = rest("301");

        // The venue acts while no broker runs, and then the notifier is off for a while.
        broker.server.close();
        broker.sandbox.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 0).join();
        final NotifierSettings notifier = broker.settings.notifier;
        restart(null);
        broker.awaitStatus(carol, overtaken, "CANCELED");
        assertEquals(404, broker.call(carol, "GET", "/v1/notifier", "").status());
        restart(notifier);
        deposit(broker.server, 1);

        awaitTold(List.of(
            "Bought 2 AAPL at 320.01 USD", "Your order to buy has ended with 1 AAPL unfilled: corporate action",
            "A split of 2:1 made your 2 AAPL 4", "Deposited 1 USD"));

        // The mailbox keeps one letter of each id, so only an empty one shows what comes again.
        try (Notifier other = Notifier.open(notifier))
        {
            other.outbox().store()
                .run(tables -> tables.update("DELETE FROM notifier_mailbox WHERE letter NOT LIKE '%Confirm%'"));
        }
        restart(notifier);
        deposit(broker.server, 2);
        awaitTold(List.of("Deposited 2 USD"));
    }

    @Test
    void shouldTellEachOnceWithTwoInstancesWhileOneEndsAndTheDatabaseCutsThemOff() throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final String books = postgres.newSchema();
            open(postgres.newSchema(), settings -> settings.database = books);
            try (BrokerServer second = BrokerServer.start(broker.settings))
            {
                for (int amount = 1; amount <= 60; amount++)
                {
                    deposit(amount < 30 && amount % 2 == 0 ? broker.server : second, amount);
                    if (amount == 30)
                    {
                        broker.server.close();
                    }
                    else if (amount % 20 == 0)
                    {
                        postgres.cutOff();
                    }
                }
                broker.server = second;

                awaitTold(IntStream.rangeClosed(1, 60).mapToObj(amount -> "Deposited " + amount + " USD").toList());
            }
        }
    }

    @Test
    void shouldStartAndTradeWhileTheNotifiersDatabaseIsAwayAndTellAfterwards() throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            open(postgres.newSchema(), settings -> {});
            postgres.kill();

            broker.fill(carol, 1);
            restart(broker.settings.notifier);
            broker.fill(carol, 2);
            assertEquals(503, broker.call(carol, "GET", MAILBOX, "").status());
            postgres.start();

            awaitTold(List.of("Bought 1 AAPL at 320.01 USD", "Bought 2 AAPL at 320.01 USD"));
        }
    }

    @Test
    void shouldTellNothingThatIsOlderThanTheNotifierAndGoOnWhereTheBooksHaveLostRows() throws IOException
    {
        open(directory.resolve("old.db").toString(), settings -> {});
        deposit(broker.server, 1);
        // Carol has chosen before the broker first sees this notifier.
        final NotifierSettings notifier = mailbox(directory.resolve("new.db").toString());
        awaitTold(List.of("Deposited 1 USD"));
        broker.server.close();
        Files.copy(directory.resolve("old.db"), directory.resolve("new.db"));
        try (Notifier copy = Notifier.open(notifier))
        {
            copy.outbox().cursors("").keySet().forEach(copy.outbox()::end);
        }
        restart(notifier);
        deposit(broker.server, 2);
        awaitTold(List.of("Deposited 1 USD", "Deposited 2 USD"));

        broker.server.broker().database()
            .write(tables -> tables.update("DELETE FROM notifications WHERE notification_id > 1")).join();
        restart(notifier);
        try (Notifier reader = Notifier.open(notifier))
        {
            eventually(() -> reader.outbox().cursors("").containsValue(1L));
        }
        broker.sandbox.clock().advance(Duration.ofSeconds(1));
        deposit(broker.server, 3);
        awaitTold(List.of("Deposited 1 USD", "Deposited 2 USD", "Deposited 3 USD"));
    }

    @Test
    void shouldRefuseTheNotifierOfAnotherBroker() throws IOException
    {
        open(directory.resolve("notifier.db").toString(), settings -> {});
        broker.server.close();
        broker.settings.database = "jdbc:sqlite:" + directory.resolve("other.db");

        assertEquals("the notifier's database has the customers of another broker's database: name a new one",
            assertThrows(IllegalStateException.class, () -> BrokerServer.start(broker.settings)).getMessage());
    }

    @Test
    void shouldServeEachCustomerHisOwnSettingsUnderTheUsualLimits() throws IOException
    {
        open(directory.resolve("notifier.db").toString(), settings -> settings.requestsPerSecond = 50);
        final String dave = broker.customer("dave", "1");

        assertEquals("[\"FILL\",\"CANCEL\",\"FUNDS\",\"CORPORATE_ACTION\"]",
            broker.get(carol, "/v1/notifier").get("topics").toString());
        assertTrue(broker.get(dave, "/v1/notifier").get("email").isNull());
        assertEquals(0, broker.get(dave, MAILBOX).get("messages").size());
        assertTrue(broker.call(dave, "PUT", "/v1/notifier/choices", "{'ALERT':['EMAIL']}").refusal()
            .startsWith("400 topic 'ALERT' is not offered"));
        assertEquals(400, broker.call(dave, "GET", MAILBOX + "?person=customer:1", "").status());
        assertEquals(404, broker.call(dave, "DELETE", "/v1/notifier/push/none", "").status());
        for (final Route route : broker.server.routes())
        {
            if (NotifierApi.serves(route.path()) && !NotifierApi.isPublic(route.path()))
            {
                assertEquals(401, broker.call(ServedBroker.STAFF_SECRET, route.method().name(),
                    route.path().replace("{id}", "a"), "").status(), route.path());
            }
        }
        final HttpResponse<String> worker = anonymous("GET", broker.server.url() + "/v1/notifier/worker.js");
        assertTrue(worker.headers().firstValue("Content-Type").orElseThrow().startsWith("text/javascript"),
            worker::toString);
        assertTrue(worker.headers().firstValue("Content-Security-Policy").isPresent());
        assertTrue(anonymous("GET", broker.server.url() + "/manifest.json").body().contains("standalone"));

        // The clock stands, so nothing refills.
        assertTrue(IntStream.range(0, 500).anyMatch(i -> broker.call(dave, "GET", MAILBOX, "").status() == 429));
        assertTrue(IntStream.range(0, 500).anyMatch(
            i -> anonymous("POST", broker.server.url() + "/v1/notifier/confirm?token=x").statusCode() == 429));
    }

    static NotifierSettings mailbox(final String database)
    {
        return NotifierSettings.of(
            Map.of("database", database, "mailbox", "EMAIL", "digest.seconds", "0", "mail.rate", "1000",
            "push.contact", "mailto:test@example.com"));
    }

    /** Carol confirms her address, and chooses mail for everything. */
    private void open(final String database, final Consumer<ServerSettings> change) throws IOException
    {
        broker = new ServedBroker(directory, settings ->
        {
            settings.notifier = mailbox(database);
            settings.requestsPerSecond = 10_000;
            change.accept(settings);
        });
        carol = broker.customer("carol", "10000");
        // Her first deposit has passed before she chooses.
        try (Notifier reader = Notifier.open(broker.settings.notifier))
        {
            eventually(() -> reader.outbox().cursors("").containsValue(1L));
        }
        broker.call(carol, "PUT", "/v1/notifier/email", "{'address':'carol@example.com'}").ok();
        eventually(() -> !broker.get(carol, MAILBOX).get("messages").isEmpty());
        final String link = broker.get(carol, MAILBOX).at("/messages/0/text").asString().lines()
            .filter(line -> line.startsWith(broker.server.url())).findFirst().orElseThrow();
        assertEquals(200, anonymous("POST", link).statusCode());
        broker.call(carol, "PUT", "/v1/notifier/choices",
            "{'FILL':['EMAIL'],'CANCEL':['EMAIL'],'FUNDS':['EMAIL'],'CORPORATE_ACTION':['EMAIL']}").ok();
    }

    private void restart(final NotifierSettings notifier) throws IOException
    {
        broker.server.close();
        broker.settings.notifier = notifier;
        broker.server = BrokerServer.start(broker.settings);
    }

    private long rest(final String price)
    {
        final long orderId = broker.call(carol, "POST", "/v1/orders", buy(1, price)).ok().get("orderId").asLong();
        eventually(() -> broker.server.broker().children(1, orderId).stream()
            .anyMatch(child -> child.state() == Child.State.OPEN));
        return orderId;
    }

    // It is repeated with its key while the database is away.
    private static void deposit(final BrokerServer at, final int amount)
    {
        eventually(() -> at.broker().deposit(1, "wire " + amount, "USD", BigDecimal.valueOf(amount))
            .handle((entry, failure) -> failure == null).join());
    }

    /** The last one is told last, so whatever came twice is there by then. */
    private void awaitTold(final List<String> texts)
    {
        eventually(() -> told().contains(texts.get(texts.size() - 1)) && told().size() >= texts.size());
        assertEquals(texts.stream().sorted().toList(), told().stream().sorted().toList());
    }

    private List<String> told()
    {
        return broker.call(carol, "GET", MAILBOX, "").body().findValuesAsString("text").stream().skip(1)
            .map(text -> text.lines().findFirst().orElseThrow()).toList();
    }

    private static HttpResponse<String> anonymous(final String method, final String url)
    {
        return HTTP.sendAsync(
            HttpRequest.newBuilder(URI.create(url)).method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString()).join();
    }
}
