package io.gavel.trading.fix;

import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TradedVenue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.field.Text;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import static io.gavel.trading.DialectClient.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member's FIX engine loops on an order for which he has no money. */
@Tag("slow")
@Timeout(300)
class FloodAtTheGatewayTest
{
    private static final int BATCH = 500;

    private int sent;

    @Test
    void shouldThrottleTheMemberInEveryApiAndNobodyElse(@TempDir final Path directory) throws Exception
    {
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        try (TradedVenue venue = new TradedVenue();
            FixAcceptor acceptor = FixAcceptor.launch(settings, venue.gateway().service(), null);
            Broker broker = new Broker(FixVersion.FIX44, "LOOP"))
        {
            final TradedVenue.Trader trader = venue.trader();
            final SessionDefinition session = new SessionDefinition().withVenueTags();
            session.compId = "LOOP";
            session.participantId = trader.participantId();
            new SessionRegistry(directory).put(session);
            broker.logOn(acceptor.port(), "553=" + trader.keyId() + "|554=" + trader.secret());
            final DialectClient member = new DialectClient(venue.url(), trader);
            final DialectClient other = new DialectClient(venue.url(), venue.trader());
            final String orderId = ok(member.v1("POST", "/v1/order", order("first", 1))).get("orderId").asString();
            Awaitility.await().pollInterval(Duration.ofMillis(1)).atMost(Duration.ofMinutes(3))
                .until(() -> flood(broker).startsWith("throttled. Too many of your requests were refused"));

            final long before = venue.cluster().statusLong(0, "commands");
            final long startNs = System.nanoTime();
            for (int i = 0; i < 10; i++)
            {
                flood(broker);
            }
            // Beside a hundred orders a second, the log has counts, and the gateway's questions for its newest event.
            final long logged = venue.cluster().statusLong(0, "commands") - before;
            final long seconds = 2 + Duration.ofNanos(System.nanoTime() - startNs).toSeconds();
            assertTrue(logged < 300 * seconds, logged + " messages in " + seconds + " s");

            final AtomicBoolean isOver = new AtomicBoolean();
            // Not in the common pool, whose one thread on a small machine the HTTP client needs.
            final CompletableFuture<Void> loop =
                CompletableFuture.runAsync(() -> floodUntil(isOver, broker), Thread.ofPlatform().daemon()::start);
            final Answer refusal = Awaitility.await().until(
                () -> member.v1("POST", "/v1/order", order("large" + System.nanoTime(), 900_000_000)),
                answer -> 429 == answer.status());
            assertTrue(refusal.body().toString().contains("THROTTLED"), refusal::toString);
            for (int i = 0; i < 5; i++)
            {
                // His own flood may have taken all of his places for questions, and then he is told to ask again.
                final Answer repeat = Awaitility.await().until(
                    () -> member.v1("POST", "/v1/order", order("first", 1)), answer -> 503 != answer.status());
                assertEquals(orderId, ok(repeat).get("orderId").asString());
                ok(other.v1("POST", "/v1/order", order("other" + i, 1)));
            }
            assertEquals("CANCELED", member.v1("DELETE", "/v1/order/" + orderId, "").text("ordStatus"));
            isOver.set(true);
            loop.join();
        }
    }

    /** Gives the text of the last rejection. */
    private String flood(final Broker broker) throws Exception
    {
        for (int i = 0; i < BATCH; i++)
        {
            broker.send("35=D|11=x" + sent++ + "|38=900000000|44=99");
        }
        String text = "";
        for (int i = 0; i < BATCH; i++)
        {
            text = broker.expect("150=8|103=3").getString(Text.FIELD);
        }

        return text;
    }

    private void floodUntil(final AtomicBoolean isOver, final Broker broker)
    {
        try
        {
            while (!isOver.get())
            {
                flood(broker);
            }
        }
        catch (final Exception e)
        {
            throw new IllegalStateException(e);
        }
    }

    private static String order(final String clOrdId, final long quantity)
    {
        return "{\"clOrdId\":\"" + clOrdId + "\",\"symbol\":\"AAPL\",\"side\":\"BUY\",\"ordType\":\"LIMIT\"," +
            "\"orderQty\":\"" + quantity + "\",\"price\":\"99\"}";
    }
}
