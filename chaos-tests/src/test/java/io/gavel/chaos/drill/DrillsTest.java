package io.gavel.chaos.drill;

import io.gavel.suite.HostAddresses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import java.util.concurrent.TimeUnit;

/**
 * The drills among the system tests. Their nodes wait longer for each other, so that tests beside these cause no
 * elections. {@link EveryDrillTest} has all drills.
 */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@ExtendWith(HostAddresses.Changing.class)
class DrillsTest
{
    /** Two drills on one venue: the second check goes on where the first ended. */
    @Test
    void shouldLoseAndDoubleNothingWhenLeaderAndGatewayAreKilled() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes("leader-kill", "gateway-kill");
    }
}
