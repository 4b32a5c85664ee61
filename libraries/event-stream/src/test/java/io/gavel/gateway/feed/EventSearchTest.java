package io.gavel.gateway.feed;

import io.gavel.events.VenueEvents;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
@Timeout(120)
class EventSearchTest
{
    private static final int DEPOSITS_PER_BATCH = 400;

    @TempDir
    Path directory;

    @Test
    void shouldFindEventsInTheTermThatHoldsThem() throws IOException
    {
        final Members members = EventNode.freeMembers(1);
        try (EventNode node = new EventNode(members.nodes().get(0), directory).start();
            VenueEvents venue = new VenueEvents(members, ArchiveCredentials.NONE))
        {
            final EventEncoder events = new EventEncoder();
            final List<Checkpoint> terms = new ArrayList<>(List.of(Checkpoint.BEGINNING));
            while (terms.size() < 3)
            {
                final Checkpoint next = new Checkpoint(events.eventSeq(), (long)terms.size() * EventStream.TERM_LENGTH);
                IntStream.range(0, DEPOSITS_PER_BATCH).forEach(i -> events.deposit(1, 1));
                if (node.offer(events.batch()) > next.position())
                {
                    terms.add(next);
                }
            }
            node.publish(events.deposit(1, 1).batch());

            for (int i = 1; i < terms.size(); i++)
            {
                assertEquals(terms.get(i - 1), venue.before(terms.get(i).eventSeq()));
                assertEquals(terms.get(i), venue.before(terms.get(i).eventSeq() + 1));
            }
        }
    }
}
