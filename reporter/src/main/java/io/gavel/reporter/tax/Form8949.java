package io.gavel.reporter.tax;

import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The realised gains, one row for each lot that was sold, in the columns of IRS Form 8949. */
public final class Form8949 implements Report
{
    private static final String UNKNOWN = "unknown";
    private static final int FIRST_YEAR_OF_DIGITAL_BOXES = 2025;

    private Selection selection;
    private Books books;
    private LocalDate reachedDate;
    private IntPredicate assets;
    private IntPredicate hasWashSales;
    private IntPredicate isDigital;
    private BigDecimal gainMinor = BigDecimal.ZERO;
    private long unknownRows;

    @Override
    public List<String> columns()
    {
        return List.of(">account", "participant", "description", "date_acquired", "date_sold", ">proceeds", ">basis",
            "code", ">adjustment", ">gain", "term", "box", "note", ">trade_id");
    }

    @Override
    public void write(final Selection selected, final Rows rows)
    {
        selection = selected;
        assets = selection.assets();
        hasWashSales = assetsOf("washSales");
        isDigital = assetsOf("digital");
        reachedDate = selection.reachedDate();
        books = new Books(selection);
        books.groups(group -> write(group, rows));
        rows.note("Gains less losses: " + money(gainMinor).toPlainString() + " " + books.currency().symbol() +
            (0 == unknownRows ? "." : ", without " + unknownRows + " rows whose basis or proceeds are unknown."));
    }

    private IntPredicate assetsOf(final String name)
    {
        final List<String> symbols = selection.query().text(name).stream()
            .flatMap(text -> Stream.of(text.split("\\s*,\\s*", -1))).toList();
        if (List.of("all").equals(symbols))
        {
            return assetId -> true;
        }
        return symbols.stream().map(symbol -> selection.catalog().asset(symbol)
            .orElseThrow(() -> selection.query().wrong(name, "assets with commas between, or all: " +
            symbol.replaceAll("\\p{Cc}", "?") + " is no asset")).assetId())
            .collect(Collectors.toSet())::contains;
    }

    // A purchase up to 30 days later changes a row, so rows wait, and the entries go on beyond the report's days.
    private void write(final Set<Long> group, final Rows rows)
    {
        final Lots lots = new Lots(books, group, hasWashSales);
        final Deque<Sale> waiting = new ArrayDeque<>();
        final boolean looksAhead = selection.query().text("washSales").isPresent();
        final List<Entry> ofDate = new ArrayList<>();
        books.entries(group, looksAhead ? selection.newestDay().id() + 1 : selection.range().endDayId(), entry ->
        {
            if (!ofDate.isEmpty() && (ofDate.size() >= (looksAhead ? Lots.HELD_MAX : 1) ||
                !books.date(entry).equals(books.date(ofDate.get(0)))))
            {
                lots.apply(ofDate).stream().filter(this::hasMeantRow).forEach(waiting::add);
                ofDate.clear();
                writeFinal(waiting, books.date(entry), rows);
            }
            ofDate.add(entry);
        });
        lots.apply(ofDate).stream().filter(this::hasMeantRow).forEach(waiting::add);
        writeFinal(waiting, LocalDate.MAX, rows);
    }

    private void writeFinal(final Deque<Sale> waiting, final LocalDate today, final Rows rows)
    {
        while (!waiting.isEmpty() && !mayChange(waiting.peek(), today))
        {
            waiting.poll().byTrade().stream().filter(this::isMeant).forEach(sale -> write(sale, rows));
        }
        if (waiting.size() > Lots.HELD_MAX)
        {
            throw ReportException.wrong("more than " + Lots.HELD_MAX + " sales wait for their wash sales: " +
                "ask for fewer days, or for one asset");
        }
    }

    // The trades of one sale may lie in several parts of a date.
    private boolean hasMeantRow(final Sale sale)
    {
        return sale.byTrade().stream().anyMatch(this::isMeant);
    }

    private boolean isMeant(final Sale sale)
    {
        return selection.isInPeriod(sale.entry) && assets.test(sale.assetId) && selection.includes(sale.accountId);
    }

    private static boolean mayChange(final Sale sale, final LocalDate today)
    {
        return sale.unreplacedMinor > 0 && !today.isAfter(sale.sold.plusDays(WashSales.WINDOW_DAYS));
    }

    private void write(final Sale sale, final Rows rows)
    {
        final Asset asset = books.asset(sale.assetId);
        final LocalDate acquired = sale.lot.acquired;
        final boolean isLong = sale.isLongTerm();
        final boolean isWash = sale.disallowedMinor.signum() > 0;
        rows.add(sale.accountId, selection.owner(sale.accountId),
            sale.quantityMinor.movePointLeft(asset.decimals()).stripTrailingZeros().toPlainString() + " " +
            asset.symbol(), null == acquired ? UNKNOWN : acquired, sale.sold, orUnknown(sale.proceedsMinor),
            orUnknown(sale.lot.basisMinor), isWash ? "W" : null, isWash ? money(sale.disallowedMinor) : null,
            orUnknown(sale.gainMinor()), null == acquired ? UNKNOWN : isLong ? "long" : "short",
            null == acquired ? null : box(sale, isLong), note(sale),
            Entry.Kind.TRADE == sale.entry.kind() ? sale.entry.terms().matchId() : null);
        unknownRows += null == sale.gainMinor() ? 1 : 0;
        gainMinor = null == sale.gainMinor() ? gainMinor : gainMinor.add(sale.gainMinor());
    }

    /** The boxes of sales that no Form 1099 has reported. */
    private String box(final Sale sale, final boolean isLong)
    {
        if (isDigital.test(sale.assetId) && sale.sold.getYear() >= FIRST_YEAR_OF_DIGITAL_BOXES)
        {
            return isLong ? "L" : "I";
        }
        return isLong ? "F" : "C";
    }

    private String note(final Sale sale)
    {
        if (mayChange(sale, reachedDate))
        {
            return "provisional through " + sale.sold.plusDays(WashSales.WINDOW_DAYS);
        }
        return Entry.Kind.SPLIT == sale.entry.kind() || sale.entry.isLateFraction() ? "fraction of a split" : null;
    }

    private Object orUnknown(final BigDecimal minor)
    {
        return null == minor ? UNKNOWN : money(minor);
    }

    private BigDecimal money(final BigDecimal minor)
    {
        return minor.movePointLeft(books.currency().decimals()).setScale(books.currency().decimals());
    }
}
