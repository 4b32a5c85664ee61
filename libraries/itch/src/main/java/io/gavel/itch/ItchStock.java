package io.gavel.itch;

import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.Locale;

import static io.gavel.itch.ItchField.*;

/**
 * An instrument as the directory message {@code R} tells it. Prices count units of 10^-priceDecimals, and shares count
 * lots. Gavel puts the units into three fields that it has no other use for:
 * the issue sub-type has priceDecimals and lotDecimals as two lower-case hexadecimal digits, the leverage factor has
 * tickUnits, and the round lot size has lotUnits.
 *
 * @param stock     the symbol, or an alias with a {@code ~} if the symbol has more than eight characters.
 * @param tickUnits the price step, in the units of a price field.
 * @param lotUnits  what one of the shares is, in units of 10^-lotDecimals of the base asset.
 */
public record ItchStock(int locate, String stock, int priceDecimals, long tickUnits, int lotDecimals, long lotUnits)
{
    private static final int STANDARD_DECIMALS = 4;
    private static final int HEXADECIMAL = 16;

    /**
     * How the feed shows an instrument. Prices have ITCH's four decimals if the tick has one to four, and else as many
     * as the tick.
     *
     * @return null if its id, its tick or its lot does not fit.
     */
    public static ItchStock of(final Listing listing)
    {
        final BigDecimal tick = listing.tick();
        final BigDecimal lot = listing.lot();
        final int priceDecimals = 0 == tick.scale() ? 0 : Math.max(STANDARD_DECIMALS, tick.scale());
        final long tickUnits = tick.movePointRight(priceDecimals).longValueExact();
        final long lotUnits = lot.unscaledValue().longValueExact();
        final boolean fits =
            LOCATE.holds(listing.instrumentId()) && PRICE.holds(tickUnits) && ROUND_LOT_SIZE.holds(lotUnits);
        return fits ?
            new ItchStock(listing.instrumentId(), alias(listing), priceDecimals, tickUnits, lot.scale(), lotUnits) :
            null;
    }

    /** Reads a directory message. One of another exchange means four decimals and single shares. */
    public static ItchStock decode(final ItchDecoder directory)
    {
        final String decimals = directory.text(ISSUE_SUB_TYPE);
        final long tickUnits = directory.number(ETP_LEVERAGE_FACTOR);
        final long lotUnits = directory.number(ROUND_LOT_SIZE);
        if (!decimals.matches("[0-9a-c]{2}") || 0 == tickUnits || 0 == lotUnits)
        {
            return new ItchStock(directory.locate(), directory.text(STOCK), STANDARD_DECIMALS, 1, 0, 1);
        }
        return new ItchStock(directory.locate(), directory.text(STOCK),
            Character.digit(decimals.charAt(0), HEXADECIMAL), tickUnits,
            Character.digit(decimals.charAt(1), HEXADECIMAL), lotUnits);
    }

    /** Puts the fields of a directory message that has been begun. */
    public void encode(final ItchEncoder directory)
    {
        directory.put(STOCK, stock).put(MARKET_CATEGORY, ' ').put(FINANCIAL_STATUS, ' ')
            .put(ROUND_LOT_SIZE, lotUnits).put(ROUND_LOTS_ONLY, 'N').put(ISSUE_CLASSIFICATION, 'C')
            .put(ISSUE_SUB_TYPE, Character.forDigit(priceDecimals, HEXADECIMAL) << Byte.SIZE |
                Character.forDigit(lotDecimals, HEXADECIMAL))
            .put(AUTHENTICITY, 'P').put(SHORT_SALE_THRESHOLD, ' ').put(IPO_FLAG, ' ').put(LULD_TIER, ' ')
            .put(ETP_FLAG, 'N').put(ETP_LEVERAGE_FACTOR, tickUnits).put(INVERSE, 'N');
    }

    /** The true price of a price field. */
    public BigDecimal price(final long priceUnits)
    {
        return BigDecimal.valueOf(priceUnits, priceDecimals);
    }

    /** The true quantity of a shares field. */
    public BigDecimal quantity(final long shares)
    {
        return BigDecimal.valueOf(lotUnits, lotDecimals).multiply(BigDecimal.valueOf(shares));
    }

    // A symbol that is sent as it is has a tilde only at its end, and no other instrument has the id.
    private static String alias(final Listing listing)
    {
        final String symbol = listing.symbol();
        if (symbol.length() <= STOCK.length() && symbol.lastIndexOf('~', symbol.length() - 2) < 0)
        {
            return symbol;
        }
        final String id = "~" + Integer.toString(listing.instrumentId(), Character.MAX_RADIX).toUpperCase(Locale.ROOT);
        return symbol.substring(0, Math.min(symbol.length(), STOCK.length() - id.length())) + id;
    }
}
