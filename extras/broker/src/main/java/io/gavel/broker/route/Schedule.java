package io.gavel.broker.route;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;

/**
 * The slices of an order that is worked over time. A slice is due when it begins, so the last has time to trade. It
 * follows from the order and the time alone, and so goes on after a crash.
 */
record Schedule(Instant start, Instant end, VolumeCurve curve)
{
    private static final long SLICES_MAX = 100;

    /** When the slice of this time ends. There are up to a hundred, of a second or more. */
    Instant sliceEnd(final Instant now)
    {
        final Duration whole = Duration.between(start, end);
        final long slices = Math.max(1, Math.min(SLICES_MAX, whole.toSeconds()));
        final long begun =
            now.isBefore(start) ? 0 : Duration.between(start, now).multipliedBy(slices).dividedBy(whole) + 1;
        // Rounded up: a slice that ends a nanosecond early would be a lot short.
        return begun >= slices ? end : start.plus(whole.multipliedBy(begun).plusNanos(slices - 1).dividedBy(slices));
    }

    /**
     * How much of a quantity is due by now, in whole lots. The sum is rounded, not each slice, so a slice below one lot
     * joins the next, and the last leaves nothing over.
     */
    BigDecimal target(final BigDecimal quantity, final BigDecimal lot, final Instant now)
    {
        final VolumeCurve known = curve.weight(start, end).signum() > 0 ? curve : VolumeCurve.FLAT;
        return quantity.multiply(known.weight(start, sliceEnd(now)))
            .divide(known.weight(start, end).multiply(lot), 0, RoundingMode.DOWN).multiply(lot);
    }
}
