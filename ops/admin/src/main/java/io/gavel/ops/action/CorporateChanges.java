package io.gavel.ops.action;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateAction;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.FundedAsset;
import io.gavel.client.GavelClient;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SplitAssetDecoder;
import io.gavel.venue.Asset;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Splits, dividends and changes of symbol. Each waits for its end. */
public final class CorporateChanges
{
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MS = 20;
    private static final String CANCELS = "Its open orders are cancelled. This can't be undone.";

    private CorporateChanges()
    {
    }

    /** The ratio is new shares to old ones, as 3:2. */
    public static Change split(final String asset, final String ratio, final Payment fractions, final long key)
    {
        if (!ratio.matches("[1-9]\\d{0,6}:[1-9]\\d{0,6}"))
        {
            throw new IllegalArgumentException(
                "ratio '" + ratio + "': expected new shares to old ones, as 3:2 or 1:10");
        }
        final int newShares = Integer.parseInt(ratio.split(":")[0]);
        final int oldShares = Integer.parseInt(ratio.split(":")[1]);
        final String cash = newShares % oldShares == 0 ? "No fractions arise, so no cash is paid." :
            "Account " + fractions.payerAccountId() + " pays for fractions at " +
            (fractions.amount() == null ? "the adjusted price" : amount(fractions)) + ".";
        return change(asset, "Holders of " + asset + " will get " + newShares + " for every " + oldShares + ".",
            List.of(cash, "Prices adjust, and earlier trades can no longer be busted.", CANCELS),
            desk -> desk.split(asset, newShares, oldShares, fractions, key));
    }

    public static Change dividend(final String asset, final Payment dividend, final long key)
    {
        return change(asset,
            "Account " + dividend.payerAccountId() + " will pay " + amount(dividend) + " for each " + asset + ".",
            List.of("The last and the reference price fall by that.", CANCELS),
            desk -> desk.payDividend(asset, dividend, key));
    }

    public static Change rename(final String asset, final String symbol, final long key)
    {
        return change(null, asset + " will be called " + symbol + ".",
            List.of("So will the instruments that are named after it.", "Its open orders are cancelled."),
            desk -> desk.changeSymbol(asset, symbol, key));
    }

    private static String amount(final Payment payment)
    {
        return payment.amount() + (payment.asset() == null ? "" : " " + payment.asset());
    }

    /** The action runs on the home of an asset, or for null on shard 0. */
    private static Change change(final String asset, final String sentence, final List<String> reach,
        final Function<CorporateActionDesk, CompletableFuture<AdminReport>> command)
    {
        return new Change(sentence, reach, actor ->
        {
            final int homeId = homeId(actor.client(), asset);
            final CompletableFuture<AdminReport> answer = command.apply(actor.operator().corporateActions());
            explainFunding(actor.client(), asset, VenueOptions.await(answer));
            final long actionId = actor.send(operator -> answer);
            final Outcome outcome = awaitEnd(home(actor.client(), asset), asset, actionId);
            return homeId == homeId(actor.client(), asset) ? outcome : new Outcome(outcome.document(), outcome.text() +
                "; it has stayed on shard 0, so give ./gavel shard move " + asset + " " + homeId);
        });
    }

    // These two reasons are older than funding, and their usual sentences would mislead.
    private static void explainFunding(final GavelClient client, final String symbol, final AdminReport report)
        throws InterruptedException
    {
        final RejectReason reason = report.rejectReason();
        if (reason != RejectReason.ACTION_UNDER_WAY && reason != RejectReason.WRONG_SHARD)
        {
            return;
        }
        final Optional<Asset> funded = VenueOptions.await(client.funding().assets()).stream().map(FundedAsset::asset)
            .filter(asset -> asset.symbol().equals(symbol)).findAny();
        if (funded.isPresent() && reason == RejectReason.WRONG_SHARD && client.isSharded() &&
            client.shards().placement().home(funded.get().assetId()).shardId() != 0)
        {
            throw new CommandFailure(reason + ": " + symbol + " has funding terms, so it must be on shard 0 for " +
                "this: move it by ./gavel shard move " + symbol + " 0");
        }
        if (funded.isPresent() && reason == RejectReason.ACTION_UNDER_WAY &&
            report.commandTemplateId() == SplitAssetDecoder.TEMPLATE_ID &&
            newest(home(client, symbol)).filter(CorporateAction::isUnderWay).isEmpty())
        {
            throw new CommandFailure(reason + ": " + symbol + " has open payments, which count in the old shares: " +
                "end those of ./gavel funding list --asset " + symbol);
        }
    }

