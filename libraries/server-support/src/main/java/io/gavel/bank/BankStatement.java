package io.gavel.bank;

import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.schema.PaymentStatus;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a bank's or a custodian's CSV file says. Every command that takes such a file reads it by this class. */
public final class BankStatement
{
    private static final int HEAD_LENGTH = 64 * 1024;
    private static final int SHOWN_COLUMNS_MAX = 20;
    private static final int SAMPLE_ROWS = 1_000;
    private static final Pattern OF_BANK = Pattern.compile("(?i)\\b(fees?|charges?|commission|interest)\\b");
    private static final Set<Word> KINDS =
        EnumSet.complementOf(EnumSet.of(Word.NEUTRAL, Word.DEBIT, Word.CREDIT, Word.RETURN));

    private final List<PaymentLine> payments = new ArrayList<>();
    private final List<OtherRow> otherRows = new ArrayList<>();
    private final Map<String, StatementSums> sums = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<Column, Integer> signs = new EnumMap<>(Column.class);
    private final Header header;
    private final Options options;
    private final Currencies currencies;
    private String lastSymbol;
    private boolean marksDebits;

    /**
     * What the user has asked.
     *
     * @param symbol         of the rows for which the file names no asset; null to refuse those.
     * @param isWanted       which symbols' rows are read. The rest are {@link #otherRows()}.
     * @param ignoredColumns the names of columns that change nothing, with commas between.
     */
    public record Options(String symbol, Predicate<String> isWanted, String ignoredColumns, int rowsMax)
    {
    }

    /** A row of an asset that is not wanted. Its cells are as the file has them. */
    public record OtherRow(long number, String symbol, String reference, String paymentId, String account)
    {
        /** Whether its symbol is an ISO code, and so no other spelling of a wanted asset. */
        public boolean isOfCurrency()
        {
            return Currencies.isKnown(symbol.toUpperCase(Locale.ROOT));
        }
    }

    private BankStatement(final Header header, final Options options)
    {
        this.header = header;
        this.options = options;
        currencies = new Currencies(header.titles(), options.symbol);
    }

    /**
     * Reads a whole file.
     *
     * @throws TextException where a row can't be read, may mean two things, or contradicts the file's own sums.
     */
    public static BankStatement read(final Path file, final Options options) throws IOException
    {
        try (Reader text = new BufferedReader(TextFile.open(file)))
        {
            final Header header = Header.find(file, head(text), List.of(options.ignoredColumns.split(",")));
            final BankStatement statement = new BankStatement(header, options);
            statement.read(new CsvFile(text, file.toString(), header.names(List.of(Column.values())), List.of()));
            return statement;
        }
    }

    private static String head(final Reader text) throws IOException
    {
        final StringBuilder head = new StringBuilder();
        text.mark(HEAD_LENGTH + 1);
        for (int c = text.read(); c >= 0 && head.length() < HEAD_LENGTH; c = text.read())
        {
            head.append((char)c);
        }
        text.reset();
        return head.toString();
    }

    public List<PaymentLine> payments()
    {
        return payments;
    }

    public List<OtherRow> otherRows()
    {
        return otherRows;
    }

    /** Whether some payment is written as a debit, which shows that the others are credits. */
    public boolean marksDebits()
    {
        return marksDebits;
    }

    /** By each wanted symbol that has a row. */
    public Map<String, StatementSums> sums()
    {
        return sums;
    }

    /** The columns that only describe a row, and those that the user has named. */
    public List<String> otherColumns()
    {
        return header.names(List.of(Column.TEXT, Column.HARMLESS, Column.IGNORED));
    }

    public List<String> dateColumns()
    {
        return header.names(Column.DATE);
    }

    /** A sentence that counts the {@link #otherRows()}, if there are any. */
    public Optional<String> noteOfOtherRows()
    {
        return otherRows.isEmpty() ? Optional.empty() : Optional.of("Rows of other assets that were left out: " +
            otherRows.size() + ", in " +
            Cells.shown(otherRows.stream().map(OtherRow::symbol).distinct().collect(Collectors.joining(", "))) + ".");
    }

    private void read(final CsvFile csv) throws IOException
    {
        final Deque<CsvRow> sample = new ArrayDeque<>();
        CsvRow row;
        while (sample.size() < SAMPLE_ROWS && null != (row = csv.next()))
        {
            sample.add(row);
        }
        final Set<Character> decimalMarks = sample.stream()
            .flatMap(each -> header.names(Column.OF_MONEY).stream().map(each::text))
            .map(cell -> Money.of(cell).decimalMarks()).filter(marks -> 1 == marks.size())
            .map(marks -> marks.get(0)).collect(Collectors.toSet());
        for (int count = 1; null != (row = sample.isEmpty() ? csv.next() : sample.poll()); count++)
        {
            if (count > options.rowsMax)
            {
                throw row.problem("more than " + options.rowsMax + " rows: give fewer days at a time");
            }
            read(new Cells(row, header, decimalMarks));
        }
        for (final StatementSums ofAsset : sums.values())
        {
            ofAsset.end();
        }
    }

