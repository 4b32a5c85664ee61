package io.gavel.ops.action;

import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.engine.account.Ledger;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Sets and shows the limits over all instruments of a quote asset. */
public final class WorthLimits
{
    private WorthLimits()
    {
    }

    /** A null amount takes the limit away. */
    public static Change change(final Party owner, final WorthType type, final String asset, final BigDecimal amount)
    {
        final String bound = amount == null ? "taken away for " + asset : bound(type, asset, amount);
        return new Change(type + " of " + owner + " will be " + bound + ".", List.of("Open orders stay."), actor ->
        {
            final GavelClient client = actor.client();
            check(client, type, asset, amount);
            final boolean isIdle = amount != null && VenueOptions.await(client.listings()).stream()
                .noneMatch(each -> each.listing().quote().symbol().equals(asset));
            final WorthLimit limit = new WorthLimit(owner.scope(), owner.lookup().id(client), type, asset, amount);
            actor.send(operator -> operator.risk().setWorthLimit(limit));
            return new Outcome(document(limit), owner + ": " + type + " is " + bound +
                (amount != null && client.isSharded() ? shares(client, limit) : "") +
                (isIdle ? "\nwarning: no instrument is priced in " + asset + ", so it limits nothing yet" : ""));
        });
    }

    private static String shares(final GavelClient client, final WorthLimit limit) throws InterruptedException
    {
        return ", of which each shard allows an equal share" + of(client, limit.scope(), limit.ownerId()).stream()
            .filter(use -> use.limit().cleared().equals(limit.cleared())).flatMap(use -> use.shares().stream()
                .filter(share -> share.used() != null && share.used().compareTo(share.amount()) > 0)
                .map(WorthUse.Share::used).max(BigDecimal::compareTo).stream()
                .map(used -> "\nwarning: " + grouped(used) + " " + limit.asset() + " are used on one shard, which is " +
                    "above its share. The other shards block the owner until that falls, or the limit is at least " +
                    bound(limit.type(), limit.asset(), used.multiply(BigDecimal.valueOf(use.shares().size())))))
            .findAny().orElse("");
    }

    /** Throws if the venue can't take such a limit. */
    public static void check(
        final GavelClient client, final WorthType type, final String asset, final BigDecimal amount)
    {
        final List<Asset> assets = VenueOptions.join(client.assets());
        check(assets.stream().filter(each -> each.symbol().equals(asset)).findAny().orElseThrow(
            () -> new IllegalArgumentException(Spelling.noAsset(asset, assets.stream().map(Asset::symbol)))), amount);
    }

    /** @throws IllegalArgumentException if a limit can't have this amount. Null passes. */
    public static void check(final Asset asset, final BigDecimal amount)
    {
        if (amount != null && (amount.signum() < 0 || asset.toMinor(amount, "value") > Ledger.TOTAL_MAX))
        {
            throw new IllegalArgumentException("value " + amount.toPlainString() + ": expected 0 to " +
                grouped(asset.toDecimal(Ledger.TOTAL_MAX)) + " " + asset.symbol());
        }
    }

    /** Only those of one account, or of a participant as a whole. */
    public static List<WorthUse> of(final GavelClient client, final Scope scope, final long ownerId)
        throws InterruptedException
    {
        // The directory says whose account it is. The account's own query would need every shard.
        final int participantId = scope != Scope.ACCOUNT ? (int)ownerId :
            VenueOptions.await(client.directory().accounts(ownerId - 1)).rows().stream().findFirst()
                .map(AccountSummary::participantId).orElse(GavelOperator.NO_PARTICIPANT);
        return VenueOptions.await(client.worthLimits(participantId))
            .stream().filter(use -> use.limit().scope() == scope && use.limit().ownerId() == ownerId).toList();
    }

    /** Such as "1,000,000 USD a day". */
    public static String bound(final WorthType type, final String asset, final BigDecimal amount)
    {
        return grouped(amount) + " " + asset + (type == WorthType.MAX_DAY_WORTH ? " a day" : " in open orders");
    }

    /** Two cells, the bound and its use, for the whole limit and then for each shard's share. */
    public static List<List<String>> rows(final WorthUse use)
    {
        final WorthLimit limit = use.limit();
        final List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(bound(limit.type(), limit.asset(), limit.amount()),
            (use.isComplete() ? "" : "at least ") + used(use.used(), limit.amount())));
        if (use.shares().size() > 1)
        {
            use.shares().forEach(share -> rows.add(List.of("shard " + share.shardId() + ": " + grouped(share.amount()),
                share.used() == null ? "unknown" :
                used(share.used(), share.amount()) + (share.isBlocked() ? ", blocked by another shard" : ""))));
        }
        return rows;
    }

    public static ObjectNode document(final WorthUse use)
    {
        final ObjectNode document = document(use.limit()).put("participantId", use.participantId())
            .put("used", plain(use.used())).put("complete", use.isComplete());
        final ArrayNode shares = document.putArray("shares");
        use.shares().forEach(share -> shares.addObject().put("shardId", share.shardId())
            .put("value", plain(share.amount())).put("used", plain(share.used())).put("blocked", share.isBlocked()));
        return document;
    }

    private static ObjectNode document(final WorthLimit limit)
    {
        return Output.object().put("scope", limit.scope().name()).put("ownerId", limit.ownerId())
            .put("limitType", limit.type().name()).put("asset", limit.asset()).put("value", plain(limit.amount()));
    }

    private static String used(final BigDecimal used, final BigDecimal amount)
    {
        return grouped(used) +
            (amount.signum() == 0 ? "" : " (" + used.movePointRight(2).divide(amount, 0, RoundingMode.DOWN) + "%)");
    }

    private static String grouped(final BigDecimal amount)
    {
        return String.format(Locale.ROOT, "%,." + Math.max(0, amount.stripTrailingZeros().scale()) + "f", amount);
    }

    private static String plain(final BigDecimal amount)
    {
        return amount == null ? null : amount.toPlainString();
    }
}
