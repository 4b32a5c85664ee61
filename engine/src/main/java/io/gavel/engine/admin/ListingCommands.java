package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Assets;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.market.Markets;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.order.Orders;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.shard.Namesakes;
import io.gavel.engine.shard.ShardCommands;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.LimitKind;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.schema.RejectReason.*;

/**
 * Changes what is listed. The tick and lot of an instrument id never change, as every stored price and quantity counts
 * in them: a symbol gets others with a successor, which has a new id.
 */
final class ListingCommands implements ShardCommands.Listings
{
    private static final int KEEP = -1;

    private final CommandContext context;
    private final NewIds newIds;
    private final Venue venue;
    private final Instruments instruments;
    private final EventEncoder events;
    private final Phases phases;
    private final MassCancels massCancels;

    private record Limit(int ownerId, LimitType type, long value)
    {
    }

    ListingCommands(final CommandContext context, final Phases phases, final MassCancels massCancels)
    {
        this.context = context;
        this.phases = phases;
        this.massCancels = massCancels;
        venue = context.venue;
        instruments = venue.instruments();
        events = context.events;
        newIds = new NewIds(context);
    }

    /** Emits AdminReport and AssetAdded. */
    void onAddAsset(final AddAssetDecoder command)
    {
        final Assets assets = venue.assets();
        final int symbolAt = command.offset() + AddAssetDecoder.symbolEncodingOffset();
        final RejectReason reason =
            !context.hasRoomFor(Table.REFERENCE_DATA, Table.ASSET_BYTES) ? TOO_MANY :
            !SymbolTable.isSymbol(command.buffer(), symbolAt, venue.behaviour()) ? INVALID_SYMBOL :
            assets.symbols().contains(command.buffer(), symbolAt) ? DUPLICATE_SYMBOL :
            command.decimals() > Assets.DECIMALS_MAX ? INVALID_DECIMALS :
            assets.count() >= Limits.ASSETS_MAX ? TOO_MANY : Namesakes.check(context, command.symbol(), 0);
        if (context.answer(newIds.next(assets.ids()), reason))
        {
            newIds.prepare(assets.ids());
            events.assetAdded(assets.add(command.buffer(), symbolAt, command.decimals()));
        }
    }

    /** Emits AdminReport and OutsideIdSet. */
    void onSetOutsideId(final SetOutsideIdDecoder command)
    {
        final Assets assets = venue.assets();
        final int assetId = command.assetId();
        final String outsideId = command.outsideId();
        final boolean isValid = outsideId.isEmpty() || SymbolTable.isText(SymbolTable.PRINTABLE, command.buffer(),
            command.offset() + SetOutsideIdDecoder.outsideIdEncodingOffset(), SetOutsideIdDecoder.outsideIdLength());
        final RejectReason reason =
            !assets.exists(assetId) ? RejectReason.UNKNOWN_ASSET :
            !isValid ? RejectReason.INVALID_OUTSIDE_ID :
            outsideId.equals(assets.outsideId(assetId)) ? ALREADY_SO :
            assets.hasOutsideId(outsideId) ? RejectReason.DUPLICATE_OUTSIDE_ID :
            assets.outsideId(assetId).isEmpty() &&
                !context.hasRoomFor(Table.REFERENCE_DATA, Table.OUTSIDE_ID_BYTES) ? TOO_MANY : NONE;
        if (context.answer(0, reason))
        {
            assets.outsideId(assetId, outsideId);
            events.begin(new OutsideIdSetEncoder()).assetId(assetId).outsideId(outsideId);
        }
    }

    /** Lists an instrument. Emits AdminReport, InstrumentAdded, CollarSet, and a phase other than continuous. */
    void onAddInstrument(final AddInstrumentDecoder command)
    {
        final Ledger balances = venue.accounts().balances();
        final int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        final int base = command.baseAssetId();
        final int quote = command.quoteAssetId();
        final long tick = command.tickSize();
        final long lot = command.lotSize();
        final int feeAccountId = venue.fees().accountId();
        final boolean hasFees = FeeSchedule.NO_ACCOUNT != feeAccountId;
        final RejectReason reason = checkAdding(command, symbolAt);
        if (context.answer(newIds.next(instruments.ids()), reason))
        {
            prepareIds();
            if (null == instruments.firstOfBase(base))
            {
                venue.shards().untoldAssetIds.add(base);
            }
            if (!instruments.isQuote(quote))
            {
                venue.shards().untoldAssetIds.add(quote);
            }
            final Instrument instrument = instruments.add(command.buffer(), symbolAt, base, quote, tick, lot);
            if (hasFees)
            {
                balances.obtain(feeAccountId, quote);
            }
            events.instrumentAdded(instrument);
            if (0 != instrument.trading().predecessorId)
            {
                events.tellAllSessions();
            }
            if (!Collar.NONE.equals(collarOf(command)) && venue.shards().isHome(base))
            {
                instrument.trading().collar = collarOf(command);
                events.collarSet(instrument);
            }
            open(instrument);
        }
    }

