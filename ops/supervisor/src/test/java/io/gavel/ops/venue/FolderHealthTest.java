package io.gavel.ops.venue;

import io.gavel.monitoring.HealthPages;
import io.gavel.ops.watch.ProcessHealth;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class FolderHealthTest
{
    @Test
    void shouldTellOfEachProcessWithOrWithoutAPort() throws IOException
    {
        final String silent = "127.0.0.1:" + FreePorts.blocks(1);
        try (FolderHealth health = new FolderHealth(() -> List.of(new FolderHealth.Service("maker", null, null),
            new FolderHealth.Service("backup", null, "it has ended"),
            new FolderHealth.Service("console", silent, null))))
        {
            final String page = HealthPages.fetch(Map.of("up", health.address()), Duration.ofSeconds(30)).get("up");

            assertEquals(List.of(ProcessHealth.running("maker"), ProcessHealth.down("backup", "it has ended"),
                ProcessHealth.down("console", "it does not answer at " + silent)),
                ProcessHealth.read("up", health.address(), page));
            assertFalse(health.isReady());
        }
    }
}
