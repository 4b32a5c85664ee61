package io.gavel.gateway.alerts;

import io.gavel.notifier.Notifier;

/**
 * The alerts, and who may have some.
 *
 * @param alerts   null where nobody may.
 * @param notifier whose routes are served; null for none.
 */
public record AlertAccess(Users users, Alerts alerts, Notifier notifier)
{
    /** Nobody may have alerts: no token is a user's. */
    public static final AlertAccess NONE = new AlertAccess(Users.none(), null);

    /** With the alerts of a directory, or null, and without the notifier's routes. */
    public AlertAccess(final Users users, final AlertDesk desk)
    {
        this(users, desk, null);
    }

    /** The alerts where they are in a directory; else null. */
    public AlertDesk desk()
    {
        return alerts instanceof AlertDesk desk ? desk : null;
    }
}
