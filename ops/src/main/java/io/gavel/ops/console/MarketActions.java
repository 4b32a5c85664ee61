package io.gavel.ops.console;

import io.gavel.client.Collar;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.gateway.republish.ApiException;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** What an operator does to instruments and to the trading day. */
final class MarketActions
{
    private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(1);
    private static final int BAND_BPS_MAX = 9_999;
    private static final String HALT = "Nothing trades, and new orders are refused. Open orders stay.";

    private MarketActions()
    {
    }

    static List<Action> all()
    {
        final List<Field> auction = List.of(Field.text("auction", "Seconds of a reopening auction", "empty for none"));
        return List.of(
            new Action("halt", "Halt", Role.RISK_OFFICER, List.of(), MarketActions::halt),
            new Action("resume", "Resume", Role.RISK_OFFICER, auction, MarketActions::resume),
            new Action("halt-market", "Halt the market", Role.RISK_OFFICER, List.of(), MarketActions::haltMarket),
            new Action("resume-market", "Resume the market", Role.RISK_OFFICER, auction, MarketActions::resumeMarket),
            new Action("phase", "Set the phase", Role.OPERATOR, List.of(Field.choice("phase", "Phase",
                EnumSet.range(TradingPhase.CLOSED, TradingPhase.POST_CLOSE).toArray())), MarketActions::phase),
            new Action("collar", "Set the collars", Role.OPERATOR, List.of(
                Field.text("reference", "Reference price", "empty to keep it"),
                Field.text("static", "Static band in basis points, 0 for none", "1000"),
                Field.text("dynamic", "Dynamic band in basis points, 0 for none", "300"),
                Field.text("pause", "Seconds of a volatility auction", "120")), MarketActions::collar),
            new Action("add-asset", "Add an asset", Role.OPERATOR, List.of(Field.text("symbol", "Symbol", "EUR"),
                Field.text("decimals", "Decimals", "4")), MarketActions::addAsset),
            new Action("add-instrument", "Add an instrument", Role.OPERATOR, List.of(
                Field.text("symbol", "Symbol", "EUR/USD"), Field.text("base", "Asset that is traded", "EUR"),
                Field.text("quote", "Asset that it is paid in", "USD"), Field.text("tick", "Tick size", "0.0001"),
                Field.text("lot", "Lot size", "1000")), MarketActions::addInstrument));
    }

    /** Of the call's symbol, asked anew. */
    static TradingState state(final Call call)
    {
        final String symbol = call.text("symbol");
        return states(call).instruments().stream().filter(each -> each.instrument().symbol().equals(symbol)).findAny()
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
        final String symbol = state(call).instrument().symbol();
        return new Plan(symbol + " will be halted until somebody resumes it.", List.of(HALT), null, () ->
        {
            call.done(call.operator().day().halt(symbol));
            return Call.verified(state(call).isHalted(), symbol + " is halted.");
        });
    }

    private static Plan resume(final Call call)
    {
        final String symbol = state(call).instrument().symbol();
        final Duration auction = auction(call);
        return new Plan("The halt of " + symbol + " will end.", List.of(reopening(auction)), null, () ->
        {
            call.done(call.operator().day().resumeTrading(symbol, auction));
            final TradingState after = state(call);
            return Call.verified(!after.isHalted(), symbol + " is resumed. Phase: " + Cell.words(after.phase()) + ".");
        });
    }

    private static Plan haltMarket(final Call call)
    {
        return new Plan("All " + states(call).instruments().size() + " instruments will be halted.", List.of(HALT),
            "halt market", () ->
        {
            call.done(call.operator().day().haltMarket());
            return Call.verified(states(call).isMarketHalted(), "The market is halted.");
        });
    }

    private static Plan resumeMarket(final Call call)
    {
        final Duration auction = auction(call);
        return new Plan("The halt of the market will end.",
            List.of(reopening(auction), "Instruments that were halted one by one stay so."), "resume market", () ->
        {
            call.done(call.operator().day().resumeMarket(auction));
            return Call.verified(!states(call).isMarketHalted(), "The market is resumed.");
        });
    }

    private static Duration auction(final Call call)
    {
        return Duration.ofSeconds(call.has("auction") ? call.number("auction", 0, SECONDS_MAX) : 0);
    }

    private static String reopening(final Duration auction)
    {
        return auction.isZero() ? "The trading day goes on at once." :
            "An auction collects orders for " + auction.toSeconds() + " s first.";
    }

    private static Plan phase(final Call call)
    {
        final int group = (int)call.number("group", 0, Short.MAX_VALUE);
        final TradingPhase phase = call.choice("phase", TradingPhase.class);
        final long count = states(call).instruments().stream().filter(each -> each.groupId() == group).count();
        return new Plan("Group " + group + " will go to the phase " + Cell.words(phase) + " now.",
            List.of("Instruments in it: " + count + ".", "An auction that ends trades, and a day that ends expires " +
            "its orders.", "The next change of its calendar still comes."), "group " + group, () ->
        {
            call.done(call.operator().day().setPhase(group, phase));
            return Call.verified(Call.await(call.client().groups()).stream()
                .anyMatch(each -> each.groupId() == group && each.phase() == phase),
                "Group " + group + " is in the phase " + Cell.words(phase) + ".");
        });
    }

    private static Plan collar(final Call call)
    {
        final TradingState before = state(call);
        final String symbol = before.instrument().symbol();
        final Collar collar = new Collar(call.has("reference") ? call.decimal("reference") : null,
            (int)call.number("static", 0, BAND_BPS_MAX), (int)call.number("dynamic", 0, BAND_BPS_MAX),
            Duration.ofSeconds(call.number("pause", 0, SECONDS_MAX)));
        return new Plan(symbol + " will get new collars.", List.of(
            "Reference price: " + Objects.toString(collar.referencePrice(), "as it is") + ".",
            "Static band: " + band(collar.staticBandBps()) + ", was " + band(before.staticBandBps()) + ".",
            "Dynamic band: " + band(collar.dynamicBandBps()) + ", was " + band(before.dynamicBandBps()) + "."),
            null, () ->
        {
            call.done(call.operator().instruments().setCollar(symbol, collar));
            final TradingState after = state(call);
            return Call.verified(after.staticBandBps() == collar.staticBandBps() &&
                after.dynamicBandBps() == collar.dynamicBandBps(), symbol + " has the new collars.");
        });
    }

    private static Plan addAsset(final Call call)
    {
        final String symbol = call.text("symbol");
        final int decimals = (int)call.number("decimals", 0, Listing.TICK_SIZE_DECIMALS);
        return new Plan("The asset " + symbol + " will be added, with " + decimals + " decimals.",
            List.of("An asset can't be changed or removed."), null, () ->
        {
            final int id = (int)call.done(call.operator().addAsset(symbol, decimals));
            return Call.verified(Call.await(call.client().assets()).contains(new Asset(id, symbol, decimals)),
                symbol + " is asset " + id + ".");
        });
    }

    private static Plan addInstrument(final Call call)
    {
        final String symbol = call.text("symbol");
        final String base = call.text("base");
        final String quote = call.text("quote");
        final BigDecimal tick = call.decimal("tick");
        final BigDecimal lot = call.decimal("lot");
        return new Plan(symbol + " will be listed: lots of " + Cell.words(lot) + " " + base + ", in ticks of " +
            Cell.words(tick) + " " + quote + ".", List.of("It joins group 0, and can't be removed."), null, () ->
        {
            call.done(call.operator().addInstrument(symbol, base, quote, tick, lot));
            return symbol + " is listed. Phase: " + Cell.words(state(call).phase()) + ".";
        });
    }
}