    private static Collar collarOf(final AddInstrumentDecoder command)
    {
        return command.actingVersion() < AddInstrumentDecoder.pauseNsSinceVersion() ? Collar.NONE : new Collar(
            command.referencePriceTicks(), command.staticBandBps(), command.dynamicBandBps(), command.pauseNs());
    }

    private static RejectReason check(final Collar collar)
    {
        final boolean lacksPause = 0 != collar.dynamicBandBps() && 0 == collar.pauseNs();

        return collar.isValid() && collar.pauseNs() <= PhaseCommands.AUCTION_MAX_NS && !lacksPause ?
            NONE : INVALID_COLLAR;
    }

    // A notional that names no asset would be as many minor units of the new one, which nobody has meant.
    private boolean givesLimitsNewMeaning(final int quoteAssetId)
    {
        final boolean isNewQuote =
            !instruments.isQuote(quoteAssetId) && !context.isCopy() && venue.behaviour().has(Feature.LIMIT_CURRENCIES);

        return isNewQuote && (venue.accountLimits().hasBareNotional() || venue.participantLimits().hasBareNotional());
    }

    private RejectReason checkAdding(final AddInstrumentDecoder command, final int symbolAt)
    {
        final int base = command.baseAssetId();
        final int quote = command.quoteAssetId();
        final long tick = command.tickSize();
        final long lot = command.lotSize();
        if (!context.hasRoomFor(Table.REFERENCE_DATA, Table.INSTRUMENT_BYTES))
        {
            return TOO_MANY;
        }
        if (!SymbolTable.isSymbol(command.buffer(), symbolAt, venue.behaviour()))
        {
            return INVALID_SYMBOL;
        }
        if (!isFree(command.buffer(), symbolAt, base, quote))
        {
            return DUPLICATE_SYMBOL;
        }
        if (!venue.assets().exists(base) || !venue.assets().exists(quote) || base == quote)
        {
            return UNKNOWN_ASSET;
        }
        if (venue.corporateAction().freezes(base) || venue.corporateAction().freezes(quote) ||
            venue.shards().isMoving(base))
        {
            return RejectReason.ACTION_UNDER_WAY;
        }
        if (lot <= 0 || lot > Ledger.TOTAL_MAX)
        {
            return INVALID_LOT_SIZE;
        }
        if (tick <= 0 || instruments.tickLotMinor(base, quote, tick, lot) < 0)
        {
            return INVALID_TICK_SIZE;
        }
        if (NONE != check(collarOf(command)))
        {
            return INVALID_COLLAR;
        }
        if (givesLimitsNewMeaning(quote))
        {
            return INVALID_LIMIT;
        }
        final int feeAccountId = venue.fees().accountId();
        final boolean hasFees = FeeSchedule.NO_ACCOUNT != feeAccountId;
        if (!hasIdsFor(1) || hasFees && !venue.accounts().balances().canObtain(feeAccountId, quote))
        {
            return TOO_MANY;
        }
        return Namesakes.check(context, command.symbol(), base);
    }

    // A first filling brings symbols that were handed over before the venue had shards.
    private boolean isFree(final DirectBuffer buffer, final int symbolAt, final int base, final int quote)
    {
        return instruments.isFree(buffer, symbolAt, base, quote) &&
            (context.isCopy() || !venue.shards().isSharded() ||
            instruments.isFreeOnAllShards(buffer, symbolAt, base, quote));
    }

