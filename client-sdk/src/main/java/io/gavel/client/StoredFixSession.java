package io.gavel.client;

/**
 * A FIX session as the venue keeps it. Only gateways read the two arrays.
 *
 * @param key        a hash of the CompID, by which commands and events name the session.
 * @param definition empty once it is removed.
 * @param owner      the number of the newest logon; 0 before the first.
 * @param journal    what an owner has saved last; empty before that.
 */
public record StoredFixSession(
    String compId, long key, int participantId, byte[] definition, long owner, byte[] journal)
{
    /** A removed session keeps its owner and its journal, and goes on with them if it is defined again. */
    public boolean isRemoved()
    {
        return definition.length == 0;
    }
}
