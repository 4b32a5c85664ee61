package io.gavel.bank;

import io.gavel.ops.csv.CsvRow;
import io.gavel.text.TextException;

import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds which asset a row is in, from the codes and signs that it has. */
final class Currencies
{
    /** A sign such as $ or US$, or a code such as EUR. */
    static final String MARK = "[A-Z]{0,2}\\p{Sc}|[A-Z]{3,5}";

    private static final Set<String> CODES =
        Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode).collect(Collectors.toSet());
    private static final Pattern SIGN = Pattern.compile("[A-Z]{0,2}\\p{Sc}");
    private static final Set<String> ALSO_WORDS = Set.of("ALL", "TOP", "TRY", "CUP", "PEN", "BOB", "XXX");
    private static final Map<String, List<String>> CODES_BY_SIGN = Stream.of(
        "$ USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP", "¥ JPY CNY", "€ EUR", "£ GBP", "₹ INR", "₩ KRW", "₿ BTC",
        "₺ TRY", "₪ ILS", "₦ NGN", "₱ PHP", "US$ USD", "C$ CAD", "CA$ CAD", "A$ AUD", "AU$ AUD", "NZ$ NZD", "S$ SGD",
        "HK$ HKD", "MX$ MXN", "R$ BRL").map(text -> List.of(text.split(" ")))
        .collect(Collectors.toMap(words -> words.get(0), words -> words.subList(1, words.size())));

    // What a row without a code may be in.
    private final List<String> defaults;

    /** A currency above the header counts before the symbol that the user has given, which may be null. */
    Currencies(final List<String> titles, final String symbol)
    {
        final List<String> named = titles.stream().flatMap(title -> Stream.of(title.split("\\W+"))
            .filter(word -> !ALSO_WORDS.contains(word) || Column.key(title).contains("currency")))
            .filter(CODES::contains).distinct().toList();
        defaults = named.isEmpty() ? Stream.ofNullable(symbol).toList() : named;
    }

    static boolean isKnown(final String mark)
    {
        return CODES.contains(mark) || CODES_BY_SIGN.containsKey(mark);
    }

    static boolean isAmbiguous(final String mark)
    {
        return meanings(mark).size() > 1;
    }

    /** The symbol that all of a row's marks stand for; null where they and the file leave that open. */
    String symbol(final CsvRow row, final List<String> marks) throws TextException
    {
        final String symbol = marks.stream().map(Currencies::meanings).filter(codes -> 1 == codes.size())
            .map(codes -> codes.get(0)).findFirst().orElse(1 == defaults.size() ? defaults.get(0) : null);
        for (final String mark : marks)
        {
            if (null != symbol && meanings(mark).stream().noneMatch(symbol::equalsIgnoreCase))
            {
                throw row.problem("the row is in both " + Cells.shown(symbol) + " and " + Cells.shown(mark) +
                    ": give it one currency, by its code");
            }
        }
        return symbol;
    }

    private static List<String> meanings(final String mark)
    {
        return SIGN.matcher(mark).matches() ? CODES_BY_SIGN.getOrDefault(mark, List.of()) : List.of(mark);
    }
}
