package io.gavel.trading.fix;

import io.gavel.trading.ClientGateway;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Broken and hostile sessions against a whole gateway, while a good session trades beside them. Each has to end as the
 * FIX session standard says. {@code -Dgavel.fuzz.seed} and {@code -Dgavel.fuzz.rounds} try others.
 */
@Tag("slow")
@Timeout(300)
class FuzzedSessionsTest
{
    private static final long SEED = Long.getLong("gavel.fuzz.seed", 20200130L);
    private static final List<String> VERSIONS = List.of("FIX.4.2", "FIX.4.4", "FIXT.1.1");
    private static final List<String> ODD_VALUES = List.of("", "0", "-1", "1e999999999", ".", "0.000000000000000000001",
        "9".repeat(40), "x".repeat(2_000), "\u00ff\0", " ", "Z", "7", "2147483648", "99991231-23:59:60", "' OR 1=1");
    private static final int[] ORDER_TAGS = {1, 11, 18, 38, 40, 44, 54, 55, 59, 60, 99, 110, 111, 126, 152, 432};
    private static final String RESENT = "43=Y|122=<TIME-1>|";
    private static final int FLOOD_BYTES = 64 << 20;
    private static final AtomicInteger SESSIONS = new AtomicInteger();

    private static TradedVenue venue;
    private static ClientGateway gateway;
    private static SessionRegistry sessions;

    private final Random random = new Random(SEED);

    @FunctionalInterface
    private interface Attack
    {
        void run(Broker broker) throws IOException;
    }

    @BeforeAll
    static void start()
    {
        venue = new TradedVenue(new SandboxCore());
        gateway = venue.launch(settings ->
        {
            settings.fix = new FixAcceptor.Settings();
            settings.fix.directory = venue.directory().resolve("fix");
            sessions = new SessionRegistry(settings.fix.directory);
        });
    }

    @AfterAll
    static void end()
    {
        CloseHelper.closeAll(gateway, venue);
    }

    int rounds()
    {
        return Integer.getInteger("gavel.fuzz.rounds", 1);
    }

    @Test
    void shouldIgnoreATruncatedMessageAndAskForItAgain() throws Exception
    {
        fuzz(rounds(), broker -> broker.garble(order -> order.substring(0, 1 + random.nextInt(order.length() - 1))));
    }

    @Test
    void shouldIgnoreAMessageWithAWrongCheckSumAndAskForItAgain() throws Exception
    {
        fuzz(rounds(), broker -> broker.garble(order ->
        {
            final char[] bytes = order.toCharArray();
            bytes[random.nextInt(order.indexOf("|11="), bytes.length)] ^= (char)(1 << random.nextInt(2));
            return new String(bytes);
        }));
    }

