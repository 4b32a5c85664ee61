package io.gavel.ops.lost;

import io.gavel.venue.Epochs;

/**
 * A command has stopped trading or taken access away, or has ended that.
 *
 * @param venueId of the cluster that executed it.
 * @param eventId of its report, by {@link Epochs#id(int, long)}. So it says whether a restore has lost it.
 * @param target  the id of the instrument, account, participant or API key; empty for the whole venue. For a
 *                destination its owner's id, its asset's id, its address and its tag if any, with spaces between them.
 */
public record Restriction(long venueId, long eventId, long timeNs, Kind kind, String target, boolean isImposed)
{
    /** The audit trail stores these names. */
    public enum Kind
    {
        MARKET_HALT, HALT, MARKET_KILL, PARTICIPANT_KILL, ACCOUNT_KILL, REVOKED_KEY, PASSWORD, FACTOR_RESET, DISABLED,
        STAFF_DEMAND, TWO_PERSON_CONTROL, SUSPENDED, REMOVED_DESTINATION
    }

    /** Of the restrictions with one subject, only the newest counts. */
    public String subject()
    {
        return kind + " " + target;
    }
}
