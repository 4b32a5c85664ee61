package io.gavel.cluster.logon;

import io.aeron.FragmentAssembler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.aeron.logbuffer.FrameDescriptor.UNFRAGMENTED;

/**
 * Takes the place of Aeron's assembler at a port whose messages each fit into one frame. It hands on those that are
 * whole, each as a buffer of its own. That is a copy, because a sender can write over a frame that is being read.
 */
final class WholeMessages extends FragmentAssembler
{
    private final byte[] bytes = new byte[AeronMessages.LENGTH_MAX];
    private final UnsafeBuffer message = new UnsafeBuffer(bytes);
    private final AeronMessages known;
    private final Runnable onRefused;

    WholeMessages(final AeronMessages known, final FragmentHandler handler, final Runnable onRefused)
    {
        super(handler);
        this.known = known;
        this.onRefused = onRefused;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        if (UNFRAGMENTED == (header.flags() & UNFRAGMENTED) && length >= 0 &&
            length <= Math.min(bytes.length, buffer.capacity() - offset))
        {
            buffer.getBytes(offset, bytes, 0, length);
            message.wrap(bytes, 0, length);
            if (known.isWhole(message, 0, length))
            {
                delegate().onFragment(message, 0, length, header);
                return;
            }
        }
        onRefused.run();
    }
}
