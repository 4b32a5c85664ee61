package io.gavel.ops.console;

import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.Placement;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Instruments and calendars as the venue has them, with prices and books of the market data gateway.
 *
 * @param venue names each shard's gateway, if it has one.
 */
record MarketsView(VenueFile venue) implements View
{
    private static final int ROWS = 100;
    private static final int LEVELS = 12;
    private static final TradingHours USUAL_HOURS = TradingHours.standard(ZoneId.of("America/New_York"));

    @Override
    public String title()
    {
        return "Markets";
    }

    @Override
    public List<Action> actions()
    {
        return Stream.of(MarketActions.all(), CorporateActions.all(), List.of(CalendarAction.ACTION))
            .flatMap(List::stream).toList();
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final TradingStates states = Call.await(call.client().tradingStates());
        if (call.has("symbol"))
        {
            final String symbol = call.text("symbol");
            final boolean isDelisted = call.client().knownInstrument(symbol) != null &&
                states.instruments().stream().noneMatch(each -> each.instrument().symbol().equals(symbol));
            return isDelisted ? delisted(symbol) :
                instrument(call, MarketActions.state(states, symbol));
        }
        final Page page = new Page(title(), 2).buttons(
            Cell.button("Add an asset", "add-asset"), Cell.button("Add an instrument", "add-instrument"),
            Cell.button("Halt the market", "halt-market"), Cell.button("Kill the market", "kill", "scope", "MARKET"));
        if (states.isMarketHalted())
        {
            page.banner(Tone.BAD, "The market is halted.", List.of(Cell.button("Resume the market", "resume-market")));
        }
        if (states.isMarketKilled())
        {
            page.banner(Tone.BAD, "The market's kill switch is engaged.",
                List.of(Cell.button("Release the market", "release", "scope", "MARKET")));
        }
        warnOfShards(page, call);
        final String part = call.has("text") ? call.text("text").toUpperCase(Locale.ROOT) : "";
        instruments(page, call.client().shards().placement(), states.instruments().stream()
            .filter(state -> state.instrument().symbol().toUpperCase(Locale.ROOT).contains(part))
            .limit(ROWS).toList())
            .note("A symbol leads to its book and collars." +
                (states.instruments().size() > ROWS ? " At most " + ROWS + " are listed: search for others." : ""));
        calendars(page, call.client());
        day(page, call.client());
        return page;
    }

    private static void warnOfShards(final Page page, final Call call)
    {
        final List<Integer> away = call.outOfReach();
        if (!away.isEmpty())
        {
            page.banner(Tone.BAD, "There is no answer from " + ShardCalls.named(away) + ".",
                List.of("Instruments that are listed there show as halted."));
        }
    }

    private Page.Panel instruments(final Page page, final Placement placement, final List<TradingState> states)
        throws InterruptedException
    {
        final Map<String, JsonNode> quotes = new HashMap<>();
        final Map<Integer, String> symbols = states.stream().map(TradingState::instrument)
            .collect(Collectors.groupingBy(placement::shardOf, TreeMap::new,
            Collectors.mapping(Listing::symbol, Collectors.joining(","))));
        for (final Map.Entry<Integer, String> shard : symbols.entrySet())
        {
            marketData(page, shard.getKey(), "quotes?statistics=1&symbols=", shard.getValue()).path("quotes")
                .forEach(quote -> quotes.put(quote.path("symbol").asString(), quote));
        }
        final Page.Panel panel = page.panel("Instruments").search(Field.text("text", "Symbol", "or a part of it"))
            .columns("Symbol", "Phase", "#Bid size", "#Bid", "#Ask", "#Ask size", "#Last", "#Volume", "#Group", "");
        for (final TradingState state : states)
        {
            final String symbol = state.instrument().symbol();
            final JsonNode quote = quotes.getOrDefault(symbol, MissingNode.getInstance());
            panel.row(Cell.link(symbol, "markets", "symbol", symbol), phase(state.phase()),
                decimal(quote.path("bidSize")), decimal(quote.path("bid")), decimal(quote.path("ask")),
                decimal(quote.path("askSize")), price(state, state.lastPriceTicks()),
                decimal(quote.at("/statistics/volume")), state.groupId(), haltOrResume(state));
        }
        return panel;
    }

