package io.gavel.chaos.drill.catalog;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Passes datagrams on to ports of the loopback address. For each port it drops, doubles and delays others. */
final class LossyRelay implements AutoCloseable
{
    static final String HOST = "127.0.0.1";

    private static final int DROPPED_PERCENT = 10;
    private static final int DOUBLED_PERCENT = 5;
    private static final int DELAYED_PERCENT = 10;
    private static final long DELAY_MAX_NS = TimeUnit.MILLISECONDS.toNanos(30);

    private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
    private final List<InetSocketAddress> targets = new ArrayList<>();
    private final PriorityQueue<Delayed> delayed = new PriorityQueue<>(Comparator.comparingLong(Delayed::dueNs));
    private final DatagramChannel channel = DatagramChannel.open();
    private final SplittableRandom random;
    private long drops;
    private long doubles;
    private long delays;

    private record Delayed(long dueNs, ByteBuffer packet, InetSocketAddress target)
    {
    }

    LossyRelay(final SplittableRandom random) throws IOException
    {
        this.random = random;
        channel.bind(new InetSocketAddress(HOST, 0)).configureBlocking(false);
    }

    String address()
    {
        return HOST + ":" + channel.socket().getLocalPort();
    }

    void addTarget(final int port)
    {
        targets.add(new InetSocketAddress(HOST, port));
    }

    int poll() throws IOException
    {
        final long nowNs = System.nanoTime();
        while (!delayed.isEmpty() && delayed.peek().dueNs() <= nowNs)
        {
            final Delayed due = delayed.remove();
            channel.send(due.packet(), due.target());
        }
        if (null == channel.receive(bytes.clear()))
        {
            return 0;
        }
        for (final InetSocketAddress target : targets)
        {
            final int dice = random.nextInt(100);
            final int copies = dice < DROPPED_PERCENT ? 0 : dice < DROPPED_PERCENT + DOUBLED_PERCENT ? 2 : 1;
            drops += 0 == copies ? 1 : 0;
            doubles += 2 == copies ? 1 : 0;
            for (int i = 0; i < copies; i++)
            {
                pass(ByteBuffer.allocate(bytes.position()).put(0, bytes, 0, bytes.position()), target, nowNs);
            }
        }
        return 1;
    }

    private void pass(final ByteBuffer packet, final InetSocketAddress target, final long nowNs) throws IOException
    {
        if (random.nextInt(100) < DELAYED_PERCENT)
        {
            delays++;
            delayed.add(new Delayed(nowNs + random.nextLong(DELAY_MAX_NS), packet, target));
        }
        else
        {
            channel.send(packet, target);
        }
    }

    @Override
    public String toString()
    {
        return drops + " packets dropped, " + doubles + " doubled, " + delays + " delayed";
    }

    @Override
    public void close() throws IOException
    {
        channel.close();
    }
}
