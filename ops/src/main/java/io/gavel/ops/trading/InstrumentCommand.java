package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.InstrumentDesk;
import io.gavel.client.ListingStatus;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.SetupCommand;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.symbols.AssetUses;
import io.gavel.symbols.Pair;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What is traded. */
@Command(
    name = "instrument",
    description = "Add, change, delist and list instruments.",
    subcommands = {
        InstrumentCommand.Add.class,
        InstrumentCommand.Set.class,
        InstrumentCommand.Delist.class,
        InstrumentCommand.ListAll.class,
    })
public final class InstrumentCommand extends CommandGroup
{
    /** Lists a new instrument. */
    @Command(name = "add", description =
        "Add an instrument for trading: instrument add AAPL, instrument add BTC/USD --tick 10 --lot 0.001.")
    static final class Add extends SetupCommand
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = AssetCommand.SYMBOL)
        private String symbol;

        @Option(names = "--base", paramLabel = "ASSET",
            description = "What is bought and sold (default: the symbol, or the first half of a pair).")
        private String base;

        @Option(names = "--quote", paramLabel = "ASSET",
            description = "What it is paid in (default: the second half of a pair, else USD).")
        private String quote;

        @Option(names = "--tick", defaultValue = "0.01", paramLabel = "PRICE",
            description = "Smallest step of its price (default: ${DEFAULT-VALUE}).")
        private BigDecimal tickSize;

        @Option(names = "--lot", defaultValue = "1", paramLabel = "QUANTITY",
            description = "Smallest quantity. Tick times lot must fit the quote asset's decimals " +
            "(default: ${DEFAULT-VALUE}).")
        private BigDecimal lotSize;

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final AssetUses uses = MarketChanges.assetUses(client);
            final Map<String, Asset> assets =
                VenueOptions.await(client.assets()).stream().collect(Collectors.toMap(Asset::symbol, each -> each));
            final Pair pair = uses.pairOf(symbol, assets::containsKey);
            final String baseAsset = base != null ? base : pair.base();
            final String quoteAsset = quote != null ? quote : pair.quote();
            // The venue itself refuses a symbol that is listed now.
            final boolean isListed = client.instruments().stream().anyMatch(each -> each.symbol().equals(symbol));
            if (assets.containsKey(baseAsset) && !isListed)
            {
                checkAssets(uses, new Listing(0, symbol, assets.get(baseAsset),
                    assets.getOrDefault(quoteAsset, new Asset(0, quoteAsset, 0)), 1, 1));
            }
            for (final String asset : List.of(baseAsset, quoteAsset))
            {
                output.refuseIf(!assets.containsKey(asset), "there is no asset " + asset + ": " +
                    Spelling.nearest(asset, assets.keySet().stream())
                    .map(meant -> "did you mean " + meant + "? If not, ").orElse("") +
                    "add it first by ./gavel asset add " + asset + " --decimals N. " +
                    "./gavel asset list shows the assets");
            }
            MarketChanges.addInstrument(symbol, baseAsset, quoteAsset, tickSize, lotSize).run(client, operator, output);
        }

        private void checkAssets(final AssetUses uses, final Listing listing)
        {
            final String asset = listing.base().symbol();
            if (quote == null)
            {
                uses.quoteClash(listing).ifPresent(clash -> refuse(clash, "--quote", listing.quote().symbol()));
            }
            if (base == null && uses.hasTraded(listing))
            {
                output.progress("note: the asset " + asset + " has been listed before, and its holders keep it");
            }
            else if (base == null)
            {
                uses.baseClash(listing).ifPresent(clash -> refuse(clash, "--base", asset));
                if (!Pair.isPair(listing) || uses.share(asset).isPresent())
                {
                    uses.sharing(symbol, asset).ifPresent(fact -> output.progress("note: " + fact));
                }
            }
        }

        private void refuse(final String clash, final String option, final String asset)
        {
            throw output.wrongArgument(clash + ": add an asset of another name and give it as " + option +
                ", or give " + option + " " + asset + " if they are the same thing");
        }
    }

    /** Moves an instrument, or changes its steps. */
    @Command(name = "set", description =
        "Change an instrument's group, fee class, tick size or lot size. Changing the tick size or the lot size " +
        "cancels the instrument's open orders.")
    static final class Set extends OperatorCommand
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument's symbol.")
        private String symbol;

        @Option(names = "--group", paramLabel = "0..255",
            description = "The group whose trading calendar the instrument follows (default: as it is).")
        private Integer group;

        @Option(names = "--fee-class", paramLabel = "0..63",
            description = "The fee class, which decides what its trades cost (default: as it is).")
        private Integer feeClass;

        @Option(names = "--tick", paramLabel = "PRICE", description = "Smallest step of its price (default: as it is).")
        private BigDecimal tickSize;

        @Option(names = "--lot", paramLabel = "QUANTITY", description = "Smallest quantity (default: as it is).")
        private BigDecimal lotSize;

        // Null where tick and lot stay.
        private Change steps;

        @Override
        protected String plan()
        {
            return steps == null ? symbol + " will be" + place() + "." :
                steps.sentence() + " " + String.join(" ", steps.reach());
        }

        @Override
        protected void check()
        {
            steps = tickSize == null && lotSize == null ? null : MarketChanges.tickAndLot(symbol, tickSize, lotSize);
            if ((group == null && feeClass == null) == (steps == null))
            {
                // They are two commands, of which the venue might refuse the second.
                throw output.wrongArgument("give --group, --fee-class or both; or else --tick, --lot or both");
            }
            output.checkRange("--group", group == null ? 0 : group, 0, MarketChanges.GROUP_MAX);
            output.checkRange("--fee-class", feeClass == null ? 0 : feeClass, 0, 63);
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            if (steps != null)
            {
                steps.run(client, operator, output);
                return;
            }
            AdminReports.resultOf(operator.instruments().setInstrument(symbol,
                group == null ? InstrumentDesk.KEEP : group, feeClass == null ? InstrumentDesk.KEEP : feeClass));
            done(Output.object().put("symbol", symbol).put("groupId", group).put("feeClass", feeClass),
                symbol + " is" + place());
        }

        private String place()
        {
            return (group == null ? "" : " in group " + group) + (group == null || feeClass == null ? "" : " and") +
                (feeClass == null ? "" : " in fee class " + feeClass);
        }
    }

    /** Ends trading in an instrument. */
    @Command(name = "delist", description = "Delist an instrument: its orders are cancelled, and balances stay.")
    static final class Delist extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument's symbol.")
        private String symbol;

        @Override
        protected Change change()
        {
            return MarketChanges.delist(symbol);
        }
    }

    /** Lists every instrument. */
    @Command(name = "list", description = "List the instruments.")
    static final class ListAll extends QueryCommand
    {
        @Option(names = "--all", description = "Also those that are delisted, or had another tick or lot.")
        private boolean isAll;

        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("instruments");
            final Table table = new Table(">ID", "SYMBOL", "BASE", "QUOTE", ">TICK", ">LOT", isAll ? "STATUS" : "");
            for (final ListingStatus status : VenueOptions.await(client.listings()))
            {
                if (isAll || !status.isDelisted())
                {
                    add(status, rows.addObject(), table);
                }
            }
            output.print(document, rows.isEmpty() ? "no instruments" : table.toString());
        }

        private void add(final ListingStatus status, final ObjectNode row, final Table table)
        {
            final Listing instrument = status.listing();
            final String tickSize = instrument.tick().toPlainString();
            final String lotSize = instrument.lot().toPlainString();
            final String base = instrument.base().symbol();
            final String quote = instrument.quote().symbol();
            row.put("instrumentId", instrument.instrumentId()).put("symbol", instrument.symbol()).put("base", base)
                .put("quote", quote).put("tickSize", tickSize).put("lotSize", lotSize);
            if (isAll)
            {
                row.put("delisted", status.isDelisted())
                    .put("successorId", status.successorId() == 0 ? null : status.successorId());
            }
            table.row(instrument.instrumentId(), instrument.symbol(), base, quote, tickSize, lotSize, !isAll ? "" :
                status.successorId() != 0 ? "followed by " + status.successorId() :
                status.isDelisted() ? "delisted" : "listed");
        }
    }
}