    /** Emits AdminReport, InstrumentSet, and what comes of it where its new group is in another phase. */
    void onSetInstrument(final SetInstrumentDecoder command)
    {
        final Instrument instrument = instruments.get(command.instrumentId());
        final int groupId = command.groupId();
        final int feeClass = command.feeClass();
        final RejectReason reason =
            !isListed(instrument) ? instruments.checkListed(instrument) :
            KEEP != groupId && !Markets.isGroup(groupId) ? INVALID_GROUP :
            feeClass < KEEP || feeClass >= FeeSchedule.CLASSES ? INVALID_FEES : NONE;
        if (context.answer(0, reason))
        {
            final TradingState trading = instrument.trading();
            final boolean isOtherGroup = KEEP != groupId && groupId != trading.groupId;
            trading.groupId = KEEP == groupId ? trading.groupId : groupId;
            trading.feeClass = KEEP == feeClass ? trading.feeClass : feeClass;
            events.begin(new InstrumentSetEncoder()).instrumentId(instrument.instrumentId())
                .groupId(trading.groupId).feeClass(trading.feeClass);
            if (isOtherGroup)
            {
                phases.onMoved(instrument);
            }
        }
    }

    /** Emits AdminReport and CollarSet. Orders that are outside of the new band stay. */
    void onSetCollar(final SetCollarDecoder command)
    {
        final Instrument instrument = instruments.get(command.instrumentId());
        final long reference = command.referencePriceTicks();
        final Collar collar = new Collar(
            0 == reference && null != instrument ? instrument.trading().collar.referenceTicks() : reference,
            command.staticBandBps(), command.dynamicBandBps(), command.pauseNs());
        if (context.answer(0, isListed(instrument) ? check(collar) : instruments.checkListed(instrument)))
        {
            instrument.trading().collar = collar;
            events.collarSet(instrument);
            // The static band bounds an auction's price.
            if (venue.behaviour().has(Feature.BANDED_TRADES))
            {
                phases.indicatives().touch(instrument);
            }
        }
    }

    /** Emits AdminReport, InstrumentDelisted, its phase and figures, the cancels of its orders, and LimitSet. */
    void onDelist(final DelistInstrumentDecoder command)
    {
        final Instrument instrument = instruments.get(command.instrumentId());
        if (context.answer(0, checkListedAnywhere(instrument)))
        {
            close(instrument, 0, 0, CancelReason.DELISTED);
            handOverLimits(instrument, null);
        }
    }

    /** Emits what a delisting does, then InstrumentAdded and the events of all that the successor takes over. */
    void onSetTickAndLot(final SetTickAndLotDecoder command)
    {
        final Instrument old = instruments.get(command.instrumentId());
        final RejectReason listed = checkListedAnywhere(old);
        final long tick = command.tickSize();
        final long lot = command.lotSize();
        final RejectReason reason =
            !context.hasRoomFor(Table.REFERENCE_DATA, Table.INSTRUMENT_BYTES) ? TOO_MANY :
            NONE != listed ? listed : check(old, tick, lot);
        if (!context.answer(newIds.next(instruments.ids()), reason))
        {
            return;
        }
        prepareIds();
        close(old, tick, lot, CancelReason.TICK_OR_LOT_CHANGED);
        final Instrument next = addSuccessor(old, tick, lot);
        takeOverTerms(old, next);
        handOverLimits(old, next);
        venue.accountExposures().copyTraded(
            old.instrumentId(), next.instrumentId(), (lots) -> convert(lots, old.lotSize(), lot, RoundingMode.UP));
        venue.participantExposures().copyTraded(
            old.instrumentId(), next.instrumentId(), (lots) -> convert(lots, old.lotSize(), lot, RoundingMode.UP));
        if (venue.behaviour().has(Feature.WORTH_LIMITS))
        {
            final int inheritedId = next.instrumentId() | Exposures.INHERITED;
            venue.accountExposures().copyTraded(old.instrumentId(), inheritedId, (lots) -> 0);
            venue.participantExposures().copyTraded(old.instrumentId(), inheritedId, (lots) -> 0);
        }
        open(next);
    }

    static boolean isListed(final Instrument instrument)
    {
        return null != instrument && !instrument.trading().isDelisted;
    }

    private RejectReason checkListedAnywhere(final Instrument instrument)
    {
        return null == instrument || !instrument.trading().isListedAnywhere() ? instruments.checkListed(instrument) :
            venue.shards().isMoving(instrument.baseAssetId()) ? RejectReason.ACTION_UNDER_WAY : NONE;
    }

