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

/** The reports that there are, and what each may be asked. */
public enum Kind
{
    STATEMENT(Statement::new, "asset"),
    TRADES(Trades::new, "symbol"),
    HOLDERS(Holders::new, "asset", "at"),
    FEES(Fees::new, "symbol"),
    SETTLEMENT(Settlement::new, "asset"),
    TAX(Form8949::new, "asset", "currency", "washSales", "digital"),
    ORDERS(OrderTrail::new, "symbol", "order"),
    SURVEILLANCE(Surveillance::new, "symbol", "selfTrades", "layeringSize", "layeringImbalance", "layeringSeconds",
        "closeMinutes", "closePercent", "closeBps", "countRatio", "volumeRatio"),
    JOURNAL(Journal::new, "currency");

    private final Supplier<Report> report;
    private final List<String> names;

    Kind(final Supplier<Report> report, final String... ownNames)
    {
        this.report = report;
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
        return name().toLowerCase(Locale.ROOT);
    }

    /** What its {@link Query} may have. */
    public List<String> names()
    {
        return names;
    }

    /** Whether a trader may ask for its own. */
    public boolean isForTraders()
    {
        return SURVEILLANCE != this;
    }

    /** Whether each day gets a file of it. Gains depend on later days too. */
    boolean isDaily()
    {
        return TAX != this && JOURNAL != this;
    }

    /** Whether it is made of events, which only each shard by itself has in order. */
    boolean isOfEvents()
    {
        return ORDERS == this || SURVEILLANCE == this;
    }

    Report report()
    {
        return report.get();
    }
}