    @Test
    void shouldTakeReorderedMessagesInTheOrderOfTheirNumbers() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            final List<Integer> numbers = new ArrayList<>(IntStream.range(3, 11).boxed().toList());
            Collections.shuffle(numbers, random);
            broker.logOn();
            // On shards, an order that waits for cash may be overtaken. This one fetches the cash for all the others.
            broker.send("D", 2, order(2));
            broker.expectAccepted(2);
            broker.send("D", 11, order(11));
            broker.expect("35=2|7=3|16=0");
            for (final int number : numbers)
            {
                final String message = broker.frame("D", number, order(number));
                final int cut = random.nextInt(message.length());
                broker.wire.write(message.substring(0, cut));
                broker.wire.write(message.substring(cut));
            }
            for (int number = 3; number <= 11; number++)
            {
                broker.expectAccepted(number);
            }
            broker.logOut(12);
        });
    }

    @Test
    void shouldRejectAWrongCompIdAndLogOut() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            broker.logOn();
            // The CompID that it borrows is that of the good session.
            broker.wire.write(RawConnection.frame(broker.header("D", 2)
                .replaceFirst(random.nextBoolean() ? "(49=)\\w+" : "(56=)\\w+", "$1" + broker.neighbour) + order(2)));
            broker.expect("35=3|45=2|373=9");
            broker.expect("35=5");
            broker.send("5", 3, "");
            broker.expectEnd();
        });
    }

    @Test
    void shouldAskForAMillionMissingMessagesAndGoOnAfterAGapFill() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            final int ahead = 1_000_002 + random.nextInt(1_000_000);
            broker.logOn();
            broker.send("D", ahead, order(ahead));
            broker.expect("35=2|7=2|16=0");
            broker.send("4", 2, RESENT + "123=Y|36=" + ahead + "|");
            broker.expectAccepted(ahead);
            broker.send("0", 2 + random.nextInt(1_000_000), "");
            assertTrue(broker.expect("35=5").get(58).contains("too low"));
            broker.expectEnd();
        });
    }

    @Test
    void shouldHangUpOnAHugeMessage() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            if (random.nextBoolean())
            {
                broker.logOn();
            }
            broker.wire.write("8=" + broker.version + "|9=" + random.nextInt(FLOOD_BYTES, 2_000_000_000) + "|35=D|58=");
            broker.flood(i -> "x".repeat(8_192));
        });
    }

    @Test
    void shouldHangUpOnNoise() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            final byte[] noise = new byte[8_192];
            random.nextBytes(noise);
            broker.flood(i -> new String(noise, ISO_8859_1));
        });
    }

    @Test
    void shouldHangUpOnWhoSendsOnAndOnBehindAGap() throws Exception
    {
        fuzz(1, broker ->
        {
            broker.logOn();
            broker.flood(i -> broker.frame("1", 1_000_000 + i, "112=" + "x".repeat(2_000) + "|"));
        });
    }

    @Test
    void shouldNotLetAFalseLogonTouchASession() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            for (final String victim : List.of(broker.neighbour, broker.compId))
            {
                try (RawConnection intruder = new RawConnection(gateway.fixPort()))
                {
                    intruder.write(RawConnection.frame(broker.header("A", 1).replace(broker.compId, victim) +
                        broker.logon("wrong") + (random.nextBoolean() ? "141=Y|" : "")));
                    for (Map<Integer, String> answer = intruder.read(); !answer.isEmpty(); answer = intruder.read())
                    {
                        assertEquals("5", answer.get(35));
                    }
                }
            }
            broker.logOn();
            broker.logOut(2);
        });
    }

    @Test
    void shouldAnswerEachOrderWithAnOddValueOnce() throws Exception
    {
        fuzz(rounds(), broker ->
        {
            broker.logOn();
            for (int number = 2; number < 40; number++)
            {
                final Map<Integer, String> fields = RawConnection.fields(order(number));
                fields.put(ORDER_TAGS[random.nextInt(ORDER_TAGS.length)],
                    ODD_VALUES.get(random.nextInt(ODD_VALUES.size())));
                broker.send("D", number,
                    fields.entrySet().stream().map(field -> field + "|").collect(Collectors.joining()));
                final Map<Integer, String> answer = broker.next();
                assertTrue(fields.get(11).equals(answer.get(11)) || Integer.toString(number).equals(answer.get(45)),
                    () -> fields + " was answered by " + answer);
            }
            broker.logOut(40);
        });
    }

    /** Attacks with a new session each round, of the versions in turn. */
    private void fuzz(final int rounds, final Attack attack) throws Exception
    {
        final AtomicBoolean isOver = new AtomicBoolean();
        try (Broker good = new Broker("FIX.4.4", null))
        {
            good.logOn();
            final FutureTask<Void> trading = new FutureTask<>(() -> good.tradeUntil(isOver));
            new Thread(trading, "good-session").start();
            for (int round = 0; round < rounds; round++)
            {
                try (Broker broker = new Broker(VERSIONS.get(round % VERSIONS.size()), good.compId))
                {
                    assertAll("seed " + SEED + ", round " + round, () -> attack.run(broker));
                }
            }
            isOver.set(true);
            trading.get();
        }
    }

    private static String order(final int number)
    {
        return "11=order-" + number + "|21=1|38=1|40=2|44=1.00|54=1|55=AAPL|60=<TIME>|";
    }

    /** A new participant with a new session, connected. */
    private static final class Broker implements AutoCloseable
    {
        private final String compId = "BROKER" + SESSIONS.incrementAndGet();
        private final TradedVenue.Trader trader = venue.trader();
        private final String version;
        private final String neighbour;
        private final RawConnection wire;
        private int received;

        Broker(final String version, final String neighbour) throws IOException
        {
            this.version = version;
            this.neighbour = neighbour;
            final SessionDefinition session = new SessionDefinition().withVenueTags();
            session.compId = compId;
            session.participantId = trader.participantId();
            sessions.put(session);
            await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1))
                .until(() -> gateway.service().keys().find(trader.keyId()) != null);
            wire = new RawConnection(gateway.fixPort());
        }

        String header(final String type, final int number)
        {
            return "8=" + version + "|35=" + type + "|34=" + number + "|49=" + compId + "|52=<TIME>|56=GAVEL|";
        }

        String frame(final String type, final int number, final String body)
        {
            return RawConnection.frame(header(type, number) + body);
        }

        void send(final String type, final int number, final String body) throws IOException
        {
            wire.write(frame(type, number, body));
        }

        String logon(final String password)
        {
            return "98=0|108=30|553=" + trader.keyId() + "|554=" + password + "|" +
                (version.startsWith("FIXT") ? "1137=9|" : "");
        }

        void logOn() throws IOException
        {
            send("A", 1, logon(trader.secret()));
            expect("35=A");
        }

        void logOut(final int number) throws IOException
        {
            send("5", number, "");
            assertNull(expect("35=5").get(58));
            expectEnd();
        }

        /** One order after the other, and a last one when all is over. */
        Void tradeUntil(final AtomicBoolean isOver) throws IOException
        {
            int number = 2;
            for (boolean isLast = false; !isLast; number++)
            {
                isLast = isOver.get();
                send("D", number, order(number) + "59=3|");
                expectAccepted(number);
                expect("35=8|151=0|11=order-" + number);
            }
            logOut(number);
            return null;
        }

        /** Sends a damaged order, and enough behind it to make up for any length that it claims. */
        void garble(final UnaryOperator<String> damage) throws IOException
        {
            logOn();
            wire.write(damage.apply(frame("D", 2, order(2))));
            for (int number = 3; number < 10; number++)
            {
                send("0", number, "");
            }
            expect("35=2|7=2|16=0");
            send("D", 2, RESENT + order(2));
            send("4", 3, RESENT + "123=Y|36=10|");
            expectAccepted(2);
            logOut(10);
        }

        /** Sends until the gateway hangs up. */
        void flood(final IntFunction<String> pieces) throws IOException
        {
            final int piecesMax = FLOOD_BYTES / pieces.apply(0).length();
            for (int i = 0; wire.write(pieces.apply(i)); i++)
            {
                assertTrue(i < piecesMax, "the gateway has taken " + FLOOD_BYTES + " bytes");
            }
        }

        /** The next message. No number may be left out. */
        Map<Integer, String> next() throws IOException
        {
            final Map<Integer, String> message = wire.read();
            if (!message.isEmpty())
            {
                assertEquals(Integer.toString(++received), message.get(34), message::toString);
            }
            return message;
        }

        Map<Integer, String> expect(final String fields) throws IOException
        {
            final Map<Integer, String> actual = next();
            assertTrue(actual.entrySet().containsAll(RawConnection.fields(fields).entrySet()),
                () -> compId + " expected " + fields + ", actual " + actual);
            return actual;
        }

        void expectAccepted(final int number) throws IOException
        {
            expect("35=8|150=0|11=order-" + number);
        }

        void expectEnd() throws IOException
        {
            assertEquals(Map.of(), next());
        }

        @Override
        public void close() throws IOException
        {
            wire.close();
        }
    }
}
