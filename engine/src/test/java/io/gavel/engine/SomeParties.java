package io.gavel.engine;

import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;

import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** Parties for the orders of tests. */
public final class SomeParties
{
    public static final String LEI = "5493001KJTIIGC8Y1R12";
    /** Every term that a buy can have. */
    public static final OrderParties ALL = of(Map.of("capacity", "AGENCY", "client", "firm:4294967295",
        "decision-maker", "person:4294967294", "executor", "algorithm:4294967293", "algorithmic", "true"));

    private SomeParties()
    {
    }

    /** From a script's words; null where they name none. */
    static OrderParties of(final Map<String, String> named)
    {
        final OrderParties parties = OrderParties.NONE
            .withCapacity(Optional.ofNullable(named.get("capacity")).map(Capacity::valueOf).orElse(null))
            .withShortSale(Optional.ofNullable(named.get("short")).map(ShortSale::valueOf).orElse(null))
            .withClient(party(named.get("client"))).withDecisionMaker(party(named.get("decision-maker")))
            .withExecutor(party(named.get("executor")));

        return named.containsKey("algorithmic") ? parties.withAlgorithmic("true".equals(named.get("algorithmic"))) :
            parties.isEmpty() ? null : parties;
    }

    /** Any that a buy can have. The dice gives a number below its argument. */
    public static OrderParties any(final IntUnaryOperator dice)
    {
        return (0 == dice.applyAsInt(4) ? OrderParties.NONE : ALL)
            .withCapacity(Capacity.values()[dice.applyAsInt(3)]).withClient(party("" + (4 + dice.applyAsInt(1_000))));
    }

    private static Party party(final String text)
    {
        return null == text ? null : Party.parse(text);
    }
}
