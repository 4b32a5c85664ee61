package io.gavel.engine.timer;

/** Runs the engine's timers, as the engine has no clock of its own. */
public interface TimerListener
{
    /**
     * The engine wants {@code Exchange.onTimer} to be called with the id, at or after the deadline.
     *
     * @param timerId    &gt; 0, never used before.
     * @param deadlineNs log time.
     */
    default void onTimerWanted(long timerId, long deadlineNs)
    {
    }

    /** The engine no longer wants a timer that it asked for. If the timer comes all the same, it is ignored. */
    default void onTimerUnwanted(long timerId)
    {
    }
}
