package io.gavel.cluster.config;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.SetupFlyweight;
import io.gavel.cluster.logon.Strictness;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;

/** A port that takes no stream with longer terms than the node allows. Aeron makes three of the sender's length. */
final class BoundedEndpoint extends ReceiveChannelEndpoint
{
    static final int SDK_TERM_LENGTH = 1 << 20;
    // An SDK of release 113992e2 on a driver that it shares has Aeron's default.
    private static final int OLD_TERM_LENGTH = 16 << 20;

    private final int termLengthMax;
    private final Strictness strictness;

    private BoundedEndpoint(
        final UdpChannel channel, final DataPacketDispatcher dispatcher, final AtomicCounter status,
        final MediaDriver.Context driver, final int termLengthMax, final Strictness strictness)
    {
        super(channel, dispatcher, status, driver);
        this.termLengthMax = termLengthMax;
        this.strictness = strictness;
    }

    static int termLengthMax(final NodeContext context)
    {
        return Math.max(SDK_TERM_LENGTH, context.sizes().ingressTermLength());
    }

    /** Bounds the ports that others than nodes call: the ingress and the archive. */
    static ReceiveChannelEndpointSupplier supplier(final NodeContext context, final Strictness strictness)
    {
        final int termLengthMax = termLengthMax(context);
        return (channel, dispatcher, status, driver) -> "ingress".equals(channel.channelUri().get("alias")) ||
            context.node().archiveEndpoint().equals(channel.channelUri().get("endpoint")) ?
            new BoundedEndpoint(channel, dispatcher, status, driver, termLengthMax, strictness) :
            new ReceiveChannelEndpoint(channel, dispatcher, status, driver);
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight setup, final UnsafeBuffer buffer, final int length, final InetSocketAddress source,
        final int transportIndex)
    {
        if (setup.termLength() > Math.max(termLengthMax, strictness.isStrict() ? 0 : OLD_TERM_LENGTH))
        {
            strictness.onRefusedFrame();
            return;
        }
        super.onSetupMessage(setup, buffer, length, source, transportIndex);
    }
}