    private Instrument addSuccessor(final Instrument old, final long tick, final long lot)
    {
        final UnsafeBuffer symbol = new UnsafeBuffer(new byte[SymbolTable.SYMBOL_LENGTH]);
        instruments.symbols().encode(old.instrumentId(), symbol, 0);
        final Instrument next = instruments.add(symbol, 0, old.baseAssetId(), old.quoteAssetId(), tick, lot);
        events.instrumentAdded(next);
        events.tellAllSessions();

        return next;
    }

    /** Lets a new instrument trade. Another shard's is delisted here at once, so that it only takes its id. */
    private void open(final Instrument instrument)
    {
        if (venue.shards().isHome(instrument.baseAssetId()))
        {
            phases.enter(instrument, phases.groupPhase(instrument), PhaseReason.OPERATOR, 0);
        }
        else
        {
            close(instrument, 0, 0, CancelReason.DELISTED);
            instrument.trading().isElsewhere = true;
        }
    }

    @Override
    public boolean hasIdsFor(final int count)
    {
        return 0 == count || newIds.next(instruments.ids()) + count - 1 <= Limits.INSTRUMENTS_MAX;
    }

    @Override
    public void prepareIds()
    {
        newIds.prepare(instruments.ids());
    }

    @Override
    public void move(final Instrument old)
    {
        if (0 != old.trading().leftByMoveId)
        {
            dropLimitsOfLastMove(old);
            old.trading().pausedUntilNs = old.trading().phaseUntilNs();
        }
        close(old, old.tickSize(), old.lotSize(), CancelReason.DELISTED);
        final Instrument next = addSuccessor(old, old.tickSize(), old.lotSize());
        next.trading().isHalted = !venue.shards().isArriving(old.baseAssetId());
        open(next);
    }

    // So a shard keeps at most one set of limits for a symbol that has left.
    private void dropLimitsOfLastMove(final Instrument leaving)
    {
        Instrument earlier = instruments.get(leaving.trading().predecessorId);
        while (null != earlier && 0 == earlier.trading().leftByMoveId)
        {
            earlier = instruments.get(earlier.trading().predecessorId);
        }
        if (null != earlier)
        {
            handOverLimits(earlier, null);
        }
    }

    @Override
    public void onArrived(final Instrument instrument)
    {
        final long untilNs = instrument.trading().pausedUntilNs;
        phases.resume(instrument, untilNs > venue.timeNs() ? untilNs : 0);
    }

    @Override
    public void endMove(final int assetId)
    {
        for (final Instrument next : instruments.listedAnywhere(assetId))
        {
            final Instrument old = instruments.get(next.trading().predecessorId);
            if (null != old && 0 == old.trading().leftByMoveId)
            {
                handOverLimits(old, null);
            }
        }
    }

    /** Emits InstrumentAdjusted. */
    void onSetLastPrice(final SetLastPriceDecoder command)
    {
        final Instrument instrument = instruments.get(command.instrumentId());
        final long ticks = command.priceTicks();
        if (context.answer(0, ticks < 0 || ticks > Limits.PRICE_TICKS_MAX ? RejectReason.INVALID_PRICE :
            instruments.checkListed(instrument)))
        {
            instrument.trading().lastTicks = ticks;
            events.begin(new InstrumentAdjustedEncoder()).instrumentId(instrument.instrumentId()).lastPriceTicks(ticks)
                .newShares(1).oldShares(1);
        }
    }

    private RejectReason check(final Instrument old, final long tick, final long lot)
    {
        final int copies = venue.behaviour().has(Feature.WORTH_LIMITS) ? 2 : 1;

        if (old.isFrozenBy(venue.corporateAction()))
        {
            return RejectReason.ACTION_UNDER_WAY;
        }
        if (lot <= 0 || lot > Ledger.TOTAL_MAX)
        {
            return INVALID_LOT_SIZE;
        }
        if (tick <= 0 || instruments.tickLotMinor(old.baseAssetId(), old.quoteAssetId(), tick, lot) < 0)
        {
            return INVALID_TICK_SIZE;
        }
        if (!context.isCopy() &&
            (!fits(old, old.trading().lastTicks, tick) || !fits(old, old.trading().collar.referenceTicks(), tick)))
        {
            return INVALID_TICK_SIZE;
        }
        if (tick == old.tickSize() && lot == old.lotSize())
        {
            return ALREADY_SO;
        }
        final boolean hasRoom = hasIdsFor(1) && venue.accountExposures().canCopyTraded(old.instrumentId(), copies) &&
            venue.participantExposures().canCopyTraded(old.instrumentId(), copies);
        return hasRoom ? NONE : TOO_MANY;
    }

