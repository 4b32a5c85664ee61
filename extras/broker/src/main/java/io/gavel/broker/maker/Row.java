package io.gavel.broker.maker;

import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A row of the audit. The maker's thread writes numbers into it, and the audit's thread makes them text. */
final class Row
{
    static final String HEADER = "time,event,order,side,price,quantity,outcome,reason,inventory,profit," +
        "cause,tick,tickTime,bid,ask,feedNs,decideNs,checkNs,handOverNs,answerNs";

    Event event;
    long timeNs;
    // Each of these is 0 or null where the event has none.
    long clOrdId;
    Side side;
    long priceTicks;
    long lots;
    ExecType outcome;
    Enum<?> reason;
    long inventoryLots;
    long profitMinor;
    // The rest is of commands only. Their time is when the maker's turn began, before it read the packet.
    Cause cause;
    long tickSequence;
    long tickNs;
    long bidTicks;
    long askTicks;
    long decidedNs;
    long checkedNs;
    long handedOverNs;
    long answeredNs;

    enum Event
    {
        PLACE, REPLACE, CANCEL, FILL, AMENDED, ENDED, REFUSED, MARK
    }

    /** What made the maker look at its quotes. */
    enum Cause
    {
        TICK, REPORT, TIME
    }

    Row begin(final Event newEvent, final long nowNs)
    {
        event = newEvent;
        timeNs = nowNs;
        outcome = null;
        reason = null;
        cause = null;
        return order(0, null, 0, 0);
    }

    Row order(final long newClOrdId, final Side newSide, final long newPriceTicks, final long newLots)
    {
        clOrdId = newClOrdId;
        side = newSide;
        priceTicks = newPriceTicks;
        lots = newLots;
        return this;
    }

    Row because(final Enum<?> newReason)
    {
        reason = newReason;
        return this;
    }

    String csv(final Listing listing)
    {
        final String ofEvent = cells(Instant.ofEpochSecond(0, timeNs), event, clOrdId == 0 ? null : clOrdId, side,
            price(listing, priceTicks), lots == 0 ? null : listing.quantity(lots), outcome, reason,
            listing.quantity(inventoryLots), listing.quote().toDecimal(profitMinor));
        return ofEvent + "," + (cause == null ? cells(new Object[10]) : cells(
            cause, tickSequence, Instant.ofEpochSecond(0, tickNs), price(listing, bidTicks), price(listing, askTicks),
            cause == Cause.TICK ? timeNs - tickNs : null, decidedNs - timeNs, checkedNs - decidedNs,
            handedOverNs - checkedNs, outcome == null ? null : Math.max(0, answeredNs - handedOverNs)));
    }

    private static BigDecimal price(final Listing listing, final long ticks)
    {
        return ticks == 0 ? null : listing.price(ticks);
    }

    // No value has a comma or a quote.
    private static String cells(final Object... values)
    {
        return Stream.of(values)
            .map(value -> value instanceof BigDecimal decimal ? decimal.toPlainString() : Objects.toString(value, ""))
            .collect(Collectors.joining(","));
    }
}
