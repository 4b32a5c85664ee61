package io.gavel.client;

import io.gavel.schema.Role;

/**
 * An API key with the role of its owner.
 *
 * @param ownerRole the null value where the venue does not tell it, as before behaviour 18.
 */
public record OwnedKey(ApiKey key, Role ownerRole)
{
    /** Keys that one call of {@link GavelClient#apiKeys(java.util.List)} may ask for. */
    public static final int ASKED_MAX = 32;
}
