package io.gavel.ops.console;

import io.gavel.database.DatabaseException;
import io.gavel.http.ApiException;
import io.gavel.http.Download;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.report.EngineBalances;
import io.gavel.ops.watch.Sample;
import io.gavel.reporter.Kind;
import io.gavel.reporter.Reports;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Sheet;
import io.gavel.reporter.serve.ReportFile;
import io.gavel.reporter.serve.ReportRun;
import io.gavel.reporter.serve.ReportWorkers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The reporter's reports. All but a reconciliation work without the venue. */
final class ReportsView implements View
{
    private static final int ROWS_MAX = 200;
    private static final String KIND = "kind";
    private static final String COMPARE = "compare";
    // A reconciliation holds a snapshot, and the balances in it, in memory.
    private static final int HEAP_PER_SNAPSHOT_BYTE = 8;
    private static final Map<String, String> HINTS = Map.of("day", "a date, or yesterday",
        "from", "2026-03-02", "to", "2026-03-31", "year", "2026", "at", "2026-03-02T16:00:00Z",
        "participant", "a name", "account", "an id, or a name",
        "washSales", "symbols, or all", "digital", "symbols, or all");

    private final Reports reports;
    private final OverviewView overview;
    private final ReportWorkers workers = new ReportWorkers(ReportWorkers.TIMEOUT);

    /** The reports are null where the console has none. */
    ReportsView(final Reports reports, final OverviewView overview)
    {
        this.reports = reports;
        this.overview = overview;
    }

    @Override
    public String title()
    {
        return "Reports";
    }

    @Override
    public Page page(final Call call)
    {
        final Page page = new Page(title(), 0);
        if (reports == null)
        {
            return page.banner(Tone.WARN, "This console has no reports.",
                List.of("Start it with --reports, which names the reporter's directory or database."));
        }
        final List<String> kinds =
            Stream.concat(Stream.of(Kind.values()).map(Kind::label), Stream.of(Reconciliation.LABEL)).toList();
        final String kind = kind(call);
        ApiException.check(kinds.contains(kind), "kind: expected one of " + kinds);
        kinds.forEach(each -> page.buttons(
            each.equals(kind) ? Cell.badge(words(each), Tone.PLAIN) : Cell.link(words(each), "reports", KIND, each)));
        final boolean isReconciliation = Reconciliation.LABEL.equals(kind);
        final Page.Panel form = page.panel(words(kind)).search(fields(kind, isReconciliation));
        if (isReconciliation)
        {
            form.buttons(Cell.button("Take a snapshot", "snapshot")).note("It compares the ledger's balances with " +
                "the engine's in the newest snapshot. For a broker's file, run ./gavel report reconcile --against.");
        }
        if (!isReconciliation || call.has(COMPARE))
        {
            show(page, call, isReconciliation);
        }
        else
        {
            form.buttons(Cell.link("Compare", "reports", KIND, kind, COMPARE, "yes"));
        }
        return page;
    }

    private static String kind(final Call call)
    {
        return call.has(KIND) ? call.text(KIND) : Kind.STATEMENT.label();
    }

    private static Field[] fields(final String kind, final boolean isReconciliation)
    {
        final List<Field> fields = new ArrayList<>(List.of(Field.hidden(KIND, kind)));
        if (isReconciliation)
        {
            fields.add(Field.hidden(COMPARE, "yes"));
        }
        (isReconciliation ? Reconciliation.ENGINE_NAMES : Kind.of(kind).names())
            .forEach(name -> fields.add(Field.text(name, words(name), HINTS.getOrDefault(name, ""))));
        return fields.toArray(Field[]::new);
    }

