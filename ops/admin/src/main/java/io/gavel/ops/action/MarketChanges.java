package io.gavel.ops.action;

import io.gavel.client.Collar;
import io.gavel.client.DayDesk;
import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.ListingStatus;
import io.gavel.client.TradingState;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.TradingPhase;
import io.gavel.symbols.AssetUses;
import io.gavel.symbols.OutsideIds;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an operator does to instruments, to the trading day and to trades. */
public final class MarketChanges
{
    /** The highest id of a group of instruments. */
    public static final int GROUP_MAX = 255;

    private MarketChanges()
    {
    }

    /** Halts an instrument, or for null the market. */
    public static Change halt(final String symbol)
    {
        return Change.of((symbol == null ? "The market" : symbol) + " will be halted until somebody resumes it.",
            List.of("Nothing trades, and new orders are refused. Open orders stay, and may be cancelled."),
            operator -> symbol == null ? operator.day().haltMarket() : operator.day().halt(symbol),
            new Outcome(haltDocument(symbol, true), subject(symbol) + " is halted"));
    }

    /** Ends the halt of an instrument, or for null that of the market. An auction of zero is none. */
    public static Change resume(final String symbol, final Duration auction)
    {
        final String reopening = auction.isZero() ? "The trading day goes on at once." :
            "An auction collects orders for " + auction.toSeconds() + " s first.";
        return Change.of("The halt of " + subject(symbol) + " will end.",
            symbol == null ? List.of(reopening, "Instruments that were halted one by one stay so.") :
                List.of(reopening),
            operator -> symbol == null ?
                operator.day().resumeMarket(auction) : operator.day().resumeTrading(symbol, auction),
            new Outcome(haltDocument(symbol, false).put("auctionMs", auction.toMillis()), subject(symbol) +
                " is resumed" + (auction.isZero() ? "" : ", by an auction of " + auction.toMillis() + " ms")));
    }

    private static String subject(final String symbol)
    {
        return symbol == null ? "the market" : symbol;
    }

    private static ObjectNode haltDocument(final String symbol, final boolean isHalted)
    {
        return Output.object().put("symbol", symbol).put("market", symbol == null).put("halted", isHalted);
    }

    /** Puts a group into a phase, or {@link DayDesk#EVERY_GROUP}. */
    public static Change phase(final int groupId, final TradingPhase phase)
    {
        final String group = groupId == DayDesk.EVERY_GROUP ? "every group" : "group " + groupId;
        return Change.of("The phase of " + group + " will be " + phase + " now.",
            List.of("An auction that ends trades, and a day that ends expires its orders.",
                "The next change of its calendar still comes."),
            operator -> operator.day().setPhase(groupId, phase),
            new Outcome(Output.object().put("groupId", groupId).put("phase", phase.name()), group + " is in " + phase));
    }

    /** The parts of a collar that somebody has named. A null part stays as it is. */
    public record CollarParts(BigDecimal reference, Integer staticBandBps, Integer dynamicBandBps, Duration pause)
    {
        /** The whole collar. */
        public Collar over(final TradingState now)
        {
            final int dynamic = Objects.requireNonNullElse(dynamicBandBps, now.dynamicBandBps());
            return new Collar(reference, Objects.requireNonNullElse(staticBandBps, now.staticBandBps()), dynamic,
                Objects.requireNonNullElse(pause, pauseOf(dynamic, now.pause())));
        }

        private String words()
        {
            return Stream.of(reference == null ? null : "reference price " + reference.toPlainString(),
                staticBandBps == null ? null : "static band " + band(staticBandBps),
                dynamicBandBps == null ? null : "dynamic band " + band(dynamicBandBps),
                pause == null ? null : "pause " + pause.toSeconds() + " s")
                .filter(Objects::nonNull).collect(Collectors.joining(", "));
        }
    }

    public static Change collar(final String symbol, final CollarParts parts)
    {
        if (parts.words().isEmpty())
        {
            throw new IllegalArgumentException("give a reference price, a band or a pause");
        }
        // Refuses a part that is out of bounds before the venue is asked.
        new Collar(null, Objects.requireNonNullElse(parts.staticBandBps, 0),
            Objects.requireNonNullElse(parts.dynamicBandBps, 0),
            Objects.requireNonNullElse(parts.pause, Collar.DEFAULT.pause()));
        return new Change(symbol + " will get new collars: " + parts.words() + ".",
            List.of("What is not named here stays as it is."), actor ->
        {
            final Collar collar = parts.over(state(actor.client(), symbol));
            actor.send(operator -> operator.instruments().setCollar(symbol, collar));
            return new Outcome(Output.object().put("symbol", symbol)
                .put("referencePrice", parts.reference == null ? null : parts.reference.toPlainString())
                .put("staticBandBps", collar.staticBandBps()).put("dynamicBandBps", collar.dynamicBandBps())
                .put("pauseMs", collar.pause().toMillis()), symbol + ": static band " + band(collar.staticBandBps()) +
                ", dynamic band " + band(collar.dynamicBandBps()));
        });
    }

