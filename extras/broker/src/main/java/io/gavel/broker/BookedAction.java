package io.gavel.broker;

import java.time.Instant;
import java.util.Map;

/**
 * A split or a dividend that the broker passes on once, however many venues make it.
 *
 * @param actionId the broker's own.
 * @param madeAt   by the first venue.
 * @param terms    with the symbols of now.
 * @param venues   how far each has come, by its name.
 */
public record BookedAction(long actionId, Instant madeAt, Notice terms, Map<String, State> venues)
{
    /** How far a venue has come with an action. */
    public enum State
    {
        /** Its trades still count as before the action. While it awaits a split, it gets no order in that asset. */
        AWAITED,
        /** It still awaits a split after five days. */
        OVERDUE,
        MADE,
        /** It is no longer expected to make the action. */
        LAPSED,
        /** Staff have decided to go on as if it had made the action. */
        WAIVED;

        public boolean isAwaited()
        {
            return this == AWAITED || this == OVERDUE;
        }

        public boolean isDone()
        {
            return this == MADE || this == WAIVED;
        }
    }
}
