package io.gavel.client.transport;

import io.aeron.CncFileDescriptor;
import io.aeron.Publication;
import io.aeron.driver.status.ReceiverHwm;
import io.aeron.driver.status.StreamCounter;
import io.gavel.client.GavelException;
import org.agrona.IoUtil;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;

/**
 * The directories of the media drivers of nodes on this machine. The leader's is the one that receives what the client
 * sends over UDP, so a directory of another venue is never taken for it.
 */
final class LeaderDirectories
{
    private final List<Path> directories;
    private final Consumer<Throwable> errorHandler;
    private boolean hasLooked;

    LeaderDirectories(final List<Path> directories, final Consumer<Throwable> errorHandler)
    {
        this.directories = directories;
        this.errorHandler = errorHandler;
    }

    /** The directory of the node that a stream goes to; null where it is not among these. */
    Path receiverOf(final Publication ingress)
    {
        Path found = null;
        for (final Path directory : directories)
        {
            try
            {
                found = receives(directory, ingress) ? directory : found;
            }
            catch (final IOException e)
            {
                onUnusable(directory, e);
            }
        }
        hasLooked = true;
        return found;
    }

    private void onUnusable(final Path directory, final IOException cause)
    {
        final boolean isMissing = cause instanceof NoSuchFileException;
        // At first a missing one may be a slip. Later it is a node that has stopped.
        if (!isMissing || !hasLooked)
        {
            errorHandler.accept(new GavelException("shared memory in " + directory + " is not used: " + (isMissing ?
                "no node runs there now; expected a node's gavel.aeron.dir" :
                "it can't be opened (" + cause + "); run as the node's user"), cause));
        }
    }

    private static boolean receives(final Path directory, final Publication ingress) throws IOException
    {
        try (FileChannel file = FileChannel.open(
            directory.resolve(CncFileDescriptor.CNC_FILE), StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            if (file.size() <= CncFileDescriptor.META_DATA_LENGTH)
            {
                return false;
            }
            final MappedByteBuffer mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
            try
            {
                return countsStream(mapped, ingress);
            }
            finally
            {
                IoUtil.unmap(mapped);
            }
        }
    }

    private static boolean countsStream(final MappedByteBuffer cnc, final Publication ingress)
    {
        final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
        // A driver that is starting writes its version last.
        if (metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) == 0)
        {
            return false;
        }
        final MutableBoolean isFound = new MutableBoolean();
        new CountersReader(CncFileDescriptor.createCountersMetaDataBuffer(cnc, metaData),
            CncFileDescriptor.createCountersValuesBuffer(cnc, metaData)).forEach((counterId, typeId, key, label) ->
            {
                if (typeId == ReceiverHwm.RECEIVER_HWM_TYPE_ID &&
                    key.getInt(StreamCounter.SESSION_ID_OFFSET) == ingress.sessionId() &&
                    key.getInt(StreamCounter.STREAM_ID_OFFSET) == ingress.streamId())
                {
                    isFound.set(true);
                }
            });
        return isFound.get();
    }
}
