package io.gavel.reporter.tax;

import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Report;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Selection;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The accounts' books in beancount's format. A sale names no lot and no gain: beancount picks the lots, first in, first
 * out, and works the gain out. An account has its lots below {@code Lots}, and all else below {@code Plain}: money, and
 * shares whose trade or deposit was taken back later.
 */
public final class Journal implements Report
{
    private static final String DEPOSITS = "Equity:Deposits";
    private static final String TRANSFERS = "Equity:Transfers";
    private static final String ACTIONS = "Equity:CorporateActions";
    private static final String CONVERSIONS = "Equity:Conversions";
    private static final String OPENING = "Equity:Opening";
    private static final String DIVIDENDS = "Income:Dividends";
    private static final String FEES = "Income:Fees";
    private static final String WITHDRAWAL_FEES = "Expenses:WithdrawalFees";
    private static final String UNKNOWN_BASIS = "Income:UnknownBasis";

    private Selection selection;
    private Books books;
    private Rows rows;
    private LocalDate firstDate;
    private Set<Long> group;
    private boolean hasOpened;
    private boolean hasWithdrawalFees;
    private long labels;

    @Override
    public List<String> columns()
    {
        return List.of("line");
    }

    @Override
    public void write(final Selection selected, final Rows sink)
    {
        selection = selected;
        rows = sink;
        books = new Books(selection);
        final LedgerReader.Range days = selection.range();
        final LocalDate lastDate = selection.day(Math.max(1, days.endDayId() - 1)).date();
        firstDate = days.firstDayId() < days.endDayId() ? selection.day(days.firstDayId()).date() : lastDate;
        rows.add("option \"title\" \"Gavel " + selection.name() + "\"");
        rows.add("option \"operating_currency\" \"" + currency() + "\"");
        rows.add("option \"inferred_tolerance_default\" \"" + currency() + ":" + money(BigDecimal.ONE) + "\"");
        Stream.of(DEPOSITS, TRANSFERS, ACTIONS, CONVERSIONS, OPENING, DIVIDENDS, FEES, UNKNOWN_BASIS)
            .forEach(account -> rows.add(firstDate + " open " + account));
        books.groups(accountIds -> write(accountIds, lastDate));
        if (hasWithdrawalFees)
        {
            rows.add("");
            rows.add(firstDate + " open " + WITHDRAWAL_FEES);
        }
    }

    private void write(final Set<Long> accountIds, final LocalDate lastDate)
    {
        group = accountIds;
        hasOpened = false;
        final Lots lots = new Lots(books, group, assetId -> false);
        books.entries(group, selection.range().endDayId(), entry ->
        {
            final boolean isShown = entry.stamp().dayId() >= selection.range().firstDayId();
            if (isShown)
            {
                open(lots);
            }
            final Lots.Change change = lots.apply(entry);
            if (isShown)
            {
                write(entry, change);
            }
        });
        open(lots);
        rows.add("");
        balances(selection.range().endDayId()).forEach((balance, minor) -> rows.add(lastDate.plusDays(1) + " balance " +
            account("Assets", balance.accountId()) + "  " + units(balance.assetId(), minor).replace(" ", " ~ 0 ")));
    }

    private Map<Balance, Long> balances(final int endDayId)
    {
        final Map<Balance, Long> balances = new TreeMap<>();
        group.forEach(accountId -> selection.view().balances(accountId, endDayId)
            .forEach((assetId, minor) -> balances.put(new Balance(accountId, assetId), minor)));
        return balances;
    }

    private void open(final Lots lots)
    {
        if (hasOpened)
        {
            return;
        }
        hasOpened = true;
        for (final long accountId : group)
        {
            rows.add("");
            rows.add(firstDate + " open " + account("Assets", accountId));
            rows.add("  participant: " + quoted(Objects.toString(selection.owner(accountId), "")));
            rows.add(firstDate + " open " + account("Assets", accountId) + ":Lots \"FIFO\"");
            rows.add(firstDate + " open " + account("Assets", accountId) + ":Plain");
            rows.add(firstDate + " open " + account("Income", accountId) + ":Gains");
        }
        final Map<Balance, Long> plain = balances(selection.range().firstDayId());
        if (!plain.isEmpty() || !lots.all().isEmpty())
        {
            rows.add("");
            rows.add(firstDate + " * \"opening balances\"");
            final Lots.Change held = new Lots.Change();
            held.added.addAll(lots.all());
            writeAssets(held, plain);
            rows.add("  " + OPENING);
        }
    }

