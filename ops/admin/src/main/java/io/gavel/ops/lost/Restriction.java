package io.gavel.ops.lost;

import io.gavel.venue.Epochs;

import java.util.List;
import java.util.OptionalInt;

/**
 * A command has stopped trading or taken access away, or has ended that.
 *
 * @param venueId of the cluster that executed it.
 * @param eventId of its report, by {@link Epochs#id(int, long)}. So it says whether a restore has lost it.
 * @param target  the id of the instrument, account, participant or API key; empty for the whole venue. For a
 *                destination its owner's id, its asset's id, its address and its tag if any, with spaces between them.
 *                For a role the participant's id, the role, and the id of whose executions he reads. A kind with
 *                figures lists its words itself.
 */
public record Restriction(long venueId, long eventId, long timeNs, Kind kind, String target, boolean isImposed)
{
    public static final int FIRST_OPERATOR_ID = 0;

    /** The audit trail stores these names. */
    public enum Kind
    {
        MARKET_HALT, HALT, MARKET_KILL, PARTICIPANT_KILL, ACCOUNT_KILL, REVOKED_KEY, PASSWORD, FACTOR_RESET, DISABLED,
        STAFF_DEMAND, TWO_PERSON_CONTROL, SUSPENDED, REMOVED_DESTINATION, ROLE,
        /** The CompID of a session that was defined or removed. Either may have ended a password. */
        FIX_SESSION,
        /** Scope, owner's id, type, instrument's id, asset's id; value, burst. */
        LIMIT,
        /** Scope, owner's id, type, asset's id; value in minor units. */
        WORTH_LIMIT,
        /** Instrument's id; static and dynamic band in basis points, pause in nanoseconds, reference price in ticks. */
        BANDS,
        /**
         * Asset's id; custodian's id, then in minor units a trader's day limit, the threshold of approval and the
         * custodian's day limit, then a destination's wait in nanoseconds.
         */
        FUNDING_TERMS,
        /** A halt that changed no phase, so that no event says what it has named. The target is its event id. */
        UNNAMED_HALT,
        /** No restriction: an operator has dealt with all that earlier restores had lost. */
        REVIEW
    }

    /**
     * The participant who must not use the venue while it lacks this restriction, if any. The first operator has to
     * repeat what others can't, so it is locked out only if it is no operator any more.
     */
    public OptionalInt lockedOutId()
    {
        final boolean locksOut = switch (kind)
        {
            case DISABLED, ROLE -> true;
            case PASSWORD, FACTOR_RESET, PARTICIPANT_KILL -> targetId() != FIRST_OPERATOR_ID;
            default -> false;
        };
        return locksOut ? OptionalInt.of(targetId()) : OptionalInt.empty();
    }

    /** The id with which the target begins. */
    public int targetId()
    {
        return Integer.parseInt(word(0));
    }

    /** Of the target, counted from 0. */
    public String word(final int index)
    {
        return target.split(" ")[index];
    }

    /** A word that is a number. */
    public long number(final int index)
    {
        return Long.parseLong(word(index));
    }

    /** Of the restrictions with one subject, only the newest counts. */
    public String subject()
    {
        final List<String> words = List.of(target.split(" "));
        final int count = switch (kind)
        {
            case ROLE, BANDS, FUNDING_TERMS -> 1;
            case WORTH_LIMIT -> 4;
            case LIMIT -> 5;
            default -> words.size();
        };
        return kind + " " + String.join(" ", words.subList(0, count));
    }
}
