package io.gavel.ops.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeStanding;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;

import java.io.IOException;

/** What one trader pays. */
@Command(name = "show", description = "As a trader, show the rates that hold for you, and your tier.")
final class FeesShowCommand extends VenueCommand
{
    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectTrader(output))
        {
            final String name = VenueOptions.await(client.self()).name();
            final ObjectNode document = Output.object().put("participant", name).putNull("tier");
            final ArrayNode rows = document.putArray("fees");
            final RatesTable table = new RatesTable("FOR");
            for (final FeeRates rates : VenueOptions.await(client.fees()))
            {
                if (rates.makerRate() + rates.takerRate() + rates.auctionRate() + rates.makerRebateRate() > 0)
                {
                    table.add(name, rates, rows.addObject());
                }
            }
            final String tier = VenueOptions.await(client.feeStanding()).map(it -> tier(it, document)).orElse("");
            output.print(document, (rows.isEmpty() ? "no fees" : table) + tier);
            return 0;
        }
    }

    /** Adds it to the document, and gives it as a line. */
    private static String tier(final FeeStanding standing, final ObjectNode document)
    {
        final String next = standing.nextTierVolume() == null ? null : standing.nextTierVolume().toPlainString();
        document.put("tier", standing.tier()).put("tierAsset", standing.asset().symbol())
            .put("volume", standing.volume().toPlainString()).put("nextTierVolume", next);
        return "\ntier " + standing.tier() + ", with " + standing.volume().toPlainString() + " " +
            standing.asset().symbol() + " traded in the 30 days before the last roll" +
            (next == null ? "" : "; the next begins at " + next);
    }
}
