package io.gavel.ops.console;

import io.gavel.client.Collar;
import io.gavel.client.DayRoll;
import io.gavel.client.ListingStatus;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.http.ApiException;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.action.MarketChanges.CollarParts;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;
import io.gavel.schema.TradingPhase;
import io.gavel.symbols.AssetUses;
import io.gavel.symbols.OutsideIds;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What an operator does to instruments and to the trading day. */
final class MarketActions
{
    private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(1);
    private static final int BAND_BPS_MAX = 9_999;

    private MarketActions()
    {
    }

    static List<Action> all()
    {
        final List<Field> auction = List.of(Field.text("auction", "Seconds of a reopening auction", "empty for none"));
        final Field isin = Field.text("isin", "ISIN", "optional");
        final Field otherId = Field.text("outsideId", "Or another outside id", "optional");
        return List.of(
            new Action("halt", "Halt", Role.RISK_OFFICER, List.of(), MarketActions::halt),
            new Action("resume", "Resume", Role.RISK_OFFICER, auction, MarketActions::resume),
            new Action("halt-market", "Halt the market", Role.RISK_OFFICER, List.of(), MarketActions::haltMarket),
            new Action("resume-market", "Resume the market", Role.RISK_OFFICER, auction, MarketActions::resumeMarket),
            new Action("phase", "Set the phase", Role.OPERATOR, List.of(Field.choice("phase", "Phase",
                EnumSet.range(TradingPhase.CLOSED, TradingPhase.POST_CLOSE).toArray())), MarketActions::phase),
            new Action("collar", "Set the collars", Role.OPERATOR, List.of(
                Field.text("reference", "Reference price", "empty to keep it"),
                Field.text("static", "Static band in basis points, 0 for none", "empty to keep it"),
                Field.text("dynamic", "Dynamic band in basis points, 0 for none", "empty to keep it"),
                Field.text("pause", "Seconds of a volatility auction", "empty to keep them")), MarketActions::collar),
            new Action("add-asset", "Add an asset", Role.OPERATOR, List.of(Field.text("symbol", "Symbol", "EUR"),
                Field.text("decimals", "Decimals", "4"), isin, otherId), MarketActions::addAsset),
            new Action("outside-id", "Set the outside id", Role.OPERATOR, List.of(isin, otherId),
                MarketActions::setOutsideId),
            new Action("add-instrument", "Add an instrument", Role.OPERATOR, List.of(
                Field.text("symbol", "Symbol", "EUR/USD"), Field.text("base", "Asset that is traded", "EUR"),
                Field.text("quote", "Asset that it is paid in", "USD"), Field.text("tick", "Tick size", "0.0001"),
                Field.text("lot", "Lot size", "1000")), MarketActions::addInstrument),
            new Action("tick-and-lot", "Change tick or lot", Role.OPERATOR, List.of(
                Field.text("tick", "Tick size", "0.05"), Field.text("lot", "Lot size", "100")),
                MarketActions::tickAndLot),
            new Action("delist", "Delist", Role.OPERATOR, List.of(), MarketActions::delist),
            new Action("close-day", "End the day", Role.OPERATOR, List.of(),
                call -> call.plan(MarketChanges.closeDay(), "end the day", outcome -> outcome)),
            new Action("day-roll", "Set the roll", Role.OPERATOR, List.of(
                Field.text("time", "Time at which the day ends", "17:00, or off"),
                Field.text("zone", "Time zone", "as it is; at first UTC")), MarketActions::roll));
    }

    /** Of the call's symbol, asked anew. */
    static TradingState state(final Call call)
    {
        return state(states(call), call.text("symbol"));
    }

    static TradingState state(final TradingStates states, final String symbol)
    {
        return states.instruments().stream().filter(each -> each.instrument().symbol().equals(symbol)).findAny()
            .orElseThrow(() -> new ApiException(404, "UNKNOWN_SYMBOL", "the venue has no instrument " + symbol));
    }

    private static TradingStates states(final Call call)
    {
        return Call.await(call.client().tradingStates());
    }

    static String band(final int bps)
    {
        return bps == 0 ? "none" : "± " + BigDecimal.valueOf(bps, 2) + " %";
    }

    private static Plan halt(final Call call)
    {
        return call.plan(MarketChanges.halt(state(call).instrument().symbol()), null,
            outcome -> Call.verified(state(call).isHalted(), outcome));
    }

    private static Plan resume(final Call call)
    {
        return call.plan(MarketChanges.resume(state(call).instrument().symbol(), auction(call)), null,
            outcome -> Call.verified(!state(call).isHalted(), withPhase(call, outcome)));
    }

    private static String withPhase(final Call call, final String outcome)
    {
        return outcome + " Phase: " + Cell.words(state(call).phase()) + ".";
    }

    private static Plan haltMarket(final Call call)
    {
        return call.urgent().plan(MarketChanges.halt(null), "halt market",
            outcome -> call.verifiedOnEach(shard -> states(shard).isMarketHalted(), outcome),
            "Instruments in it: " + call.onReachable().stream().mapToInt(shard -> states(shard).instruments().size())
            .sum() + ".");
    }

