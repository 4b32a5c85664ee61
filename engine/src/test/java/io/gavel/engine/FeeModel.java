package io.gavel.engine;

import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.fee.TradedVolumes;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.*;
import org.agrona.DirectBuffer;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Rates, rebates and tiers in their plainest form: it keeps every trade, and adds 30 days of them up at each roll. */
final class FeeModel
{
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final int DAYS = 30;
    private static final int EVERYBODY = -1;
    private static final long UNDER_WAY = Long.MAX_VALUE;
    private static final Rates FREE = new Rates(0, 0, 0);
    private static final Rates REMOVED = new Rates(-1, -1, -1);

    /** Sides of trades that earned a rebate, that had theirs capped, and that paid the rate of a tier. */
    long rebates;
    long capped;
    long inTiers;
    /** Trades that have left the 30 days. */
    long aged;

    private final Venue venue;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<List<Integer>, Rates> ratesByOwnerAndClass = new HashMap<>();
    private final TreeMap<Long, Map<Integer, Rates>> tiers = new TreeMap<>();
    private final Map<Long, Deal> deals = new HashMap<>();
    // Those that count for a tier, or will after the next roll.
    private final List<Deal> counted = new ArrayList<>();
    private final Map<Integer, Long> volumes = new HashMap<>();
    // An order pays at most the highest rate of the moment at which it was accepted or last replaced.
    private final Map<Long, Integer> lowestCaps = new HashMap<>();
    private int assetId;
    private long rollNs;
    private boolean isRollTold;

    /** A maker's is below 0 for a rebate. */
    private record Rates(int maker, int taker, int auction)
    {
    }

    /** A trade, with the buyer's figures before the seller's. */
    private static final class Deal
    {
        private final int[] participants = new int[2];
        private final int[] rates = new int[2];
        private final long[] fees = new long[2];
        private long number;
        private Instrument instrument;
        private long notional;
        private int sides;
        private long date = UNDER_WAY;
    }