    /** The pause of a dynamic band for which none is named: the one before, or else the usual one. */
    public static Duration pauseOf(final int dynamicBandBps, final Duration before)
    {
        if (dynamicBandBps == 0)
        {
            return Duration.ZERO;
        }
        return before.isZero() ? Collar.DEFAULT.pause() : before;
    }

    private static TradingState state(final GavelClient client, final String symbol) throws InterruptedException
    {
        final String listed = client.instrument(symbol).symbol();
        return VenueOptions.await(client.tradingStates()).instruments().stream()
            .filter(each -> each.instrument().symbol().equals(listed)).findAny()
            .orElseThrow(() -> new CommandFailure(symbol + " is not listed, or its shard does not answer"));
    }

    public static String band(final int bps)
    {
        return bps == 0 ? "none" : bps + " bps";
    }

    public static Change addAsset(final String symbol, final int decimals)
    {
        return new Change("The asset " + symbol + " will be added, with " + decimals + " decimals.",
            List.of("An asset can't be changed or removed."), actor ->
        {
            final long id = actor.send(operator -> operator.addAsset(symbol, decimals));
            return new Outcome(Output.object().put("assetId", id).put("symbol", symbol).put("decimals", decimals),
                "asset " + id + " " + symbol + " has " + decimals + " decimals");
        });
    }

    /** Adds an asset with an outside id, which may be null or empty. */
    public static Change addAsset(final String symbol, final int decimals, final String outsideId)
    {
        final Change add = addAsset(symbol, decimals);
        if (outsideId == null || outsideId.isEmpty())
        {
            return add;
        }
        return new Change(add.sentence() + " Its outside id will be " + outsideId + ".", add.reach(), actor ->
        {
            // They are two commands, and an asset can't be removed if the second is refused.
            checkOutsideId(actor.client(), outsideId);
            final Outcome added = add.step().run(actor);
            actor.send(operator -> operator.setOutsideId(symbol, outsideId));
            return new Outcome(
                added.document().put("outsideId", outsideId), added.text() + " and the outside id " + outsideId);
        });
    }

    private static void checkOutsideId(final GavelClient client, final String outsideId) throws InterruptedException
    {
        final Map<Integer, String> ids = VenueOptions.await(client.outsideIds());
        for (final Asset asset : VenueOptions.await(client.assets()))
        {
            if (outsideId.equals(ids.get(asset.assetId())))
            {
                throw new IllegalArgumentException("the asset " + asset.symbol() + " has the outside id " + outsideId);
            }
        }
    }

    /** Gives an asset an outside id. An empty one takes it away. */
    public static Change outsideId(final String asset, final String outsideId)
    {
        if (outsideId == null)
        {
            throw new IllegalArgumentException("give an ISIN, another outside id, or " + OutsideIds.NONE);
        }
        final String what = outsideId.isEmpty() ? "no outside id" : "the outside id " + outsideId;
        return Change.of("The asset " + asset + " will have " + what + ".",
            List.of("Brokers take assets of several venues that have the same id for one."),
            operator -> operator.setOutsideId(asset, outsideId),
            new Outcome(Output.object().put("symbol", asset).put("outsideId", outsideId.isEmpty() ? null : outsideId),
                "the asset " + asset + " has " + what));
    }

    public static Change addInstrument(
        final String symbol, final String base, final String quote, final BigDecimal tick, final BigDecimal lot)
    {
        return new Change(symbol + " will be listed: lots of " + lot.toPlainString() + " " + base + ", in ticks of " +
            tick.toPlainString() + " " + quote + ".", List.of("It joins group 0."), actor ->
            {
                VenueOptions.await(actor.client().assets()).stream()
                    .filter(asset -> asset.symbol().equals(quote) && tick.signum() > 0 && lot.signum() > 0)
                    .forEach(asset -> Listing.checkSteps(asset, tick, lot));
                return listed(actor.send(operator -> operator.addInstrument(symbol, base, quote, tick, lot)),
                    symbol, base, quote, tick, lot);
            });
    }

    public static AssetUses assetUses(final GavelClient client) throws InterruptedException
    {
        return new AssetUses(VenueOptions.await(client.listings()).stream().map(ListingStatus::listing));
    }

    /** The outcome of a new instrument. */
    public static Outcome listed(final long id, final String symbol, final String base, final String quote,
        final BigDecimal tick, final BigDecimal lot)
    {
        return new Outcome(Output.object().put("instrumentId", id).put("symbol", symbol).put("base", base)
            .put("quote", quote).put("tickSize", tick.toPlainString()).put("lotSize", lot.toPlainString()),
            "instrument " + id + " " + symbol + " is listed");
    }

    public static Change delist(final String symbol)
    {
        return Change.of(symbol + " will be delisted.",
            List.of("Its open orders are cancelled, and new ones refused.", "Its limits end. Balances stay."),
            operator -> operator.instruments().delist(symbol),
            new Outcome(Output.object().put("symbol", symbol).put("delisted", true),
                symbol + " is delisted; any open orders are cancelled"));
    }

