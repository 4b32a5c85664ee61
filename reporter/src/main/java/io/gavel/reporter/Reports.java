package io.gavel.reporter;

import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.DatabaseException;
import io.gavel.gateway.projection.PostgresDatabase;
import io.gavel.gateway.projection.SqliteDatabase;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.reporter.report.Sheet;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Answers queries from a reporter's ledger. Any number of threads and processes may, also while it is written. */
public final class Reports
{
    private static final String POSTGRESQL = "jdbc:postgresql://";
    private static final String NOT_OVER = "The day is not over.";
    private static final String FROM_SNAPSHOT = "The ledger began with a snapshot";

    private final Database database;
    private final Path file;
    // Of the shards from 1 on.
    private final List<Reports> others;

    Reports(final Database database, final Path file)
    {
        this(database, file, List.of());
    }

    private Reports(final Database database, final Path file, final List<Reports> others)
    {
        this.others = others;
        this.database = database;
        this.file = file;
    }

    /**
     * Opens nothing yet.
     *
     * @param place a reporter's directory, or the JDBC URL of its PostgreSQL database.
     * @throws IllegalArgumentException for another URL, or one with a password.
     */
    public static Reports at(final String place)
    {
        if (!place.startsWith("jdbc:"))
        {
            final Path file = Path.of(place, Ledger.FILE_NAME);
            return new Reports(new SqliteDatabase(file), file);
        }
        if (!place.startsWith(POSTGRESQL) || place.contains("password="))
        {
            throw new IllegalArgumentException(
                "expected " + POSTGRESQL + "host/database?user=name, with the password in ~/.pgpass");
        }
        return new Reports(new PostgresDatabase(place), null);
    }

    /**
     * The reports of a whole venue, whose shard 0 has this ledger.
     *
     * @param places of the other shards' ledgers, as for {@link #at}, by shard id.
     * @throws IllegalArgumentException unless the ids count from 1 without holes.
     */
    public Reports withShards(final Map<Integer, String> places)
    {
        if (places.size() >= ShardMap.SHARDS_MAX ||
            !IntStream.rangeClosed(1, places.size()).allMatch(places::containsKey))
        {
            throw new IllegalArgumentException(
                "expected each shard from 1 on, and no other, but has " + new TreeSet<>(places.keySet()));
        }
        return new Reports(database, file, new TreeMap<>(places).values().stream().map(Reports::at).toList());
    }

    /** Whether a note says that a report lacks events of its days. */
    public static boolean saysPartial(final String note)
    {
        return note.startsWith(NOT_OVER) || note.startsWith(FROM_SNAPSHOT);
    }

    Database database()
    {
        return database;
    }

    /** A reader of the newest commit, which the caller closes. */
    public LedgerReader open()
    {
        if (null != file && !Files.exists(file))
        {
            throw ReportException.missing("there is no ledger in " + file.getParent() + ": start a reporter with it");
        }
        return LedgerReader.open(database);
    }

    /**
     * Writes a report, and gives its notes. A wrong query is refused before anything is written.
     *
     * @throws ReportException   where the query is wrong, or the ledger does not have the answer.
     * @throws DatabaseException where the database fails.
     */
    public List<String> write(final Kind kind, final Query query, final Format format, final Writer out)
        throws IOException
    {
        try
        {
            return run(kind, query, heading -> format.sheet(heading, out)).end();
        }
        catch (final UncheckedIOException e)
        {
            throw e.getCause();
        }
    }

    /** The same for who takes the rows as they are. It gives back what the function made. */
    public <R extends Rows> R run(final Kind kind, final Query query, final Function<Sheet.Heading, R> sink)
    {
        if (Query.VENUE != query.traderId() && !kind.isForTraders())
        {
            throw ReportException.wrong(kind.label() + " is for the venue's operators only");
        }
        query.checkNames(kind.label(), kind.names());
        try (LedgerReader ledger = open())
        {
            final Selection selection = new Selection(ledger, query, !kind.isDaily());
            if (selection.isOver() && kind.isDaily())
            {
                ledger.readOnlyThePast();
            }
            return run(kind.label(), kind.report(), selection, sink);
        }
    }

    /** The same for a reconciliation, which knows its breaks afterwards. */
    public <R extends Rows> R reconcile(
        final Reconciliation reconciliation, final Query query, final Function<Sheet.Heading, R> sink)
    {
        query.checkNames(Reconciliation.LABEL, reconciliation.names());
        try (LedgerReader ledger = open())
        {
            return run(Reconciliation.LABEL, reconciliation, new Selection(ledger, query, false), sink);
        }
    }

    private static <R extends Rows> R run(
        final String label, final Report report, final Selection selection, final Function<Sheet.Heading, R> sink)
    {
        final R rows = sink.apply(new Sheet.Heading(label, selection.name(), report.columns()));
        final LedgerReader ledger = selection.ledger();
        if (!selection.isOver())
        {
            rows.note(NOT_OVER + " The ledger has events up to " + ledger.reached().eventSeq() + ", at " +
                Selection.time(Math.abs(ledger.reached().timeNs())).truncatedTo(ChronoUnit.SECONDS) + ".");
        }
        if (1 == selection.range().firstDayId() && 0 != ledger.snapshotSeq())
        {
            rows.note(FROM_SNAPSHOT + ", and lacks events 1 to " + ledger.snapshotSeq() + ".");
        }
        report.write(selection, rows);
        return rows;
    }
}
