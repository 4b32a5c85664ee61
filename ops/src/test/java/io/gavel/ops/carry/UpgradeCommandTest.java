package io.gavel.ops.carry;

import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.participant.Participant;
import io.gavel.ops.Run;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.SnapshotMassCancelsDecoder;
import io.gavel.schema.SnapshotStepsDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static io.gavel.schema.Side.BUY;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the command makes and refuses, without starting a node. */
class UpgradeCommandTest
{
    @TempDir
    private Path dir;
    private Path old;
    private Path to;

    @BeforeEach
    void unpack() throws IOException
    {
        old = FrozenVenues.unpack("final", dir);
        to = dir.resolve("new");
    }

    @Test
    void shouldCarryOneNodeOverAfterAKilledRunAndLeaveItUntouched() throws IOException
    {
        Files.createDirectories(to);
        Files.writeString(Files.createDirectories(dir.resolve("new.upgrading/unfinished/seed")).resolve("half"), "x");
        final Map<Path, Long> before = checksums(old);

        final Run run = FrozenVenues.upgrade(old.resolve("node0"), to);

        assertEquals(0, run.status(), run.err());
        assertEquals(18, run.json().path("openOrders").asInt());
        assertEquals(6, run.json().path("trades").asInt());
        assertTrue(run.out().contains("EUR/SHARES") && run.out().contains("earlier days (1)"), run.out());
        assertEquals(before, checksums(old));
        assertEquals(Set.of("final", "new"), Set.of(dir.toFile().list()));
        final Run verify = Run.of("verify", to.toString());
        assertEquals(0, verify.status(), verify.out() + verify.err());
        assertTrue(verify.out().contains(run.json().path("businessHash").asString()), verify.out());
        assertRefused(1, "was not written by release b0dbf227", to, dir.resolve("again"));
    }

    @Test
    void shouldCarryAVenueOntoADiskOfItsOwn() throws IOException
    {
        Files.createDirectories(to.resolve("lost+found"));

        final Run run = FrozenVenues.upgrade(old, to);

        assertEquals(0, run.status(), run.err());
        assertEquals(0, Run.of("verify", to.resolve("node0").toString()).status());
        assertTrue(Files.exists(to.resolve("lost+found")));
        assertEquals(List.of(), List.of(to.toFile().list((parent, name) -> name.startsWith("gavel."))));
    }

    @Test
    void shouldSayHowToTakeASnapshotWhereThereIsNone() throws IOException
    {
        final Path venue = FrozenVenues.unpack("no-snapshot", dir).toRealPath();
        final Run run = assertRefused(1, "has no snapshot", venue, to);
        assertTrue(run.err().contains("./gavel snapshot --venue " + venue.resolve("venue.properties")), run.err());
        assertTrue(run.err().contains("-Dgavel.data.dir=" + venue.resolve("node0")), run.err());
    }

    @Test
    void shouldRefuseWhereAnyNodeTradedBehindTheSnapshot() throws IOException
    {
        Files.move(FrozenVenues.unpack("traded-on", dir).resolve("node0"), old.resolve("node1"));
        assertRefused(1, "node1 has 6 command(s) after log position 19488", old, to);

        // The events tell it too, as they must where a timer has traded.
        final OldNode node = node("node1");
        assertThrows(NoFinalSnapshot.class, () -> new EventHistory(node, assets(node)).checkNothingFollows(node));
    }

    @Test
    void shouldRefuseARunningVenueAndASecondUpgrade() throws IOException
    {
        final NodeLock running = NodeLock.exclusive(old.resolve("node0"));
        try (running)
        {
            assertRefused(1, "is running", old, to);
        }
        final Staging other = new Staging(to);
        try (other)
        {
            assertRefused(1, "another upgrade is making", old, to);
        }
    }

    @Test
    void shouldRefuseDirectoriesThatDoNotFit() throws IOException
    {
        assertRefused(2, "no such directory", dir.resolve("none"), to);
        assertRefused(2, "holds no node", old.resolve("gateway"), to);
        assertRefused(2, "would write into --from", old,
            Files.createSymbolicLink(dir.resolve("link"), old).resolve("new"));
        assertRefused(2, "not a blank directory", old, dir);
        Files.createDirectories(dir.resolve("new.upgrading/mine"));
        assertRefused(1, "holds other files", old, to);
    }

