package io.gavel.itch;

import static io.gavel.itch.ItchField.*;

/**
 * A message that may change whether a stock trades. {@link StockState} applies it.
 *
 * @param code   the event of {@code S}, the state of {@code H}, the level of {@code W} or the action of {@code h}.
 * @param detail the reason of {@code H} or the market of {@code h}; else empty.
 */
public record ItchStatus(ItchType type, char code, String detail)
{
    /** Reads a message of one of these four types. Another throws an {@link IllegalArgumentException}. */
    public static ItchStatus decode(final ItchDecoder message)
    {
        final ItchType type = message.type();
        return switch (type)
        {
            case STOCK_TRADING_ACTION -> new ItchStatus(type, message.letter(TRADING_STATE), message.text(REASON));
            case OPERATIONAL_HALT -> new ItchStatus(type, message.letter(HALT_ACTION), message.text(MARKET_CODE));
            case MWCB_STATUS -> new ItchStatus(type, message.letter(BREACHED_LEVEL), "");
            default -> new ItchStatus(type, message.letter(EVENT_CODE), "");
        };
    }
}
