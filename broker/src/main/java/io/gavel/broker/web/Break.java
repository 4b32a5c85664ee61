package io.gavel.broker.web;

import static java.math.BigDecimal.ZERO;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An asset of which the books have another balance than what they are compared with. */
record Break(String asset, BigDecimal books, BigDecimal statement)
{
    /** Both have balances by asset. One that is missing is zero. */
    static List<Break> between(final Map<String, BigDecimal> books, final Map<String, BigDecimal> statement)
    {
        return Stream.concat(books.keySet().stream(), statement.keySet().stream()).distinct().sorted()
            .map(asset -> new Break(asset, books.getOrDefault(asset, ZERO), statement.getOrDefault(asset, ZERO)))
            .filter(each -> each.books.compareTo(each.statement) != 0).toList();
    }
}
