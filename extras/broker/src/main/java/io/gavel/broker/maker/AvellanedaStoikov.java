package io.gavel.broker.maker;

import io.gavel.schema.Side;

import java.time.Duration;

/**
 * The strategy of Avellaneda and Stoikov, "High-frequency trading in a limit order book" (2008). With inventory q and
 * remaining time t it quotes around {@code mid - q gamma sigma^2 t}, with a spread of
 * {@code gamma sigma^2 t + (2 / gamma) ln(1 + gamma / k)}. Prices count ticks, time seconds, and q whole quotes.
 * The paper knows no fee. A fee moves each best quote outwards by just that fee, and a rebate inwards.
 */
public final class AvellanedaStoikov implements Strategy
{
    private static final double NANOS_PER_SECOND = 1e9;

    private final double riskPerNs;
    private final double spreadAtHorizon;
    private final long horizonNs;
    private final long lots;

    /**
     * Takes the model's parameters, which it does not estimate.
     *
     * @param gamma   the aversion to risk, per tick.
     * @param sigma   the deviation of the mid within a second, in ticks.
     * @param k       how fast fills become rarer with the distance from the mid, per tick.
     * @param horizon when it has passed, the next begins.
     * @param lots    of each quote.
     */
    public AvellanedaStoikov(
        final double gamma, final double sigma, final double k, final Duration horizon, final long lots)
    {
        MakerSettings.checkRange("gamma", gamma, 1e-9, 1e3);
        MakerSettings.checkRange("sigma", sigma, 0, 1e6);
        // The spread grows without bound as k falls.
        MakerSettings.checkRange("k", k, 1e-6, 1e3);
        MakerSettings.checkRange("horizon in seconds", horizon.toMillis() / 1e3, 1e-3, 86_400);
        MakerSettings.checkRange("lots", lots, 1, MakerSettings.LOTS_MAX);
        riskPerNs = gamma * sigma * sigma / NANOS_PER_SECOND;
        spreadAtHorizon = 2 / gamma * Math.log1p(gamma / k);
        horizonNs = horizon.toNanos();
        this.lots = lots;
    }

    @Override
    public void quote(final Situation now, final Quotes quotes)
    {
        final double risk = riskPerNs * (horizonNs - now.elapsedNs % horizonNs);
        final double mid = (now.bidTicks + now.askTicks) / 2.0;
        final double reservation = mid - risk * now.inventoryLots / lots;
        final double withoutFee = (risk + spreadAtHorizon) / 2;
        // No rebate brings the quotes closer than a tick, or they would cross.
        final double halfSpread = Math.max(withoutFee + now.feeRate * mid, Math.min(withoutFee, 0.5));
        quotes.set(Side.BUY, (long)Math.floor(reservation - halfSpread), lots);
        quotes.set(Side.SELL, (long)Math.ceil(reservation + halfSpread), lots);
    }
}
