package io.gavel.gateway.itch;

import com.paritytrading.nassau.moldudp64.MoldUDP64Client;
import com.paritytrading.nassau.moldudp64.MoldUDP64ClientStatusListener;
import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClientStatusListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.*;

/** nassau and juncture, unchanged, rebuild the engine's books from the feed. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class NassauTest
{
    private static final long SEED = Long.getLong("itch.seed", 1);
    private static final int COMMANDS = 5_000;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String GROUP = "239.255.0.1";

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final ByteBuffer lostPacket = ByteBuffer.allocate(1);
    private final Properties properties = new Properties();
    private final JunctureBooks books = new JunctureBooks();
    private long nowNs;
    private long received;
    private int packets;
    private int lost;

    /** The multicast test, for a process in a network namespace. */
    public static void main(final String[] arguments) throws IOException
    {
        final NassauTest test = new NassauTest();
        try (DatagramChannel feed = channel(GROUP))
        {
            feed.join(InetAddress.getByName(GROUP), NetworkInterface.getByName("lo"));
            test.properties.setProperty(ItchSettings.INTERFACE, "lo");
            test.properties.setProperty(ItchSettings.TTL, "0");
            test.follow(feed, GROUP);
        }
    }

    @Test
    void shouldRebuildTheBooksWithATenthOfThePacketsLost() throws IOException
    {
        try (DatagramChannel feed = channel(LOOPBACK))
        {
            follow(feed, LOOPBACK);
        }
    }

    @Test
    void shouldRebuildThemFromMulticast() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("unshare", "util-linux");
        Prerequisites.requireProgram("ip", "iproute2");
        Prerequisites.require(
            0 == inNamespace(new Subprocess("true")).status(), "a network namespace takes root or user namespaces");

        final Subprocess.Result result = inNamespace(new Jvm(NassauTest.class, "-Ditch.seed=" + SEED).process());

        assertEquals(0, result.status(), result.output());
        System.out.println(result.output());
    }

    private static Subprocess.Result inNamespace(final Subprocess process) throws IOException, InterruptedException
    {
        final boolean isRoot = "root".equals(System.getProperty("user.name"));
        return process.behind(List.of("unshare", isRoot ? "-n" : "-rn",
            "sh", "-c", "ip link set lo up multicast on && exec \"$@\"", "sh")).call(Duration.ofSeconds(100));
    }

    private static DatagramChannel channel(final String address) throws IOException
    {
        final DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
        channel.bind(new InetSocketAddress(address, 0)).configureBlocking(false);
        return channel;
    }

    private void follow(final DatagramChannel feed, final String address) throws IOException
    {
        properties.setProperty(ItchSettings.DESTINATIONS, address + ":" + feed.socket().getLocalPort());
        properties.setProperty(ItchSettings.REQUEST_PORT, "0");
        properties.setProperty(ItchSettings.SNAPSHOT_PORT, "0");
        properties.setProperty(ItchSettings.SNAPSHOT_PASSWORD, "secret");
        try (ItchPublisher publisher = new ItchPublisher(ItchSettings.of(properties), () -> nowNs);
            MoldUDP64Client client = client(feed, publisher))
        {
            publisher.onStateChange(FeedState.LIVE, 0);
            final SeededVenue venue = new SeededVenue(SEED, publisher::onEvent);
            int compared = 0;
            for (int i = 1; i <= COMMANDS; i++)
            {
                venue.step();
                exchangePackets(publisher, client);
                if (0 == i % 100)
                {
                    while (received + 1 < publisher.state().nextSequence)
                    {
                        exchangePackets(publisher, client);
                    }
                    compared += books.assertSameAs(venue.engine.venue(), "seed " + SEED + ", command " + i);
                }
            }
            assertTrue(snapshot(publisher).assertSameAs(venue.engine.venue(), "snapshot of seed " + SEED) > 0);
            System.out.printf("%s: %d messages, %d of %d packets lost, %d orders compared%n",
                address, received, lost, packets, compared);
        }
        assertEquals(0.1, (double)lost / packets, 0.03);
        assertEquals(Set.of("SystemEvent", "StockDirectory", "StockTradingAction", "AddOrder", "OrderExecuted",
            "OrderExecutedWithPrice", "OrderCancel", "OrderDelete", "Trade", "CrossTrade", "BrokenTrade", "NOII"),
            books.types);
    }

    private MoldUDP64Client client(final DatagramChannel feed, final ItchPublisher publisher) throws IOException
    {
        // It is connected, as another test's process may still send to the port's last owner.
        final InetSocketAddress server = new InetSocketAddress(LOOPBACK, publisher.requestPort());
        return new MoldUDP64Client(feed, channel(LOOPBACK).connect(server), server,
            (message) ->
            {
                received++;
                books.parser.message(message);
            },
            JunctureBooks.listener(MoldUDP64ClientStatusListener.class, (ignored) -> {}));
    }

    private void exchangePackets(final ItchPublisher publisher, final MoldUDP64Client client) throws IOException
    {
        boolean isBusy = true;
        while (isBusy)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            isBusy = publisher.doWork() > 0 | client.receiveResponse() || receiveOrLose(client);
        }
    }

    private boolean receiveOrLose(final MoldUDP64Client client) throws IOException
    {
        final boolean isLost = 0 == random.nextInt(10);
        final boolean hasCome = isLost ? null != client.getChannel().receive(lostPacket.clear()) : client.receive();
        packets += hasCome ? 1 : 0;
        lost += hasCome && isLost ? 1 : 0;
        return hasCome;
    }

    private JunctureBooks snapshot(final ItchPublisher publisher) throws IOException
    {
        final JunctureBooks late = new JunctureBooks();
        final List<String> ends = new ArrayList<>();
        final SocketChannel socket = SocketChannel.open(new InetSocketAddress(LOOPBACK, publisher.snapshotPort()));
        socket.configureBlocking(false);
        try (SoupBinTCPClient client = new SoupBinTCPClient(socket,
            (message) ->
            {
                if ('G' == message.get(message.position()))
                {
                    ends.add(StandardCharsets.US_ASCII.decode(message).toString());
                }
                else
                {
                    late.parser.message(message);
                }
            },
            JunctureBooks.listener(SoupBinTCPClientStatusListener.class, (ignored) -> {})))
        {
            final SoupBinTCP.LoginRequest login = new SoupBinTCP.LoginRequest();
            login.setUsername("ann");
            login.setPassword("secret");
            login.setRequestedSession(publisher.state().name);
            login.setRequestedSequenceNumber(1);
            client.login(login);
            while (client.receive() >= 0)
            {
                publisher.doWork();
                Thread.yield();
            }
        }
        assertEquals(List.of(String.format("G%20d", received + 1)), ends);
        return late;
    }
}
