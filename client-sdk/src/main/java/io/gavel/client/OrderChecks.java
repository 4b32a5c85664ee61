package io.gavel.client;

import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.PartyWords;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** What can be told wrong about a request before anything is sent, in a sentence that says what to change. */
final class OrderChecks
{
    /** Largest price that the venue takes, ticks. */
    static final long PRICE_TICKS_MAX = (1L << 40) - 1;

    /** Largest quantity of one order that the venue takes, lots. */
    static final long ORDER_LOTS_MAX = 1_000_000_000;

    private static final int CL_ORD_ID_LENGTH_MAX = 36;

    private OrderChecks()
    {
    }

    static BigDecimal decimal(final String price)
    {
        if (price == null)
        {
            throw new InvalidOrderException("the price is missing: give a decimal such as \"320.14\"");
        }
        try
        {
            return new BigDecimal(price.trim());
        }
        catch (final NumberFormatException e)
        {
            throw new InvalidOrderException("price '" + price + "' is not a decimal number such as 320.14", e);
        }
    }

    static String symbol(final String symbol)
    {
        if (symbol == null || symbol.isBlank())
        {
            throw new InvalidOrderException("the symbol is missing");
        }
        return symbol;
    }

    static long orderId(final long orderId)
    {
        if (orderId <= 0)
        {
            throw new InvalidOrderException("order id " + orderId + ": expected an id above zero");
        }
        return orderId;
    }

    static String clOrdId(final String clOrdId)
    {
        if (clOrdId == null || clOrdId.isEmpty() || clOrdId.length() > CL_ORD_ID_LENGTH_MAX || !isPrintable(clOrdId))
        {
            throw new InvalidOrderException("clOrdId " + (clOrdId == null ? null : "'" + clOrdId + "'") +
                ": expected 1 to " + CL_ORD_ID_LENGTH_MAX + " printable ASCII characters without spaces");
        }
        return clOrdId;
    }

    private static boolean isPrintable(final String text)
    {
        for (int i = 0; i < text.length(); i++)
        {
            if (text.charAt(i) < '!' || text.charAt(i) > '~')
            {
                return false;
            }
        }
        return true;
    }

    /** The price in ticks; 0 where there is none. */
    static long ticksOrNone(final BigDecimal price, final Listing instrument)
    {
        return price == null ? 0 : ticks(price, instrument);
    }

    /** The quantity in lots; 0 where there is none. */
    static long lotsOrNone(final BigDecimal quantity, final Listing instrument)
    {
        return quantity.signum() == 0 ? 0 : lots(quantity, instrument);
    }

    /** Log time of an instant; 0 where there is none. */
    static long timeNs(final String name, final Instant time)
    {
        if (time == null)
        {
            return 0;
        }
        try
        {
            final long timeNs = Math.addExact(Math.multiplyExact(time.getEpochSecond(),
                TimeUnit.SECONDS.toNanos(1)), time.getNano());
            if (timeNs > 0)
            {
                return timeNs;
            }
        }
        catch (final ArithmeticException e)
        {
            throw new InvalidOrderException(name + " " + time + " is beyond what the venue counts, " +
                Instant.ofEpochSecond(0, Long.MAX_VALUE), e);
        }
        throw new InvalidOrderException(name + " " + time + " is long past");
    }

    static long ticks(final BigDecimal price, final Listing instrument)
    {
        final long ticks = checked(() -> instrument.toTicks(price));
        if (ticks > PRICE_TICKS_MAX)
        {
            throw new InvalidOrderException("price " + price.toPlainString() + " is too large: at most " +
                instrument.price(PRICE_TICKS_MAX).toPlainString() + " for " + instrument.symbol());
        }
        return ticks;
    }

    static long lots(final BigDecimal quantity, final Listing instrument)
    {
        final long lots = checked(() -> instrument.toLots(quantity));
        if (lots > ORDER_LOTS_MAX)
        {
            throw new InvalidOrderException("quantity " + quantity.toPlainString() + " is too large: at most " +
                instrument.quantity(ORDER_LOTS_MAX).toPlainString() + " of " + instrument.symbol() + " in one order");
        }
        return lots;
    }

    static void notional(final long ticks, final long lots, final Listing instrument)
    {
        checked(() -> instrument.notionalMinor(ticks, lots));
    }

    static long amountMinor(final BigDecimal amount, final Listing instrument)
    {
        final long minor = checked(() -> instrument.quote().toMinor(amount, "amount"));
        if (minor <= 0)
        {
            throw new InvalidOrderException("amount " + amount.toPlainString() + " must be above zero");
        }
        return minor;
    }

    private static long checked(final LongSupplier conversion)
    {
        try
        {
            return conversion.getAsLong();
        }
        catch (final IllegalArgumentException e)
        {
            throw new InvalidOrderException(e.getMessage(), e);
        }
    }

    /** A client order id that was given as a number, in decimal digits. */
    static String clOrdId(final long clOrdId)
    {
        if (clOrdId <= 0)
        {
            throw new InvalidOrderException("clOrdId " + clOrdId + ": expected an id above zero");
        }
        return Long.toString(clOrdId);
    }

    static OrderParties parties(final OrderParties parties, final boolean maySell)
    {
        if (parties == null || !parties.isEmpty() && !PartyWords.areValid(parties.first(), parties.second(), true))
        {
            throw new InvalidOrderException(
                "parties " + parties + ": expected a value that was made from OrderParties.NONE");
        }
        if (!maySell && parties.has(OrderParties.Term.SHORT_SALE))
        {
            throw new InvalidOrderException("parties.shortSale " + parties.shortSale() + ": expected only for a sell");
        }
        return parties;
    }
}
