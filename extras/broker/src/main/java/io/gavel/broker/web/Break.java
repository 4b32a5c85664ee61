package io.gavel.broker.web;

import static java.math.BigDecimal.ZERO;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** An asset of which the books have another balance than what they are compared with. */
record Break(String asset, BigDecimal books, BigDecimal statement)
{
    /** Both have balances by asset. One that is missing is zero. */
    static <K> List<Break> between(
        final Map<K, BigDecimal> books, final Map<K, BigDecimal> statement, final Function<K, String> symbols)
    {
        return Stream.concat(books.keySet().stream(), statement.keySet().stream()).distinct()
            .filter(key -> books.getOrDefault(key, ZERO).compareTo(statement.getOrDefault(key, ZERO)) != 0)
            .map(key -> new Break(symbols.apply(key), books.getOrDefault(key, ZERO), statement.getOrDefault(key, ZERO)))
            .sorted(Comparator.comparing(Break::asset)).toList();
    }
}
