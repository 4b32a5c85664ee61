package io.gavel.ops.apply;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.ListingStatus;
import io.gavel.client.TradingState;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.rule.Limits;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.TradingPhase;
import io.gavel.symbols.AssetUses;
import io.gavel.symbols.Pair;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What is traded, with its group, its class of fees and its collars. */
final class Instruments implements Part
{
    static final int FEE_CLASS_MAX = 63;

    private static final int BAND_MAX = 9_999;
    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final Asset PRICE = new Asset(0, "a price", Listing.TICK_SIZE_DECIMALS);

    private final Assets assets;
    // As the venue has them.
    private final Map<String, TradingState> states = new LinkedHashMap<>();
    // The newest listing of each symbol, delisted or not, as the plan will leave it.
    private final Map<String, Listing> newest = new HashMap<>();
    private final Set<String> listed = new HashSet<>();
    private final Set<String> renewed = new HashSet<>();
    private final List<String> leftDelisted = new ArrayList<>();
    private final List<String> relisted = new ArrayList<>();
    // New listings whose base asset is taken from the symbol. They are judged once the whole file is known.
    private final Map<Entry, Listing> guessed = new LinkedHashMap<>();
    private final AssetUses atVenue;
    private final AssetUses planned;
    private int ids;

    Instruments(final GavelClient client, final Assets assets) throws InterruptedException
    {
        this.assets = assets;
        final List<ListingStatus> all = VenueOptions.await(client.listings());
        atVenue = new AssetUses(all.stream().map(ListingStatus::listing));
        planned = new AssetUses(all.stream().map(ListingStatus::listing));
        for (final ListingStatus status : all)
        {
            newest.put(status.listing().symbol(), status.listing());
            ids = status.listing().instrumentId();
        }
        VenueOptions.await(client.tradingStates()).instruments()
            .forEach(state -> states.put(state.instrument().symbol(), state));
        listed.addAll(states.keySet());
    }

    /** The listed instrument of a symbol, as the plan will leave it; null where there is none. */
    Listing listing(final String symbol)
    {
        return listed.contains(symbol) ? newest.get(symbol) : null;
    }

    /** All listed instruments, as the plan will leave them. */
    Stream<Listing> listings()
    {
        return listed.stream().map(newest::get);
    }

    /** Whether the plan lists it, or changes its tick or lot. */
    boolean isRenewed(final String symbol)
    {
        return renewed.contains(symbol);
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        plan.checkEach(Section.INSTRUMENTS, entry -> plan(plan, entry));
        final List<String> doubts = new ArrayList<>();
        for (final Entry entry : guessed.keySet())
        {
            plan.check(entry, each -> checkBase(plan, entry, guessed.get(entry)).ifPresent(doubts::add));
        }
        plan.note("name another base if these are different things", doubts);
        plan.note("listed again with the old asset, which its holders keep", relisted);
        plan.noteOthers(Section.INSTRUMENTS, "instrument", states.keySet());
        plan.note("not listed, unless the file says delisted: false", leftDelisted);
    }

    private void plan(final Plan plan, final Entry entry)
    {
        final String symbol = Assets.symbol(entry, "symbol");
        plan.once(entry, "instrument " + symbol);
        final TradingState now = states.get(symbol);
        if (entry.flag("delisted", now == null && newest.containsKey(symbol)))
        {
            if (listed.remove(symbol))
            {
                plan.add(Stage.DELISTINGS, entry, "delist " + symbol + ", which cancels its open orders",
                    operator -> operator.instruments().delist(symbol));
            }
            else
            {
                leftDelisted.add(symbol);
            }
            return;
        }
        final Listing listing = listing(plan, entry, symbol, now != null);
        if (now == null || !listing.equals(now.instrument()))
        {
            renew(plan, entry, listing, now);
        }
        planTerms(plan, entry, listing, now != null ? now : blank(listing));
        if (now != null)
        {
            final Collar kept = new Collar(null, now.staticBandBps(), now.dynamicBandBps(), now.pause());
            planCollar(plan, entry, symbol, kept, collar(entry, listing, now, kept));
        }
    }

    private static TradingState blank(final Listing listing)
    {
        return new TradingState(listing, 0, 0, TradingPhase.NULL_VAL, 0, false, 0, 0, 0, 0, 0);
    }

