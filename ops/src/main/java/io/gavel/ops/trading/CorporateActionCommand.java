package io.gavel.ops.trading;

import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.CorporateActionNotice;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.CorporateChanges;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.CorporateActionType;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Splits, dividends and changes of symbol. */
@Command(
    name = "corporate-action",
    description = "Split an asset, pay a dividend on it, or change its symbol.",
    subcommands = {
        CorporateActionCommand.Split.class,
        CorporateActionCommand.Dividend.class,
        CorporateActionCommand.Rename.class,
        CorporateActionCommand.Status.class,
        CorporateActionCommand.ListAll.class,
    })
public final class CorporateActionCommand extends CommandGroup
{
    private static final String CASH = "The asset that is paid (default: the quote asset of its oldest instrument).";

    /** What all three actions take. */
    abstract static class OfAsset extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "ASSET", description = "The asset's symbol.")
        String asset;

        @Mixin
        private RequestKey key;

        long key()
        {
            key.check(output);
            return key.value();
        }

        @Override
        protected final void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            key.once(output, venue, plan(), () -> super.run(client, operator));
        }
    }

    /** Splits an asset. */
    @Command(name = "split",
        description = "Split a share: give each holder new shares for the old ones, and cash for any fraction of a " +
            "share.")
    static final class Split extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "NEW:OLD", description = "Such as 3:2, or 1:10 for a reverse split.")
        private String ratio;

        @Option(names = "--payer", paramLabel = "ACCOUNT",
            description = "The account that pays cash for fractions of a share: its id, or its trader's name. " +
            "A split such as 2:1 leaves no fractions.")
        private AccountArgument payer = AccountArgument.NONE;

        @Option(names = "--price", paramLabel = "PRICE",
            description = "The price of a new share, at which fractions are paid out (default: the adjusted last or " +
            "reference price).")
        private BigDecimal price;

        @Option(names = "--in", paramLabel = "ASSET", description = CASH)
        private String cash;

        @Override
        protected Change change() throws IOException, InterruptedException
        {
            return CorporateChanges.split(asset, ratio, new Payment(payer.id(venue, output), price, cash), key());
        }
    }

    /** Pays a dividend. */
    @Command(name = "dividend",
        description = "Pay a dividend: each holder of a share gets an amount for each share held. Each holder's " +
            "total is rounded down.")
    static final class Dividend extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "AMOUNT",
            description = "The dividend for one share, with up to 12 decimals.")
        private BigDecimal amount;

        @Option(names = "--payer", required = true, paramLabel = "ACCOUNT",
            description = "The account that pays: its id, or its trader's name.")
        private AccountArgument payer;

        @Option(names = "--in", paramLabel = "ASSET", description = CASH)
        private String cash;

        @Override
        protected Change change() throws IOException, InterruptedException
        {
            return CorporateChanges.dividend(asset, new Payment(payer.id(venue, output), amount, cash), key());
        }
    }

    /** Changes a symbol. */
    @Command(name = "rename",
        description = "Change an asset's symbol. The instruments that are named after the asset are renamed too.")
    static final class Rename extends OfAsset
    {
        @Parameters(index = "1", paramLabel = "SYMBOL", description = AssetCommand.SYMBOL)
        private String symbol;

        @Override
        protected Change change()
        {
            return CorporateChanges.rename(asset, symbol, key());
        }
    }

    /** Shows the newest action. */
    @Command(name = "status", description = "Show the newest corporate action, and whether it has ended.")
    static final class Status extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final Change.Outcome status = CorporateChanges.status(client);
            output.print(status.document(), status.text());
        }
    }

    /** Lists the actions. */
    @Command(name = "list", description = "List the splits, dividends and changes of symbol, oldest first.")
    static final class ListAll extends QueryCommand
    {
        @Parameters(index = "0", arity = "0..1", paramLabel = "ASSET",
            description = "Only of the asset that has this symbol today (default: of all).")
        private String symbol;

        @Option(names = "--after", paramLabel = "ID", description = "Only actions with a greater id.")
        private long afterId;

        @Mixin
        private ShardOption shard;

        private record Found(int shardId, CorporateActionNotice action)
        {
        }

        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            output.checkRange("--after", afterId, 0, Long.MAX_VALUE);
            final int shards = client.isSharded() && !shard.isGiven() ? client.shards().placement().map().count() : 1;
            output.refuseIf(shards > 1 && afterId > 0, "each shard counts its own actions: give --shard with --after");
            final List<Found> actions = actions(client, shards);
            final Map<Integer, Asset> assets = CorporateChanges.assetsById(client);
            if (symbol != null && assets.values().stream().noneMatch(asset -> asset.symbol().equals(symbol)))
            {
                throw output.wrongArgument(Spelling.noAsset(symbol, assets.values().stream().map(Asset::symbol)));
            }
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("corporateActions");
            final Table table = new Table(">ID", "TIME", "ASSET", "THEN", "ACTION");
            actions.stream().filter(each -> symbol == null || symbol.equals(symbol(assets, each.action.assetId())))
                .forEach(each -> add(each.action, assets,
                shards > 1 ? rows.addObject().put("shardId", each.shardId) : rows.addObject(), table));
            output.print(document, rows.isEmpty() ? "no corporate actions" : table.toString());
        }

        // Every shard executes a change of symbol, and shard 0 has them all.
        private List<Found> actions(final GavelClient client, final int shards) throws InterruptedException
        {
            final List<Found> all = new ArrayList<>();
            for (int id = 0; id < shards; id++)
            {
                for (final CorporateActionNotice action :
                    VenueOptions.await(client.shard(id).corporateActions(afterId)))
                {
                    if (id == 0 || action.type() != CorporateActionType.SYMBOL_CHANGE)
                    {
                        all.add(new Found(id, action));
                    }
                }
            }
            all.sort(Comparator.comparingLong(each -> each.action.timeNs()));
            return all;
        }

        private static String symbol(final Map<Integer, Asset> assets, final int assetId)
        {
            return assets.get(assetId).symbol();
        }

        private static void add(
            final CorporateActionNotice action, final Map<Integer, Asset> assets, final ObjectNode row,
            final Table table)
        {
            final Instant time = Instant.EPOCH.plusNanos(action.timeNs());
            final String asset = symbol(assets, action.assetId());
            final String ratio = action.newShares() + ":" + action.oldShares();
            row.put("actionId", action.actionId()).put("time", time.toString()).put("type", action.type().name())
                .put("assetId", action.assetId()).put("asset", asset).put("symbol", action.symbol())
                .put("newSymbol", action.newSymbol())
                .put("ratio", action.type() == CorporateActionType.SPLIT ? ratio : null)
                .put("underWay", action.endSeq() == 0);
            String cash = "";
            if (action.cashAssetId() != 0 && action.cash().signum() > 0)
            {
                final String cashAsset = symbol(assets, action.cashAssetId());
                row.put("cashAsset", cashAsset).put("perShare", action.cash().toPlainString());
                cash = action.cash().toPlainString() + " " + cashAsset + " a share";
            }
            final String terms = switch (action.type())
            {
                case SPLIT -> "split " + ratio + (cash.isEmpty() ? "" : ", fractions at " + cash);
                case SYMBOL_CHANGE -> "rename to " + action.newSymbol();
                default -> "dividend of " + cash;
            };
            table.row(action.actionId() + (row.has("shardId") ? " of shard " + row.get("shardId") : ""),
                time.truncatedTo(ChronoUnit.SECONDS), asset, action.symbol(),
                terms + (action.endSeq() == 0 ? " (under way)" : ""));
        }
    }
}
