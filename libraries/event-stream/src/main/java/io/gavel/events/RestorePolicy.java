package io.gavel.events;

/** What a follower does once it has told its listener that events are lost. */
public enum RestorePolicy
{
    /** It ends with a {@link LostEventsException}. */
    STOP,

    /** It goes on behind {@link LostEvents#kept()}: for a listener that can take events back. */
    GO_BACK,

    /** It begins again with the first event, or with a snapshot. */
    BEGIN_ANEW
}