    private Listing listing(final Plan plan, final Entry entry, final String symbol, final boolean isListed)
    {
        final Listing old = newest.get(symbol);
        final Pair pair =
            old != null ? new Pair(old.base().symbol(), old.quote().symbol()) : planned.pairOf(symbol, assets::has);
        final String baseSymbol = entry.text("base", pair.base());
        final String quoteSymbol = entry.text("quote", pair.quote());
        if (old != null && (!baseSymbol.equals(old.base().symbol()) || !quoteSymbol.equals(old.quote().symbol())))
        {
            throw entry.mistake(null, symbol + " trades " + old.base().symbol() + " for " + old.quote().symbol() +
                ", which can't be changed: take another symbol, or free this one by ./gavel corporate-action rename");
        }
        if (baseSymbol.equals(quoteSymbol))
        {
            throw entry.mistake("quote", symbol + " would be paid in itself: expected two assets, so name another " +
                "base or quote");
        }
        final BigDecimal tick = positive(entry, "tick", old == null ? CENT : old.tick());
        final BigDecimal lot = positive(entry, "lot", old == null ? BigDecimal.ONE : old.lot());
        // A share is an asset of its own symbol. Nobody wants to write a long list twice.
        if (baseSymbol.equals(symbol) && !assets.has(symbol) && lot.stripTrailingZeros().scale() <= 0)
        {
            assets.add(plan, entry, symbol, 0);
        }
        final Asset base = assets.named(entry, "base", baseSymbol);
        final Asset quote = assets.named(entry, "quote", quoteSymbol);
        final Listing listing = new Listing(old == null ? 0 : old.instrumentId(), symbol, base, quote,
            PRICE.toMinor(tick, "tick"), base.toMinor(lot, "lot"));
        if (listing.lotSize() > Ledger.TOTAL_MAX)
        {
            throw entry.expected("lot", "at most " + base.toDecimal(Ledger.TOTAL_MAX).toPlainString());
        }
        if (old == null && entry.text("quote") == null)
        {
            atVenue.quoteClash(listing).ifPresent(clash -> refuse(entry, clash, "quote", quote));
        }
        Listing.checkSteps(quote, tick, lot);
        assets.place(plan, entry, baseSymbol);
        final boolean isIdentified = assets.identify(plan, entry, baseSymbol);
        if (!isListed && !isIdentified && old != null)
        {
            relisted.add(symbol);
        }
        else if (!isListed && !isIdentified && entry.text("base") == null)
        {
            guessed.put(entry, listing);
        }
        return listing;
    }

    /** Refuses a base asset that is another thing of the same name, and tells of one that may be. */
    private Optional<String> checkBase(final Plan plan, final Entry entry, final Listing listing)
    {
        final Asset base = listing.base();
        if (Pair.isPair(listing))
        {
            // If the share is new too, it is the share's entry that is refused.
            atVenue.baseClash(listing).ifPresent(clash -> refuse(entry, clash, "base", base));
            return planned.share(base.symbol()).flatMap(share -> planned.sharing(listing.symbol(), base.symbol()));
        }
        planned.baseClash(listing).ifPresent(clash -> refuse(entry, clash, "base", base));
        if (base.decimals() == 0 || listing.lot().scale() > 0)
        {
            return atVenue.sharing(listing.symbol(), base.symbol());
        }
        final String doubt = "the share " + listing.symbol() + " has whole lots, but the asset " + base.symbol() +
            " has " + base.decimals() + " decimals";
        if (!plan.mentions("asset " + base.symbol()))
        {
            refuse(entry, doubt, "base", base);
        }
        return Optional.of(doubt);
    }

    private static void refuse(final Entry entry, final String clash, final String key, final Asset asset)
    {
        throw entry.mistake(null, clash + ": add an asset of another name and give it as " + key + ", or write " +
            key + ": " + asset.symbol() + " if they are the same thing");
    }

    private static BigDecimal positive(final Entry entry, final String key, final BigDecimal otherwise)
    {
        final BigDecimal number = entry.decimal(key, otherwise);
        if (number != null && number.signum() <= 0)
        {
            throw entry.expected(key, "more than zero");
        }
        return number;
    }

    private void renew(final Plan plan, final Entry entry, final Listing listing, final TradingState now)
    {
        final String symbol = listing.symbol();
        if (++ids > Limits.INSTRUMENTS_MAX)
        {
            throw entry.mistake(null, "a venue holds at most " + Limits.INSTRUMENTS_MAX + " listings");
        }
        newest.put(symbol, listing);
        planned.add(listing);
        listed.add(symbol);
        renewed.add(symbol);
        if (now == null)
        {
            list(plan, entry, listing);
        }
        else
        {
            plan.add(Stage.LISTINGS, entry, "change " + symbol + " from " + units(now.instrument()) + " to " +
                units(listing) + ", which cancels its open orders",
                operator -> operator.instruments().setTickAndLot(symbol, listing.tick(), listing.lot()));
        }
    }

