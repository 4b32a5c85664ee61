package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.CorporateAction.Terms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.InstrumentAdjustedEncoder;
import io.gavel.schema.LimitSetEncoder;
import io.gavel.schema.Scope;
import io.gavel.venue.LimitKind;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** What a split or a dividend does to the prices, figures and limits of the asset's listed instruments. */
final class Adjustments
{
    private final Venue venue;
    private final EventEncoder events;

    Adjustments(final Venue venue, final EventEncoder events)
    {
        this.venue = venue;
        this.events = events;
    }

    /** The adjusted last or reference price of the oldest instrument that has one in the cash; else 0. */
    BigDecimal referencePrice(final Terms terms)
    {
        for (final Instrument instrument : venue.instruments().listedOfBase(terms.assetId()))
        {
            final long ticks = instrument.trading().referenceTicks();
            if (instrument.quoteAssetId() == terms.cashAssetId() && 0 != ticks)
            {
                final BigDecimal price =
                    tick(instrument).multiply(BigDecimal.valueOf(ticks(terms, instrument, ticks))).stripTrailingZeros();
                return price.setScale(Math.max(0, price.scale()));
            }
        }
        return BigDecimal.ZERO;
    }

    /** Whether all prices and volumes stay within their bounds. */
    boolean fit(final Terms terms)
    {
        boolean fit = true;
        for (final Instrument instrument : venue.instruments().listedOfBase(terms.assetId()))
        {
            final TradingState state = instrument.trading();
            final long highest =
                Math.max(state.day().highTicks(), Math.max(state.lastTicks, state.collar.referenceTicks()));
            fit &= ticks(terms, instrument, highest) <= Limits.PRICE_TICKS_MAX &&
                terms.quantity(state.day().volumeLots(), RoundingMode.UP) <= Ledger.TOTAL_MAX;
        }
        return fit;
    }

    /** Emits InstrumentAdjusted and CollarSet for each instrument; for a split also DayStatistics and LimitSet. */
    void apply(final Terms terms)
    {
        if (terms.isSplit())
        {
            venue.assets().tradesBeforeSplit(terms.assetId(), venue.matchId());
        }
        for (final Instrument instrument : venue.instruments().listedOfBase(terms.assetId()))
        {
            // The venue knows no rate between the dividend's asset and another.
            if (terms.isSplit() || instrument.quoteAssetId() == terms.cashAssetId())
            {
                adjustPrices(terms, instrument);
            }
            if (terms.isSplit())
            {
                adjustFigures(terms, instrument);
                adjustLimits(terms, instrument.instrumentId());
            }
        }
    }

    private static BigDecimal tick(final Instrument instrument)
    {
        return BigDecimal.valueOf(instrument.tickSize(), Instruments.TICK_SIZE_DECIMALS);
    }

    // The nearest price after the action; 0, which is none, stays 0, and no other becomes it.
    private static long ticks(final Terms terms, final Instrument instrument, final long before)
    {
        final long after = terms.isSplit() ?
            ListingCommands.convert(before, terms.oldShares(), terms.newShares(), RoundingMode.HALF_UP) :
            BigDecimal.valueOf(before).subtract(terms.cash().divide(tick(instrument), 0, RoundingMode.HALF_DOWN))
                .max(BigDecimal.ZERO).longValueExact();
        return 0 == before ? 0 : Math.max(1, after);
    }

    private void adjustPrices(final Terms terms, final Instrument instrument)
    {
        final TradingState state = instrument.trading();
        state.lastTicks = ticks(terms, instrument, state.lastTicks);
        state.referenceTicks(ticks(terms, instrument, state.collar.referenceTicks()));
        events.begin(new InstrumentAdjustedEncoder()).instrumentId(instrument.instrumentId())
            .lastPriceTicks(state.lastTicks).newShares(terms.newShares()).oldShares(terms.oldShares());
        events.collarSet(instrument);
    }

    private void adjustFigures(final Terms terms, final Instrument instrument)
    {
        final DayStatistics day = instrument.trading().day();
        if (0 != day.openTicks())
        {
            day.convert((ticks) -> ticks(terms, instrument, ticks), terms.newShares(), terms.oldShares(),
                terms.quantity(day.volumeLots(), RoundingMode.HALF_UP));
            events.dayStatistics(instrument, instrument.trading().isDayOver);
        }
    }

    // What has traded is rounded up and a limit down, so that no limit of this instrument allows more.
    private void adjustLimits(final Terms terms, final int id)
    {
        venue.accountExposures().copyTraded(id, id, (lots) -> terms.quantity(lots, RoundingMode.UP));
        venue.participantExposures().copyTraded(id, id, (lots) -> terms.quantity(lots, RoundingMode.UP));
        adjustLimits(terms, id, Scope.ACCOUNT, venue.accountLimits());
        adjustLimits(terms, id, Scope.PARTICIPANT, venue.participantLimits());
    }

    private void adjustLimits(final Terms terms, final int id, final Scope scope, final LimitTable table)
    {
        table.forEach((ownerId, instrumentId, type, value, burst, arrivalNs) ->
        {
            final LimitKind kind = LimitKind.of(type);
            if (id == instrumentId && kind.isInLots())
            {
                final long lots = terms.quantity(value, kind.rounding());
                table.set(ownerId, id, type, lots, 0);
                events.begin(new LimitSetEncoder()).value(lots).ownerId(ownerId).instrumentId(id).burst(0).scope(scope)
                    .limitType(type);
            }
        });
    }
}
