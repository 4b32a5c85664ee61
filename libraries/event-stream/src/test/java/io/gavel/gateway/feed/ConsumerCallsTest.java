package io.gavel.gateway.feed;

import io.aeron.archive.client.AeronArchive;
import io.gavel.gateway.EventNode;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class ConsumerCallsTest
{
    @Test
    void shouldDoNoHarmToANodeOfAnEarlierRelease(@TempDir final Path directory) throws IOException
    {
        final Members.Node member = EventNode.freeMembers(1).nodes().get(0);
        final EventNode node = new EventNode(member, directory).start();
        try (node; FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test");
            AeronArchive archive = AeronArchive.connect(ConsumerCalls.context(
                driver.aeron(), member, member.host(), ArchiveCredentials.NONE, TimeUnit.MINUTES.toNanos(1))))
        {
            final ConsumerCalls.Answer nothing = new ConsumerCalls.Answer(false, List.of());

            assertEquals(nothing, ConsumerCalls.report(archive, new ConsumerPlace("reports", 0, 0)));
            assertEquals(nothing, ConsumerCalls.list(archive));
        }
    }
}
