package io.gavel.trading.records;

/** Something that happened to a participant's orders or balances. */
public sealed interface Update permits Execution, Movement
{
    /** The event that told it. Only the two halves of a transfer share one. */
    long eventSeq();

    /** Whose it is. */
    int participantId();
}