    private void write(final Entry entry, final Lots.Change change)
    {
        final Map<Balance, Long> plain = new TreeMap<>();
        entry.postings().stream().filter(posting -> group.contains(posting.accountId())).forEach(posting ->
            plain.merge(new Balance(posting.accountId(), posting.assetId()), posting.minor(), Long::sum));
        rows.add("");
        rows.add(books.date(entry) + " * " + quoted(narration(entry)));
        rows.add("  event: \"" + entry.stamp().eventId() + "\"");
        writeAssets(change, plain);
        if (0 != entry.paymentId() && 0 != entry.from().feeMinor() && !group.contains(entry.feeAccountId()))
        {
            hasWithdrawalFees = true;
            rows.add("  " + WITHDRAWAL_FEES + "  " + units(entry.quote().assetId(), entry.from().feeMinor()));
        }

        final List<Sale> gains = change.sales.stream().filter(sale -> null != sale.gainMinor()).toList();
        final String other = otherAccount(entry, change);
        if (gains.isEmpty())
        {
            rows.add("  " + other);
            return;
        }
        // Only one posting may go without an amount, and that is the gain. So all else is balanced here.
        final Map<Integer, Long> rest = new TreeMap<>();
        plain.forEach((balance, minor) -> rest.merge(balance.assetId(), -minor, Long::sum));
        gains.forEach(sale -> rest.merge(books.currency().assetId(), sale.proceedsMinor.longValueExact(), Long::sum));
        rest.merge(books.currency().assetId(), -Lot.rounded(change.addedBasisMinor).longValueExact(), Long::sum);
        rest.values().removeIf(minor -> 0 == minor);
        rest.forEach((assetId, minor) -> rows.add("  " + other + "  " + units(assetId, minor)));
        rows.add("  " + account("Income", gains.get(0).accountId) + ":Gains");
    }

    /** Writes the lots, and then what they leave of the changes to the balances. The map has that afterwards. */
    private void writeAssets(final Lots.Change change, final Map<Balance, Long> plain)
    {
        change.taken.forEach((balance, minor) ->
        {
            if (minor > 0)
            {
                post(balance, "Lots", -minor, " {" + currency() + "}");
                plain.merge(balance, minor, Long::sum);
            }
        });
        for (final Map.Entry<Balance, Lot> added : change.added)
        {
            // Without a label, lots of one day and cost would merge.
            final Lot lot = added.getValue();
            post(added.getKey(), "Lots", lot.quantityMinor, " {{" +
                money(lot.knownBasisMinor()) + " " + currency() + ", " +
                lot.arrived + ", \"" + ++labels + (null == lot.basisMinor ? " unknown basis" : "") + "\"}}");
            plain.merge(added.getKey(), -lot.quantityMinor, Long::sum);
        }
        plain.values().removeIf(minor -> 0 == minor);
        plain.forEach((balance, minor) -> post(balance, "Plain", minor, ""));
    }

    private void post(final Balance balance, final String part, final long minor, final String cost)
    {
        rows.add("  " + account("Assets", balance.accountId()) + ":" + part + "  " + units(balance.assetId(), minor) +
            cost);
    }

    private String narration(final Entry entry)
    {
        final String kind = entry.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return (0 == entry.reversesId() ? "" : "restore takes back ") + kind +
            (entry.kind().isOfTrade() ? " " + entry.terms().matchId() : "") + " " +
            books.asset(entry.base().assetId()).symbol();
    }

    private String otherAccount(final Entry entry, final Lots.Change change)
    {
        return switch (entry.kind())
        {
            case DEPOSIT, DEPOSIT_REVERSED -> DEPOSITS;
            case WITHDRAWAL -> group.contains(entry.from().accountId()) ? DEPOSITS : FEES;
            case BROUGHT_FORWARD -> OPENING;
            case TRANSFER, FUNDS_SENT, FUNDS_RECEIVED, DEBT, DEBT_PAID, DEBT_SPLIT -> TRANSFERS;
            case SPLIT, CASH_IN_LIEU -> ACTIONS;
            case DIVIDEND -> DIVIDENDS;
            case TRADE, BUST, CORRECTION ->
                !group.contains(entry.to().accountId()) && !group.contains(entry.from().accountId()) ? FEES :
                change.sales.stream().anyMatch(sale -> null == sale.lot.basisMinor) ? UNKNOWN_BASIS : CONVERSIONS;
        };
    }

    private static String account(final String root, final long accountId)
    {
        return root + (accountId < 0 ? ":Lost" : ":Account") + Math.abs(accountId);
    }

    private String units(final int assetId, final long minor)
    {
        return books.asset(assetId).toDecimal(minor).toPlainString() + " " + commodity(books.asset(assetId));
    }

    private String currency()
    {
        return commodity(books.currency());
    }

    private String money(final BigDecimal minor)
    {
        final BigDecimal amount = minor.movePointLeft(books.currency().decimals()).stripTrailingZeros();
        return amount.setScale(Math.max(amount.scale(), books.currency().decimals())).toPlainString();
    }

    /** A symbol that beancount would refuse, such as F or 1INCH, stands behind X and its id. */
    private static String commodity(final Asset asset)
    {
        final String symbol = asset.symbol();
        final boolean isTaken = symbol.matches("[A-Z][A-Z0-9._-]{0,22}[A-Z0-9]") &&
            !symbol.matches("TRUE|FALSE|NULL|X[0-9]+(_.*)?");
        final String letters = symbol.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
        return isTaken ? symbol : "X" + asset.assetId() + (letters.isEmpty() ? "" : "_" + letters);
    }

    private static String quoted(final String text)
    {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
