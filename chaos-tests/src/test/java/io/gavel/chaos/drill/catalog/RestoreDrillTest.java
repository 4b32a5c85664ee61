package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drills;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** The tests in which clients of every kind live through a restore. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RestoreDrillTest
{
    @Test
    void shouldTakeBackWhatARestoreHasLost() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes(RestoreWithGateways.drill(1));
    }

    @Test
    @Tag("long")
    void shouldDoSoAgainUnderGatewaysThatAreDead() throws InterruptedException
    {
        Drills.assertPassWithPatientNodes(RestoreWithGateways.drill());
    }
}
