package io.gavel.cluster.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.cluster.FrozenNode;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.released.FrozenArchive;
import io.gavel.venue.ConsumerPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("frozen")
class FrozenRetentionTest
{
    private static final String RELEASE = "96832047";

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException
    {
        FrozenArchive.unpack(RELEASE + "/retention.tar.gz", directory);
    }

    @Test
    void shouldReadTheNodesEventsFromAReleasedColdFile() throws IOException
    {
        final Path cold = directory.resolve("cold");
        final ColdDirectory.Check check = ColdDirectory.check(cold, ReadingProgress.NONE);
        assertEquals(List.of(), check.faults());
        assertEquals(1, check.files());

        final Path segment = new FrozenNode(directory, RELEASE).dir().resolve("archive/1-0.rec");
        try (ColdTerm recorded = new ColdTerm(); ColdTerm read = new ColdTerm())
        {
            final int length = recorded.readRecorded(segment, 0, 0, ColdTerm.LENGTH);
            read.readCold(new ColdDirectory(cold).file(0), 0);

            assertEquals(79_712, length);
            assertEquals(new UnsafeBuffer(recorded.frames(), 0, length), new UnsafeBuffer(read.frames(), 0, length));
        }
    }

    @Test
    void shouldKnowTheConsumersOfARelease()
    {
        final List<ConsumerTable.Row> rows = new ConsumerTable(directory.resolve("consumers")).consumers();

        assertEquals(7, rows.size());
        final String name = "drop-copy-vm-20a938";
        assertEquals(new ConsumerTable.Row(name, new ConsumerPlace(name, 11_200, ConsumerPlace.NO_LOG), 1798440913978L),
            rows.get(2));
    }
}
