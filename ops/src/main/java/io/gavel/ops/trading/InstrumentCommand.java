package io.gavel.ops.trading;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.InstrumentDesk;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is traded. */
@Command(
    name = "instrument",
    synopsisSubcommandLabel = "COMMAND",
    description = "Add, move and list instruments.",
    subcommands = {
        InstrumentCommand.Add.class,
        InstrumentCommand.Set.class,
        InstrumentCommand.ListAll.class,
    })
public final class InstrumentCommand extends CommandGroup
{
    /** Lists a new instrument. */
    @Command(name = "add", description =
        "List an instrument: instrument add AAPL, instrument add BTC/USD --tick 0.01 --lot 0.0001.")
    static final class Add implements Callable<Integer>
    {
        @Mixin
        private Output output;

        @Mixin
        private VenueOptions venue;

        @Mixin
        private Reason.Optional reason;

        @Parameters(index = "0", paramLabel = "SYMBOL", description = "1 to 16 of A-Z, 0-9, '.', '-' and '/'.")
        private String symbol;

        @Option(names = "--base", paramLabel = "ASSET",
            description = "What is bought and sold (default: the symbol, up to its slash).")
        private String base;

        @Option(names = "--quote", paramLabel = "ASSET",
            description = "What it is paid in (default: what is behind the symbol's slash, else USD).")
        private String quote;

        @Option(names = "--currency", hidden = true, description = "Deprecated: add the assets, and use --quote.")
        private String currency;

        @Option(names = "--tick", defaultValue = "0.01", paramLabel = "PRICE",
            description = "Smallest step of its price (default: ${DEFAULT-VALUE}).")
        private BigDecimal tickSize;

        @Option(names = "--lot", defaultValue = "1", paramLabel = "QUANTITY",
            description = "Smallest quantity (default: ${DEFAULT-VALUE}).")
        private BigDecimal lotSize;

        private void takeCurrencyAsQuote()
        {
            if (base != null || quote != null || symbol.contains("/") || lotSize.stripTrailingZeros().scale() > 0)
            {
                throw output.wrongArgument("--currency lists whole shares, without --base or --quote: use --quote");
            }
            quote = currency;
        }

        @Override
        @SuppressWarnings("deprecation")
        public Integer call() throws IOException, InterruptedException
        {
            if (currency != null)
            {
                takeCurrencyAsQuote();
            }
            final int slash = symbol.indexOf('/');
            final String baseAsset = base != null ? base : slash < 0 ? symbol : symbol.substring(0, slash);
            final String quoteAsset = quote != null ? quote : slash < 0 ? "USD" : symbol.substring(slash + 1);
            try (GavelClient client = venue.connectOperator(output))
            {
                final GavelOperator operator = reason.of(client.operator());
                final long instrumentId = AdminReports.resultOf(currency == null ?
                    operator.addInstrument(symbol, baseAsset, quoteAsset, tickSize, lotSize) :
                    operator.addInstrument(symbol, currency, tickSize, lotSize.longValueExact()));
                final ObjectNode document = Output.object().put("instrumentId", instrumentId).put("symbol", symbol)
                    .put("base", baseAsset).put("quote", quoteAsset).put("tickSize", tickSize.toPlainString())
                    .put("lotSize", lotSize.toPlainString());
                output.print(currency == null ? document : document.put("currency", currency),
                    "instrument " + instrumentId + " " + symbol + " is listed");
                return 0;
            }
        }
    }

    /** Moves an instrument. */
    @Command(name = "set", description = "Move an instrument to a group, to a fee class, or both.")
    static final class Set extends OperatorCommand
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "Of the instrument.")
        private String symbol;

        @Option(names = "--group", paramLabel = "0..255",
            description = "Whose calendar it follows (default: as it is).")
        private Integer group;

        @Option(names = "--fee-class", paramLabel = "0..63", description = "What its trades cost (default: as it is).")
        private Integer feeClass;

        @Override
        protected void check()
        {
            if (group == null && feeClass == null)
            {
                throw output().wrongArgument("give --group, --fee-class or both");
            }
            range("--group", group, 255);
            range("--fee-class", feeClass, 63);
        }

        private void range(final String name, final Integer value, final int most)
        {
            if (value != null && (value < 0 || value > most))
            {
                throw output().wrongArgument(name + " " + value + ": expected 0 to " + most);
            }
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            AdminReports.resultOf(operator.instruments().setInstrument(symbol,
                group == null ? InstrumentDesk.KEEP : group, feeClass == null ? InstrumentDesk.KEEP : feeClass));
            done(Output.object().put("symbol", symbol).put("groupId", group).put("feeClass", feeClass),
                symbol + " is" + (group == null ? "" : " in group " + group) +
                (group == null || feeClass == null ? "" : " and") +
                (feeClass == null ? "" : " in fee class " + feeClass));
        }
    }

    /** Lists every instrument. */
    @Command(name = "list", description = "List the instruments.")
    static final class ListAll implements Callable<Integer>
    {
        @Mixin
        private Output output;

        @Mixin
        private VenueOptions venue;

        @Override
        public Integer call() throws IOException
        {
            try (GavelClient client = venue.connectOperator(output))
            {
                final ObjectNode document = Output.object();
                final ArrayNode rows = document.putArray("instruments");
                final Table table = new Table(">ID", "SYMBOL", "BASE", "QUOTE", ">TICK", ">LOT");
                for (final Listing instrument : client.instruments())
                {
                    final String tickSize = instrument.tick().toPlainString();
                    final String lotSize = instrument.lot().toPlainString();
                    final String base = instrument.base().symbol();
                    final String quote = instrument.quote().symbol();
                    rows.addObject().put("instrumentId", instrument.instrumentId())
                        .put("symbol", instrument.symbol()).put("base", base).put("quote", quote)
                        .put("tickSize", tickSize).put("lotSize", lotSize);
                    table.row(instrument.instrumentId(), instrument.symbol(), base, quote, tickSize, lotSize);
                }
                output.print(document, rows.isEmpty() ? "no instruments" : table.toString());
                return 0;
            }
        }
    }
}
