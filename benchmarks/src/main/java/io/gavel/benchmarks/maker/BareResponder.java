package io.gavel.benchmarks.maker;

import io.gavel.client.CommandKind;
import io.gavel.client.GavelClient;
import io.gavel.client.IdleMode;
import io.gavel.client.RawListener;
import io.gavel.client.RawOrders;
import io.gavel.client.RawReport;
import io.gavel.sandbox.Trader;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads a packet and replaces an order. It looks at no byte, and checks nothing. */
final class BareResponder implements Responder, RawListener
{
    private static final long CL_ORD_ID = 1;
    private static final long PRICE_TICKS = 30_000;

    private final ByteBuffer packet = ByteBuffer.allocateDirect(1 << 16);
    private final AtomicInteger replaced = new AtomicInteger();
    private final DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
    private final GavelClient client;
    private final RawOrders orders;
    private final Listing listing;
    private final long[] latenciesNs;
    private int ticks;

    BareResponder(final Trader trader, final IdleMode idleMode, final int ticksMax) throws IOException
    {
        latenciesNs = new long[ticksMax];
        channel.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
        client = GavelClient.connect(trader.context().idleMode(idleMode).rawListener(this));
        orders = client.rawOrders();
        listing = client.instrument(MakerBenchmark.SYMBOL);
        orders.place(CL_ORD_ID, trader.accountId(), listing, Side.BUY, PRICE_TICKS, 1, TimeInForce.DAY);
    }

    @Override
    public int port()
    {
        return channel.socket().getLocalPort();
    }

    @Override
    public void onTick() throws IOException
    {
        final long startNs = System.nanoTime();
        if (channel.receive(packet.clear()) != null)
        {
            orders.replace(CL_ORD_ID, listing, PRICE_TICKS + 1 + (ticks & 1), 1);
            latenciesNs[ticks++] = System.nanoTime() - startNs;
        }
    }

    @Override
    public int tidy() throws IOException
    {
        return channel.receive(packet.clear()) == null ? 0 : 1;
    }

    @Override
    public long[] latenciesNs()
    {
        close();
        return Arrays.copyOf(latenciesNs, replaced.get());
    }

    @Override
    public void onReport(final RawReport report)
    {
        replaced.addAndGet(report.execType() == ExecType.REPLACED ? 1 : 0);
    }

    @Override
    public void onFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
    {
        throw new IllegalStateException("the bare loop's " + kind + " failed", cause);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, channel);
    }
}
