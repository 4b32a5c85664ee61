package io.gavel.client;

import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;

/**
 * A limit on what an account or a participant may do. Its value is counted as the venue does: {@code MAX_..._LOTS} in
 * lots, {@code MAX_..._NOTIONAL} in the smallest unit of an instrument's quote asset, {@code MAX_OPEN_ORDERS} in
 * orders, {@code ORDER_RATE} in orders a second, {@code RESTRICTED} 1, {@code CL_ORD_ID_WINDOW} in client order ids.
 * A limit for an instrument wins over the one for each instrument.
 *
 * <p>A notional is either {@link #on} one instrument, or {@link #in} an asset, for each instrument that is priced in
 * it. An owner who has a notional in some assets can place no order in others.
 *
 * @param scope   {@code ACCOUNT} or {@code PARTICIPANT}.
 * @param ownerId the account or the participant.
 * @param type    what is bounded.
 * @param symbol  of the instrument; null for each instrument, as it must be for MAX_OPEN_ORDERS and ORDER_RATE.
 * @param value   the bound; {@link #NONE} takes the limit away.
 * @param burst   of {@code ORDER_RATE}: orders at once, 1 to 1,000,000; else 0.
 * @param asset   of a notional for each instrument: the symbol of its quote asset; else null. Taking such a notional
 *                away without an asset takes it away in all.
 */
public record RiskLimit(Scope scope, long ownerId, LimitType type, String symbol, long value, int burst, String asset)
{
    /** The value that takes a limit away. */
    public static final long NONE = -1;

    /** A limit that names no asset. */
    public RiskLimit(
        final Scope scope, final long ownerId, final LimitType type, final String symbol, final long value,
        final int burst)
    {
        this(scope, ownerId, type, symbol, value, burst, null);
    }

    /** A limit for each instrument, of any type but {@code ORDER_RATE}; its value is counted as the venue does. */
    public static RiskLimit of(final Scope scope, final long ownerId, final LimitType type, final long value)
    {
        return new RiskLimit(scope, ownerId, type, null, value, 0);
    }

    /** A limit on how often orders and replaces may come: so many a second, and at once. */
    public static RiskLimit orderRate(final Scope scope, final long ownerId, final long rate, final int burst)
    {
        return new RiskLimit(scope, ownerId, LimitType.ORDER_RATE, null, rate, burst);
    }

    /** The same limit for one instrument. */
    public RiskLimit on(final String instrumentSymbol)
    {
        return new RiskLimit(scope, ownerId, type, instrumentSymbol, value, burst);
    }

    /** The same notional for each instrument that is priced in an asset. */
    public RiskLimit in(final String assetSymbol)
    {
        return new RiskLimit(scope, ownerId, type, null, value, burst, assetSymbol);
    }

    /** What takes this limit away. */
    public RiskLimit cleared()
    {
        return new RiskLimit(scope, ownerId, type, symbol, NONE, 0, asset);
    }
}
