package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.RiskLimit;
import io.gavel.ops.cli.Output;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.venue.Asset;
import io.gavel.venue.EnumNames;
import io.gavel.venue.LimitKind;
import io.gavel.venue.LimitShare;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;

/** What bounds or stops somebody's trading. */
public final class RiskChanges
{
    private RiskChanges()
    {
    }

    public static Change kill(final Party party)
    {
        return new Change("All open orders of " + party + " will be cancelled.",
            List.of("New orders are refused until the switch is released."), actor ->
        {
            final long id = party.lookup().id(actor.client());
            actor.send(operator -> operator.risk().kill(party.scope(), id));
            return new Outcome(party.document(id).put("state", "killed"),
                party + " is killed: its orders are cancelled, and new ones refused until it is released");
        });
    }

    public static Change release(final Party party)
    {
        return new Change("Orders of " + party + " will be taken again.",
            List.of("Cancelled orders don't come back. Other switches stay."), actor ->
        {
            final long id = party.lookup().id(actor.client());
            actor.send(operator -> operator.risk().release(party.scope(), id));
            return new Outcome(party.document(id).put("state", "released"),
                party + " is released: new orders are taken again; what was cancelled stays cancelled");
        });
    }

    public static Change accountStatus(final long accountId, final AccountStatus status)
    {
        return Change.of("Account " + accountId + " will be " + status + ".",
            List.of("Only a verified account may trade, and keeps its open orders; closing is for good."),
            operator -> operator.risk().setAccountStatus(accountId, status),
            new Outcome(Output.object().put("accountId", accountId).put("status", status.name()),
                "account " + accountId + " is " + status));
    }

    /**
     * Sets a limit, or takes it away.
     *
     * @param symbol null for each instrument.
     * @param asset  of a notional for each instrument; else null. Without it, such a notional can only be taken away.
     * @param value  money for a notional, else a whole number; null takes the limit away.
     * @param burst  of an order rate, else 0.
     */
    public static Change limit(final Party owner, final LimitType type, final String symbol, final String asset,
        final BigDecimal value, final int burst)
    {
        checkLimit(type, symbol, asset, value);
        final String terms = (symbol == null ? "" : " for " + symbol) +
            (asset == null ? "" : " for each instrument that is priced in " + asset) +
            (burst == 0 ? "" : ", " + burst + " at once");
        final String bound = value == null ? "taken away" : value.toPlainString();
        return new Change(type + " of " + owner + " will be " + bound + terms + ".", List.of("Open orders stay."),
            actor ->
        {
            final GavelClient client = actor.client();
            final long id = owner.lookup().id(client);
            final RiskLimit limit = new RiskLimit(
                owner.scope(), id, type, symbol, counted(client, type, symbol, asset, value), burst, asset);
            actor.send(operator -> operator.risk().setLimit(limit));
            return new Outcome(document(owner.document(id), limit, client),
                owner + ": " + type + " is " + (value == null ? bound : shown(limit, client)) + terms +
                shares(limit, client) + (asset == null ? "" : closedAssets(limit, client)));
        });
    }

    private static void checkLimit(
        final LimitType type, final String symbol, final String asset, final BigDecimal value)
    {
        if (value != null && value.signum() < 0)
        {
            throw new IllegalArgumentException(
                "VALUE " + value.toPlainString() + ": expected 0 or more; to take a limit away, clear it");
        }
        final boolean takesAsset = isNotional(type) && symbol == null;
        if (asset != null && !takesAsset)
        {
            throw new IllegalArgumentException(type + (isNotional(type) ?
                " of " + symbol + " counts in that instrument's quote asset: name either an instrument or an asset" :
                " is no amount of money, and takes no asset"));
        }
        if (asset == null && takesAsset && value != null)
        {
            throw new IllegalArgumentException(type + " " + value.toPlainString() + " has no currency: name the " +
                "asset in which it counts (--asset USD), or one instrument (--symbol)");
        }
    }

