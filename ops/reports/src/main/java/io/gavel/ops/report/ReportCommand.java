package io.gavel.ops.report;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.ledger.ShardReportsOption;
import io.gavel.reporter.Kind;
import io.gavel.reporter.Reports;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks a reporter's ledger. All but a reconciliation with the engine work without the venue. */
@Command(name = "report",
    description = "Print a report: statements, trades, holders, fees, settlement, tax or the audit trail.")
public final class ReportCommand extends VenueCommand
{
    private static final String DAY = "2026-03-02, today or yesterday";

    @Parameters(paramLabel = "KIND", completionCandidates = Kinds.class,
        description = "One of ${COMPLETION-CANDIDATES}.")
    private String kind;

    @Option(names = "--reports", paramLabel = "DIR|JDBC-URL",
        description = "The reporter's directory or database (default: the one that the venue's file names).")
    private String place;

    @Mixin
    private ShardReportsOption shardReports;

    @Option(names = "--alone", description = "On a venue with shards: only the part of the ledger in --reports.")
    private boolean isAlone;

    @Option(names = "--format", paramLabel = "FORMAT",
        description = "table, csv, json or html (default: by the ending of --output, else table).")
    private String format;

    @Option(names = "--output", paramLabel = "FILE",
        description = "Write to a file, which appears whole or not at all.")
    private Path file;

    @Option(names = "--against", paramLabel = "FILE",
        description = "For reconcile: a CSV file of account, asset and balance (default: the engine's balances). " +
        "For custody: the custodian's CSV file of reference, asset and amount.")
    private Path against;

    @Option(names = "--last-snapshot", description = "For reconcile: compare at the newest snapshot, and take none.")
    private boolean takesNoSnapshot;

    @Mixin
    private QueryOptions query;

    static final class Kinds implements Iterable<String>
    {
        @Override
        public Iterator<String> iterator()
        {
            return Stream.concat(
                Stream.of(Kind.values()).map(Kind::label), Stream.of(Reconciliation.LABEL, Custody.LABEL)).iterator();
        }
    }

    /** Each is a name of the {@link Query}. */
    static final class QueryOptions
    {
        @Spec
        private CommandSpec spec;

        @Option(names = "--day", paramLabel = "DAY", description = DAY + " (default: today).")
        private String day;

        @Option(names = "--from", paramLabel = "DAY",
        description = "The first of several days. Without any day, custody takes all.")
        private String from;

        @Option(names = "--to", paramLabel = "DAY", description = "The last of several days (default: today).")
        private String to;

        @Option(names = "--year", paramLabel = "YEAR", description = "All days of a year (default of tax and journal).")
        private String year;

        @Option(names = "--at", paramLabel = "TIME", description = "For holders and reconcile: 2026-03-02T16:00:00Z.")
        private String at;

        @Option(names = "--of", paramLabel = "PARTICIPANT", description = "Only this participant's accounts.")
        private String participant;

        @Option(names = "--account", paramLabel = "ACCOUNT",
            description = "Only this account: its id, or its trader's name, which is looked up at the running venue.")
        private String account;

        @Option(names = "--symbol", paramLabel = "SYMBOL", description = "Only this instrument.")
        private String symbol;

        @Option(names = "--asset", paramLabel = "SYMBOL", description = "Only this asset.")
        private String asset;

        @Option(names = "--custodian", paramLabel = "NAME,...",
            description = "For custody: only the payments that these have reported or taken (default: all).")
        private String custodian;

        @Option(names = "--ignore-columns", paramLabel = "NAME,...",
            description = "For custody: columns of the file that change no row's meaning.")
        private String ignoreColumns;

        @Option(names = "--currency", paramLabel = "SYMBOL",
            description = "For tax and journal: what gains are counted in (default: USD, or the first quote asset).")
        private String currency;

        @Option(names = "--wash-sales", paramLabel = "SYMBOL,...|all",
            description = "For tax: the assets that the rule on wash sales applies to (default: none).")
        private String washSales;

