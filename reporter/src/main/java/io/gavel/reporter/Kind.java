package io.gavel.reporter;

import io.gavel.reporter.compliance.OrderTrail;
import io.gavel.reporter.compliance.Surveillance;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Fees;
import io.gavel.reporter.report.Holders;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Settlement;
import io.gavel.reporter.report.Statement;
import io.gavel.reporter.report.Trades;
import io.gavel.reporter.tax.Form8949;
import io.gavel.reporter.tax.Journal;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reports that there are, and what each may be asked. The command line, the console, the REST API and the files of
 * each day all offer the reports of this table.
 */
public enum Kind
{
    STATEMENT(Statement::new, Readers.TRADERS_TOO, Span.DAY, Source.ENTRIES, "asset"),
    TRADES(Trades::new, Readers.TRADERS_TOO, Span.DAY, Source.ENTRIES, "symbol"),
    HOLDERS(Holders::new, Readers.TRADERS_TOO, Span.DAY, Source.ENTRIES, "asset", "at"),
    FEES(Fees::new, Readers.TRADERS_TOO, Span.DAY, Source.ENTRIES, "symbol"),
    SETTLEMENT(Settlement::new, Readers.TRADERS_TOO, Span.DAY, Source.ENTRIES, "asset"),
    TAX(Form8949::new, Readers.TRADERS_TOO, Span.YEAR, Source.ENTRIES, "asset", "currency", "washSales", "digital"),
    ORDERS(OrderTrail::new, Readers.TRADERS_TOO, Span.DAY, Source.EVENTS, "symbol", "order"),
    SURVEILLANCE(Surveillance::new, Readers.STAFF, Span.DAY, Source.EVENTS, "symbol", "selfTrades", "layeringSize",
        "layeringImbalance", "layeringSeconds", "closeMinutes", "closePercent", "closeBps", "countRatio",
        "volumeRatio"),
    JOURNAL(Journal::new, Readers.TRADERS_TOO, Span.YEAR, Source.ENTRIES, "currency");

    private enum Readers
    {
        STAFF,
        /** A trader may ask for the report of the trader's own accounts. */
        TRADERS_TOO
    }

    private enum Span
    {
        /** Covers today unless other days are named, and each day gets a file of it. */
        DAY,
        /** Covers this year unless other days are named. No day gets a file, as later days may change its rows. */
        YEAR
    }

    private enum Source
    {
        /** The ledger's entries and balances. */
        ENTRIES,
        /** The venue's events, which only each shard by itself has in order. */
        EVENTS
    }

    private final Supplier<Report> report;
    private final Readers readers;
    private final Span span;
    private final Source source;
    private final List<String> names;

    /** @param ownNames what the report's {@link Query} may have besides its days and owners. */
    Kind(
        final Supplier<Report> report, final Readers readers, final Span span, final Source source,
        final String... ownNames)
    {
        this.report = report;
        this.readers = readers;
        this.span = span;
        this.source = source;
        names = Stream.concat(Stream.of("day", "from", "to", "year", "participant", "account"), Stream.of(ownNames))
            .toList();
    }

    /** The kind of a {@link #label()}. Throws a {@link ReportException} for any other text. */
    public static Kind of(final String label)
    {
        return Stream.of(values()).filter(kind -> kind.label().equals(label)).findAny().orElseThrow(() ->
            ReportException.wrong("there is no such report, expected one of " +
            Stream.of(values()).map(Kind::label).collect(Collectors.joining(", ")) + ", " + Custody.LABEL +
            " or " + Reconciliation.LABEL));
    }

    /** As people write it. */
    public String label()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What its {@link Query} may have. */
    public List<String> names()
    {
        return names;
    }

    /** Whether a trader may ask for its own. */
    public boolean isForTraders()
    {
        return Readers.TRADERS_TOO == readers;
    }

    boolean isDaily()
    {
        return Span.DAY == span;
    }

    boolean isOfEvents()
    {
        return Source.EVENTS == source;
    }

    Report report()
    {
        return report.get();
    }
}
