package io.gavel.itch.receiver;

import com.sun.management.ThreadMXBean;
import io.gavel.itch.ItchDecoder;
import io.gavel.itch.MoldUdp64;
import io.gavel.itch.SoupBinTcp;
import io.gavel.itch.receiver.ItchReceiver.State;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

import static io.gavel.itch.receiver.ItchCounters.Counter.*;
import static io.gavel.itch.receiver.ScriptedFeed.HOST;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A receiver on real sockets. Its servers and its clock are the test's, and all run in the test's thread. */
@Timeout(60)
class ItchReceiverTest implements ItchListener
{
    private static final Path MORNING = Path.of("../../../shared/data/nasdaq-itch50-aapl-20200130/locate-13-10k.bin");
    private static final long STEP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final Random random = new Random(Long.getLong("gavel.seed", 1));
    private final ScriptedFeed feed = new ScriptedFeed("FIRST", "AAPL", "MSFT").random(random, 96);
    private final ByteBuffer bytes = ByteBuffer.allocate(100);
    private final UnsafeBuffer request = new UnsafeBuffer(bytes.array());
    private final List<AutoCloseable> open = new ArrayList<>();
    private DatagramChannel requests;
    private DatagramChannel deafRequests;
    private ServerSocketChannel snapshots;
    private SocketChannel login;
    private Function<SoupBinTcp.Login, byte[]> snapshot = asked -> feed.snapshot();
    private ItchReceiver receiver;
    private long nowNs;

    @BeforeEach
    void openServers() throws IOException
    {
        requests = DatagramChannel.open().bind(new InetSocketAddress(HOST, 0));
        deafRequests = DatagramChannel.open().bind(new InetSocketAddress(HOST, 0));
        snapshots = ServerSocketChannel.open().bind(new InetSocketAddress(HOST, 0));
        open.addAll(List.of(requests, deafRequests, snapshots));
        requests.configureBlocking(false);
        snapshots.configureBlocking(false);
    }

    @AfterEach
    void closeAll()
    {
        CloseHelper.closeAll(open);
        CloseHelper.closeAll(receiver, login);
    }

    @Test
    void shouldAskTheOtherServerForWhatBothLinesLost() throws IOException
    {
        listen(new ItchReceiver.Context().requestServers(address(deafRequests) + "," + address(requests)));
        ScriptedFeed.send(receiver.port(0), feed.packet(1, 10));
        ScriptedFeed.send(receiver.port(1), feed.packet(91, 10));

        awaitBooks();
        assertEquals(1 + 80 / 20, receiver.counters().get(REQUESTS));
    }

    @Test
    void shouldJoinLateByASnapshotAndGoOnBehindIt() throws IOException
    {
        final byte[] earlier = feed.random(random, 5_000).snapshot();
        snapshot = asked -> new SoupBinTcp.Login("gavel", "secret", "FIRST", 1).equals(asked) ? earlier : new byte[0];
        listen(withSnapshots().requestServers(address(requests)).password("secret"));
        ScriptedFeed.send(receiver.port(0), feed.random(random, 10).packet(5_096, 15));

        awaitBooks();
        assertEquals(0, receiver.counters().get(REQUESTS));
        assertEquals(10, receiver.counters().get(MESSAGES));
        assertEquals(5_096, receiver.joinSequence());
    }

    @Test
    void shouldLoadASnapshotWhereRequestsFailAndKeepItsBooksUntilOneIsWhole() throws IOException
    {
        final List<String> before = feed.orders();
        listen(withSnapshots().requestServers(address(deafRequests)));
        ScriptedFeed.send(receiver.port(0), feed.packet(1, 100));
        ScriptedFeed.send(receiver.port(0), feed.random(random, 50).heartbeat());
        snapshot = asked -> Arrays.copyOf(feed.snapshot(), 500);
        pollUntil(() -> receiver.counters().get(FAILED_SNAPSHOTS) > 0);
        assertEquals(State.RECOVERING, receiver.state());
        assertEquals(before, ScriptedFeed.ordersOf(receiver.books()));

        snapshot = asked -> feed.snapshot();
        awaitBooks();
        assertNull(receiver.counters().problem());
    }