    /** Gives a symbol another tick or lot. Null keeps one. */
    public static Change tickAndLot(final String symbol, final BigDecimal tick, final BigDecimal lot)
    {
        final String terms = Stream.of(tick == null ? null : "a tick of " + tick.toPlainString(),
            lot == null ? null : "a lot of " + lot.toPlainString()).filter(Objects::nonNull)
            .collect(Collectors.joining(" and "));
        if (terms.isEmpty())
        {
            throw new IllegalArgumentException("give a tick, a lot or both");
        }
        final String cancels = "Its open orders are cancelled. Its collars and its own limits are converted.";
        final String lots = "Limits in lots that are for every instrument count in the new lot.";
        return new Change(symbol + " will have " + terms + ".", lot == null ? List.of(cancels) : List.of(cancels, lots),
            actor ->
            {
                final long id = actor.send(operator -> operator.instruments().setTickAndLot(symbol, tick, lot));
                final Listing now = actor.client().instrument(symbol);
                return new Outcome(Output.object().put("symbol", symbol).put("instrumentId", id)
                    .put("tickSize", now.tick().toPlainString()).put("lotSize", now.lot().toPlainString()),
                    symbol + " has " + terms + " as instrument " + id + "; any open orders are cancelled");
            });
    }

    public static Change closeDay()
    {
        return new Change("The day will end now for every instrument, also for those with a calendar.",
            List.of("Orders for the day expire. Daily limits and client order ids begin anew."), actor ->
            {
                final long orders = actor.send(GavelOperator::closeDay);
                return new Outcome(Output.object().put("expiredOrders", orders), "the day has ended, and " + orders +
                    (orders == 1 ? " order for the day expires" : " orders for the day expire"));
            });
    }

    /** Has days roll, or for null no longer. */
    public static Change roll(final DayRoll roll)
    {
        return Change.of(roll == null ? "Days will no longer roll." : "Days will roll at " + when(roll) + ".",
            List.of(roll == null ? "Without a calendar, orders for the day and daily limits then last until the day " +
                "is closed by hand." : "This ends the day of the instruments without a calendar."),
            operator -> roll == null ? operator.day().stopRoll() : operator.day().setRoll(roll), rolling(roll));
    }

    /** Has days roll at a time. A null zone stays as it is, and is UTC at first. */
    public static Change roll(final String time, final String zone)
    {
        final Change named = roll(parseRoll(time, Objects.requireNonNullElse(zone, "UTC")));
        if (zone != null)
        {
            return named;
        }
        return new Change("Days will roll at " + time + ", in the same time zone as now, or else UTC.", named.reach(),
            actor -> VenueOptions.await(actor.client().dayRoll())
            .map(now -> roll(parseRoll(time, now.zone().getId()))).orElse(named).step().run(actor));
    }

    /** Says when days roll: never for null. */
    public static Outcome rolling(final DayRoll roll)
    {
        return new Outcome(Output.object().put("rolls", roll != null)
            .put("time", roll == null ? null : roll.time().toString())
            .put("zone", roll == null ? null : roll.zone().getId()),
            roll == null ? "the day does not roll" : "the day rolls at " + when(roll));
    }

    private static String when(final DayRoll roll)
    {
        return roll.time() + " " + roll.zone();
    }

    /** A roll as a person writes it. */
    public static DayRoll parseRoll(final String time, final String zone)
    {
        try
        {
            return new DayRoll(LocalTime.parse(time, DateTimeFormatter.ofPattern("H:mm[:ss]")), ZoneId.of(zone));
        }
        catch (final DateTimeParseException e)
        {
            throw new IllegalArgumentException("time '" + time + "': expected one such as 17:00", e);
        }
        catch (final DateTimeException e)
        {
            throw new IllegalArgumentException(
                "zone '" + zone + "': expected the name of a time zone, such as America/New_York", e);
        }
    }

    /** The trade must be of the symbol, which also says which shard has it. */
    public static Change bust(final long matchId, final String symbol)
    {
        return Change.of("Trade " + matchId + " will be reversed, fees included. This can't be undone.", List.of(),
            operator -> operator.ledger().bustTrade(matchId, symbol),
            new Outcome(Output.object().put("matchId", matchId).put("state", "BUSTED"),
                "trade " + matchId + " is void"));
    }

    public static Change correct(
        final long matchId, final String symbol, final BigDecimal price, final BigDecimal quantity)
    {
        final String terms = quantity + " " + symbol + " @ " + price.toPlainString();
        return Change.of("Trade " + matchId + " will become " + terms + ".",
            List.of("The difference moves between both accounts."),
            operator -> operator.ledger().correctTrade(matchId, symbol, price, quantity),
            new Outcome(Output.object().put("matchId", matchId).put("symbol", symbol)
                .put("price", price.toPlainString()).put("quantity", quantity).put("state", "CORRECTED"),
                "trade " + matchId + " is now " + terms));
    }
}
