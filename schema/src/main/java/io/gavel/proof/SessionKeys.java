package io.gavel.proof;

/**
 * What a client has after a logon. The constants are what it and the leader add to SCRAM's messages.
 *
 * @param sessionKey for the leader that took the logon.
 * @param clientKey  proves the client to later leaders; null where the logon was relayed.
 */
public record SessionKeys(byte[] sessionKey, byte[] clientKey)
{
    /** Ends the first message of a client that sends envelopes. Its proof covers this. */
    public static final String CLIENT_MARK = ",e=1";

    /** Ends the leader's nonce. Clients of release 0.5.0 send envelopes only if they see it. */
    public static final String LEADER_MARK = "~e";

    /** Follows the answer in a relayed logon, with a key of the relay's choice in base 64. Such a session only asks. */
    public static final String RELAY_MARK = ",k=";

    /** What a client proves to the leader of a later term, in the place of SCRAM's AuthMessage. */
    public static String authMessage(final long sessionId, final long leadershipTermId)
    {
        return "session=" + sessionId + ",term=" + leadershipTermId;
    }
}
