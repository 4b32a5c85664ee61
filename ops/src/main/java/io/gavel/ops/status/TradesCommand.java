package io.gavel.ops.status;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.csv.CsvOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;

/** Exports what a gateway's history has of an instrument's trades, whichever database it is in. */
@Command(name = "trades",
    description = "Print an instrument's trades from the market data gateway, newest first, as CSV or JSON.")
public final class TradesCommand extends VenueCommand
{
    private static final List<String> COLUMNS = List.of("matchId", "timeNs", "price", "quantity", "aggressorSide",
        "auction", "busted", "corrected");

    // A gateway lets an address send 100 requests a second.
    private static final long PAUSE_MS = 10;

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument whose trades are written.")
    private String symbol;

    @Option(names = "--from", paramLabel = "TIME",
        description = "Only trades from this second on, as 2026-12-01T09:30:00-05:00.")
    private Instant from;

    @Option(names = "--to", paramLabel = "TIME",
        description = "Only trades before this second.")
    private Instant to;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final URI gateway = venue.gateways(output).history(symbol);
        final String path = "/v1/marketdata/trades?limit=1000&symbol=" + BookCommand.encoded(symbol) +
            (null == from ? "" : "&startTime=" + from.getEpochSecond()) +
            (null == to ? "" : "&endTime=" + to.getEpochSecond());
        JsonNode page = wholePage(gateway, path);
        final CsvOutput csv = new CsvOutput(output.out());
        if (!output.json())
        {
            csv.row(COLUMNS);
        }
        print(page, csv);
        while (!page.path("next").isNull())
        {
            Thread.sleep(PAUSE_MS);
            page = wholePage(gateway, path + "&cursor=" + page.path("next").asString());
            print(page, csv);
        }
        return 0;
    }

    private JsonNode wholePage(final URI gateway, final String path) throws IOException, InterruptedException
    {
        final JsonNode page = BookCommand.get(gateway, venue.gateways(output).trust(), symbol, path);
        if (!page.path("missingShards").isEmpty())
        {
            throw new CommandFailure("the market data gateway of shard " + page.at("/missingShards/0") +
                " does not answer, and has trades of " + symbol + ": start it, or name one gateway by --gateway");
        }
        return page;
    }

    private void print(final JsonNode page, final CsvOutput csv) throws IOException
    {
        for (final JsonNode trade : page.path("trades"))
        {
            if (output.json())
            {
                output.printJson((ObjectNode)trade);
            }
            else
            {
                // The trades of an auction have no aggressor.
                csv.row(COLUMNS.stream().map(column -> trade.path(column).asString("")).toList());
            }
        }
        csv.flush();
    }
}