    @Test
    void shouldSayThatThePasswordIsRefused() throws IOException
    {
        snapshot = asked -> new byte[]{ 0, 2, 'J', 'A' };
        listen(withSnapshots());
        ScriptedFeed.send(receiver.port(0), feed.random(random, 5_000).heartbeat());

        pollUntil(() -> receiver.counters().get(FAILED_SNAPSHOTS) > 0);
        assertEquals("the snapshot server refused the password", receiver.counters().problem());
    }

    @Test
    void shouldRefuseASnapshotWithTooManyOrdersBeforeItIsApplied() throws IOException
    {
        listen(withSnapshots().ordersMax(10));
        ScriptedFeed.send(receiver.port(0), feed.random(random, 5_000).heartbeat());

        pollUntil(() -> receiver.counters().get(FAILED_SNAPSHOTS) > 0);
        assertEquals("the snapshot server has more orders than the receiver may hold", receiver.counters().problem());
        assertEquals(0, receiver.books().orderCount());
    }

    @Test
    void shouldSurviveSnapshotsWithChangedBytes() throws IOException
    {
        listen(withSnapshots());
        final ScriptedFeed session = new ScriptedFeed("SPOILED", "AAPL", "MSFT").random(random, 1_100);
        final LongSupplier tries = () -> receiver.counters().get(SNAPSHOTS) + receiver.counters().get(FAILED_SNAPSHOTS);
        new MutationCheck(100).bytes(List.of(session.snapshot()), spoiled ->
        {
            // A packet of another session makes the receiver begin anew.
            nowNs += TimeUnit.HOURS.toNanos(1);
            ScriptedFeed.send(receiver.port(0), feed.packet(1, 100));
            awaitBooks();

            snapshot = asked -> spoiled;
            nowNs += TimeUnit.HOURS.toNanos(1);
            final long before = tries.getAsLong();
            ScriptedFeed.send(receiver.port(0), session.heartbeat());
            pollUntil(() -> tries.getAsLong() > before);
        });
        nowNs += TimeUnit.HOURS.toNanos(1);
        ScriptedFeed.send(receiver.port(0), feed.packet(1, 100));
        awaitBooks();
    }

