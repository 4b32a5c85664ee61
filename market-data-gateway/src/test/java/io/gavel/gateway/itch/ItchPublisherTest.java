package io.gavel.gateway.itch;

import io.gavel.events.LostEvents;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.itch.ItchCounters.Outcome;
import io.gavel.itch.MoldUdp64;
import io.gavel.itch.SoupBinTcp;
import io.gavel.mutation.MutationCheck;
import io.gavel.mutation.RawCaller;
import io.gavel.schema.Side;
import io.gavel.settings.GatewayConfigurationException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ItchPublisherTest
{
    private static final String LOOPBACK = "127.0.0.1";
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final ItchCounters counters = new ItchCounters();
    private final EventEncoder events = new EventEncoder();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private DatagramChannel receiver;
    private ItchPublisher publisher;
    private volatile long nowNs;
    private long orderId;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldSendNothingOldAndTellTheNextSequenceOnceItIsLive() throws IOException
    {
        start("request.port=0");
        addOrders(10);
        assertEquals(List.of(), after(SECOND_NS));

        publisher.onStateChange(FeedState.LIVE, 0);
        assertEquals(List.of("15+0"), after(SECOND_NS));
        assertEquals(List.of("4+3"), request(4, 3));

        publisher.onStateChange(FeedState.DISCONNECTED, -1);
        assertEquals(List.of(), after(SECOND_NS));
    }

    @Test
    void shouldCatchUpInSilenceAfterALongOutageOnly() throws IOException
    {
        startLive("snapshot.port=0");
        publisher.onStateChange(FeedState.CATCHING_UP, -1);
        addOrders(1);
        assertEquals(List.of("5+1"), after(SECOND_NS));

        after(10 * SECOND_NS);
        addOrders(1);
        assertEquals(List.of(), after(0));
        assertEquals("JS", answer(login("", "")));

        publisher.onStateChange(FeedState.LIVE, 0);
        assertEquals(List.of("7+0"), after(0));
    }

    @Test
    void shouldEndASessionWhoseEventsAreLost() throws IOException
    {
        startLive("");
        addOrders(1);
        assertEquals(List.of("5+1"), after(0));

        publisher.onLost(new LostEvents(1, 4, 1, Checkpoint.BEGINNING));
        TranslatedEvents.play(new EventEncoder().instrument(1, "AAPL", 1), publisher::onEvent);

        assertEquals(List.of("6+65535", "6+65535", "6+65535"), after(SECOND_NS));
    }

    @Test
    void shouldEndASessionWhoseEventsAreLostInALongOutage() throws IOException
    {
        startLive("snapshot.port=0");
        publisher.onStateChange(FeedState.DISCONNECTED, -1);
        after(60 * SECOND_NS);

        publisher.onLost(new LostEvents(1, 4, 1, Checkpoint.BEGINNING));

        assertEquals(List.of("5+65535", "5+65535", "5+65535"), after(0));
    }

    @Test
    void shouldSendNoHeartbeatsWhileTheVenueHasNoLeader() throws IOException
    {
        startLive("");
        publisher.leaderless(() -> true);
        assertEquals(List.of(), after(SECOND_NS));

        publisher.leaderless(() -> false);
        assertEquals(List.of("5+0"), after(0));
    }

    @Test
    void shouldKeepToItsRateAndHoldEventsBack() throws IOException
    {
        startLive("rate=1000");
        addOrders(10_000);
        assertTrue(publisher.isBackPressured());

        assertEquals(32, after(0).size());
        assertEquals(0, after(0).size());
        assertEquals(10, after(SECOND_NS / 100).size());
        while (publisher.hasUnsent())
        {
            after(SECOND_NS);
        }
        assertEquals(10_000, counters.messages.get());
    }

    @Test
    void shouldPaceAnOpeningThatIsLargerThanTheStore() throws IOException
    {
        final int orders = Integer.getInteger("itch.orders", 50_000);
        start("request.port=0 store.size=1m rate=1000");
        addOrders(orders);
        publisher.onStateChange(FeedState.LIVE, 0);

        TranslatedEvents.play(events.at(EventEncoder.FIRST_TIME_NS + 86_400 * SECOND_NS).deposit(1, 1),
            publisher::onEvent);

        final String end = orders + 5 + "+65535";
        assertEquals(List.of(end, end, end, "1+37"), after(0).subList(0, 4));
        while (publisher.hasUnsent())
        {
            assertTrue(after(SECOND_NS).size() <= 32);
        }
        assertEquals(4 + orders, counters.messages.get());
    }

    @Test
    void shouldGoOnWhenAReceiverIsGone() throws IOException
    {
        startLive("");
        receiver.close();
        for (int i = 0; i < 3; i++)
        {
            addOrders(1);
            assertEquals(1, publisher.doWork());
        }
        assertEquals(0, counters.sendFailures.get());
    }

    @Test
    void shouldAnswerWithOnePacketOfWhatIsStillStored() throws IOException
    {
        start("request.port=0 store.size=1m");
        addOrders(40_000);

        assertEquals(List.of("39000+36"), request(39_000, 60_000));
        assertEquals(List.of("40004+1"), request(40_004, 9));
        for (final long sequence : new long[]{ 1, 40_005, 0, -1, Long.MAX_VALUE })
        {
            assertEquals(List.of(), request(sequence, 1));
        }
        assertEquals(List.of(), request(39_000, 0));
        assertEquals(5, counters.requests.get(Outcome.UNAVAILABLE.ordinal()));
        assertEquals(1, counters.requests.get(Outcome.MALFORMED.ordinal()));
    }

    @Test
    void shouldCountEachSpoiledRequestAndGoOn() throws IOException
    {
        startLive("request.port=0");
        addOrders(10);
        final UnsafeBuffer valid = new UnsafeBuffer(new byte[MoldUdp64.HEADER_LENGTH]);
        MoldUdp64.putHeader(valid, publisher.state().name, 4, 3);

        new MutationCheck(1_000).bytes(List.of(valid.byteArray()), spoiled ->
        {
            final long before = sum(counters.requests);
            receiver.send(ByteBuffer.wrap(spoiled), new InetSocketAddress(LOOPBACK, publisher.requestPort()));
            while (before == sum(counters.requests))
            {
                after(SECOND_NS / 100);
            }
        });

        assertTrue(counters.requests.get(Outcome.MALFORMED.ordinal()) > 100);
        after(SECOND_NS);
        assertEquals(List.of("4+3"), request(4, 3));
    }

    @Test
    void shouldCountEachSpoiledLoginAndGoOn() throws IOException
    {
        startLive("snapshot.port=0");
        final UnsafeBuffer valid = new UnsafeBuffer(new byte[49]);
        SoupBinTcp.putLogin(valid, 0, new SoupBinTcp.Login("ann", "", "", 2));
        final MutationCheck.Decoder<byte[]> send = login ->
        {
            final long before = sum(counters.snapshots);
            new RawCaller(publisher.snapshotPort()).exchange(new byte[0], login);
            await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> sum(counters.snapshots) > before);
        };
        final MutationCheck check = new MutationCheck(200).inAllThreads();

        check.isRefused(Arrays.copyOf(new byte[]{1, 0}, 258), send);
        assertEquals(1, counters.snapshots.get(Outcome.MALFORMED.ordinal()));
        check.bytes(List.of(valid.byteArray()), send);

        after(SECOND_NS);
        assertEquals("A2", answer(login("", "")));
    }

    private static long sum(final AtomicLongArray counts)
    {
        return IntStream.range(0, counts.length()).mapToLong(counts::get).sum();
    }

    @Test
    void shouldAnswerNoOtherNetwork() throws IOException
    {
        start("request.port=0 request.allowed=127.0.0.2/32,::1/128");
        assertEquals(List.of(), request(1, 1));
        assertEquals(1, counters.requests.get(Outcome.NOT_PERMITTED.ordinal()));
    }

    @Test
    void shouldLimitTheRequestsOfAnAddress() throws IOException
    {
        start("request.port=0 request.rate=10");
        assertEquals(List.of("1+1"), request(1, 1));
        assertEquals(List.of(), request(1, 1));
        nowNs += SECOND_NS / 10;
        assertEquals(List.of("1+1"), request(1, 1));
    }

    @Test
    void shouldRejectLoginsWithTheirReason() throws IOException
    {
        start("snapshot.port=0 snapshot.password=secret");
        assertEquals("JS", answer(login("secret", "")));

        publisher.onStateChange(FeedState.LIVE, 0);
        assertEquals("JA", answer(login("wrong", "")));
        assertEquals("JS", answer(login("secret", "other")));
        assertEquals("A2", answer(login("secret", "")));
    }

    @Test
    void shouldTakeAPasswordInAnyCase() throws IOException
    {
        start("snapshot.port=0 snapshot.password=seCret");
        publisher.onStateChange(FeedState.LIVE, 0);

        assertEquals("A2", answer(login("SECRET", "")));
        assertEquals("A2", answer(login("secret", "")));
        assertEquals("JA", answer(login("secre", "")));
    }

    @Test
    void shouldSlowGuessesDownThatComeSideBySideAndThenLetTheRightPasswordIn() throws IOException
    {
        start("snapshot.port=0 snapshot.password=secret");
        publisher.onStateChange(FeedState.LIVE, 0);
        final long startNs = System.nanoTime();
        final List<Socket> guesses = new ArrayList<>();
        while (guesses.size() < 10)
        {
            guesses.add(login("wrong" + guesses.size(), ""));
        }
        for (final Socket guess : guesses)
        {
            assertEquals("JA", answer(guess));
        }

        assertEquals("A2", answer(login("secret", "")));
        assertTrue(System.nanoTime() - startNs > 900_000_000L, "the eleventh login was answered at once");
    }

    @Test
    void shouldServeAWholeSnapshotBesideAClientThatDoesNotRead() throws IOException
    {
        start("snapshot.port=0");
        addOrders(200_000);
        publisher.onStateChange(FeedState.LIVE, 0);
        assertEquals("A2", answer(login("", "")));

        final Socket reader = login("", "");
        assertEquals("A2", answer(reader));
        addOrders(1);
        final UnsafeBuffer rest = new UnsafeBuffer(reader.getInputStream().readAllBytes());

        assertEquals(29 + 15 + 42 + 28 + 200_000 * 39 + 15 + 24 + 3, rest.capacity());
        assertEquals(200_005, SoupBinTcp.endOfSnapshot(rest, rest.capacity() - 27));
    }

    @Test
    void shouldRefuseMoreConnectionsThanAnAddressMayHave() throws IOException
    {
        startLive("snapshot.port=0");
        for (int i = 0; i < SnapshotServer.CONNECTIONS_OF_ADDRESS_MAX; i++)
        {
            connect();
        }
        assertEquals("JS", answer(connect()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rate=5 | rate has no effect without gavel.gateway.itch.destinations
        destinations=127.0.0.1 | expected host:port,...
        destinations=127.0.0.1:70000 | expected host:port,...
        destinations=127.0.0.1:9 ttl=2 | ttl has no effect without a multicast group
        destinations=239.255.0.1:9 interface=none | expected the name of a network interface
        destinations=127.0.0.1:9 rate=-1 | expected 0 to 10000000
        destinations=127.0.0.1:9 request.port=0 request.allowed=127.0.0.1 | expected networks such as
        destinations=127.0.0.1:9 request.port=0 store.size=9999g | expected at most half of the heap
        destinations=127.0.0.1:9 snapshot.port=0 host=0.0.0.0 | password: expected 1 to 10 printable
        destinations=127.0.0.1:9 snapshot.port=0 snapshot.password=elevenchars | password: expected 1 to 10 printable
        """)
    void shouldNameEachMistakeInTheSettings(final String text, final String expected)
    {
        final String actual = assertThrows(GatewayConfigurationException.class, () -> settings(text)).getMessage();
        assertTrue(actual.contains(expected), actual);
    }

    private static ItchSettings settings(final String text)
    {
        final Properties properties = new Properties();
        Arrays.stream(text.split(" ")).map((pair) -> pair.split("="))
            .forEach((pair) -> properties.setProperty("gavel.gateway.itch." + pair[0], pair[1]));
        return ItchSettings.of(properties);
    }

    private void start(final String options) throws IOException
    {
        receiver = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
        opened.add(receiver.configureBlocking(false));
        final String destination = "destinations=" + LOOPBACK + ":" + receiver.socket().getLocalPort();
        publisher = new ItchPublisher(settings(destination + " " + options), () -> nowNs,
            new ItchCheckpoint(Checkpoint.BEGINNING, new SessionState()), counters);
        opened.add(publisher);
        TranslatedEvents.play(events.instrument(1, "AAPL", 1), publisher::onEvent);
    }

    private void startLive(final String options) throws IOException
    {
        start(options);
        publisher.onStateChange(FeedState.LIVE, 0);
    }

    private void addOrders(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            events.at(EventEncoder.FIRST_TIME_NS).added(1, ++orderId, Side.BUY, 100, 5);
            TranslatedEvents.play(events, publisher::onEvent);
        }
    }

    /** Lets time pass and the publisher work. Returns sequence and count of each packet that came. */
    private List<String> after(final long durationNs) throws IOException
    {
        nowNs += durationNs;
        publisher.doWork();
        final List<String> headers = new ArrayList<>();
        final ByteBuffer bytes = ByteBuffer.allocate(2 * MoldUdp64.PACKET_LENGTH_MAX);
        while (null != receiver.receive(bytes.clear()))
        {
            final UnsafeBuffer packet = new UnsafeBuffer(bytes);
            assertTrue(MoldUdp64.isWellFormed(packet, bytes.position()));
            headers.add(MoldUdp64.sequence(packet) + "+" + MoldUdp64.count(packet));
        }
        return headers;
    }

    private List<String> request(final long sequence, final int count) throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(MoldUdp64.HEADER_LENGTH);
        MoldUdp64.putHeader(new UnsafeBuffer(bytes), publisher.state().name, sequence, count);
        receiver.send(bytes, new InetSocketAddress(LOOPBACK, publisher.requestPort()));
        while (0 == publisher.doWork())
        {
            Thread.yield();
        }
        return after(0);
    }

    private Socket connect() throws IOException
    {
        final Socket socket = new Socket(LOOPBACK, publisher.snapshotPort());
        opened.add(socket);
        return socket;
    }

    private Socket login(final String password, final String session) throws IOException
    {
        final Socket socket = connect();
        final byte[] bytes = new byte[64];
        socket.getOutputStream().write(bytes, 0,
            SoupBinTcp.putLogin(new UnsafeBuffer(bytes), 0, new SoupBinTcp.Login("ann", password, session, 1)));
        return socket;
    }

    /** The type of the first packet, and the first byte of its payload. */
    private String answer(final Socket socket) throws IOException
    {
        while (0 == socket.getInputStream().available())
        {
            publisher.doWork();
            Thread.yield();
        }
        final byte[] bytes = socket.getInputStream().readNBytes(4);
        return "" + (char)bytes[2] + (char)bytes[3];
    }
}
