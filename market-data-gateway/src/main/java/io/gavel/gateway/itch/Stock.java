package io.gavel.gateway.itch;

import io.gavel.itch.ItchStock;
import io.gavel.itch.ItchType;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Listing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import static io.gavel.itch.ItchField.*;

/**
 * An instrument that the feed carries, and its state.
 *
 * @param stockField the eight bytes of its name in messages.
 */
record Stock(Listing listing, ItchStock units, long stockField, TradingPhase phase, boolean isDelisted)
{
    /** What {@link #priceField} returns for a price that does not fit. */
    static final long TOO_LARGE = -1;

    /** Null if the instrument does not fit the directory. */
    static Stock of(final Listing listing, final TradingPhase phase, final boolean isDelisted)
    {
        final ItchStock units = ItchStock.of(listing);
        if (null == units)
        {
            return null;
        }
        final byte[] padded = String.format("%-8s", units.stock()).getBytes(StandardCharsets.US_ASCII);
        return new Stock(listing, units, ByteBuffer.wrap(padded).getLong(), phase, isDelisted);
    }

    Stock with(final Listing renamed)
    {
        return of(renamed, phase, isDelisted);
    }

    Stock with(final TradingPhase newPhase)
    {
        return new Stock(listing, units, stockField, newPhase, isDelisted);
    }

    Stock delisted()
    {
        return new Stock(listing, units, stockField, phase, true);
    }

    int locate()
    {
        return units.locate();
    }

    long priceField(final long ticks)
    {
        // Both factors have 32 bits at most, so their product is right as an unsigned number.
        return PRICE.holds(ticks) && PRICE.holds(ticks * units.tickUnits()) ? ticks * units.tickUnits() : TOO_LARGE;
    }

    void writeDirectory(final MessageSink sink, final long timestampNs)
    {
        units.encode(sink.append(ItchType.STOCK_DIRECTORY, locate(), timestampNs));
    }

    void writeState(final MessageSink sink, final long timestampNs)
    {
        sink.append(ItchType.STOCK_TRADING_ACTION, locate(), timestampNs).put(STOCK, stockField)
            .put(TRADING_STATE, isDelisted ? 'H' : tradingState()).put(RESERVED, ' ')
            .put(REASON, isDelisted ? "D" : reason());
    }

    private char tradingState()
    {
        return switch (phase)
        {
            case CONTINUOUS -> 'T';
            case PRE_OPEN, OPENING_AUCTION, CLOSING_AUCTION -> 'Q';
            case VOLATILITY_AUCTION -> 'P';
            default -> 'H';
        };
    }

    // By the phase alone, as a venue's snapshot does not say why a phase began.
    private String reason()
    {
        return switch (phase)
        {
            case CONTINUOUS -> "";
            case PRE_OPEN -> "PREO";
            case OPENING_AUCTION -> "OPEN";
            case CLOSING_AUCTION -> "CLOS";
            case VOLATILITY_AUCTION -> "LUDP";
            case POST_CLOSE -> "POST";
            case CLOSED -> "CLSD";
            default -> "HALT";
        };
    }
}