    private static void calendars(final Page page, final GavelClient client)
    {
        final Page.Panel panel = page.panel("Calendars")
            .columns("Group", "Phase", "Trading date", "Next phase", "At (UTC)", "Hours", "");
        for (final InstrumentGroup group : Call.await(client.groups()))
        {
            final boolean isDue = group.nextPhaseNs() > 0;
            final Optional<TradingHours> hours = Call.await(client.tradingHours(group.groupId()));
            panel.row(group.groupId(), phase(group.phase()), group.tradingDate(), isDue ? group.nextPhase() : null,
                isDue ? group.nextPhaseAt() : null, hours.map(MarketsView::hours).orElse("No calendar"),
                List.of(Cell.button("Set the phase", "phase", "group", group.groupId(), "phase", group.phase()),
                CalendarAction.button(group.groupId(), hours.orElse(USUAL_HOURS))));
        }
    }

    private static void day(final Page page, final GavelClient client)
    {
        final Page.Panel panel = page.panel("The day");
        final Cell close = Cell.button("End the day", "close-day");
        final DayRoll roll = Call.await(client.dayRoll()).orElse(null);
        panel.fact("Without a calendar it ends", roll == null ? "By hand" : "At " + roll.time() + " " + roll.zone())
            .buttons(close, roll == null ? Cell.button("Set the roll", "day-roll") :
            Cell.button("Set the roll", "day-roll", "time", roll.time().toString(), "zone", roll.zone().getId()));
    }

    private static String hours(final TradingHours hours)
    {
        final TradingHours.Times times = hours.times();
        final LocalDate today = LocalDate.now(hours.zone());
        return hours.zone() + ": pre-open " + times.preOpen() + ", auction " + times.openingAuction() +
            ", continuous " + times.continuous() + ", auction " + times.closingAuction() + ", post-close " +
            times.postClose() + ", closed " + times.closed() + "." +
            next("holiday", hours.holidays().tailSet(today)) +
            next("half day", hours.halfDays().tailMap(today).keySet());
    }

    private static String next(final String kind, final Set<LocalDate> days)
    {
        return days.stream().findFirst().map(day -> " The next " + kind + " is " + day + ".").orElse("");
    }

    private static Page delisted(final String symbol)
    {
        final Page page = new Page(symbol, 1);
        page.banner(Tone.WARN, symbol + " is delisted.", List.of(Cell.button("Add an instrument", "add-instrument")));
        return page;
    }

    private Page instrument(final Call call, final TradingState state)
        throws InterruptedException
    {
        final Listing listing = state.instrument();
        final String asset = listing.base().symbol();
        final Map<Integer, String> outsideIds = Call.await(call.client().outsideIds());
        final int shardId = call.client().shards().placement().shardOf(listing);
        final Integer shard = call.client().isSharded() ? shardId : null;
        final Page page = new Page(listing.symbol(), 1).buttons(haltOrResume(state),
            Cell.button("Change tick or lot", "tick-and-lot", "symbol", listing.symbol(),
                "tick", listing.tick().toPlainString(), "lot", listing.lot().toPlainString()),
            Cell.button("Split", "split", "asset", asset, "cash", listing.quote().symbol()),
            Cell.button("Pay a dividend", "dividend", "asset", asset, "cash", listing.quote().symbol()),
            Cell.button("Change the symbol", "rename", "asset", asset),
            Cell.button("Set the outside id", "outside-id", "asset", asset),
            Cell.button("Delist", "delist", "symbol", listing.symbol()));
        warnOfShards(page, call);
        final Page.Panel facts = page.panel("Instrument").half().fact("Phase", phase(state.phase()))
            .fact("Until (UTC)", state.phaseUntilNs() > 0 ? state.phaseUntil() : null)
            .fact("Last", price(state, state.lastPriceTicks())).fact("Paid in", listing.quote().symbol())
            .fact("Tick", listing.tick()).fact("Lot", listing.lot()).fact("Group", state.groupId())
            .fact("Asset", asset).fact("Outside id", outsideIds.get(listing.base().assetId()));
        if (shard != null)
        {
            facts.fact("Shard", shard);
        }
        page.panel("Collars").half().fact("Reference price", price(state, state.referencePriceTicks()))
            .fact("Static band", MarketActions.band(state.staticBandBps()))
            .fact("Dynamic band", MarketActions.band(state.dynamicBandBps()))
            .fact("Pause", state.pause().toSeconds() + " s")
            .buttons(Cell.button("Set the collars", "collar", "symbol", listing.symbol(),
                "static", state.staticBandBps(), "dynamic", state.dynamicBandBps(),
                "pause", state.pause().toSeconds()));
        final JsonNode book =
            marketData(page, shardId, "marketdata/orderBook/L2?depth=" + LEVELS + "&symbol=", listing.symbol());
        if (!book.isMissingNode())
        {
            book(page, book);
            final Page.Panel trades = page.panel("Trades").half().columns("Trade", "Time (UTC)", "#Price", "#Quantity");
            marketData(page, shardId, "marketdata/trades?limit=" + LEVELS + "&symbol=", listing.symbol()).path("trades")
                .forEach(trade -> trades.row(List.of(
                    Cell.link(trade.path("matchId"), "orders", "trade", trade.path("matchId"), "shard", shard),
                    trade.path("busted").asBoolean() ? Cell.badge("Busted", Tone.BAD) : ""),
                    Instant.EPOCH.plusNanos(trade.path("timeNs").asLong()), decimal(trade.path("price")),
                    decimal(trade.path("quantity"))));
        }
        return page;
    }

