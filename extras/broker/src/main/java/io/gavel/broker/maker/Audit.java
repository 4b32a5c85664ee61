package io.gavel.broker.maker;

import io.gavel.schema.ExecType;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes the maker's rows as CSV, its chart, and a line for the log, on a thread of its own. An audit that fails or
 * falls behind ends the maker. A full file becomes {@code NAME.old.csv}, and replaces the one before.
 */
final class Audit implements AutoCloseable
{
    static final long FILE_BYTES_MAX = 256 << 20;

    private static final System.Logger LOGGER = System.getLogger(Maker.class.getName());
    private static final DateTimeFormatter STAMP =
        DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss").withZone(ZoneOffset.UTC);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int PAUSES_PER_CHART = 500;

    private final Mailbox<Row> rows = new Mailbox<>(Row::new);
    private final Thread thread = new Thread(this::run, "maker-audit");
    private final Listing listing;
    private final Path file;
    private final long fileBytesMax;
    private final Chart chart;
    private volatile boolean isClosing;
    private volatile Exception failure;
    // These belong to the audit's thread.
    private Writer out;
    private long fileBytes;
    private Enum<?> lastReason;

    Audit(final Path folder, final Listing listing, final long nowNs, final long fileBytesMax) throws IOException
    {
        this.listing = listing;
        this.fileBytesMax = fileBytesMax;
        chart = new Chart(listing);
        final String name = listing.symbol().replace('/', '-') + "-" + STAMP.format(Instant.ofEpochSecond(0, nowNs));
        try
        {
            file = Files.createTempFile(Files.createDirectories(folder), name + "-", ".csv");
            open();
        }
        catch (final IOException e)
        {
            throw new IOException("cannot write the audit into " + folder + " (" + e + ")", e);
        }
        thread.setDaemon(true);
        thread.start();
    }

    Path file()
    {
        return file;
    }

    Path chartFile()
    {
        return sibling(".svg");
    }

    /** For the maker's thread, which must {@link #post} the row. */
    Row begin(final Row.Event event, final long nowNs)
    {
        checkFailure();
        final Row row = rows.claim();
        if (row == null)
        {
            throw new IllegalStateException("the audit " + file + " is " + Mailbox.CAPACITY + " rows behind");
        }
        return row.begin(event, nowNs);
    }

    void post(final Row row, final Position position)
    {
        row.inventoryLots = position.inventoryLots();
        row.profitMinor = position.profitMinor();
        rows.post(row);
    }

    private void run()
    {
        try
        {
            for (long pauses = 1; !isClosing; pauses++)
            {
                rows.drain(this::write);
                out.flush();
                if (pauses % PAUSES_PER_CHART == 0)
                {
                    draw();
                    LOGGER.log(System.Logger.Level.INFO,
                        chart.title() + (lastReason == null ? "" : "; last held back by " + lastReason));
                    lastReason = null;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
            rows.drain(this::write);
            out.close();
            draw();
        }
        catch (final IOException | RuntimeException e)
        {
            failure = e;
            CloseHelper.close(e::addSuppressed, out);
        }
    }

    private void write(final Row row)
    {
        try
        {
            if (fileBytes >= fileBytesMax)
            {
                out.close();
                Files.move(file, sibling(".old.csv"), StandardCopyOption.REPLACE_EXISTING);
                open();
            }
            final String line = row.csv(listing) + "\n";
            out.write(line);
            fileBytes += line.length();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        if (row.reason instanceof Checks.Refusal || row.outcome == ExecType.REJECTED)
        {
            lastReason = row.reason;
        }
        if (row.event == Row.Event.MARK)
        {
            chart.add(row.timeNs, row.profitMinor, row.inventoryLots);
        }
    }

    private void open() throws IOException
    {
        out = Files.newBufferedWriter(file);
        out.write(Row.HEADER + "\n");
        fileBytes = 0;
    }

    private void draw() throws IOException
    {
        Files.move(Files.writeString(sibling(".tmp"), chart.svg()), chartFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path sibling(final String ending)
    {
        return file.resolveSibling(file.getFileName().toString().replaceFirst("\\.csv$", ending));
    }

    private void checkFailure()
    {
        if (failure != null)
        {
            throw new IllegalStateException("cannot write the audit " + file + " (" + failure + ")", failure);
        }
    }

    /** Returns when all that was posted is written. */
    @Override
    public void close()
    {
        isClosing = true;
        try
        {
            thread.join();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before the audit " + file + " was written", e);
        }
        checkFailure();
    }
}
