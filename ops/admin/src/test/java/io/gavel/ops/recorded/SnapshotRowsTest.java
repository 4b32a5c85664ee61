package io.gavel.ops.recorded;

import io.gavel.schema.SnapshotVolumeDayEncoder;
import io.gavel.schema.SnapshotVolumesEncoder;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static io.gavel.client.transport.Message.message;
import static org.junit.jupiter.api.Assertions.assertEquals;

class SnapshotRowsTest
{
    @Test
    void shouldKeepTheVolumesOfAllDaysInOneSectionAndNameTheirDays()
    {
        final List<String> rows = new ArrayList<>();
        final SnapshotRows reader = new SnapshotRows((section, row, hash) ->
            rows.add(section + " " + row.path("date").asString("today") + " " + row.path("volumeMinor").asString("-")));

        Stream.of(volumes(5), message(new SnapshotVolumeDayEncoder()).date(20_000), volumes(7))
            .forEach(record -> reader.onRecord(record.buffer(), 0, record.limit()));

        assertEquals(List.of("volumes today 5", "volumes 20000 -", "volumes 20000 7"), rows);
    }

    private static MessageEncoderFlyweight volumes(final long minor)
    {
        final SnapshotVolumesEncoder record = message(new SnapshotVolumesEncoder());
        record.rowsCount(1).next().volumeMinor(minor).participantId(1);
        return record;
    }
}
