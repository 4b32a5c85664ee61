package io.gavel.trading.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gavel.client.InvalidOrderException;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;
import io.gavel.venue.OrderParties.Term;

import java.util.Objects;

/** {@link OrderParties} as JSON has them, in requests and answers. Null is what is left out. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Parties(
    Capacity capacity, String client, String decisionMaker, String executor, Boolean algorithmic, ShortSale shortSale)
{
    /** Null where the order has none. */
    public static Parties of(final OrderParties parties)
    {
        return parties.isEmpty() ? null : new Parties(parties.capacity(), Objects.toString(parties.client(), null),
            Objects.toString(parties.decisionMaker(), null), Objects.toString(parties.executor(), null),
            parties.has(Term.ALGORITHMIC) ? parties.isAlgorithmic() : null, parties.shortSale());
    }

    /** Takes null too. An IllegalArgumentException says which short code is wrong. */
    public static OrderParties read(final Parties given)
    {
        if (given == null)
        {
            return OrderParties.NONE;
        }
        final OrderParties parties = OrderParties.NONE.withCapacity(given.capacity).withShortSale(given.shortSale)
            .withClient(party("client", given.client))
            .withDecisionMaker(party("decisionMaker", given.decisionMaker))
            .withExecutor(party("executor", given.executor));
        return given.algorithmic == null ? parties : parties.withAlgorithmic(given.algorithmic);
    }

    private static Party party(final String field, final String text)
    {
        try
        {
            return text == null ? null : Party.parse(text);
        }
        catch (final IllegalArgumentException e)
        {
            throw new InvalidOrderException("parties." + field + ": " + e.getMessage());
        }
    }
}
