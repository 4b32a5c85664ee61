package io.gavel.ops.market;

import io.gavel.client.GavelClient;
import io.gavel.client.TradingState;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.action.MarketChanges.CollarParts;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Price collars of instruments. */
@Command(
    name = "collar",
    description = "Set and list price collars, which reject far-off prices and pause trading on sudden moves.",
    subcommands = {
        CollarCommand.Set.class,
        CollarCommand.ListAll.class,
    })
public final class CollarCommand extends CommandGroup
{
    /** Changes the parts that it names. */
    @Command(name = "set",
        description = "Set an instrument's price limits: the static band rejects orders with far-off prices, and " +
            "the dynamic band pauses trading after a sudden move. What you leave out stays as it is.")
    static final class Set extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument's symbol.")
        private String symbol;

        @Option(names = "--reference", paramLabel = "PRICE",
            description = "The price at the middle of the static band, until an auction sets a new one (default: as " +
            "it is).")
        private BigDecimal reference;

        @Option(names = "--static", paramLabel = "BPS",
            description = "Basis points around the reference, outside of which nothing trades; 0 for none.")
        private Integer staticBandBps;

        @Option(names = "--dynamic", paramLabel = "BPS",
            description = "Basis points around the last trade; what would trade outside begins an auction. 0 for " +
            "none. A new instrument has 1000.")
        private Integer dynamicBandBps;

        @Option(names = "--pause", paramLabel = "DURATION",
            description = "How long that auction lasts (at first: 2m).")
        private Duration pause;

        @Override
        protected Change change()
        {
            output.refuseIf(pause != null && Objects.equals(dynamicBandBps, 0), "--pause needs a dynamic band");
            return MarketChanges.collar(symbol, new CollarParts(reference, staticBandBps, dynamicBandBps, pause));
        }
    }

    /** Lists them. */
    @Command(name = "list", description = "List the instruments' price limits (collars).")
    static final class ListAll extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("collars");
            final Table table =
                new Table("SYMBOL", ">REFERENCE", ">STATIC_BPS", ">LAST", ">DYNAMIC_BPS", ">PAUSE_MS");
            for (final TradingState state : VenueOptions.await(client.tradingStates()).instruments())
            {
                final String reference =
                    state.referencePriceTicks() == 0 ? null : state.referencePrice().toPlainString();
                final String last = state.lastPriceTicks() == 0 ? null : state.lastPrice().toPlainString();
                rows.addObject().put("symbol", state.instrument().symbol()).put("referencePrice", reference)
                    .put("staticBandBps", state.staticBandBps()).put("lastPrice", last)
                    .put("dynamicBandBps", state.dynamicBandBps()).put("pauseMs", state.pause().toMillis());
                table.row(state.instrument().symbol(), reference, orDash(state.staticBandBps()), last,
                    orDash(state.dynamicBandBps()), orDash(state.pause().toMillis()));
            }
            output.print(document, rows.isEmpty() ? "no instruments" : table.toString());
        }

        private static Long orDash(final long value)
        {
            return value == 0 ? null : value;
        }
    }
}
