package io.gavel.reporter;

import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.reporter.ledger.Catalog;
import io.gavel.reporter.ledger.JoinedLedger;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.reporter.report.ShardRows;
import io.gavel.reporter.report.Sheet;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Answers queries from a reporter's ledger. Any number of threads and processes may, also while it is written. */
public final class Reports
{
    private static final String POSTGRESQL = "jdbc:postgresql://";
    private static final String NOT_OVER = "The day is not over.";
    private static final String FROM_SNAPSHOT = "The ledger began with a snapshot";
    private static final String ONE_SHARD = "This is only the part of shard ";

    private final Database database;
    private final Path file;
    // Of the shards from 1 on.
    private final List<Reports> others;
    private final boolean isAlone;

    Reports(final Database database, final Path file)
    {
        this(database, file, List.of(), false);
    }

    private Reports(final Database database, final Path file, final List<Reports> others, final boolean isAlone)
    {
        this.database = database;
        this.file = file;
        this.others = others;
        this.isAlone = isAlone;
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
        return new Reports(database, file, new TreeMap<>(places).values().stream().map(Reports::at).toList(), false);
    }

    /** The reports of this ledger by itself. Where it is a shard's, they have that shard's balances and transfers. */
    public Reports alone()
    {
        return new Reports(database, file, List.of(), true);
    }

    /** Whether these are the reports of {@link #alone()}. */
    public boolean isAlone()
    {
        return isAlone;
    }

    /** Whether a note says that a report lacks events of its days. */
    public static boolean saysPartial(final String note)
    {
        return note.startsWith(NOT_OVER) || note.startsWith(FROM_SNAPSHOT) || note.startsWith(ONE_SHARD);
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
     * A reader of all that the reports are made of, which the caller closes.
     *
     * @throws ReportException where a shard's ledger is not named, is blank, or is another's.
     */
    public LedgerView openAll()
    {
        final List<LedgerReader> opened = new ArrayList<>(List.of(open()));
        try
        {
            if (isAlone || !opened.get(0).shard().hasOthers())
            {
                return opened.get(0);
            }
            final Catalog.Shard first = opened.get(0).shard();
            checkShard(first, 0, first);
            if (first.count() > others.size() + 1)
            {
                throw ReportException.missing("the venue has " + first.count() + " shards, and the ledger of shard " +
                    (others.size() + 1) + " is not named: give --shard-reports for each");
            }
            for (int id = 1; id < first.count(); id++)
            {
                opened.add(others.get(id - 1).open());
                others.get(id - 1).checkShard(opened.get(id).shard(), id, first);
            }
            return new JoinedLedger(opened);
        }
        catch (final RuntimeException e)
        {
            CloseHelper.quietCloseAll(opened);
            throw e;
        }
    }

    private void checkShard(final Catalog.Shard actual, final int shardId, final Catalog.Shard first)
    {
        final String other = !actual.hasOthers() ? "no shard so far: see that its reporter runs" :
            actual.firstVenueId() != first.firstVenueId() ? "another venue" :
            actual.id() != shardId ? "shard " + actual.id() : null;
        if (null != other)
        {
            throw ReportException.missing("expected the ledger of shard " + shardId + " in " +
                (null == file ? database : file.getParent()) + ", but it is that of " + other);
        }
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
        try (LedgerView ledger = openAll())
        {
            final Selection selection = new Selection(ledger, query, !kind.isDaily(), Kind.TAX == kind);
            if (selection.isOver() && kind.isDaily())
            {
                ledger.parts().forEach(LedgerReader::readOnlyThePast);
            }
            if (!kind.isOfEvents() || 1 == ledger.parts().size())
            {
                return run(kind.label(), kind.report(), selection, sink);
            }
            final R rows = begin(kind.label(), ShardRows.columnsOf(kind.report()), selection, sink);
            selection.parts().forEach(part ->
                kind.report().write(part, ShardRows.of(kind.report(), rows, part.ledger().shard().id())));
            return rows;
        }
    }

    /** The same for a reconciliation, which knows its breaks afterwards. */
    public <R extends Rows> R reconcile(
        final Reconciliation reconciliation, final Query query, final Function<Sheet.Heading, R> sink)
    {
        query.checkNames(Reconciliation.LABEL, reconciliation.names());
        try (LedgerView ledger = openAll())
        {
            return run(Reconciliation.LABEL, reconciliation, new Selection(ledger, query, false), sink);
        }
    }

    /** The same for a comparison with a custodian's file, which knows its differences afterwards. */
    public <R extends Rows> R compare(final Custody custody, final Query query, final Function<Sheet.Heading, R> sink)
    {
        final Query asked = Custody.checked(query);
        try (LedgerView ledger = openAll())
        {
            return run(Custody.LABEL, custody, new Selection(ledger, asked, false), sink);
        }
    }

    private <R extends Rows> R run(
        final String label, final Report report, final Selection selection, final Function<Sheet.Heading, R> sink)
    {
        final R rows = begin(label, report.columns(), selection, sink);
        report.write(selection, rows);
        return rows;
    }

    /** Gives the rows their heading, and a note of all that the ledgers lack. */
    private <R extends Rows> R begin(
        final String label, final List<String> columns, final Selection selection, final Function<Sheet.Heading,
        R> sink)
    {
        final R rows = sink.apply(new Sheet.Heading(label, selection.name(), columns));
        final List<LedgerReader> parts = selection.view().parts();
        if (isAlone && parts.get(0).shard().hasOthers())
        {
            rows.note(ONE_SHARD + parts.get(0).shard().id() + ".");
        }
        if (!selection.isOver())
        {
            rows.note(NOT_OVER + parts.stream().map(part -> reach(selection, part)).collect(Collectors.joining()));
        }
        for (int id = 0; id < parts.size(); id++)
        {
            final LedgerReader.Range own = selection.view().rangeOf(id, selection.range());
            if (1 == own.firstDayId() && own.endDayId() > 1 && 0 != parts.get(id).snapshotSeq())
            {
                rows.note(FROM_SNAPSHOT + (1 == parts.size() ? "" : " on shard " + id) + ", and lacks events 1 to " +
                    parts.get(id).snapshotSeq() + ".");
            }
        }
        return rows;
    }

    // Brokers read the first ledger's sentence, so its words stay those of a venue without shards.
    private static String reach(final Selection selection, final LedgerReader part)
    {
        final Checkpoint reached = part.reached();
        final boolean isOfEarlierDate =
            part.days().get(part.days().size() - 1).date().isBefore(selection.newestDay().date());
        return " The ledger" + (part == selection.view().parts().get(0) ? "" : " of shard " + part.shard().id()) +
            " has events up to " + reached.eventSeq() + ", at " +
            Selection.time(Math.abs(reached.timeNs())).truncatedTo(ChronoUnit.SECONDS) +
            (isOfEarlierDate ? ": it is behind the others, unless its shard has had no event since." : ".");
    }
}