        @Option(names = "--digital", paramLabel = "SYMBOL,...|all",
            description = "For tax: the digital assets, which have boxes of their own (default: none).")
        private String digital;

        @Option(names = "--order", paramLabel = "ID", description = "For orders: only this order.")
        private String order;

        @Option(names = "--self-trades", paramLabel = "N",
            description = "For surveillance: how many trades with oneself raise an alarm (default: 1).")
        private String selfTrades;

        @Option(names = "--layering-size", paramLabel = "N",
            description = "For surveillance: how large the suspected layering orders must be together, as a multiple " +
            "of a usual order (default: 10).")
        private String layeringSize;

        @Option(names = "--layering-imbalance", paramLabel = "N",
            description = "For surveillance: how many times larger those orders must be than their owner's orders on " +
            "the other side (default: 5).")
        private String layeringImbalance;

        @Option(names = "--layering-seconds", paramLabel = "N",
            description = "For surveillance: for how many seconds before and after a trade such orders count " +
            "(default: 30).")
        private String layeringSeconds;

        @Option(names = "--close-minutes", paramLabel = "N",
            description = "For surveillance: how long before a close trades count (default: 5).")
        private String closeMinutes;

        @Option(names = "--close-percent", paramLabel = "N",
            description = "For surveillance: the share of their volume that marks a close (default: 50).")
        private String closePercent;

        @Option(names = "--close-bps", paramLabel = "N",
            description = "For surveillance: the move that marks a close, in basis points (default: 100).")
        private String closeBps;

        @Option(names = "--count-ratio", paramLabel = "N",
            description = "For surveillance: the highest order-to-trade ratio by count (default: 500).")
        private String countRatio;

        @Option(names = "--volume-ratio", paramLabel = "N",
            description = "For surveillance: the highest order-to-trade ratio by volume (default: 10000).")
        private String volumeRatio;

        /** An option's field has the name that the query knows it by. */
        Map<String, String> values()
        {
            final Map<String, String> values = new HashMap<>();
            spec.options().stream().filter(option -> null != option.getValue())
                .forEach(option -> values.put(((Field)option.userObject()).getName(), option.getValue()));
            return values;
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try
        {
            final Format form = format();
            if (Reconciliation.LABEL.equals(kind))
            {
                return reconcile(form);
            }
            if (Custody.LABEL.equals(kind) && !takesNoSnapshot)
            {
                return compareCustody(form);
            }
            if (null != against || takesNoSnapshot)
            {
                throw output.wrongArgument(takesNoSnapshot ?
                    "--last-snapshot is for reconcile only" : "--against is for reconcile and custody only");
            }
            final Kind asked = Kind.of(kind);
            final Reports reports = reports();
            final Query rows = query(true);
            write(form, sheets -> reports.run(asked, rows, sheets));
            return 0;
        }
        catch (final ReportException e)
        {
            final String meant = Spelling.nearest(e.symbol(), e.listed().stream())
                .map(symbol -> ": did you mean " + symbol + "?").orElse("");
            throw e.isOfQuery() ? output.wrongArgument(e.getMessage() + meant) : new CommandFailure(e.getMessage(), e);
        }
    }

    // Where nobody logs on, --participant can only mean whose report it is.
    private Query query(final boolean isWithoutLogon) throws IOException, InterruptedException
    {
        final Map<String, String> values = query.values();
        if (null != query.account)
        {
            final AccountArgument account = output.checked("--account", () -> AccountArgument.parse(query.account));
            values.put("account", Long.toString(account.id(venue, output)));
        }
        final String named = isWithoutLogon ? venue.participantOr(null) : null;
        if (null != named && null != values.put("participant", named))
        {
            throw output.wrongArgument("give only one of --of and --participant");
        }
        return new Query(values, Query.VENUE);
    }

    private int reconcile(final Format form) throws IOException, InterruptedException
    {
        if (null != against && takesNoSnapshot)
        {
            throw output.wrongArgument("give only one of --against and --last-snapshot");
        }
        final Reports reports = reports();
        final Query asked = query(null != against);
        final Reconciliation reconciliation =
            null == against ? withEngine(reports, asked) : Reconciliation.withFile(against);
        write(form, sheets -> reports.reconcile(reconciliation, asked, sheets));
        return 0 == reconciliation.breaks() ? 0 : Errors.FAILED;
    }

