package io.gavel.cluster.duty;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;
import org.junit.jupiter.api.Test;

class DriverCycleTest
{
    private record Part(String roleName) implements Agent
    {
        @Override
        public int doWork()
        {
            return 0;
        }
    }

    @Test
    void shouldRefuseADriverWhosePartsAreNotTheOnesThatItRuns()
    {
        final Agent driver = new CompositeAgent(new Part("sender"), new Part("receiver"), new Part("resolver"));

        final String message = assertThrows(IllegalStateException.class, () -> new DriverCycle(driver)).getMessage();

        assertTrue(message.endsWith("found [sender, receiver, resolver]"), message);
    }
}
