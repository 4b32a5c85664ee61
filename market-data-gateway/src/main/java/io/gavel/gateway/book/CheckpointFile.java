package io.gavel.gateway.book;

import io.gavel.format.DiskPace;
import io.gavel.format.SteadyOutput;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.process.Threads;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The file that a gateway starts from: all markets as they were at one place of the event stream, and that place. It is
 * written while events go on: a market before the next event changes it, the others a few at a time. For the thread
 * that applies the events; another one writes to the disk.
 */
public final class CheckpointFile
{
    /** Name of the file in the data directory. */
    public static final String FILE_NAME = "gateway.checkpoint";

    private static final Logger LOGGER = System.getLogger(CheckpointFile.class.getName());
    private static final int VERSION = 4;
    // The file begins with "GAVELCK" and a byte for the version.
    private static final long MAGIC = 0x474156454C_434BL;
    private static final long FORMAT = MAGIC << Byte.SIZE | VERSION;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SLICE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int PARTS_WAITING_MAX = 256;
    private static final ByteBuf END = Unpooled.EMPTY_BUFFER;

    private final Path file;
    private final Markets markets;
    // Markets that the checkpoint under way does not have yet.
    private final Set<Market> due = new LinkedHashSet<>();
    private BlockingQueue<ByteBuf> parts;
    private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);
    private long savedSeq;
    private volatile long position;
    private final long intervalNs;
    private volatile long nextNs;

    /** A file that may not be there yet. */
    public CheckpointFile(final Path directory, final Markets markets)
    {
        this(directory, markets, INTERVAL_NS);
    }

    CheckpointFile(final Path directory, final Markets markets, final long intervalNs)
    {
        this.intervalNs = intervalNs;
        this.nextNs = System.nanoTime() + intervalNs;
        this.file = directory.resolve(FILE_NAME);
        this.markets = markets;
        markets.beforeChange(market ->
        {
            if (!due.isEmpty() && due.contains(market))
            {
                write(market);
            }
        });
    }

    /** Refuses the file of a directory where its format version is unknown. Writes nothing. */
    public static void inspect(final Path directory)
    {
        final Path file = directory.resolve(FILE_NAME);
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file)))
        {
            checkFormat(file, in.readLong());
        }
        catch (final IOException e)
        {
            // restore() reports a damaged file, and needs none.
            LOGGER.log(Level.DEBUG, "cannot inspect " + file, e);
        }
    }

    private static void checkFormat(final Path file, final long format) throws IOException
    {
        if (MAGIC != format >>> Byte.SIZE)
        {
            throw new IOException("expected format " + Long.toHexString(FORMAT) + ", actual " +
                Long.toHexString(format));
        }
        if (FORMAT != format)
        {
            throw new UnknownFormatException("gateway checkpoint", file, format & 0xFF, VERSION);
        }
    }

    /**
     * Reads the markets, which are empty.
     *
     * @return where to go on; the beginning where there is no file, or a damaged one.
     * @throws UnknownFormatException where the file has another format version.
     */
    public Checkpoint restore()
    {
        if (!Files.exists(file))
        {
            return Checkpoint.BEGINNING;
        }
        try
        {
            final List<ByteBuf> read = read();
            final ByteBuf head = read.get(0);
            final Checkpoint place = new Checkpoint(head.readLong(), head.readLong(), head.readLong());
            markets.read(head);
            // Venue and epoch, then corporate actions and the shard, come last, where the builds without them don't
            // look.
            final Checkpoint checkpoint = !head.isReadable() ? place :
                new Checkpoint(place.eventSeq(), place.position(), place.timeNs(), head.readLong(), head.readInt());
            if (head.isReadable())
            {
                markets.actions().read(head);
            }
            markets.shardId(head.isReadable() ? head.readInt() : 0);
            read.subList(1, read.size()).forEach(markets::readMarket);
            savedSeq = checkpoint.eventSeq();
            position = checkpoint.position();
            return checkpoint;
        }
        catch (final UnknownFormatException e)
        {
            throw e;
        }
        catch (final IOException | RuntimeException e)
        {
            LOGGER.log(Level.WARNING, file + " cannot be used (" + e.getMessage() +
                "): the gateway replays the venue's events from the first one");
            markets.clear();
            return Checkpoint.BEGINNING;
        }
    }

    private List<ByteBuf> read() throws IOException
    {
        final CheckedInputStream checked =
            new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16), new CRC32C());
        try (DataInputStream in = new DataInputStream(checked))
        {
            checkFormat(file, in.readLong());
            final List<ByteBuf> read = new ArrayList<>();
            for (int length = in.readInt(); length > 0; length = in.readInt())
            {
                read.add(Unpooled.wrappedBuffer(in.readNBytes(length)));
            }
            final long expected = checked.getChecksum().getValue();
            final long actual = in.readLong();
            if (expected != actual)
            {
                throw new IOException("damaged: expected checksum " + expected + ", actual " + actual);
            }
            return read;
        }
        catch (final EOFException e)
        {
            throw new IOException("damaged: it ends too early", e);
        }
    }

    /**
     * Goes on with the checkpoint under way, or begins one where it is time.
     *
     * @param place where the markets are now.
     * @return how much was done.
     */
    public int doWork(final Supplier<Checkpoint> place)
    {
        if (due.isEmpty())
        {
            return System.nanoTime() - nextNs >= 0 && saving.isDone() && begin(place.get()) ? 1 : 0;
        }
        if (saving.isDone())
        {
            // The disk failed.
            due.clear();
        }
        int work = 0;
        final long untilNs = System.nanoTime() + SLICE_NS;
        while (!due.isEmpty() && parts.size() < PARTS_WAITING_MAX && System.nanoTime() - untilNs < 0)
        {
            write(due.iterator().next());
            work++;
        }
        return work;
    }

    /** Any thread: where in the stream the file on the disk would go on. */
    public long position()
    {
        return position;
    }

    private boolean begin(final Checkpoint at)
    {
        if (at.eventSeq() == savedSeq || markets.ever().isEmpty())
        {
            nextNs = System.nanoTime() + intervalNs;
            return false;
        }
        savedSeq = at.eventSeq();
        due.addAll(markets.ever());
        final BlockingQueue<ByteBuf> queue = new LinkedBlockingQueue<>();
        parts = queue;
        final ByteBuf head = newPart();
        markets.write(head.writeLong(at.eventSeq()).writeLong(at.position()).writeLong(at.timeNs()));
        head.writeLong(at.venueId()).writeInt(at.epoch());
        final int shardId = markets.shardId();
        final Consumer<ByteBuf> actions = markets.actions().freeze().andThen(to ->
        {
            if (0 != shardId)
            {
                to.writeInt(shardId);
            }
        });
        saving = CompletableFuture.runAsync(() -> save(head, actions, queue, at),
            task -> Threads.daemons("checkpoint").newThread(task).start());
        return true;
    }

    private void write(final Market market)
    {
        due.remove(market);
        final ByteBuf part = newPart();
        markets.write(part, market);
        parts.add(ended(part));
        if (due.isEmpty())
        {
            parts.add(END);
        }
    }

    private static ByteBuf newPart()
    {
        return Unpooled.buffer(4_096).writeInt(0);
    }

    private static ByteBuf ended(final ByteBuf part)
    {
        return part.setInt(0, part.writerIndex() - Integer.BYTES);
    }

    private void save(
        final ByteBuf head, final Consumer<ByteBuf> actions, final BlockingQueue<ByteBuf> queue, final Checkpoint at)
    {
        final long startNs = System.nanoTime();
        final Path written = file.resolveSibling(FILE_NAME + ".tmp");
        try (SteadyOutput out = new SteadyOutput(written, new DiskPace()))
        {
            final CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
            write(checked, Unpooled.copyLong(FORMAT));
            actions.accept(head);
            write(checked, ended(head));
            for (ByteBuf part = queue.take(); END != part; part = queue.take())
            {
                write(checked, part);
            }
            write(checked, Unpooled.copyInt(0));
            write(checked, Unpooled.copyLong(checked.getChecksum().getValue()));
            SyncedFiles.move(written, file);
            position = at.position();
        }
        catch (final IOException | InterruptedException e)
        {
            LOGGER.log(Level.WARNING, file + " cannot be written (" + e.getMessage() +
                "): a restart takes longer until it can; make room on its disk");
        }
        // A tenth of the time at most, however large the venue is.
        nextNs = System.nanoTime() + Math.max(intervalNs, 9 * (System.nanoTime() - startNs));
    }

    private static void write(final CheckedOutputStream out, final ByteBuf part) throws IOException
    {
        out.write(part.array(), part.arrayOffset(), part.writerIndex());
    }

    /** Writes the last checkpoint, and waits until it is on the disk. */
    public void close(final Supplier<Checkpoint> place)
    {
        finish();
        if (begin(place.get()))
        {
            finish();
        }
    }

    private void finish()
    {
        while (!due.isEmpty())
        {
            write(due.iterator().next());
        }
        saving.join();
    }
}