    FeeModel(final Venue venue)
    {
        this.venue = venue;
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case FeesSetDecoder.TEMPLATE_ID ->
            {
                final FeesSetDecoder set = new FeesSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                ratesByOwnerAndClass.put(List.of(set.participantId(), set.feeClass()),
                    new Rates(set.makerRate() - set.makerRebateRate(), set.takerRate(), set.auctionRate()));
                ratesByOwnerAndClass.values().remove(REMOVED);
            }
            case FeeTiersSetDecoder.TEMPLATE_ID ->
                onTiers(new FeeTiersSetDecoder().wrapAndApplyHeader(buffer, offset, header).assetId());
            case FeeTierRatesSetDecoder.TEMPLATE_ID ->
            {
                final var row = new FeeTierRatesSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                tiers.computeIfAbsent(row.volumeMinor(), (volume) -> new HashMap<>()).put(row.feeClass(),
                    new Rates(row.makerRate() - row.makerRebateRate(), row.takerRate(), row.auctionRate()));
            }
            case ExecutionReportDecoder.TEMPLATE_ID ->
                onReport(new ExecutionReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case OrderTermsDecoder.TEMPLATE_ID ->
            {
                // A bracket's exit was accepted with its entry.
                final var terms = new OrderTermsDecoder().wrapAndApplyHeader(buffer, offset, header);
                lowestCaps.computeIfAbsent(terms.orderId(), (exitId) -> lowestCaps.get(terms.parentOrderId()));
            }
            case TradeBustedDecoder.TEMPLATE_ID ->
                change(new TradeBustedDecoder().wrapAndApplyHeader(buffer, offset, header).matchId(), 0, 0);
            case TradeCorrectedDecoder.TEMPLATE_ID ->
            {
                final var event = new TradeCorrectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                change(event.matchId(), event.priceTicks(), event.quantityLots());
            }
            case TradeReversedDecoder.TEMPLATE_ID ->
                onReversed(new TradeReversedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DayRolledDecoder.TEMPLATE_ID -> isRollTold = true;
            default ->
            {
                // No other event bears on fees.
            }
        }
    }

    private void onTiers(final int volumeAssetId)
    {
        tiers.clear();
        if (volumeAssetId != assetId)
        {
            assetId = volumeAssetId;
            counted.clear();
            volumes.clear();
            rollNs = 0;
        }
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        final ExecType type = report.execType();
        if (ExecType.NEW != type && ExecType.REPLACED != type && ExecType.TRADE != type)
        {
            return;
        }
        final Instrument instrument = venue.instruments().get(report.instrumentId());
        final Rates rates = ratesOf(report.participantId(), instrument.trading().feeClass);
        if (ExecType.TRADE != type)
        {
            lowestCaps.merge(report.orderId(),
                hasRolled() ? 0 : Math.max(rates.maker, Math.max(rates.taker, rates.auction)), Math::min);
            return;
        }
        final Deal deal = deals.computeIfAbsent(report.matchId(), (id) -> new Deal());
        final int side = Side.BUY == report.side() ? 0 : 1;
        final int due = Liquidity.MAKER == report.liquidity() ? rates.maker :
            Liquidity.TAKER == report.liquidity() ? rates.taker : rates.auction;
        deal.number = venue.lineage().trades().seq(report.matchId());
        deal.instrument = instrument;
        deal.notional = instrument.notionalMinor(report.lastPxTicks(), report.lastQtyLots());
        deal.participants[side] = report.participantId();
        deal.fees[side] = report.feeMinor();
        deal.rates[side] = venue.trades().peek(deal.number).rate(report.side());
        // Events don't tell whether a trade was before or after a roll of the same input.
        assertTrue(hasRolled() ||
            deal.rates[side] <= due && deal.rates[side] >= Math.min(due, lowestCaps.get(report.orderId())),
            () -> "rate " + deal.rates[side] + ", expected " + due + " for " + report);
        inTiers += tiers.headMap(volumes.getOrDefault(report.participantId(), 0L), true).isEmpty() ? 0 : 1;
        if (2 == ++deal.sides)
        {
            onWhole(deal);
        }
    }

    private void onWhole(final Deal deal)
    {
        for (int side = 0; side < 2; side++)
        {
            assertEquals(fee(deal, side), deal.fees[side]);
            rebates += deal.fees[side] < 0 ? 1 : 0;
            capped += deal.fees[side] != byRate(deal, side) ? 1 : 0;
        }
        if (deal.instrument.quoteAssetId() == assetId && deal.participants[0] != deal.participants[1])
        {
            counted.add(deal);
        }
    }

    // A rebate is at most what the other side pays.
    private static long fee(final Deal deal, final int side)
    {
        return deal.rates[side] >= 0 ? byRate(deal, side) : -Math.min(-byRate(deal, side), byRate(deal, 1 - side));
    }

    private static long byRate(final Deal deal, final int side)
    {
        return BigInteger.valueOf(deal.notional).multiply(BigInteger.valueOf(deal.rates[side]))
            .divide(BigInteger.valueOf(1_000_000)).longValueExact();
    }

    // The fees stay as they were paid until TradeReversed follows.
    private void change(final long matchId, final long priceTicks, final long lots)
    {
        final Deal deal = deals.get(matchId);
        deal.notional = priceTicks * deal.instrument.tickLotMinor() * lots;
    }

    private void onReversed(final TradeReversedDecoder event)
    {
        final Deal deal = deals.get(event.matchId());
        assertEquals(deal.fees[0] + deal.fees[1] - fee(deal, 0) - fee(deal, 1),
            event.buyerMinor() + event.sellerMinor(), "the fee account pays back what it got too much");
        for (int side = 0; side < 2; side++)
        {
            deal.fees[side] = fee(deal, side);
            assertEquals(deal.fees[side], 0 == deal.notional ? 0 :
                venue.trades().peek(deal.number).feeMinor(0 == side ? Side.BUY : Side.SELL));
        }
    }

    private Rates ratesOf(final int participantId, final int feeClass)
    {
        Rates rates = ratesByOwnerAndClass.getOrDefault(List.of(EVERYBODY, feeClass), FREE);
        for (final Map<Integer, Rates> tier : tiers.headMap(volumes.getOrDefault(participantId, 0L), true).values())
        {
            rates = tier.getOrDefault(feeClass, rates);
        }
        return ratesByOwnerAndClass.getOrDefault(List.of(participantId, feeClass), rates);
    }

    // A calendar begins a day without an event, so the moment is read from the engine.
    private boolean hasRolled()
    {
        return venue.fees().tiers().volumes().own.rollNs != rollNs;
    }

    /** After each input. */
    void check()
    {
        assertTrue(!isRollTold || 0 == assetId || hasRolled(), "each roll of the day gives the tiers anew");
        isRollTold = false;
        if (hasRolled())
        {
            roll(venue.fees().tiers().volumes());
        }
        for (final int id : venue.participants().ids().all())
        {
            final long volume = volumes.getOrDefault(id, 0L);
            assertEquals(volume, venue.fees().tiers().volumeMinor(id), "the volume of 30 days");
            assertEquals(tiers.headMap(volume, true).size(), venue.fees().tiers().tierOf(id));
            final FeeSchedule fees = venue.fees();
            assertEquals(ratesOf(id, 0), new Rates(fees.rate(id, 0, FeeSchedule.MAKER),
                fees.rate(id, 0, FeeSchedule.TAKER), fees.rate(id, 0, FeeSchedule.AUCTION)));
        }
    }

    private void roll(final TradedVolumes engine)
    {
        final long date = venue.timeNs() / DAY_NS;
        final long lastTrade = engine.days.get(engine.days.size() - 1).lastTrade();
        rollNs = engine.own.rollNs;
        volumes.clear();
        aged += counted.stream().filter((deal) -> deal.date <= date - DAYS).count();
        counted.removeIf((deal) -> deal.date <= date - DAYS);
        for (final Deal deal : counted)
        {
            if (deal.number <= lastTrade)
            {
                deal.date = Math.min(deal.date, date);
                volumes.merge(deal.participants[0], deal.notional, Long::sum);
                volumes.merge(deal.participants[1], deal.notional, Long::sum);
            }
        }
    }
}
