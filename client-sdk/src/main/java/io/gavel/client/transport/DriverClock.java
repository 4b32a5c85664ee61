package io.gavel.client.transport;

import io.aeron.CncFileDescriptor;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The time of a node's media driver: its newest heartbeat, and what has passed since that was seen. A driver and its
 * client judge by their clocks whether the other lives, and a node's clock does not jump with the machine's.
 */
final class DriverClock implements EpochClock, AutoCloseable
{
    private final MappedByteBuffer cnc;
    private final ManyToOneRingBuffer toDriver;
    private long heartbeatMs;
    private long seenNs = System.nanoTime();

    /** For the directory of a driver that has started. */
    DriverClock(final Path directory) throws IOException
    {
        try (FileChannel file = FileChannel.open(directory.resolve(CncFileDescriptor.CNC_FILE)))
        {
            cnc = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
        }
        toDriver = new ManyToOneRingBuffer(
            CncFileDescriptor.createToDriverBuffer(cnc, CncFileDescriptor.createMetaDataBuffer(cnc)));
    }

    @Override
    public long time()
    {
        final long nowNs = System.nanoTime();
        final long newestMs = toDriver.consumerHeartbeatTime();
        if (newestMs > heartbeatMs)
        {
            heartbeatMs = newestMs;
            seenNs = nowNs;
        }
        return heartbeatMs + TimeUnit.NANOSECONDS.toMillis(nowNs - seenNs);
    }

    /** Nobody may ask for the time afterwards. */
    @Override
    public void close()
    {
        IoUtil.unmap(cnc);
    }
}
