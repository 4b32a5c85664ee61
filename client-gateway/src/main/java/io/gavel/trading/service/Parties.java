package io.gavel.trading.service;

import io.gavel.client.InvalidOrderException;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;

/** {@link OrderParties} as a client writes them in JSON. Null is what is left out. */
public record Parties(
    Capacity capacity, String client, String decisionMaker, String executor, Boolean algorithmic, ShortSale shortSale)
{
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
