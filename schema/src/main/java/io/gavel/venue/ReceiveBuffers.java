package io.gavel.venue;

import io.aeron.driver.MediaDriver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/**
 * Aeron's receive buffers are as large as one sender's window. But several senders share a socket, and the kernel
 * counts a packet at twice its size or more. It then drops packets, and each loss can stall a stream for 10 ms.
 */
public final class ReceiveBuffers
{
    private static final int WANTED_BYTES = 8 << 20;
    private static final int BUFFER_PER_WINDOW = 4;
    private static final int WIDE_WINDOW_BYTES = 1 << 20;

    private ReceiveBuffers()
    {
    }

    /** Gives a driver the largest that the system grants, up to 8 MiB, unless it has larger ones. Windows stay. */
    public static MediaDriver.Context widen(final MediaDriver.Context driver)
    {
        try (DatagramChannel probe = DatagramChannel.open())
        {
            probe.setOption(StandardSocketOptions.SO_RCVBUF, WANTED_BYTES);
            return driver.socketRcvbufLength(
                Math.max(driver.socketRcvbufLength(), probe.getOption(StandardSocketOptions.SO_RCVBUF)));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("cannot open a UDP socket", e);
        }
    }

    /**
     * The window of a stream that has a socket of a widened driver to itself. A stream carries one window in the time
     * that its receiver takes to answer, and on a busy machine the receiver first waits for a core.
     */
    public static int soleWindowLength(final MediaDriver.Context driver)
    {
        return Math.max(
            driver.initialWindowLength(), Math.min(WIDE_WINDOW_BYTES, driver.socketRcvbufLength() / BUFFER_PER_WINDOW));
    }
}
