package io.gavel.trading.fix;

import io.gavel.format.UnknownFormatException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file to which sessions append their commits. Those that come during a sync share the next one. For any thread.
 *
 * <p>It begins with {@code GAVELFIX} and its version. A record has its store's key, a length, a CRC-32C and its bytes.
 * Zeros follow the last record.
 */
final class JournalFile implements AutoCloseable
{
    /** From here on it is full. Each session may still append one record. */
    static final int FULL_BYTES = 16 << 20;

    private static final long MAGIC = 0x474156454C464958L;
    // Version 1 has no routes.
    private static final int VERSION = 2;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int RECORD_HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;
    // They are written ahead, as a sync that leaves the size alone need not wait for the file system's own journal.
    private static final int ZEROS_AHEAD_BYTES = 256 * 1024;
    // Linux may cache a write as one large page, and each sync would then write all of that.
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(4 * 1024);

    private final FileChannel channel;
    // Guarded by this: the group that takes records, the one before it, and the end of the newest one.
    private ByteBuf group;
    private ByteBuf taken;
    private CompletableFuture<Void> synced = CompletableFuture.completedFuture(null);
    // Of the thread that writes a group.
    private long position;
    private long size;
    private volatile boolean isFull;

    /** Makes a new file. */
    JournalFile(final Path path) throws IOException
    {
        channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        group = Unpooled.directBuffer();
        taken = Unpooled.directBuffer();
    }

    /** Also after a failure: nothing may follow a record that is perhaps torn. */
    boolean isFull()
    {
        return isFull;
    }

    /**
     * Takes a copy of the record. The future completes once that is on disk.
     *
     * @param writer writes and syncs the record's group, if this is its first. Records join it until then.
     */
    CompletableFuture<Void> append(final long key, final ByteBuf record, final Executor writer)
    {
        final int checksum = checksum(record);
        final CompletableFuture<Void> before;
        final CompletableFuture<Void> own;
        synchronized (this)
        {
            before = synced;
            // Memory comes first: a failure must leave no group without a leader, and no record without its end.
            group.ensureWritable(RECORD_HEAD_BYTES + record.readableBytes());
            if (!group.isReadable())
            {
                synced = new CompletableFuture<>();
            }
            own = synced;
            group.writeLong(key).writeInt(record.readableBytes()).writeInt(checksum)
                .writeBytes(record, record.readerIndex(), record.readableBytes());
        }
        if (own != before)
        {
            writer.execute(() -> lead(before, own));
        }
        return own;
    }

    /** Returns once an appended record is on disk. */
    static void await(final CompletableFuture<Void> synced) throws IOException
    {
        if (!synced.isDone())
        {
            // Its group may wait for a later step of the loop.
            LinkLoop.leave();
        }
        try
        {
            synced.join();
        }
        catch (final CompletionException e)
        {
            throw new IOException("cannot write the journal: " + e.getCause(), e);
        }
    }

    private void lead(final CompletableFuture<Void> before, final CompletableFuture<Void> own)
    {
        before.exceptionally(failure -> null).join();
        final ByteBuf records = takeGroup();
        try
        {
            // One failure fails all later groups.
            before.join();
            write(records.nioBuffer());
            own.complete(null);
        }
        catch (final IOException | RuntimeException | OutOfMemoryError e)
        {
            isFull = true;
            own.completeExceptionally(e);
        }
    }

    private synchronized ByteBuf takeGroup()
    {
        final ByteBuf written = taken;
        taken = group;
        group = written.clear();
        return taken;
    }

    private void write(final ByteBuffer records) throws IOException
    {
        if (position == 0)
        {
            writeAll(ByteBuffer.allocate(HEADER_BYTES).putLong(MAGIC).putInt(VERSION).flip());
        }
        writeAll(records);
        if (position > size)
        {
            size = position;
            while (size < position + ZEROS_AHEAD_BYTES)
            {
                size += channel.write(ZEROS.duplicate(), size);
            }
        }
        channel.force(false);
        isFull = position >= FULL_BYTES;
    }

    private void writeAll(final ByteBuffer bytes) throws IOException
    {
        while (bytes.hasRemaining())
        {
            position += channel.write(bytes, position);
        }
    }

    private static int checksum(final ByteBuf record)
    {
        final CRC32C crc = new CRC32C();
        crc.update(record.nioBuffer());
        return (int)crc.getValue();
    }

    /** Refuses a file of an unknown version. */
    static void inspect(final Path path) throws IOException
    {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path)))
        {
            readHeader(in, path);
        }
        catch (final NoSuchFileException e)
        {
            SessionLog.LOGGER.log(Level.TRACE, "there is no " + path);
        }
    }

    /** False where the header has not reached the disk, and so no record was ever synced. */
    private static boolean readHeader(final DataInputStream in, final Path path) throws IOException
    {
        final ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
        if (header.remaining() < HEADER_BYTES || header.getLong(0) == 0)
        {
            return false;
        }
        final Object version = header.getLong() == MAGIC ? header.getInt() : "none";
        if (!version.equals(1) && !version.equals(VERSION))
        {
            throw new UnknownFormatException("FIX journal", path, version, VERSION);
        }
        return true;
    }

    /** Gives a store's records in their order. Its last one is dropped if it is torn: nothing of it was sent. */
    static void read(final Path path, final long key, final Consumer<ByteBuf> records) throws IOException
    {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path)))
        {
            if (readHeader(in, path))
            {
                search(in.readAllBytes(), key, records, path);
            }
        }
        catch (final NoSuchFileException e)
        {
            // A gateway may die between a save and the next link.
            SessionLog.LOGGER.log(Level.WARNING, path + " is missing: if it was deleted, the last second is forgotten");
        }
    }

    // Keys are random, and are searched for. So damage to another store's record hides none of this one's.
    private static void search(final byte[] bytes, final long key, final Consumer<ByteBuf> records, final Path path)
        throws IOException
    {
        final ByteBuf file = Unpooled.wrappedBuffer(bytes);
        final byte first = (byte)(key >>> (Long.SIZE - Byte.SIZE));
        boolean isTorn = false;
        int at = 0;
        while (at + RECORD_HEAD_BYTES <= bytes.length)
        {
            if (bytes[at] != first || file.getLong(at) != key)
            {
                at++;
                continue;
            }
            if (isTorn)
            {
                throw new IOException(path + " is damaged: the operator has to move the store away");
            }
            final int length = file.getInt(at + Long.BYTES);
            final int checksum = file.getInt(at + Long.BYTES + Integer.BYTES);
            at += RECORD_HEAD_BYTES;
            isTorn = length <= 0 || length > file.capacity() - at || checksum(file.slice(at, length)) != checksum;
            if (!isTorn)
            {
                records.accept(file.slice(at, length));
                at += length;
            }
        }
    }

    @Override
    public synchronized void close() throws IOException
    {
        group.release();
        taken.release();
        channel.close();
    }
}
