package io.gavel.ops.venue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class RehearsalTest
{
    @Test
    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    void shouldTradeBySdkRestAndFixWithStreamsAndAReporterInOneProcess() throws Exception
    {
        assertTrue(Rehearsal.run(200, 1) > 100);
    }

    @Test
    @Tag("long")
    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    void shouldDoSoAsLongAsTheLauncherAsks() throws Exception
    {
        assertTrue(Rehearsal.run(Rehearsal.ORDERS_MAX, Rehearsal.SNAPSHOTS) > 100);
    }
}
