package io.gavel.ops.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VenueStatusTest
{
    @Test
    void shouldNameTheProcessOfEachNodeThatAnswers()
    {
        final VenueStatus status = new VenueStatus(Members.parse("127.0.0.1:9000,127.0.0.1:9010,127.0.0.1:9020"),
            List.of(Optional.of(new NodeStatus(Output.object().put("pid", 4711))), Optional.empty(), Optional.empty()),
            Optional.empty(), false);
        assertEquals(List.of("PID", "4711", "-", "-"),
            status.text().lines().map(line -> line.strip().split(" +")[1]).toList());
    }
}
