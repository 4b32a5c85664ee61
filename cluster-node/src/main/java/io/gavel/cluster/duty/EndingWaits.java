package io.gavel.cluster.duty;

import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

import java.util.function.BooleanSupplier;

/**
 * Ends an agent that waits within a duty cycle while its node closes, for what may never come. Agrona would interrupt
 * it only after five seconds. Between two cycles an agent idles with a count of its work, and ends by itself.
 */
public record EndingWaits(IdleStrategy strategy, BooleanSupplier isClosing) implements IdleStrategy
{
    @Override
    public void idle(final int workCount)
    {
        strategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        if (isClosing.getAsBoolean())
        {
            throw new AgentTerminationException("the node closes");
        }
        strategy.idle();
    }

    @Override
    public void reset()
    {
        strategy.reset();
    }
}
