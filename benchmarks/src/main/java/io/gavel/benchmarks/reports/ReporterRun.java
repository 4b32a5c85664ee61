package io.gavel.benchmarks.reports;

import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.Patience;
import io.gavel.reporter.Kind;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.stream.Stream;

/** A reporter on a recording. Each measure checks its answer. */
final class ReporterRun implements AutoCloseable
{
    private static final Duration BOUND = Duration.ofHours(1);
    private static final long POLL_MS = 5;
    private static final int STATEMENTS = 10;

    private final Recording recording;
    private final Path directory;
    private final Progress progress;
    private final long startNs = System.nanoTime();
    private final Reporter reporter;

    ReporterRun(final Recording recording, final Path directory, final Progress progress) throws IOException
    {
        this.recording = recording;
        this.directory = directory;
        this.progress = progress;
        reporter = Reporter.launch(new Reporter.Context().directory(directory).source(recording));
    }

    /** Seconds from the start until the ledger has an event. */
    double await(final long eventSeq) throws InterruptedException
    {
        new Patience(BOUND, POLL_MS).await(() ->
        {
            progress.onProgress("the reporter", reporter.eventSeq(), recording.events());
            return reporter.eventSeq() >= eventSeq;
        }, () -> new CommandFailure("the reporter did not get beyond event " + reporter.eventSeq()));
        return (System.nanoTime() - startNs) / 1e9;
    }

    /** Seconds from the start until the recording's day has its files. */
    double awaitFiles() throws InterruptedException
    {
        progress.onProgress("the day's files", 0, 0);
        new Patience(BOUND, POLL_MS).await(() -> reporter.filedDays() > 0,
            () -> new CommandFailure("the reporter wrote no day's files"));
        return (System.nanoTime() - startNs) / 1e9;
    }

    /** With the pages that only its journal has so far. */
    long ledgerBytes()
    {
        return Sql.call("cannot measure the ledger", () ->
        {
            try (Connection connection = new SqliteDatabase(directory.resolve(Ledger.FILE_NAME)).connect())
            {
                return Sql.caching(connection)
                    .number("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size");
            }
        });
    }

    long dayFilesBytes() throws IOException
    {
        try (Stream<Path> files = Files.walk(directory.resolve(Reporter.DAYS)))
        {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** The slowest of the first accounts' statements as CSV, in seconds. Each must close on the engine's balance. */
    double slowestStatement() throws IOException
    {
        long slowestNs = 0;
        for (int accountId = 1; accountId <= STATEMENTS; accountId++)
        {
            final StringWriter text = new StringWriter();
            final long beginNs = System.nanoTime();
            reporter.reports().write(
                Kind.STATEMENT, Query.of("account", Integer.toString(accountId), "to", "today"), Format.CSV, text);
            slowestNs = Math.max(slowestNs, System.nanoTime() - beginNs);
            final String closing = ",CLOSING,USD,," + BigDecimal.valueOf(recording.cashMinor(accountId), 4) + ",";
            if (!text.toString().contains(closing))
            {
                throw new CommandFailure("the statement of account " + accountId + " has no line " + closing);
            }
        }
        return slowestNs / 1e9;
    }

    @Override
    public void close()
    {
        reporter.close();
    }
}
