package io.gavel.engine;

import io.gavel.venue.EventStream;

/** The events of the engine's own random flow, with its hostile commands. */
public final class RandomEvents
{
    private RandomEvents()
    {
    }

    public static void play(final long seed, final int steps, final EventStream.EventConsumer consumer)
    {
        final RecordedOutput output = new RecordedOutput();
        output.consumer = consumer;
        final Exchange exchange = new Exchange(output, BehaviourTest.NEXT);
        final RandomFlow flow = new RandomFlow(seed, new DirectInput(exchange), exchange, output);
        flow.setUp();
        for (int i = 0; i < steps; i++)
        {
            flow.step();
        }
    }
}
