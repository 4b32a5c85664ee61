package io.gavel.cluster.consensus;

/** A leader's answer to whether an epoch has begun after a member's last term. Nodes send each other the ordinals. */
public enum LaterEpoch
{
    /** The leader has to read its log for the answer, so it waits to be asked. */
    NOT_ASKED,

    /** One has begun, or begins with this leader's term. */
    BEGUN,

    /** None has begun. */
    NONE,

    /** The leader has deleted that part of its log. */
    UNKNOWN
}
