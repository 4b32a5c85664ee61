package io.gavel.gateway.itch;

import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.released.FrozenArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("frozen")
class FrozenItchCheckpointTest
{
    @Test
    void shouldOpenAReleasedFile(@TempDir final Path directory) throws IOException
    {
        FrozenArchive.unpack("853b9c3b/feeds.tar.gz", directory);

        final ItchCheckpoint read = ItchCheckpoint.read(directory);

        assertEquals(new Checkpoint(40_535, 2_508_288, 1798349371095226236L, 1798349281713L, 0), read.place());
        assertEquals("261227E7gV 20064", read.state().name + " " + read.state().nextSequence);
        assertEquals(10, read.state().directory().size());
        assertEquals(List.of(241L, 120L, 60_400L, 17_980_867_302L, 4_746_816L), sums(read.state().orders));
    }

    @Test
    void shouldOpenAFileWithARenamedInstrument(@TempDir final Path directory) throws IOException
    {
        FrozenArchive.unpack("96832047/gateway.tar.gz", directory);

        final ItchCheckpoint read = ItchCheckpoint.read(directory);

        assertEquals(FrozenStores.reached("96832047"), read.place());
        assertEquals(3, read.state().directory().size());
        assertEquals("261228HgVX 50", read.state().name + " " + read.state().nextSequence);
        assertEquals(List.of(16L, 9L, 883L, 1_211_550_000L, 385L), sums(read.state().orders));
    }

    // Orders, buy orders, shares, prices and references.
    private static List<Long> sums(final OrderTable orders)
    {
        return Stream.<IntToLongFunction>of(
            slot -> 1, slot -> orders.isBuy(slot) ? 1 : 0, orders::shares, orders::priceField, orders::reference)
            .map(field -> Arrays.stream(orders.slotsByReference()).mapToLong(field).sum()).toList();
    }
}
