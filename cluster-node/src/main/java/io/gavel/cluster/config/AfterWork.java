package io.gavel.cluster.config;

import org.agrona.concurrent.IdleStrategy;

import java.util.function.Supplier;

/** Runs a task after each duty cycle in which an agent has worked. Aeron has no other hook outside its callbacks. */
record AfterWork(IdleStrategy strategy, Runnable task, int workMin) implements IdleStrategy
{
    static Supplier<IdleStrategy> of(final Supplier<IdleStrategy> strategies, final Runnable task)
    {
        return () -> new AfterWork(strategies.get(), task, 1);
    }

    /** Runs the task after idle cycles too. */
    static Supplier<IdleStrategy> always(final Supplier<IdleStrategy> strategies, final Runnable task)
    {
        return () -> new AfterWork(strategies.get(), task, 0);
    }

    @Override
    public void idle(final int workCount)
    {
        if (workCount >= workMin)
        {
            task.run();
        }
        strategy.idle(workCount);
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
