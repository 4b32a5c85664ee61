package io.gavel.trading;

import java.util.stream.Stream;

/** @deprecated use {@link io.gavel.trading.service.Convention}. */
@Deprecated
public enum Convention
{
    AMOUNT_BEFORE_FEE, FUNDS_REQUIRED, STOP_MUST_WAIT, PAIR_POSTS_ONLY, ID_FREE_WHEN_CLOSED;

    static io.gavel.trading.service.Convention[] current(final Convention... rules)
    {
        return Stream.of(rules).map(rule -> io.gavel.trading.service.Convention.valueOf(rule.name()))
            .toArray(io.gavel.trading.service.Convention[]::new);
    }
}