    // Each shard counts its own actions.
    private static GavelClient home(final GavelClient client, final String symbol) throws InterruptedException
    {
        return !client.isSharded() ? client : client.shard(homeId(client, symbol));
    }

    private static int homeId(final GavelClient client, final String symbol) throws InterruptedException
    {
        return !client.isSharded() ? 0 : VenueOptions.await(client.assets()).stream()
            .filter(asset -> asset.symbol().equals(symbol)).findAny()
            .map(asset -> client.shards().placement().home(asset.assetId()).shardId()).orElse(0);
    }

    // A request that is repeated after a move gets the former shard's id, which may be another action's here.
    private static Outcome awaitEnd(final GavelClient client, final String symbol, final long actionId)
        throws InterruptedException
    {
        final Map<Integer, Asset> assets = assetsById(client);
        final Optional<CorporateAction> ours = new Patience(END_TIMEOUT, POLL_MS).poll(
            () -> newest(client).filter(action -> action.actionId() == actionId &&
            (symbol == null || assets.get(action.assetId()).symbol().equals(symbol))),
            found -> found.filter(CorporateAction::isUnderWay).isEmpty());
        return ours.isPresent() ? outcome(client, ours.get()) : new Outcome(
            Output.object().put("actionId", actionId).put("underWay", false), "the action " + actionId + " has ended");
    }

    public static Map<Integer, Asset> assetsById(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.assets()).stream().collect(Collectors.toMap(Asset::assetId, each -> each));
    }

    private static Optional<CorporateAction> newest(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.operator().corporateActions().newest());
    }

    /** Says what the newest action is, and whether it has ended. */
    public static Outcome status(final GavelClient client) throws InterruptedException
    {
        final Optional<CorporateAction> newest = newest(client);
        return newest.isPresent() ? outcome(client, newest.get()) :
            new Outcome(Output.object().putNull("actionId").put("underWay", false), "there was no corporate action");
    }

    private static Outcome outcome(final GavelClient client, final CorporateAction action) throws InterruptedException
    {
        final Map<Integer, Asset> assets = assetsById(client);
        final String symbol = assets.get(action.assetId()).symbol();
        final ObjectNode document = Output.object().put("actionId", action.actionId())
            .put("type", action.type().name()).put("asset", symbol).put("underWay", action.isUnderWay());
        final String state = " (action " + action.actionId() + ") " + (!action.isUnderWay() ? "has ended" :
            "is under way, at account " + action.accountsDone() + " of " + action.accountCount());
        if (action.type() == CorporateActionType.SYMBOL_CHANGE)
        {
            return new Outcome(document, "the change of symbol to " + symbol + state);
        }
        final String ratio = action.newShares() + ":" + action.oldShares();
        final boolean isSplit = action.type() == CorporateActionType.SPLIT;
        String text = (isSplit ? "the " + ratio + " split of " : "the dividend on ") + symbol + state + ": " +
            action.holders() + (action.holders() == 1 ? " holder" : " holders");
        document.put("ratio", isSplit ? ratio : null).put("holders", action.holders());
        if (action.cash().signum() > 0 && action.cashAssetId() != 0)
        {
            final Asset cash = assets.get(action.cashAssetId());
            final String paid = cash.toDecimal(action.paidMinor()).toPlainString();
            document.put("cashAsset", cash.symbol()).put("perShare", action.cash().toPlainString()).put("paid", paid)
                .put("payerAccountId", action.payerAccountId());
            text += ", " + paid + " " + cash.symbol() + " paid at " + action.cash().toPlainString() + " a share";
        }
        return new Outcome(document, text);
    }
}
