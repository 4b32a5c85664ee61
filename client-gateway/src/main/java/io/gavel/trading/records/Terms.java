package io.gavel.trading.records;

import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.PostOnly;
import io.gavel.venue.Listing;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.function.LongFunction;

/**
 * What an order says beyond that which its reports repeat. A term that it does not have is null.
 *
 * @param amount        of the quote asset, where the order was given in that rather than as a quantity.
 * @param trail         the distance of a trailing stop, as a price.
 * @param parentOrderId the entry of the bracket whose exit this order is; else 0.
 */
public record Terms(BigDecimal amount, BigDecimal stopLimitPrice, BigDecimal trail, Integer trailBps,
    BigDecimal displayQty, BigDecimal minQty, Instant expireTime, PostOnly postOnly, BigDecimal takeProfitPrice,
    BigDecimal stopLossPrice, BigDecimal stopLossLimitPrice, long parentOrderId)
{
    /** Those of a plain order. */
    public static final Terms NONE = new Terms(null, null, null, null, null, null, null, null, null, null, null, 0);

    static Terms of(final OrderTermsDecoder event, final Listing instrument)
    {
        final PostOnly postOnly = event.postOnly();
        return new Terms(
            ifSet(event.amountMinor(), instrument.quote()::toDecimal),
            ifSet(event.stopLimitTicks(), instrument::price),
            ifSet(event.trailTicks(), instrument::price),
            ifSet(event.trailBps(), Math::toIntExact),
            ifSet(event.displayQtyLots(), instrument::quantity),
            ifSet(event.minQtyLots(), instrument::quantity),
            ifSet(event.expireTimeNs(), Instant.EPOCH::plusNanos),
            PostOnly.NONE == postOnly || PostOnly.NULL_VAL == postOnly ? null : postOnly,
            ifSet(event.takeProfitTicks(), instrument::price),
            ifSet(event.stopLossTicks(), instrument::price),
            ifSet(event.stopLossLimitTicks(), instrument::price),
            event.parentOrderId());
    }

    private static <T> T ifSet(final long value, final LongFunction<T> conversion)
    {
        return value > 0 ? conversion.apply(value) : null;
    }
}
