package io.gavel.cluster.retention;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.FaultException;
import io.gavel.format.DiskPace;
import io.gavel.format.SteadyOutput;
import io.gavel.format.SyncedFiles;
import io.gavel.venue.EventStream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * One term of the event stream in memory, on its way between a recording and a cold file. A cold file is the term's
 * frames under gzip, so it has gzip's CRC-32 over all, and the archive's CRC-32C over each frame. All nodes make the
 * same bytes of a term.
 */
final class ColdTerm implements AutoCloseable
{
    static final int LENGTH = EventStream.TERM_LENGTH;

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int BLOCK = 64 << 10;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(LENGTH);
    private final UnsafeBuffer frames = new UnsafeBuffer(bytes);
    private final CRC32C frameChecksum = new CRC32C();
    private final byte[] block = new byte[BLOCK];
    private final DiskPace pace = new DiskPace();
    private long position;

    /** Its frames. Each has its checksum in place of a session id. */
    UnsafeBuffer frames()
    {
        return frames;
    }

    /**
     * Reads a whole term of a segment file.
     *
     * @throws FaultException where a frame is damaged.
     */
    void readRecorded(final Path segment, final long offset, final long termPosition) throws IOException
    {
        final int end = readRecorded(segment, offset, termPosition, LENGTH);
        if (end < LENGTH)
        {
            throw new FaultException(new Fault(segment, offset + end, "a frame with its checksum", "other bytes"));
        }
    }

    /** Reads the start of a term, and returns where its last whole and right message ends. */
    int readRecorded(final Path segment, final long offset, final long termPosition, final int length)
        throws IOException
    {
        position = termPosition;
        try (FileChannel file = FileChannel.open(segment))
        {
            bytes.clear().limit(length);
            while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) > 0)
            {
                continue;
            }
        }
        return check(bytes.position());
    }

    /**
     * Reads a cold file.
     *
     * @throws FaultException where it is damaged, or holds another term.
     */
    void readCold(final Path file, final long termPosition) throws IOException
    {
        position = termPosition;
        bytes.clear();
        try (InputStream raw = Files.newInputStream(file); InputStream in = new GZIPInputStream(raw, BLOCK))
        {
            for (int count = in.read(block); count > 0; count = in.read(block))
            {
                if (count > bytes.remaining())
                {
                    throw new ZipException("more of them");
                }
                bytes.put(block, 0, count);
            }
        }
        catch (final ZipException | EOFException e)
        {
            throw new FaultException(new Fault(file, 0, LENGTH + " bytes of events under gzip, with its checksum",
                null == e.getMessage() ? "the end of the file" : e.getMessage()));
        }
        final int end = check(bytes.position());
        if (end < LENGTH)
        {
            throw new FaultException(
                new Fault(file, 0, "the frame of position " + (position + end) + " with its checksum", "other bytes"));
        }
    }

    private int check(final int length)
    {
        int end = 0;
        for (int at = 0; length - at >= HEADER && isFrame(at) && alignedLength(at) <= length - at; )
        {
            final int next = at + alignedLength(at);
            if (isPadding(at))
            {
                // The only bytes that differ between nodes.
                frames.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, 0);
                frames.setMemory(at + HEADER, next - at - HEADER, (byte)0);
            }
            else if (!hasChecksum(at, next))
            {
                break;
            }
            end = 0 == (FrameDescriptor.frameFlags(frames, at) & FrameDescriptor.END_FRAG_FLAG) && !isPadding(at) ?
                end : next;
            at = next;
        }
        return end;
    }

    private boolean hasChecksum(final int at, final int next)
    {
        frameChecksum.reset();
        frameChecksum.update(bytes.clear().limit(next).position(at + HEADER));
        return (int)frameChecksum.getValue() == field(at, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    }

    /** Whether a frame of this term begins at an offset. */
    boolean isFrame(final int at)
    {
        return 0 == at % FrameDescriptor.FRAME_ALIGNMENT && field(at, 0) >= HEADER && field(at, 0) <= LENGTH - at &&
            at == field(at, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET) &&
            position / LENGTH == field(at, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET);
    }

    boolean isPadding(final int at)
    {
        return FrameDescriptor.isPaddingFrame(frames, at);
    }

    int alignedLength(final int at)
    {
        return BitUtil.align(field(at, 0), FrameDescriptor.FRAME_ALIGNMENT);
    }

    private int field(final int at, final int offset)
    {
        return frames.getInt(at + offset, ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes a new cold file through to the disk. */
    void writeCold(final Path file) throws IOException
    {
        try (OutputStream raw = new SteadyOutput(file, pace); OutputStream out = new FastGzip(raw))
        {
            for (int at = 0; at < LENGTH; at += BLOCK)
            {
                frames.getBytes(at, block);
                out.write(block);
            }
        }
        SyncedFiles.sync(file);
    }

    /** Whether a cold file is whole, and holds this very term. */
    boolean isIn(final Path file) throws IOException
    {
        try (InputStream raw = Files.newInputStream(file); InputStream in = new GZIPInputStream(raw, BLOCK))
        {
            for (int at = 0; at < LENGTH; at += BLOCK)
            {
                if (BLOCK != in.readNBytes(block, 0, BLOCK) ||
                    !ByteBuffer.wrap(block).equals(bytes.clear().limit(at + BLOCK).position(at)))
                {
                    return false;
                }
            }
            return in.read() < 0;
        }
        catch (final ZipException | EOFException e)
        {
            return false;
        }
    }

    @Override
    public void close()
    {
        BufferUtil.free(bytes);
    }

    private static final class FastGzip extends GZIPOutputStream
    {
        FastGzip(final OutputStream out) throws IOException
        {
            super(out, BLOCK);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
