package io.gavel.trading.fix;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.projection.Retention;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The files of a {@link SessionStore}. Records are appended to the newest, without a sync. Each file's first record has
 * the session's whole state, so older files are read only for their messages. For one thread.
 *
 * <p>A file begins with {@code GAVELSES} and its version. A record has a length, a CRC-32C and its bytes.
 */
final class Segments implements AutoCloseable
{
    private static final long MAGIC = 0x474156454C534553L;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int RECORD_HEAD_BYTES = 2 * Integer.BYTES;
    // A resend reads whole files.
    private static final int FULL_BYTES = 1 << 20;
    private static final int FULL_BYTES_PER_STATE_BYTE = 4;
    // A broker that was cut off asks for these again, whatever the size.
    private static final long KEPT_MS_MIN = TimeUnit.MINUTES.toMillis(5);
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,10})-(\\d{1,18})\\.log");

    private final Path directory;
    // Oldest first.
    private final List<Segment> files = new ArrayList<>();
    private FileChannel newest;
    private long newestBytes;
    private long olderBytes;
    private int stateBytes;

    /**
     * @param firstSeqNum no message in it has a lower number.
     * @param afterMs     when the file before it was last written.
     */
    private record Segment(long index, long firstSeqNum, long afterMs)
    {
        String name()
        {
            return index + "-" + firstSeqNum + "-" + afterMs + ".log";
        }
    }

    Segments(final Path directory) throws IOException
    {
        this.directory = directory;
        files.addAll(list(directory));
    }

    private static List<Segment> list(final Path directory) throws IOException
    {
        return Directories.entries(directory).stream().map(file -> NAME.matcher(file.getFileName().toString()))
            .filter(Matcher::matches).map(name -> new Segment(
            Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), Long.parseLong(name.group(3))))
            .sorted(Comparator.comparingLong(Segment::index)).toList();
    }

    /** Refuses files of an unknown version. Writes nothing. */
    static void inspect(final Path directory) throws IOException
    {
        final List<Segment> files = list(directory);
        if (!files.isEmpty())
        {
            final Path file = directory.resolve(files.getLast().name());
            try (InputStream in = Files.newInputStream(file))
            {
                readHeader(Unpooled.wrappedBuffer(in.readNBytes(HEADER_BYTES)), file);
            }
        }
    }

    /** False where a power cut has left something else in its place. */
    private static boolean readHeader(final ByteBuf bytes, final Path file)
    {
        if (bytes.readableBytes() < HEADER_BYTES || bytes.readLong() != MAGIC)
        {
            return false;
        }
        final int version = bytes.readInt();
        if (version != VERSION)
        {
            throw new UnknownFormatException("FIX store", file, version, VERSION);
        }
        return true;
    }

    /** A buffer for a record, with room for its head. */
    static ByteBuf clear(final ByteBuf record)
    {
        return record.clear().writeZero(RECORD_HEAD_BYTES);
    }

    /**
     * Gives the records of the newest file that has any, and goes on behind them. A last one that a kill has torn is
     * dropped: nothing of it was sent.
     *
     * @return false where damage has cost more than that.
     */
    boolean open(final Consumer<ByteBuf> records) throws IOException
    {
        if (files.isEmpty())
        {
            return true;
        }
        dropReplaced();
        final Path file = directory.resolve(files.getLast().name());
        final ByteBuf bytes = Unpooled.wrappedBuffer(Files.readAllBytes(file));
        final boolean isIntact = read(bytes, file, records);
        if (bytes.readerIndex() <= HEADER_BYTES)
        {
            Files.delete(file);
            files.removeLast();
            open(records);
            return false;
        }
        stateBytes = bytes.getInt(HEADER_BYTES);
        newestBytes = bytes.readerIndex();
        newest = FileChannel.open(file, StandardOpenOption.WRITE).truncate(newestBytes).position(newestBytes);
        return isIntact;
    }

    private static boolean read(final ByteBuf bytes, final Path file, final Consumer<ByteBuf> records)
    {
        if (!readHeader(bytes, file))
        {
            return false;
        }
        while (bytes.readableBytes() >= RECORD_HEAD_BYTES)
        {
            final int length = bytes.getInt(bytes.readerIndex());
            if (length > bytes.readableBytes() - RECORD_HEAD_BYTES)
            {
                return true;
            }
            final int checksum = bytes.getInt(bytes.readerIndex() + Integer.BYTES);
            final ByteBuf record = bytes.slice(bytes.readerIndex() + RECORD_HEAD_BYTES, Math.max(0, length));
            if (length <= 0 || checksum(record) != checksum)
            {
                return false;
            }
            records.accept(record);
            bytes.skipBytes(RECORD_HEAD_BYTES + length);
        }
        return true;
    }

    /** Gives the records of the files that may have messages with these numbers. */
    void read(final int firstSeqNum, final int lastSeqNum, final Consumer<ByteBuf> records) throws IOException
    {
        for (int i = 0; i < files.size() && files.get(i).firstSeqNum <= lastSeqNum; i++)
        {
            if (i == files.size() - 1 || files.get(i + 1).firstSeqNum > firstSeqNum)
            {
                final Path file = directory.resolve(files.get(i).name());
                if (!read(Unpooled.wrappedBuffer(Files.readAllBytes(file)), file, records))
                {
                    throw new IOException(file + " is damaged: the operator has to delete " + directory);
                }
            }
        }
    }

    /** Whether the next record should begin a file. */
    boolean isFull()
    {
        return newest == null || newestBytes > Math.max(FULL_BYTES, (long)FULL_BYTES_PER_STATE_BYTE * stateBytes);
    }

    /**
     * Begins a file, in one step. It replaces those whose messages have its numbers.
     *
     * @param state   a record with the session's whole state.
     * @param afterMs when the last record before it was written.
     */
    void begin(final ByteBuf state, final int firstSeqNum, final long afterMs) throws IOException
    {
        final Segment next = new Segment(files.isEmpty() ? 1 : files.getLast().index + 1, firstSeqNum, afterMs);
        final Path draft = directory.resolve("next.tmp");
        close();
        newest = FileChannel.open(
            draft, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        newestBytes = 0;
        write(ByteBuffer.allocate(HEADER_BYTES).putLong(MAGIC).putInt(VERSION).flip());
        stateBytes = state.readableBytes();
        append(state);
        Files.move(draft, directory.resolve(next.name()));
        if (!files.isEmpty())
        {
            olderBytes += sizeOf(files.getLast());
        }
        files.add(next);
        if (files.size() > 1 && files.get(files.size() - 2).firstSeqNum >= firstSeqNum)
        {
            dropReplaced();
        }
    }

    private void dropReplaced() throws IOException
    {
        while (files.size() > 1 && files.get(files.size() - 2).firstSeqNum >= files.getLast().firstSeqNum)
        {
            Files.delete(directory.resolve(files.remove(files.size() - 2).name()));
        }
        olderBytes = files.subList(0, files.size() - 1).stream().mapToLong(this::sizeOf).sum();
    }

    private long sizeOf(final Segment segment)
    {
        return directory.resolve(segment.name()).toFile().length();
    }

    /** Takes a record whose buffer was {@link #clear}ed before it was filled. */
    void append(final ByteBuf record) throws IOException
    {
        final int length = record.readableBytes() - RECORD_HEAD_BYTES;
        write(record.setInt(0, length).setInt(Integer.BYTES, checksum(record.slice(RECORD_HEAD_BYTES, length)))
            .nioBuffer());
    }

    private void write(final ByteBuffer bytes) throws IOException
    {
        while (bytes.hasRemaining())
        {
            newestBytes += newest.write(bytes);
        }
    }

    private static int checksum(final ByteBuf record)
    {
        final CRC32C crc = new CRC32C();
        crc.update(record.nioBuffer());
        return (int)crc.getValue();
    }

    /** Deletes the oldest files that are beyond the limits. */
    void trim(final Retention limits, final long nowMs) throws IOException
    {
        while (files.size() > 1)
        {
            final long ageMs = nowMs - files.get(1).afterMs;
            final boolean isTooOld = limits.days() != 0 && ageMs > TimeUnit.DAYS.toMillis(limits.days());
            final boolean isTooLarge = limits.bytes() != 0 && olderBytes + newestBytes > limits.bytes();
            if (!isTooOld && !(isTooLarge && ageMs > KEPT_MS_MIN))
            {
                return;
            }
            olderBytes -= sizeOf(files.getFirst());
            Files.delete(directory.resolve(files.removeFirst().name()));
        }
    }

    /** Deletes the files up to the newest damaged one. */
    void dropDamaged() throws IOException
    {
        boolean isIntact = true;
        for (int i = files.size() - 2; i >= 0; i--)
        {
            final Path file = directory.resolve(files.get(i).name());
            isIntact = isIntact && read(Unpooled.wrappedBuffer(Files.readAllBytes(file)), file, _ -> {});
            if (!isIntact)
            {
                olderBytes -= sizeOf(files.remove(i));
                Files.delete(file);
            }
        }
    }

    /** Messages below this number are deleted. */
    int firstSeqNum()
    {
        return files.isEmpty() ? 1 : (int)files.getFirst().firstSeqNum;
    }

    /** Returns once all files are on disk. */
    void sync() throws IOException
    {
        SyncedFiles.syncTree(directory);
        SyncedFiles.sync(directory.getParent());
    }

    @Override
    public void close()
    {
        CloseHelper.close(newest);
        newest = null;
    }
}