    private int compareCustody(final Format form) throws IOException, InterruptedException
    {
        if (null == against)
        {
            throw output.wrongArgument("custody needs the custodian's CSV file: name it by --against");
        }
        final Reports reports = reports();
        final Custody custody = new Custody(against);
        final Query asked = query(true);
        write(form, sheets -> reports.compare(custody, asked, sheets));
        return 0 == custody.differences() ? 0 : Errors.FAILED;
    }

    private Reconciliation withEngine(final Reports reports, final Query asked) throws IOException, InterruptedException
    {
        // A snapshot pauses trading, so all that can be refused is refused before.
        asked.checkNames(Reconciliation.LABEL + " with the engine", Reconciliation.ENGINE_NAMES);
        reports.openAll().close();
        final Map<Integer, Long> eventSeqs = new HashMap<>();
        if (!takesNoSnapshot)
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                final int shards = isAlone ? 1 : client.shards().placement().map().count();
                final List<GavelClient> each = IntStream.range(0, shards).mapToObj(client::shard).toList();
                for (final GavelClient shard : each)
                {
                    eventSeqs.put(eventSeqs.size(), AdminReports.accepted(shard.operator().takeSnapshot()).eventSeq());
                }
            }
        }
        return EngineBalances.await(venue.members(output), venue.followerCredentials(output), eventSeqs, reports);
    }

    private Reports reports() throws IOException
    {
        final String named = null != place ? place : venue.venue(output).reports();
        if (null == named)
        {
            throw output.wrongArgument("name the reporter's directory or database by --reports");
        }
        final Reports all = shardReports.join(Reports.at(named), Reports::withShards,
            null != place ? Map.of() : venue.venue(output).shardReports(), output);
        return isAlone ? all.alone() : all;
    }

    private Format format()
    {
        final String ending = null == file ? "" : file.toString().replaceFirst(".*\\.", "");
        final Optional<Format> named = Stream.of(Format.values())
            .filter(each -> each.name().equalsIgnoreCase(null == format ? ending : format)).findAny();
        if (null != format && named.isEmpty())
        {
            throw output.wrongArgument("--format " + format + ": expected table, csv, json or html");
        }
        if (null == file && output.json() && Format.JSON != named.orElse(Format.JSON))
        {
            throw output.wrongArgument("--json and --format " + format + " contradict each other");
        }
        return named.orElse(output.json() && null == file ? Format.JSON : Format.TABLE);
    }

    private void write(final Format form, final Function<Function<Sheet.Heading, Sheet>, Sheet> report)
        throws IOException
    {
        if (null == file)
        {
            final List<String> notes = write(form, report, new BufferedWriter(output.out()));
            notes.stream().filter(note -> Format.CSV == form).forEach(output::progress);
            if (output.out().checkError())
            {
                throw new CommandFailure("the report could not be written to its end");
            }
            return;
        }
        if (Files.isDirectory(file) || !Files.isDirectory(file.toAbsolutePath().getParent()))
        {
            throw output.wrongArgument("--output " + file + ": expected a file in a directory that exists");
        }
        final Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), ".report", null);
        try (Writer out = Files.newBufferedWriter(draft))
        {
            final List<String> notes = write(form, report, out);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            output.print(Output.object().put("output", file.toString()).putPOJO("notes", notes),
                Stream.concat(Stream.of("wrote " + file), notes.stream()).collect(Collectors.joining("\n")));
        }
        finally
        {
            Files.deleteIfExists(draft);
        }
    }

    private static List<String> write(
        final Format form, final Function<Function<Sheet.Heading, Sheet>, Sheet> report, final Writer out)
        throws IOException
    {
        try
        {
            return report.apply(heading -> form.sheet(heading, out)).end();
        }
        catch (final UncheckedIOException e)
        {
            throw e.getCause();
        }
    }
}
