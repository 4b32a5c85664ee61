package io.gavel.cluster.config;

import io.aeron.logbuffer.FrameDescriptor;
import io.gavel.packet.Packets;

/**
 * What a node gives to the network.
 *
 * @param mtuLength          bytes of a packet at most.
 * @param socketBufferLength bytes of socket buffers and windows.
 */
public record NodeNetwork(int mtuLength, int socketBufferLength)
{
    private static final int SOCKET_BUFFER_MIN = 64 * 1024;
    private static final int SOCKET_BUFFER_MAX = 1 << 30;

    static NodeNetwork conclude(final NodeContext context)
    {
        final SettingText mtu = context.text(NodeSetting.MTU);
        final boolean isOnLoopback = context.node().host().matches("localhost|127\\.[\\d.]+");
        return new NodeNetwork(
            !context.isGiven(NodeSetting.MTU) && !isOnLoopback ? Packets.NETWORK_LENGTH :
            mtu.multipleOf(FrameDescriptor.FRAME_ALIGNMENT, Packets.LENGTH_MIN, Packets.LENGTH_MAX),
            (int)context.text(NodeSetting.SOCKET_BUFFER_LENGTH).bytes(SOCKET_BUFFER_MIN, SOCKET_BUFFER_MAX));
    }
}
