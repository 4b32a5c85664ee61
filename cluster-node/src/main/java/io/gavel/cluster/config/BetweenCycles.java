package io.gavel.cluster.config;

import org.agrona.concurrent.IdleStrategy;

import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Runs a task after each duty cycle of an agent. What it does counts as the agent's work, and wakes other threads. */
record BetweenCycles(IdleStrategy strategy, IntSupplier task) implements IdleStrategy
{
    static Supplier<IdleStrategy> of(final Supplier<IdleStrategy> strategies, final IntSupplier task)
    {
        return () -> new BetweenCycles(strategies.get(), task);
    }

    @Override
    public void idle(final int workCount)
    {
        strategy.idle(workCount + task.getAsInt());
    }

    @Override
    public void idle()
    {
        strategy.idle();
    }

    @Override
    public void reset()
    {
        strategy.reset();
    }
}
