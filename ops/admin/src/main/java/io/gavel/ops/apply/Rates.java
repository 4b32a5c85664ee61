package io.gavel.ops.apply;

import io.gavel.client.FeeRates;
import io.gavel.client.GavelOperator;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.ops.yaml.Entry;

import java.math.BigDecimal;

import static io.gavel.ops.action.FeeTexts.BPS_DECIMALS;
import static io.gavel.ops.action.FeeTexts.bps;

/** Reads the rates of an entry of fees or of tiers, which are in basis points. */
final class Rates
{
    private static final String MAKER = "maker";
    private static final String REBATE = "makerRebate";

    private Rates()
    {
    }

    static int feeClass(final Entry entry)
    {
        return entry.whole("class", 0, Instruments.FEE_CLASS_MAX, 0);
    }

    /** @param now has the rates that the entry leaves out; null where it must give them all. */
    static FeeRates of(final Plan plan, final Entry entry, final FeeRates now)
    {
        if (now == null)
        {
            entry.required(entry.text(REBATE) == null ? MAKER : REBATE);
            entry.required("taker");
            entry.required("auction");
        }
        if (entry.decimal(MAKER, BigDecimal.ZERO).signum() < 0)
        {
            throw entry.expected(MAKER, "0 or more: write a rebate as " + REBATE + ", without a minus");
        }
        final int maker = millionths(entry, MAKER, now == null ? 0 : now.makerRate());
        final int rebate = millionths(entry, REBATE, now == null ? 0 : now.makerRebateRate());
        if (maker > 0 && rebate > 0)
        {
            throw entry.mistake(null, "a maker would pay " + bps(maker) + " and earn " + bps(rebate) +
                " bps: write 0 for " + MAKER + " or for " + REBATE);
        }
        return new FeeRates(now == null ? GavelOperator.NO_PARTICIPANT : now.participantId(), feeClass(entry), maker,
            millionths(entry, "taker", now == null ? 0 : now.takerRate()),
            millionths(entry, "auction", now == null ? 0 : now.auctionRate()), rebate);
    }

    private static int millionths(final Entry entry, final String key, final int otherwise)
    {
        final BigDecimal rate = entry.decimal(key, bps(otherwise)).movePointRight(BPS_DECIMALS);
        if (rate.signum() < 0 || rate.stripTrailingZeros().scale() > 0 ||
            rate.compareTo(BigDecimal.valueOf(FeeSchedule.RATE_MAX)) > 0)
        {
            throw entry.expected(key, "0 to 1000 basis points, with at most two decimals");
        }
        return rate.intValueExact();
    }
}
