package io.gavel.ops.action;

import io.gavel.client.FeeRates;

import java.math.BigDecimal;

/** Fee rates as people read them. */
public final class FeeTexts
{
    /** Of a basis point, as the venue counts millionths. */
    public static final int BPS_DECIMALS = 2;

    private FeeTexts()
    {
    }

    public static BigDecimal bps(final int millionths)
    {
        return BigDecimal.valueOf(millionths, BPS_DECIMALS);
    }

    /** What an execution cost, as {@code fee 0.10}. Below zero it is a rebate. */
    public static String paid(final BigDecimal fee)
    {
        return (fee.signum() < 0 ? "rebate " : "fee ") + fee.abs().toPlainString();
    }

    /** Whether nobody pays or earns anything by these rates. */
    public static boolean isFree(final FeeRates rates)
    {
        return rates.makerRate() + rates.takerRate() + rates.auctionRate() + rates.makerRebateRate() == 0;
    }

    /** Such as {@code maker 1.00, taker 2.00, auction 1.00 bps}. */
    public static String of(final FeeRates rates)
    {
        return (rates.makerRebateRate() == 0 ?
            "maker " + bps(rates.makerRate()) : "maker rebate " + bps(rates.makerRebateRate())) +
            ", taker " + bps(rates.takerRate()) + ", auction " + bps(rates.auctionRate()) + " bps";
    }
}
