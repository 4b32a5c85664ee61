package io.gavel.cluster.config;

import io.aeron.ChannelUri;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.Datagrams;
import io.gavel.packet.JoiningEndpoint;
import io.gavel.packet.Stalls;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * A port that drops malformed datagrams, and takes no stream with longer terms than it allows. Aeron makes three of
 * the sender's length.
 */
public final class BoundedEndpoint extends JoiningEndpoint
{
    static final int SDK_TERM_LENGTH = 1 << 20;
    // Another node may have longer terms than this one.
    private static final int PEER_TERM_LENGTH = 64 << 20;

    private final Datagrams datagrams;
    private final IntSupplier termLengthMax;
    private final Runnable onRefused;
    private BooleanSupplier isGateClosed = () -> false;
    private Runnable onPayload = () -> {};

    private record Bounds(Datagrams datagrams, IntSupplier termLengthMax, Runnable onRefused)
    {
    }

    private BoundedEndpoint(
        final UdpChannel channel, final DataPacketDispatcher dispatcher, final AtomicCounter status,
        final MediaDriver.Context driver, final Stalls stalls, final Bounds bounds)
    {
        super(channel, dispatcher, status, driver, stalls);
        datagrams = bounds.datagrams;
        termLengthMax = bounds.termLengthMax;
        onRefused = bounds.onRefused;
    }

    static int termLengthMax(final NodeContext context)
    {
        return Math.max(SDK_TERM_LENGTH, context.sizes().ingressTermLength());
    }

    /** The ports of a node. The one for commands gets a gate, and is not read while that is closed. */
    static ReceiveChannelEndpointSupplier supplier(final NodeContext context, final CallerNotes notes,
        final Stalls stalls, final Function<UdpChannelTransport, BooleanSupplier> gates, final Runnable onIngressPacket)
    {
        return (channel, dispatcher, status, driver) ->
        {
            final BoundedEndpoint port = new BoundedEndpoint(channel, dispatcher, status, driver, stalls,
                new Bounds(Datagrams.OF_NODE, termLengthMax(channel.channelUri(), context), notes::onRefusedFrame));
            if ("ingress".equals(channel.channelUri().get("alias")))
            {
                port.isGateClosed = gates.apply(port);
                port.onPayload = onIngressPacket;
            }

            return port;
        };
    }

    /** The ports of a backup. */
    public static ReceiveChannelEndpointSupplier ofBackup(final Runnable onRefused)
    {
        return ofBackup(onRefused, new Stalls());
    }

    /** The same for a backup that wants to know when a stream stalls. */
    public static ReceiveChannelEndpointSupplier ofBackup(final Runnable onRefused, final Stalls stalls)
    {
        return (channel, dispatcher, status, driver) -> new BoundedEndpoint(channel, dispatcher, status, driver,
            stalls, new Bounds(Datagrams.OF_BACKUP, () -> LogBufferDescriptor.TERM_MAX_LENGTH, onRefused));
    }

    private static IntSupplier termLengthMax(final ChannelUri port, final NodeContext context)
    {
        final String endpoint = port.get("endpoint");
        if ("ingress".equals(port.get("alias")) || context.node().archiveEndpoint().equals(endpoint))
        {
            return () -> termLengthMax(context);
        }
        // A recording keeps the terms that it was begun with.
        return context.node().consensusEndpoint().equals(endpoint) ?
            () -> Math.max(PEER_TERM_LENGTH, context.sizes().egressTermLength()) :
            () -> LogBufferDescriptor.TERM_MAX_LENGTH;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer packet)
    {
        return isGateClosed.getAsBoolean() ? null : super.receive(packet);
    }

    @Override
    protected void onMalformed()
    {
        onRefused.run();
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight setup, final UnsafeBuffer buffer, final int length, final InetSocketAddress source,
        final int transportIndex)
    {
        if (!Datagrams.isSetup(setup, length, termLengthMax.getAsInt()))
        {
            onRefused.run();
            return;
        }
        super.onSetupMessage(setup, buffer, length, source, transportIndex);
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length, final InetSocketAddress source,
        final int transportIndex)
    {
        if (!datagrams.isData(buffer, length))
        {
            onRefused.run();
            return 0;
        }
        if (length > DataHeaderFlyweight.HEADER_LENGTH)
        {
            onPayload.run();
        }
        return super.onDataPacket(header, buffer, length, source, transportIndex);
    }
}
