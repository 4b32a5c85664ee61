package io.gavel.client;

import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;

import java.math.BigDecimal;

/**
 * A limit over all instruments of one quote asset, such as 1,000,000 USD a day.
 *
 * @param scope   {@code ACCOUNT} or {@code PARTICIPANT}.
 * @param ownerId the account or the participant.
 * @param type    what is bounded.
 * @param asset   the symbol of the quote asset.
 * @param amount  of that asset, from 0; null takes the limit away.
 */
public record WorthLimit(Scope scope, long ownerId, WorthType type, String asset, BigDecimal amount)
{
    /** What takes this limit away. */
    public WorthLimit cleared()
    {
        return new WorthLimit(scope, ownerId, type, asset, null);
    }
}
