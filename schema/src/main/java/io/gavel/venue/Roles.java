package io.gavel.venue;

import io.gavel.schema.Role;

/**
 * Roles in events and replies. Released decoders fail on a role that they don't know, so the field {@code role} keeps
 * to the old ones, and {@code exactRole} has the true one.
 */
public final class Roles
{
    private Roles()
    {
    }

    /** Whether a role is that of an outside system: a custodian, or the operator's sign-up service. */
    public static boolean isOutsideSystem(final Role role)
    {
        return Role.CUSTODIAN == role || Role.ONBOARDING == role;
    }

    /** What the field {@code role} says: for a newer role, the old one with the fewest rights. */
    public static Role forOldDecoders(final Role role)
    {
        return isOutsideSystem(role) ? Role.MARKET_DATA_READER : role;
    }

    /** The true role, from both fields of a message of any version. */
    public static Role exact(final Role role, final Role exactRole)
    {
        return Role.NULL_VAL == exactRole ? role : exactRole;
    }

    /** Whether a role may enter, change and cancel orders. */
    public static boolean mayTrade(final Role role)
    {
        return Role.TRADER == role || Role.OPERATOR == role || Role.GATEWAY == role;
    }
}
