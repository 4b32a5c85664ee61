package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class SnapshotTimesTest
{
    private final SnapshotTimes times = new SnapshotTimes();

    @Test
    void shouldCountThePauseUntilTheArchiveHasTheSnapshot()
    {
        final AtomicBoolean isOver = new AtomicBoolean();
        times.onDuty();
        times.begin(isOver::get);
        // While the service waits for the archive, in the middle of the snapshot and behind its last record.
        times.onDuty();
        times.written(100);
        times.onDuty();
        assertTrue(json().startsWith("{\"snapshotPauseMs\":-1,\"snapshotBytes\":100,"), json());
        isOver.set(true);
        times.onDuty();
        final String first = json();
        assertFalse(first.contains("\"snapshotPauseMs\":-1"), first);
        times.onDuty();
        assertEquals(first, json());
    }

    private String json()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode();
        times.appendTo(json);
        return json.toString();
    }
}
