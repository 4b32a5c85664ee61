package io.gavel.proof;

/**
 * What the SDK and a client gateway send each other over TLS. A frame is its length as an int32, the ordinal of its
 * kind as one byte, and its body. The length counts kind and body. Numbers in these frames are big endian. New kinds
 * go to the end, and an SDK passes over those that it does not know.
 */
public enum RelayFrame
{
    /** To the gateway, first: SCRAM's first message. */
    LOGON,
    /** To the SDK: the leader's challenge. */
    CHALLENGE,
    /** To the gateway: SCRAM's final message. */
    ANSWER,
    /** To the SDK: session (int64), leadership term (int64), leader (int32). */
    OPENED,
    /** To the SDK, last: the venue refused name and password. */
    REFUSED,
    /** To the gateway: a frame of {@link IngressPublisher}, which goes to the leader as it is. */
    INGRESS,
    /** To the SDK: a message of the venue. */
    EGRESS,
    /** To the SDK: leadership term (int64), leader (int32). */
    NEW_LEADER,
    /** To the SDK: the correlation id of a proof (int64), and 1 where the leader understood it, else 0 (int8). */
    PROOF_ANSWERED,
    /** To the SDK, last: why there is no session any more, in UTF-8. */
    CLOSED,
    /** To the SDK, after a second without another frame. */
    HEARTBEAT;

    /** The longest frame to a gateway, bytes. */
    public static final int INGRESS_LENGTH_MAX = 16 * 1024;

    /** The longest frame to an SDK, bytes. */
    public static final int EGRESS_LENGTH_MAX = 256 * 1024;

    private static final RelayFrame[] KINDS = values();

    /** Null for a kind that this version does not know. */
    public static RelayFrame of(final int ordinal)
    {
        return ordinal >= 0 && ordinal < KINDS.length ? KINDS[ordinal] : null;
    }
}