    private static Plan resumeMarket(final Call call)
    {
        return call.urgent().plan(MarketChanges.resume(null, auction(call)), "resume market",
            outcome -> call.verifiedOnEach(shard -> !states(shard).isMarketHalted(), outcome));
    }

    private static Duration auction(final Call call)
    {
        return Duration.ofSeconds(call.has("auction") ? call.number("auction", 0, SECONDS_MAX) : 0);
    }

    private static Plan phase(final Call call)
    {
        final int group = (int)call.number("group", 0, MarketChanges.GROUP_MAX);
        final TradingPhase phase = call.choice("phase", TradingPhase.class);
        final long count = states(call).instruments().stream().filter(each -> each.groupId() == group).count();
        return call.plan(MarketChanges.phase(group, phase), "group " + group,
            outcome -> Call.verified(Call.await(call.client().groups()).stream()
                .anyMatch(each -> each.groupId() == group && each.phase() == phase), outcome),
            "Instruments in it: " + count + ".");
    }

    private static Plan collar(final Call call)
    {
        final TradingState before = state(call);
        final CollarParts parts = new CollarParts(call.has("reference") ? call.decimal("reference") : null,
            bandBps(call, "static"), bandBps(call, "dynamic"),
            call.has("pause") ? Duration.ofSeconds(call.number("pause", 0, SECONDS_MAX)) : null);
        final Collar collar = parts.over(before);
        return call.plan(MarketChanges.collar(before.instrument().symbol(), parts), null, outcome ->
        {
            final TradingState after = state(call);
            return Call.verified(after.staticBandBps() == collar.staticBandBps() &&
                after.dynamicBandBps() == collar.dynamicBandBps(), outcome);
        }, "Until now: static band " + MarketChanges.band(before.staticBandBps()) + ", dynamic band " +
            MarketChanges.band(before.dynamicBandBps()) + ".");
    }

    private static Integer bandBps(final Call call, final String name)
    {
        return call.has(name) ? Integer.valueOf((int)call.number(name, 0, BAND_BPS_MAX)) : null;
    }

    private static Plan addAsset(final Call call)
    {
        final String symbol = call.text("symbol");
        final int decimals = (int)call.number("decimals", 0, Listing.TICK_SIZE_DECIMALS);
        return call.plan(MarketChanges.addAsset(symbol, decimals, outsideId(call)), null,
            outcome -> Call.verified(Call.await(call.client().assets())
                .contains(new Asset((int)call.report().resultId(), symbol, decimals)), outcome));
    }

    private static String outsideId(final Call call)
    {
        return OutsideIds.of(
            call.has("isin") ? call.text("isin") : null, call.has("outsideId") ? call.text("outsideId") : null);
    }

    private static Plan setOutsideId(final Call call)
    {
        final String symbol = call.text("asset");
        final String id = outsideId(call);
        return call.plan(MarketChanges.outsideId(symbol, id), null, outcome ->
        {
            final Map<Integer, String> ids = Call.await(call.client().outsideIds());
            return Call.verified(Call.await(call.client().assets()).stream().anyMatch(
                asset -> asset.symbol().equals(symbol) && id.equals(ids.getOrDefault(asset.assetId(), ""))), outcome);
        });
    }

    private static Plan addInstrument(final Call call)
    {
        final String[] facts = new AssetUses(Call.await(call.client().listings()).stream().map(ListingStatus::listing))
            .sharing(call.text("symbol"), call.text("base")).stream()
            .map(fact -> fact + ". If they are different things, add another asset first.").toArray(String[]::new);
        return call.plan(MarketChanges.addInstrument(call.text("symbol"), call.text("base"), call.text("quote"),
            call.decimal("tick"), call.decimal("lot")), null, outcome -> withPhase(call, outcome), facts);
    }

    private static Plan tickAndLot(final Call call)
    {
        final Listing before = state(call).instrument();
        final BigDecimal tick = call.decimal("tick");
        final BigDecimal lot = call.decimal("lot");
        return call.plan(MarketChanges.tickAndLot(before.symbol(), tick, lot), before.symbol(), outcome ->
        {
            final Listing after = state(call).instrument();
            return Call.verified(after.tick().compareTo(tick) == 0 && after.lot().compareTo(lot) == 0, outcome);
        }, "Until now: tick " + before.tick().toPlainString() + ", lot " + before.lot().toPlainString() + ".");
    }

    private static Plan delist(final Call call)
    {
        final String symbol = state(call).instrument().symbol();
        return call.plan(MarketChanges.delist(symbol), symbol, outcome -> Call.verified(
            states(call).instruments().stream().noneMatch(each -> each.instrument().symbol().equals(symbol)), outcome));
    }

    private static Plan roll(final Call call)
    {
        final String zone = call.has("zone") ? call.text("zone") :
            Call.await(call.client().dayRoll()).map(now -> now.zone().getId()).orElse("UTC");
        final DayRoll roll = "off".equals(call.text("time")) ? null : MarketChanges.parseRoll(call.text("time"), zone);
        return call.plan(MarketChanges.roll(roll), null,
            outcome -> Call.verified(Call.await(call.client().dayRoll()).equals(Optional.ofNullable(roll)), outcome));
    }
}
