package io.gavel.chaos.drill;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** Two drills on one venue: the second check goes on where the first ended. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DrillsTest
{
    @Test
    void shouldLoseAndDoubleNothingWhenLeaderAndGatewayAreKilled() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes(Drills.named("leader-kill"), Drills.named("gateway-kill"));
    }
}