    @Test
    void shouldAllocateNothingForMessagesOnceWarm() throws IOException
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        listen(new ItchReceiver.Context());
        final DatagramChannel[] lines = new DatagramChannel[2];
        for (int line = 0; line < lines.length; line++)
        {
            lines[line] = DatagramChannel.open().connect(new InetSocketAddress(HOST, receiver.port(line)));
            open.add(lines[line]);
        }
        // Each round has the same orders. The JVM itself may allocate in some, when it throws compiled code away.
        long leastBytes = Long.MAX_VALUE;
        for (int round = 0, first = 1; round < 10 && leastBytes > 0; round++)
        {
            feed.random(new Random(1), 20_000).deleteAll();
            final List<ByteBuffer> packets = new ArrayList<>();
            for (; first <= feed.size(); first = Math.min(first + 40, feed.size() + 1))
            {
                // Line A has the later half first, and line B the earlier one, with an overlap.
                packets.add(ByteBuffer.wrap(feed.packet(Math.min(first + 20, feed.size()), 20)));
                packets.add(ByteBuffer.wrap(feed.packet(first, 25)));
            }
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < packets.size(); i++)
            {
                lines[i % 2].write(packets.get(i));
                while (0 == receiver.poll())
                {
                    Thread.onSpinWait();
                }
            }
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(feed.size() + 1, receiver.nextSequence());
        }
        assertEquals(0, leastBytes);
    }

    @Test
    void shouldMakeTheBookOfARealMorning() throws IOException
    {
        assumeTrue(Files.exists(MORNING), "skipped: there is no " + MORNING);
        final UnsafeBuffer file = new UnsafeBuffer(Files.readAllBytes(MORNING));
        final ItchBooks books = new ItchBooks(this, 10_000);
        final ItchDecoder message = new ItchDecoder();
        for (int at = 0; at < file.capacity(); at += MoldUdp64.PREFIX_LENGTH + MoldUdp64.messageLength(file, at))
        {
            message.wrap(file, at + MoldUdp64.PREFIX_LENGTH, MoldUdp64.messageLength(file, at));
            assertTrue(books.apply(1, message), "at byte " + at);
        }

        final ItchBook book = books.find("AAPL");
        assertEquals(215, books.orderCount());
        assertEquals("320.1400x25 320.3000x100", book.stock().price(book.price(Side.BUY, 0)) + "x" +
            book.shares(Side.BUY, 0) + " " + book.stock().price(book.price(Side.SELL, 0)) + "x" +
            book.shares(Side.SELL, 0));
    }

    @Test
    void shouldRefuseWrongSettingsAndABusyPort()
    {
        final ItchReceiver.Context context = new ItchReceiver.Context();
        assertThrows(IllegalArgumentException.class, context::conclude);
        assertThrows(IllegalArgumentException.class, () -> context.lines(HOST));
        assertThrows(IllegalArgumentException.class, () -> context.lines(HOST + ":65536"));
        assertThrows(IllegalArgumentException.class, () -> context.requestServers(HOST + ":0"));
        assertThrows(IllegalArgumentException.class, () -> context.password("elevenchars"));
        assertThrows(IllegalArgumentException.class, () -> context.lines("239.1.1.1:31000").conclude());
        assertTrue(assertThrows(IOException.class, () -> ItchReceiver.open(context.lines(address(requests)), this))
            .getMessage().startsWith("cannot listen on " + address(requests)));
    }

    @Test
    void shouldBeShownInTheManualAsItCompiles() throws IOException
    {
        final String source = Files.readString(Path.of("src/test/java/io/gavel/itch/receiver/Trades.java"));
        final String example = source.split(" *// (example|end)\n")[1].replaceAll("(?m)^ {8}", "");
        assertTrue(Files.readString(Path.of("../../docs/market-data/itch-receiver.md")).contains(example), example);
    }

    private ItchReceiver.Context withSnapshots()
    {
        return new ItchReceiver.Context().snapshotServers(HOST + ":" + snapshots.socket().getLocalPort());
    }

    private void listen(final ItchReceiver.Context context) throws IOException
    {
        receiver = ItchReceiver.open(
            context.lines(HOST + ":0," + HOST + ":0").silence(Duration.ofMinutes(10)).clock(() -> nowNs),
            this);
    }

    private static String address(final DatagramChannel channel)
    {
        return HOST + ":" + channel.socket().getLocalPort();
    }

    private void awaitBooks() throws IOException
    {
        pollUntil(() -> State.LIVE == receiver.state() && receiver.nextSequence() == feed.size() + 1);
        assertEquals(feed.orders(), ScriptedFeed.ordersOf(receiver.books()));
    }

    private void pollUntil(final BooleanSupplier condition) throws IOException
    {
        while (!condition.getAsBoolean())
        {
            assertFalse(Thread.currentThread().isInterrupted(), () -> "gave up: " + receiver.counters().problem());
            nowNs += STEP_NS;
            receiver.poll();
            answerRequest();
            answerLogin();
        }
    }

    private void answerRequest() throws IOException
    {
        final SocketAddress from = requests.receive(bytes.clear());
        if (null != from)
        {
            requests.send(ByteBuffer.wrap(
                feed.packet(MoldUdp64.sequence(request), Math.min(20, MoldUdp64.count(request)))), from);
        }
    }

    private void answerLogin() throws IOException
    {
        login = null == login ? snapshots.accept() : login;
        if (null != login)
        {
            login.configureBlocking(false);
            final int length = login.read(bytes.clear());
            if (length > 0)
            {
                login.configureBlocking(true);
                login.write(ByteBuffer.wrap(snapshot.apply(SoupBinTcp.login(request, 0))));
            }
            if (0 != length)
            {
                login.close();
                login = null;
            }
        }
    }
}
