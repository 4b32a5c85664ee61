package io.gavel.ops.trading;

import io.gavel.ops.cli.Output;
import io.gavel.venue.OrderParties;
import picocli.CommandLine.Option;

/** Whose an order is, and its marks. A mixin. */
final class PartyOptions
{
    @Option(names = "--capacity", paramLabel = "CAPACITY", description = "One of ${COMPLETION-CANDIDATES}.")
    private OrderParties.Capacity capacity;

    @Option(names = "--client", paramLabel = "CODE",
        description = "The client's short code, as 17, person:17 or firm:17; or NONE, AGGR or PNAL.")
    private String client;

    @Option(names = "--decision-maker", paramLabel = "CODE",
        description = "Who decided to invest, as 17, person:17 or algorithm:17; or NONE.")
    private String decisionMaker;

    @Option(names = "--executor", paramLabel = "CODE",
        description = "Who decided how to execute, as 17, person:17 or algorithm:17; or NORE.")
    private String executor;

    @Option(names = "--algorithmic", description = "Mark it as an algorithm's. --algorithmic=false takes that back.")
    private Boolean isAlgorithmic;

    @Option(names = "--short-sale", paramLabel = "MARK", description = "Of a sell: one of ${COMPLETION-CANDIDATES}.")
    private OrderParties.ShortSale shortSale;

    /** A wrong argument where a code does not fit. */
    OrderParties parties(final Output output)
    {
        try
        {
            final OrderParties parties = OrderParties.NONE.withCapacity(capacity).withClient(party(client))
                .withDecisionMaker(party(decisionMaker)).withExecutor(party(executor)).withShortSale(shortSale);
            return isAlgorithmic == null ? parties : parties.withAlgorithmic(isAlgorithmic);
        }
        catch (final IllegalArgumentException e)
        {
            throw output.wrongArgument(e.getMessage());
        }
    }

    private static OrderParties.Party party(final String text)
    {
        return text == null ? null : OrderParties.Party.parse(text);
    }
}
