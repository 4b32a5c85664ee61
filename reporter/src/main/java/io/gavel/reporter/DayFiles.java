package io.gavel.reporter;

import io.gavel.format.Directories;
import io.gavel.format.DiskPace;
import io.gavel.format.Sha256;
import io.gavel.format.SteadyOutput;
import io.gavel.format.SyncedFiles;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Writes each day's reports once the day is over, as CSV with checksums. A day's folder appears whole or not at all,
 * and is never written again, even if it is moved away.
 */
final class DayFiles
{
    private static final System.Logger LOGGER = System.getLogger(DayFiles.class.getName());
    private static final String CHECKSUMS = "SHA256SUMS";
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Reports reports;
    private final Path directory;
    // Throws where the disk has too little room.
    private final Runnable checkRoom;
    // Names the newest day that was written, by id and name.
    private final Path mark;
    private volatile int filedDayId;
    private String filedName = "";

    DayFiles(final Reports reports, final Path directory, final Runnable checkRoom) throws IOException
    {
        this.checkRoom = checkRoom;
        this.reports = reports.alone();
        this.directory = Directories.create(directory);
        mark = directory.resolve(".written");
        if (Files.exists(mark))
        {
            final String[] idAndName = Files.readString(mark).strip().split(" ");
            if (2 != idAndName.length || !idAndName[0].matches("[0-9]{1,9}"))
            {
                throw new IOException(mark + " is damaged: remove it, and the days that are missing are written again");
            }
            filedDayId = Integer.parseInt(idAndName[0]);
            filedName = idAndName[1];
        }
    }

    /** Any thread: the newest day that has its files; 0 for none. */
    int filedDayId()
    {
        return filedDayId;
    }

    /** Writes the days that are over and have no files yet. */
    void writeDue() throws IOException
    {
        final List<Day> days = read(LedgerReader::days);
        if (filedDayId > 0 && filedDayId <= days.size() && !days.get(filedDayId - 1).name().equals(filedName))
        {
            throw new IOException(directory + " has the days of another ledger: move it away");
        }
        for (final Day day : days)
        {
            if (day.isOver() && day.id() > filedDayId)
            {
                fileOnce(day);
                final Path next = directory.resolve(".written.new");
                SyncedFiles.move(Files.writeString(next, day.id() + " " + day.name() + "\n"), mark);
                filedName = day.name();
                filedDayId = day.id();
            }
        }
    }

    private void fileOnce(final Day day) throws IOException
    {
        final Path folder = directory.resolve(day.name());
        if (Files.exists(folder))
        {
            return;
        }
        if (!read(ledger -> ledger.hasEvents(day)))
        {
            LOGGER.log(System.Logger.Level.WARNING, "no files are written for " + day.name() + " in " + directory +
                ": another reporter of this database has written them, and deleted that day's events");
            return;
        }
        // A restore gives lost accounts other ids, which must not happen between two pages of a file.
        final Path draft = directory.resolve(".draft");
        int epoch;
        do
        {
            epoch = read(ledger -> ledger.reached().epoch());
            write(day, draft);
        }
        while (epoch != read(ledger -> ledger.reached().epoch()));
        SyncedFiles.move(draft, folder);
    }

    private <T> T read(final Function<LedgerReader, T> question)
    {
        try (LedgerReader ledger = reports.open())
        {
            return question.apply(ledger);
        }
    }

    private void write(final Day day, final Path draft) throws IOException
    {
        IoUtil.delete(draft.toFile(), false);
        Files.createDirectory(draft);
        final Query query = Query.of("day", day.date() + "." + day.part());
        final StringBuilder checksums = new StringBuilder();
        for (final Kind kind : Kind.values())
        {
            if (kind.isDaily())
            {
                final String name = kind.label() + ".csv.gz";
                checksums.append(write(kind, query, draft.resolve(name))).append("  ").append(name).append('\n');
            }
        }
        Files.writeString(draft.resolve(CHECKSUMS), checksums.toString());
        try (Stream<Path> files = Files.list(draft))
        {
            for (final Path file : files.toList())
            {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
            }
        }
    }

    /** Gives the file's SHA-256. */
    private String write(final Kind kind, final Query query, final Path file) throws IOException
    {
        final MessageDigest digest = Sha256.newDigest();
        try (Writer out = new OutputStreamWriter(
            new QuickGzip(new DigestOutputStream(new SteadyOutput(file, new DiskPace()), digest)), UTF_8))
        {
            reports.write(kind, query, Format.CSV, out);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private final class QuickGzip extends GZIPOutputStream
    {
        QuickGzip(final OutputStream out) throws IOException
        {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }

        // One file may be larger than the room that is left for a node.
        @Override
        public void write(final byte[] bytes, final int offset, final int length) throws IOException
        {
            checkRoom.run();
            super.write(bytes, offset, length);
        }
    }
}