    private void read(final Cells cells) throws TextException
    {
        final List<String> unknown = cells.filled(Column.UNKNOWN);
        if (!unknown.isEmpty())
        {
            throw cells.row().problem("unknown columns may change what this row means: rename them, or if they " +
                "change nothing, give --ignore-columns \"" +
                unknown.stream().limit(SHOWN_COLUMNS_MAX).map(Cells::shown).collect(Collectors.joining(",")) + "\"");
        }
        final Set<Word> words = words(cells);
        final Optional<Word> summary = words.stream().filter(Word::isSummary).findAny();
        final String symbol = symbol(cells, summary.isPresent());
        if (!options.isWanted.test(symbol))
        {
            otherRows.add(new OtherRow(cells.row().line(), Cells.shown(symbol), cells.text(Column.REFERENCE),
                cells.text(Column.PAYMENT_ID), cells.text(Column.ACCOUNT)));
            return;
        }
        checkKind(cells, words);
        final StatementSums ofAsset = sums.computeIfAbsent(symbol, key -> new StatementSums());
        if (summary.isPresent())
        {
            ofAsset.addSummary(cells, summary.get());
        }
        else
        {
            ofAsset.addRow(cells, move(cells, words, symbol));
        }
    }

    /** What the row is called. One that has no kind may have a label, such as Total, in another column. */
    private static Set<Word> words(final Cells cells) throws TextException
    {
        final Set<Word> words = EnumSet.noneOf(Word.class);
        cells.texts(Column.KIND).forEach(text -> words.add(Word.of(text)));
        // No payment has such a status, whatever else the row holds.
        cells.texts(Column.STATUS).stream().map(Word::of).filter(Word.TOTAL::equals).forEach(words::add);
        if (!Collections.disjoint(words, KINDS) || !cells.texts(Column.PAYMENT_ID, Column.ACCOUNT).isEmpty())
        {
            return words;
        }
        final String reference = cells.text(Column.REFERENCE);
        final List<String> labels = !reference.isEmpty() ? List.of(reference) :
            cells.texts(Column.DATE, Column.TEXT, Column.HARMLESS, Column.STATUS);
        final Optional<Word> summary = labels.stream().map(Word::of).filter(Word::isSummary).findFirst();
        if (summary.isPresent() || isCalledCharge(reference, cells.texts(Column.TEXT)))
        {
            // A label does not tell a charge from its refund. So the row keeps its sign, as interest does.
            words.add(summary.orElse(Word.INTEREST));
        }
        return words;
    }

    // A payment may be for "fees" or "school fees". So beside a reference, only a text such as "Bank charge" counts.
    private static boolean isCalledCharge(final String reference, final List<String> texts)
    {
        if (reference.isEmpty())
        {
            return texts.stream().anyMatch(OF_BANK.asPredicate());
        }
        return Stream.concat(Stream.of(reference), texts.stream().filter(text -> text.contains(" ")))
            .map(Word::of).anyMatch(word -> Word.CHARGE == word || Word.INTEREST == word);
    }

    private static void checkKind(final Cells cells, final Set<Word> words) throws TextException
    {
        for (final String name : cells.filled(Column.KIND))
        {
            if (Word.UNKNOWN == Word.of(cells.cell(name)))
            {
                throw cells.row().wrong(name, "deposit, withdrawal, manual or balance, or a bank's word such as " +
                    "debit, credit or charge. If the column changes nothing, name it in --ignore-columns");
            }
        }
        if (words.stream().filter(KINDS::contains).count() > 1)
        {
            throw cells.row().problem("the row has two kinds: keep the one that is true");
        }
    }

    private String symbol(final Cells cells, final boolean isSummary) throws TextException
    {
        final List<String> marks = new ArrayList<>(cells.texts(Column.ASSET));
        marks.addAll(cells.currencies());
        if (isSummary && null != lastSymbol && marks.stream().allMatch(Currencies::isAmbiguous))
        {
            marks.add(0, lastSymbol);
        }
        lastSymbol = currencies.symbol(cells.row(), marks);
        if (null == lastSymbol)
        {
            throw cells.row().problem("the row's asset is not clear: name it in a column asset, or by --asset");
        }
        return lastSymbol;
    }

    /** Keeps a payment, a charge or a booking by hand. Gives what it adds to the custodian's holding. */
    private BigDecimal move(final Cells cells, final Set<Word> words, final String symbol) throws TextException
    {
        final Movement movement = new Movement(cells, words);
        final int chargeSign = cells.amountOrZero(Column.CHARGE).signum();
        checkSign(cells, Column.DEBIT, movement.signOfDebit());
        checkSign(cells, Column.CHARGE, chargeSign);
        if (words.contains(Word.CHARGE))
        {
            checkSign(cells, Column.FEE, cells.amountOrZero(Column.AMOUNT).signum());
        }
        final boolean isOfBank = words.contains(Word.CHARGE) || words.contains(Word.INTEREST) ||
            0 == movement.signed().signum() && 0 != chargeSign;
        if (!isOfBank && !words.contains(Word.MANUAL))
        {
            final PaymentLine payment = movement.payment(symbol);
            payments.add(payment);
            marksDebits |= payment.isPaid() && movement.signed().signum() < 0;
            return payment.net();
        }
        if (PaymentStatus.COMPLETED != movement.status() && PaymentStatus.CREDITED != movement.status())
        {
            throw cells.wrong(Column.STATUS, "completed, or none, in a row that is no payment");
        }
        if (isOfBank)
        {
            sums.get(symbol).addCharge(movement.signed());
        }
        else
        {
            sums.get(symbol).addManual(movement.signed());
        }
        return movement.signed();
    }

    // Some banks give every debit a minus. Others give it only to a debit that they take back.
    private void checkSign(final Cells cells, final Column column, final int sign) throws TextException
    {
        if (0 != sign && sign != signs.computeIfAbsent(column, key -> sign))
        {
            throw cells.row().problem("the file has " + column.name().toLowerCase(Locale.ROOT) +
                "s with and without a minus: write money that came back as a credit");
        }
    }
}