    private static boolean fits(final Instrument old, final long ticks, final long tickSize)
    {
        return convert(ticks, old.tickSize(), tickSize, RoundingMode.HALF_UP) <= Limits.PRICE_TICKS_MAX;
    }

    // The nearest price in other ticks; 0, which is none, stays 0, and no other becomes it.
    private static long price(final Instrument old, final long ticks, final long tickSize)
    {
        final long nearest = convert(ticks, old.tickSize(), tickSize, RoundingMode.HALF_UP);

        return 0 == ticks ? 0 : Math.min(Limits.PRICE_TICKS_MAX, Math.max(1, nearest));
    }

    /** So many steps of one size in steps of another, at most what a long holds. */
    static long convert(final long steps, final long fromSize, final long toSize, final RoundingMode rounding)
    {
        return BigDecimal.valueOf(steps).multiply(BigDecimal.valueOf(fromSize))
            .divide(BigDecimal.valueOf(toSize), 0, rounding).min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
    }

    // A successor follows where its tick and lot are given.
    private void close(final Instrument instrument, final long tick, final long lot, final CancelReason reason)
    {
        if (instrument.trading().isElsewhere)
        {
            instrument.trading().isElsewhere = false;
            instrument.trading().wasElsewhere = true;
            return;
        }
        events.begin(new InstrumentDelistedEncoder()).instrumentId(instrument.instrumentId())
            .successorId(0 == tick ? 0 : instruments.ids().next()).tickSize(tick).lotSize(lot);
        phases.delist(instrument);
        // A mass cancel looks at every order of the venue.
        if (hasOrders(instrument))
        {
            massCancels.begin(
                new MassCancel().instrument(instrument.instrumentId()).because(ExecType.CANCELED, reason));
        }
    }

    static boolean hasOrders(final Instrument instrument)
    {
        return hasOrders(instrument, Side.BUY) || hasOrders(instrument, Side.SELL);
    }

    private static boolean hasOrders(final Instrument instrument, final Side side)
    {
        final TradingState trading = instrument.trading();
        return Orders.NIL != instrument.book().first(side) || Orders.NIL != trading.stops().first(side) ||
            Orders.NIL != trading.atClose().first(side) || trading.watched().count() > 0;
    }

    private void takeOverTerms(final Instrument old, final Instrument next)
    {
        final TradingState from = old.trading();
        final TradingState to = next.trading();
        to.groupId = from.groupId;
        to.feeClass = from.feeClass;
        to.isHalted = from.isHalted;
        to.lastTicks = price(old, from.lastTicks, next.tickSize());
        to.collar = from.collar;
        to.referenceTicks(price(old, from.collar.referenceTicks(), next.tickSize()));
        events.begin(new InstrumentSetEncoder()).instrumentId(next.instrumentId()).groupId(to.groupId)
            .feeClass(to.feeClass);
        events.collarSet(next);
    }

    // Without a successor, null, they end. Those in lots are rounded down, so that none allows more than it did.
    private void handOverLimits(final Instrument old, final Instrument next)
    {
        handOverLimits(Scope.ACCOUNT, venue.accountLimits(), old, next);
        handOverLimits(Scope.PARTICIPANT, venue.participantLimits(), old, next);
    }

    private void handOverLimits(final Scope scope, final LimitTable table, final Instrument old, final Instrument next)
    {
        final List<Limit> limits = new ArrayList<>();
        table.forEach((ownerId, instrumentId, type, value, burst, arrivalNs) ->
        {
            if (instrumentId == old.instrumentId())
            {
                limits.add(new Limit(ownerId, type, value));
            }
        });
        for (final Limit limit : limits)
        {
            final LimitKind kind = LimitKind.of(limit.type);
            set(scope, table, limit, old, LimitTable.NONE);
            if (null != next)
            {
                set(scope, table, limit, next, kind.isInLots() ?
                    convert(limit.value, old.lotSize(), next.lotSize(), kind.rounding()) : limit.value);
            }
        }
    }

    private void set(
        final Scope scope, final LimitTable table, final Limit limit, final Instrument instrument, final long value)
    {
        table.set(limit.ownerId, instrument.instrumentId(), limit.type, value, 0);
        events.begin(new LimitSetEncoder()).value(value).ownerId(limit.ownerId).instrumentId(instrument.instrumentId())
            .burst(0).scope(scope).limitType(limit.type);
    }
}