    private static void book(final Page page, final JsonNode book)
    {
        final Page.Panel panel = page.panel("Book").half().empty("The book is empty.")
            .columns("#Orders", "#Size", "#Bid", "#Ask", "#Size", "#Orders");
        for (int i = 0; book.path("bids").has(i) || book.path("asks").has(i); i++)
        {
            final JsonNode bid = book.path("bids").path(i);
            final JsonNode ask = book.path("asks").path(i);
            panel.row(bid.get(2), decimal(bid.path(1)), level(bid, Tone.GOOD), level(ask, Tone.BAD),
                decimal(ask.path(1)), ask.get(2));
        }
    }

    private static Cell level(final JsonNode level, final Tone tone)
    {
        return level.isMissingNode() ? null : Cell.badge(decimal(level.path(0)), tone);
    }

    /** Says on the page where the data is missing or old. */
    private JsonNode marketData(final Page page, final int shardId, final String path, final String symbols)
        throws InterruptedException
    {
        final URI gateway = shardId == 0 ? venue.gateway() :
            Optional.ofNullable(venue.shards().get(shardId)).map(VenueFile.Shard::gateway).orElse(null);
        final JsonNode answer = gateway == null ? null : NodeStatus.json(
            gateway.resolve("/v1/" + path + URLEncoder.encode(symbols, StandardCharsets.UTF_8))).orElse(null);
        if (answer == null || answer.findValuesAsString("stale").contains("true"))
        {
            final String option = shardId == 0 ? "--gateway" : "gavel.gateway.url." + shardId + " in the venue's file";
            page.banner(Tone.WARN,
                "Quotes and books" + (shardId == 0 ? "" : " of shard " + shardId) + " are missing or old.",
                List.of(gateway == null ? "Name a market data gateway by " + option + "." :
                "The market data gateway is away or behind."));
        }
        return answer == null ? MissingNode.getInstance() : answer;
    }

    private static Cell haltOrResume(final TradingState state)
    {
        final String symbol = state.instrument().symbol();
        return state.isHalted() ? Cell.button("Resume", "resume", "symbol", symbol) :
            Cell.button("Halt", "halt", "symbol", symbol);
    }

    private static Cell phase(final TradingPhase phase)
    {
        return Cell.badge(phase, switch (phase)
        {
            case CONTINUOUS -> Tone.GOOD;
            case HALTED -> Tone.BAD;
            case VOLATILITY_AUCTION -> Tone.WARN;
            default -> Tone.PLAIN;
        });
    }

    private static BigDecimal price(final TradingState state, final long ticks)
    {
        return ticks > 0 ? state.instrument().price(ticks) : null;
    }

    private static BigDecimal decimal(final JsonNode text)
    {
        return text.isString() ? Asset.decimal(text.asString(), "a number of the gateway") : null;
    }
}
