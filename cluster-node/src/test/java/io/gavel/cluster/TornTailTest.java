package io.gavel.cluster;

import org.agrona.BitUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node whose process died in the midst of a write starts again, without what was never whole. */
@Tag("slow")
@Timeout(90)
class TornTailTest
{
    private static final int FRAME_ALIGNMENT = 32;
    private static final int TORN_LENGTH = 8_000;

    @Test
    void shouldCutTheTornFragmentOfEachRecordingAndStart() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final long eventSeq;
            try (VenueClient operator = operator(cluster))
            {
                operator.addInstrument("AAPL");
                eventSeq = operator.hashState();
            }
            cluster.stopAsIfKilled(0);
            final int torn = tear(cluster.dataDir(0).resolve("archive"));
            assertTrue(torn >= 2, "the log and the events, found " + torn);

            final ByteArrayOutputStream told = new ByteArrayOutputStream();
            cluster.start(0, TestCluster.BUILD, new PrintStream(told, true, StandardCharsets.UTF_8));
            cluster.awaitLeader();
            final String output = told.toString(StandardCharsets.UTF_8);
            assertEquals(torn, output.lines().filter((line) -> line.contains("torn fragment")).count(), output);
            try (VenueClient operator = operator(cluster))
            {
                operator.addInstrument("MSFT");
            }
            assertTrue(cluster.statusLong(0, "eventSeq") > eventSeq);
            assertTrue(RecordedEvents.read(cluster.members().nodes().get(0).archiveEndpoint()).lastEventSeq() >
                eventSeq);
        }
    }

    private static VenueClient operator(final TestCluster cluster)
    {
        return new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD);
    }

    /** Begins a frame of two pages behind the last one of each recording, and leaves the rest of it out. */
    private static int tear(final Path archive) throws IOException
    {
        final List<Path> segments = new ArrayList<>();
        try (Stream<Path> files = Files.list(archive))
        {
            files.filter((file) -> file.toString().endsWith(".rec")).forEach(segments::add);
        }
        for (final Path segment : segments)
        {
            try (FileChannel channel = FileChannel.open(
                segment, StandardOpenOption.READ, StandardOpenOption.WRITE))
            {
                final ByteBuffer header = ByteBuffer.allocate(FRAME_ALIGNMENT).order(ByteOrder.LITTLE_ENDIAN);
                long offset = 0;
                int length;
                while ((length = frameLength(channel, header, offset)) > 0)
                {
                    offset += BitUtil.align(length, FRAME_ALIGNMENT);
                }
                header.clear();
                header.putInt(0, TORN_LENGTH).putLong(16, 77);
                channel.write(header, offset);
            }
        }
        return segments.size();
    }

    private static int frameLength(final FileChannel channel, final ByteBuffer header, final long offset)
        throws IOException
    {
        header.clear();
        return channel.read(header, offset) < FRAME_ALIGNMENT ? 0 : header.getInt(0);
    }
}
