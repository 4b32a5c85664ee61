package io.gavel.chaos.fault.packet;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.gavel.packet.CuttingEndpoint;
import io.gavel.packet.Stalls;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A node's endpoint for sending, which can lose or delay its packets, and lose its receivers' answers. */
final class SwitchedSendEndpoint extends CuttingEndpoint
{
    private final PacketSwitch packets;

    private SwitchedSendEndpoint(
        final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context,
        final PacketSwitch packets)
    {
        super(channel, status, context, new Stalls());
        this.packets = packets;
    }

    @Override
    protected int sendPacket(final ByteBuffer packet)
    {
        if (packets.isNextLost())
        {
            return packet.remaining();
        }
        final long delayNs = packets.nextDelayNs();
        return delayNs == 0 ? super.sendPacket(packet) : DelayLine.put(packet, delayNs, late -> super.sendPacket(late));
    }

    @Override
    public void onStatusMessage(final StatusMessageFlyweight status, final UnsafeBuffer buffer, final int length,
        final InetSocketAddress source, final DriverConductorProxy conductor)
    {
        if (!packets.isNextLost())
        {
            super.onStatusMessage(status, buffer, length, source, conductor);
        }
    }

    @Override
    public void onNakMessage(
        final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        if (!packets.isNextLost())
        {
            super.onNakMessage(nak, buffer, length, source);
        }
    }

    /** Named by the system property by which Aeron finds its endpoints. */
    public static final class Supplier implements SendChannelEndpointSupplier
    {
        private final PacketSwitch packets = PacketSwitch.ofProcess();

        @Override
        public SendChannelEndpoint newInstance(
            final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context)
        {
            return new SwitchedSendEndpoint(channel, status, context, packets);
        }
    }
}