    // With its collar, so that no trade comes between the two.
    private static void list(final Plan plan, final Entry entry, final Listing listing)
    {
        final String symbol = listing.symbol();
        final Collar collar = collar(entry, listing, blank(listing), plan.isSandbox ? Collar.NONE : Collar.DEFAULT);
        final Collar first = plan.has(Feature.LISTED_COLLARS) ? collar : Collar.NONE;
        final String bands = first.equals(Collar.NONE) ? "" : ", " + text(first);
        plan.add(Stage.LISTINGS, entry, "list " + symbol + ": " + units(listing) + bands, operator ->
            operator.addInstrument(
                symbol, listing.base().symbol(), listing.quote().symbol(), listing.tick(), listing.lot(), first));
        planCollar(plan, entry, symbol, first, collar);
    }

    private static String units(final Listing listing)
    {
        return "tick " + listing.tick().toPlainString() + " " + listing.quote().symbol() + ", lot " +
            listing.lot().toPlainString() + " " + listing.base().symbol();
    }

    private static void planTerms(final Plan plan, final Entry entry, final Listing listing, final TradingState now)
    {
        final String symbol = listing.symbol();
        final int group = entry.whole("group", 0, MarketChanges.GROUP_MAX, now.groupId());
        final int feeClass = entry.whole("feeClass", 0, FEE_CLASS_MAX, now.feeClass());
        if (group != now.groupId() || feeClass != now.feeClass())
        {
            plan.add(Stage.TERMS, entry, "put " + symbol + " into group " + group + " and fee class " + feeClass,
                operator -> operator.instruments().setInstrument(symbol, group, feeClass));
        }
    }

    /** The entry's collar, in which what it leaves out is as in another. */
    private static Collar collar(final Entry entry, final Listing listing, final TradingState now, final Collar other)
    {
        // Each auction moves the reference price, so the file only gives the first one.
        final BigDecimal given = positive(entry, "referencePrice", null);
        final BigDecimal reference = now.referencePriceTicks() == 0 ? given : null;
        if (reference != null && listing.toTicks(reference) > Limits.PRICE_TICKS_MAX)
        {
            throw entry.expected("referencePrice", "at most " + listing.price(Limits.PRICE_TICKS_MAX).toPlainString());
        }
        final int dynamicBps = entry.whole("dynamicBand", 0, BAND_MAX, other.dynamicBandBps());
        final Duration pause = dynamicBps == other.dynamicBandBps() ? other.pause() :
            MarketChanges.pauseOf(dynamicBps, other.pause());
        return new Collar(reference, entry.whole("staticBand", 0, BAND_MAX, other.staticBandBps()), dynamicBps,
            entry.parse("pause", new DurationConverter()::convert, "a duration such as 2m", pause));
    }

    private static void planCollar(
        final Plan plan, final Entry entry, final String symbol, final Collar before, final Collar collar)
    {
        if (!collar.equals(before))
        {
            plan.add(Stage.TERMS, entry, "set the collars of " + symbol + ": " + text(collar),
                operator -> operator.instruments().setCollar(symbol, collar));
        }
    }

    private static String text(final Collar collar)
    {
        return "static " + MarketChanges.band(collar.staticBandBps()) + ", dynamic " +
            MarketChanges.band(collar.dynamicBandBps()) +
            (collar.pause().isZero() ? "" : ", pause " + text(collar.pause())) +
            (collar.referencePrice() == null ? "" : ", reference " + collar.referencePrice().toPlainString());
    }

    private static String text(final Duration pause)
    {
        return pause.toMillisPart() == 0 ? pause.toSeconds() + "s" : pause.toMillis() + "ms";
    }

    @Override
    public void export(final Export export)
    {
        for (final TradingState state : states.values())
        {
            final Listing listing = state.instrument();
            export.add(Section.INSTRUMENTS, listing.symbol(), listing.base().symbol(), listing.quote().symbol(),
                listing.tick(), listing.lot(), state.groupId(), state.feeClass(),
                state.referencePriceTicks() == 0 ? null : state.referencePrice(), state.staticBandBps(),
                state.dynamicBandBps(), state.pause().isZero() ? null : text(state.pause()), null, null, null, null);
        }
    }
}