    @Test
    void shouldNameTheFileOfAnyFlippedBitInEventsOrSnapshot() throws IOException
    {
        final NodeStorage storage = node("node0").storage();
        final List<NodeStorage.Place> frames = new ArrayList<>(storage.places(storage.catalog().events(), 0));
        frames.addAll(storage.places(storage.catalog().find(storage.newestSnapshot().service().recordingId()), 0));
        final Random random = new Random(1);
        for (int i = 0; i < 20; i++)
        {
            final NodeStorage.Place frame = frames.get(random.nextInt(frames.size()));
            final long at = frame.offset() + random.nextInt(DataHeaderFlyweight.HEADER_LENGTH, frame.length());
            final int bit = random.nextInt(Byte.SIZE);
            flip(frame.file(), at, bit);
            assertRefused(1, frame.file().getFileName().toString(), old, to);
            flip(frame.file(), at, bit);
        }
    }

    @Test
    void shouldRefuseASnapshotThatWasTakenDuringLongWork()
    {
        for (final int record : List.of(
            SnapshotStepsDecoder.TEMPLATE_ID, SnapshotMassCancelsDecoder.TEMPLATE_ID, OldIds.MARKET_RESUME))
        {
            assertThrows(NoFinalSnapshot.class,
                () -> new StateTranslator(null, null).onRecord(new OldMessage(record, 0, ByteBuffer.allocate(0))));
        }
    }

    @Test
    void shouldKeepTheDayAndItsClientOrderIds()
    {
        final Venue venue = translate(node("node0"));
        final Participant bob = venue.participants().get(2);
        final UnsafeBuffer filled = new UnsafeBuffer(Arrays.copyOf("\003103".getBytes(US_ASCII), Long.BYTES));

        assertTrue(bob.clOrdIds().contains(new ClOrdId().read(filled, 0, bob.hashSalt()).hash()));
        assertEquals(TimeUnit.HOURS.toNanos(1), bob.connection(3).disconnectTimer().durationNs);
        assertFalse(venue.instruments().get(1).trading().isDayOver);
        assertTrue(venue.instruments().get(7).trading().isDayOver);
    }

    @Test
    void shouldFindAnotherPriorityAndAnotherBalance()
    {
        final OldNode node = node("node0");
        final Venue venue = translate(node);
        final OrderBook book = venue.instruments().get(1).book();
        final int first = book.first(BUY);
        book.unlink(first);
        book.rest(first, BUY, 9800, 40);
        assertDiffers("the next order of instrument 1", node, venue);

        venue.accounts().balances().adjust(0, 1);
        assertDiffers("account 1 in CHF", node, venue);
    }

    private static void assertDiffers(final String what, final OldNode node, final Venue venue)
    {
        final String message =
            assertThrows(CommandFailure.class, () -> Comparison.check(node, assets(node), venue)).getMessage();
        assertTrue(message.contains(what), message);
    }

    private OldNode node(final String name)
    {
        return new OldNode(NodeFiles.ofLocked(old.resolve(name)));
    }

    private static AssetMap assets(final OldNode node)
    {
        return new AssetMap(node, note -> {});
    }

    private static Venue translate(final OldNode node)
    {
        final EventHistory events = new EventHistory(node, assets(node));
        events.write((buffer, offset, length) -> {}, (step, done, total) -> {});
        return new StateTranslator(assets(node), events).translate(node, note -> {}).venue();
    }

    private Run assertRefused(final int status, final String words, final Path from, final Path target)
    {
        final Set<String> before = Set.of(dir.toFile().list());
        final Run run = FrozenVenues.upgrade(from, target);
        assertEquals(status, run.status(), run.err());
        assertTrue(run.err().contains(words), run.err());
        assertEquals(before, Set.of(dir.toFile().list()));
        return run;
    }

    private static void flip(final Path path, final long at, final int bit) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            file.seek(at);
            final int value = file.read();
            file.seek(at);
            file.write(value ^ 1 << bit);
        }
    }

    private static Map<Path, Long> checksums(final Path tree) throws IOException
    {
        final Map<Path, Long> checksums = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(tree))
        {
            for (final Path file : paths.filter(Files::isRegularFile).toList())
            {
                final CRC32C crc = new CRC32C();
                crc.update(Files.readAllBytes(file));
                checksums.put(file, crc.getValue());
            }
        }
        return checksums;
    }
}