    /** Tells, as a further line, of the quote assets that the owner's notionals of this type leave out. */
    private static String closedAssets(final RiskLimit limit, final GavelClient client) throws InterruptedException
    {
        final List<String> limited = VenueOptions.await(client.limits(limit.scope(), limit.ownerId())).stream()
            .filter(each -> each.type() == limit.type() && each.asset() != null).map(RiskLimit::asset).toList();
        final List<String> others = quotes(client).without(limited);
        return limited.isEmpty() || others.isEmpty() ? "" : "\nits orders in " + String.join(" and ", others) +
            " are refused until it has this limit in that currency too, or for their instrument";
    }

    private static LimitUnits quotes(final GavelClient client)
    {
        return LimitUnits.of(client.instruments().stream());
    }

    /** What each shard has of a limit, as a further line; else empty. */
    public static String shares(final RiskLimit limit, final GavelClient client) throws InterruptedException
    {
        final boolean isRate = limit.type() == LimitType.ORDER_RATE;
        if (!isRate && limit.type() != LimitType.MAX_OPEN_ORDERS || limit.value() <= 0 || !client.isSharded())
        {
            return "";
        }
        final int count = client.shards().placement().map().count();
        return "\nthe shards' shares of " + (isRate ? "the burst" : limit.type()) + ": " + IntStream.range(0, count)
            .mapToObj(id -> new LimitShare(id, count))
            .map(share -> isRate ? share.ofBurst(limit.burst()) : share.of(limit.value())).toList() +
            new SmallLimits(count).warning(limit, Participants.names(client)).map(line -> "\n" + line).orElse("");
    }

    /** The value of a {@link #limit} as the venue counts it. */
    public static long counted(
        final GavelClient client, final LimitType type, final String symbol, final String asset, final BigDecimal value)
    {
        if (value == null)
        {
            return RiskLimit.NONE;
        }
        if (isNotional(type))
        {
            return money(client, symbol, asset).toMinor(value, "VALUE");
        }
        try
        {
            return value.longValueExact();
        }
        catch (final ArithmeticException e)
        {
            throw new IllegalArgumentException(
                "VALUE " + value.toPlainString() + ": expected a whole number for " + type, e);
        }
    }

    private static Asset money(final GavelClient client, final String symbol, final String asset)
    {
        if (symbol != null)
        {
            return client.instrument(symbol).quote();
        }
        final List<Asset> assets = VenueOptions.join(client.assets());
        return assets.stream().filter(each -> each.symbol().equals(asset)).findAny().orElseThrow(
            () -> new IllegalArgumentException(Spelling.noAsset(asset, assets.stream().map(Asset::symbol))));
    }

    /** Whether it bounds money. */
    public static boolean isNotional(final LimitType type)
    {
        return LimitKind.of(type).isInMoney();
    }

    /** Whether it is a notional that an older behaviour has accepted in minor units of whatever asset. */
    public static boolean isBare(final RiskLimit limit)
    {
        return isNotional(limit.type()) && limit.symbol() == null && limit.asset() == null;
    }

    /** The bound as people read it. */
    public static String valueOf(final RiskLimit limit, final GavelClient client)
    {
        return !isNotional(limit.type()) || isBare(limit) ? Long.toString(limit.value()) :
            money(client, limit.symbol(), limit.asset()).toDecimal(limit.value()).toPlainString();
    }

    /** The bound for a list, where a notional needs its unit. */
    public static String shown(final RiskLimit limit, final GavelClient client)
    {
        if (isBare(limit))
        {
            return quotes(client).text(limit.type(), limit.value()) + " (no currency was named)";
        }
        return valueOf(limit, client) +
            (isNotional(limit.type()) ? " " + money(client, limit.symbol(), limit.asset()).symbol() : "");
    }

    /** Adds a limit's fields to a document. */
    public static ObjectNode document(final ObjectNode document, final RiskLimit limit, final GavelClient client)
    {
        return document.put("limitType", EnumNames.of(limit.type())).put("symbol", limit.symbol())
            .put("value", limit.value() == RiskLimit.NONE ? null : valueOf(limit, client)).put("burst", limit.burst())
            .put("asset", limit.asset());
    }
}
