package io.gavel.itch.receiver;

import io.gavel.itch.receiver.ItchCounters.Counter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class MulticastReceiverTest implements ItchListener
{
    private static final List<String> NAMESPACE = List.of("unshare", "--net", "sh", "-c",
        "ip link set lo up multicast on && ip route add 224.0.0.0/4 dev lo && exec \"$@\"", "sh");
    private static final int PORT = 31_000;

    @Test
    @Tag("slow")
    @Timeout(120)
    void shouldGiveTwoReceiversBothLinesInANetworkOfTheirOwn() throws IOException, InterruptedException
    {
        // This module can't call Prerequisites. Where CI promises the right, the test goes on, and fails without it.
        assumeTrue(hasNamespaces() || Boolean.parseBoolean(System.getenv("CI_PRIVILEGED")),
            "a network namespace takes Linux, unshare, ip and root");
        final List<String> command = new ArrayList<>(NAMESPACE);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.startsWith("--")).forEach(command::add);
        command.addAll(List.of("-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
            MulticastReceiverTest.class.getName()));

        final Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
    }

    /** Runs in the namespace. Each line has half of the messages, and a third group on the port has garbage. */
    public static void main(final String[] args) throws IOException
    {
        final ScriptedFeed feed = new ScriptedFeed("FIRST", "AAPL", "MSFT").random(new Random(1), 56);
        final ItchListener listener = new MulticastReceiverTest();
        final ItchReceiver.Context context =
            new ItchReceiver.Context().lines("239.1.1.1:" + PORT + ",239.1.1.2:" + PORT).networkInterface("lo");
        try (ItchReceiver first = ItchReceiver.open(context, listener);
            ItchReceiver second = ItchReceiver.open(context, listener);
            ItchReceiver stranger = ItchReceiver.open(context.lines("239.1.1.3:" + PORT), listener);
            DatagramChannel sender = DatagramChannel.open(StandardProtocolFamily.INET))
        {
            sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, NetworkInterface.getByName("lo"));
            sender.send(ByteBuffer.allocate(5), new InetSocketAddress("239.1.1.3", stranger.port(0)));
            sender.send(ByteBuffer.wrap(feed.packet(31, 30)), new InetSocketAddress("239.1.1.1", PORT));
            sender.send(ByteBuffer.wrap(feed.packet(1, 30)), new InetSocketAddress("239.1.1.2", PORT));
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            for (final ItchReceiver receiver : List.of(first, second))
            {
                while (receiver.nextSequence() <= feed.size() && System.nanoTime() - deadlineNs < 0)
                {
                    receiver.poll();
                }
                assertEquals(feed.orders(), ScriptedFeed.ordersOf(receiver.books()));
                assertEquals(0, receiver.counters().get(Counter.MALFORMED_PACKETS));
            }
        }
    }

    private static boolean hasNamespaces() throws IOException, InterruptedException
    {
        final List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(NAMESPACE);
        command.add("true");
        return 0 == new ProcessBuilder(command).start().waitFor();
    }
}