    // A refusal leaves the form on the page, for the next try.
    private void show(final Page page, final Call call, final boolean isReconciliation)
    {
        final ReportRun report = report(call, call.arguments());
        final Table table = new Table();
        try
        {
            workers.submit(call.person().name(), () ->
            {
                // A reconciliation goes on to its end, where it has counted the breaks.
                (isReconciliation ? report : report.first(ROWS_MAX)).writeTo(table::begin);
                return table;
            }).join();
        }
        catch (final CompletionException e)
        {
            if (Stream.of(ApiException.class, CommandFailure.class, DatabaseException.class)
                .noneMatch(refusal -> refusal.isInstance(e.getCause())))
            {
                throw e;
            }
            page.banner(Tone.BAD, "There is no report.", List.of(Errors.describe(e.getCause())));
            return;
        }
        if (isReconciliation)
        {
            page.banner(table.rows.isEmpty() ? Tone.GOOD : Tone.BAD, table.rows.isEmpty() ? "The balances agree." :
                "The balances differ. Up to " + ROWS_MAX + " breaks are shown.", List.of());
        }
        table.drawOn(page).buttons(
            link(call, "Print", "html"), link(call, "CSV", "csv"), link(call, "JSON", "json"),
            link(call, "Text", "text"));
    }

    private static Cell link(final Call call, final String text, final String format)
    {
        final Map<String, String> parameters = new HashMap<>(call.arguments());
        parameters.put("format", format);
        return Cell.download(text, "reports", parameters);
    }

    @Override
    public Download download(final Call call, final boolean takesGzip)
    {
        if (reports == null)
        {
            return View.super.download(call, takesGzip);
        }
        final Map<String, String> parameters = new HashMap<>(call.arguments());
        final ReportFile file = new ReportFile(parameters.remove("format"), takesGzip);
        final ReportRun report = report(call, parameters);
        return workers.submit(call.person().name(), () -> file.write(report)).join();
    }

    private ReportRun report(final Call call, final Map<String, String> parameters)
    {
        final Map<String, String> values = new HashMap<>(parameters);
        values.remove(KIND);
        if (!Reconciliation.LABEL.equals(kind(call)))
        {
            return sink -> reports.run(Kind.of(kind(call)), query(call, values), sink);
        }
        values.remove(COMPARE);
        return sink -> reports.reconcile(withEngine(call.person()), query(call, values), sink);
    }

    private static Query query(final Call call, final Map<String, String> values) throws InterruptedException
    {
        if (call.has("account"))
        {
            values.put("account", Long.toString(call.accountId("account")));
        }
        return new Query(values, Query.VENUE);
    }

    private Reconciliation withEngine(final Person person) throws InterruptedException
    {
        final Sample venue = overview.freshSample();
        final long bytes = venue.clusters().stream()
            .mapToLong(shard -> shard.status().highest(node -> node.document().path("snapshotBytes").asLong())).sum();
        if (bytes > Runtime.getRuntime().maxMemory() / HEAP_PER_SNAPSHOT_BYTE)
        {
            throw new CommandFailure("a snapshot of " + Units.bytes(bytes) + " is too large for the console's heap: " +
                "run ./gavel report reconcile");
        }
        return EngineBalances.await(venue.status().members(), person.credentials(), 0, reports);
    }

    /** {@code washSales} as Wash sales, and {@code trade_id} as Trade id. */
    private static String words(final String name)
    {
        return Character.toUpperCase(name.charAt(0)) +
            name.substring(1).replaceAll("_|(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }

    @Override
    public void close()
    {
        workers.close();
    }

    /** A report's first rows, and its notes. */
    private static final class Table implements Rows
    {
        private final List<Object[]> rows = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private Sheet.Heading heading;

        Rows begin(final Sheet.Heading begun)
        {
            heading = begun;
            return this;
        }

        @Override
        public void add(final Object... cells)
        {
            if (rows.size() < ROWS_MAX)
            {
                rows.add(cells.clone());
            }
        }

        @Override
        public void note(final String sentence)
        {
            notes.add(sentence);
        }

        Page.Panel drawOn(final Page page)
        {
            final Page.Panel panel = page.panel(heading.period()).note(String.join(" ", notes));
            final List<String> names = heading.names();
            if (names.size() == 1)
            {
                return panel.listing(String.join("\n", rows.stream().map(row -> Cell.words(row[0])).toList()));
            }
            rows.forEach(panel::row);
            return panel.empty("There are no rows.").columns(IntStream.range(0, names.size())
                .mapToObj(i -> (heading.isNumber(i) ? "#" : "") + words(names.get(i))).toArray(String[]::new));
        }
    }
}
