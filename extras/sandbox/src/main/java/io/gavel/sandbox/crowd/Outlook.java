package io.gavel.sandbox.crowd;

import io.gavel.client.Account;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.Optional;
import java.util.Set;

/** What a crowd knows of one instrument in a round. It follows the instrument through renames and splits. */
final class Outlook
{
    private static final Set<TradingPhase> CANCELS_ONLY =
        Set.of(TradingPhase.CLOSED, TradingPhase.POST_CLOSE, TradingPhase.HALTED);
    // In the quote asset.
    private static final double USUAL_WORTH_MAX = 50_000;
    private static final double USUAL_LOTS_MAX = 10_000_000;
    private static final double USUAL_ORDERS_FUNDED = 1_000;
    private static final long TICKS_PER_STEP = 16_000;
    private static final double TREND_WEIGHT = 0.05;
    private static final double JUMP = 0.05;

    private final FairValue value;
    private final Account funds;
    private Listing listing;
    private TradingState state;
    private boolean isOpen;
    // Invariant: the fair value times this is a price in the listing's ticks.
    private double ticksPerValue;
    private double fairTicks;
    private double averageTicks;
    private long knownTicks;
    private long stepTicks;
    private long usualLots;

    /** @param funds of a trader, which bound the size of the orders. */
    Outlook(final FairValue value, final Listing listing, final Account funds, final long nowNs)
    {
        this.value = value;
        this.funds = funds;
        begin(listing, value.at(nowNs) / listing.tick().doubleValue(), nowNs);
    }

    /** @param isQuoted whether a maker has an order in it. */
    void update(final TradingStates states, final boolean isQuoted, final long nowNs)
    {
        final Optional<TradingState> found = states.instruments().stream()
            .filter(each -> each.instrument().instrumentId() == listing.instrumentId()).findFirst()
            .or(() -> states.instruments().stream()
                .filter(each -> each.instrument().symbol().equals(listing.symbol())).findFirst());
        state = found.orElse(state);
        isOpen = found.isPresent() && !states.isMarketKilled() && !CANCELS_ONLY.contains(state.phase());
        if (found.isEmpty())
        {
            return;
        }
        final Listing current = state.instrument();
        final long earlierTicks = knownTicks;
        knownTicks = state.lastPriceTicks() > 0 ? state.lastPriceTicks() : state.referencePriceTicks();
        if (current.instrumentId() != listing.instrumentId())
        {
            // A new tick or lot has made a successor.
            begin(current, fairTicks * listing.tick().doubleValue() / current.tick().doubleValue(), nowNs);
        }
        else if (!isQuoted && earlierTicks > 0 && knownTicks > 0 &&
            Math.abs(knownTicks - earlierTicks) > JUMP * earlierTicks)
        {
            // A split has cancelled every order, and adjusted the last price.
            begin(current, knownTicks, nowNs);
        }
        listing = current;
        fairTicks = value.at(nowNs) * ticksPerValue;
        averageTicks += knownTicks > 0 ? TREND_WEIGHT * (knownTicks - averageTicks) : 0;
    }

    private void begin(final Listing first, final double ticks, final long nowNs)
    {
        listing = first;
        fairTicks = ticks;
        averageTicks = ticks;
        ticksPerValue = ticks / value.at(nowNs);
        stepTicks = 1 + (long)ticks / TICKS_PER_STEP;

        final double lot = first.lot().doubleValue();
        final double worth = Math.min(USUAL_WORTH_MAX, share(first.quote()));
        final double quantity = Math.min(worth / (ticks * first.tick().doubleValue()), share(first.base()));
        usualLots = 1;
        while (usualLots * 10 <= Math.min(USUAL_LOTS_MAX, quantity / lot))
        {
            usualLots *= 10;
        }
    }

    private double share(final Asset asset)
    {
        return funds.balances().stream().filter(each -> each.asset().assetId() == asset.assetId())
            .mapToDouble(each -> each.balance().doubleValue()).sum() / USUAL_ORDERS_FUNDED;
    }

    Listing listing()
    {
        return listing;
    }

    /** Whether the venue takes orders for it. */
    boolean isOpen()
    {
        return isOpen;
    }

    boolean isContinuous()
    {
        return TradingPhase.CONTINUOUS == state.phase();
    }

    double fairTicks()
    {
        return fairTicks;
    }

    /** Whether the last price is above its moving average. */
    boolean isRising()
    {
        return state.lastPriceTicks() > averageTicks;
    }

    /** Between two of a maker's prices: about 0.6 basis points, and at least a tick. */
    long stepTicks()
    {
        return stepTicks;
    }

    /** A power of ten. */
    long usualLots()
    {
        return usualLots;
    }
}
