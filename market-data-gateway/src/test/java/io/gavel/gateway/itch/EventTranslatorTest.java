package io.gavel.gateway.itch;

import com.sun.management.ThreadMXBean;
import io.gavel.engine.GoldenFiles;
import io.gavel.engine.GoldenScript;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.itch.TranslatedEvents.Message;
import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchField;
import io.gavel.itch.ItchSession;
import io.gavel.itch.MoldUdp64;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.*;

class EventTranslatorTest
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long SEED = Long.getLong("itch.seed", 1);

    private final TranslatedEvents line = new TranslatedEvents();
    private final EventEncoder events = new EventEncoder();

    @TempDir
    Path directory;

    @Test
    void shouldGiveJunctureTheBooksAfterEachCommandOfTheEnginesScripts() throws IOException
    {
        for (final Path script : GoldenFiles.all())
        {
            play(script);
        }
    }

    private static void play(final Path script) throws IOException
    {
        final TranslatedEvents replayed = new TranslatedEvents();
        final GoldenScript engine = GoldenFiles.venueFor(script, replayed);
        final JunctureBooks books = new JunctureBooks();
        for (final String block : Files.readString(script).strip().split("\n\n+"))
        {
            for (final String command : block.lines().takeWhile((text) -> !text.startsWith("----")).toList())
            {
                engine.run(command);
                for (final Message message : replayed.take())
                {
                    if (message.bytes().hasRemaining())
                    {
                        books.parser.message(message.bytes());
                    }
                }
                books.assertSameAs(engine.venue(), GoldenFiles.name(script) + ": " + command);
            }
        }
        assertSnapshotAgreesFromTheNextDayOn(engine, replayed, script.toString());
    }

    @Test
    void shouldAgreeFromTheNextDayOnWithALineThatBeganFromASnapshot()
    {
        final SeededVenue venue = new SeededVenue(SEED, line);
        for (int i = 0; i < 1_000 || venue.engine.venue().orders().openCount() < 30; i++)
        {
            venue.step();
        }
        assertSnapshotAgreesFromTheNextDayOn(venue.engine, line, "seed " + SEED);
    }

    private static void assertSnapshotAgreesFromTheNextDayOn(
        final GoldenScript engine, final TranslatedEvents replayed, final String where)
    {
        final List<DirectBuffer> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) ->
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            records.add(new UnsafeBuffer(bytes));
        });
        final TranslatedEvents late = new TranslatedEvents();
        late.translator.onSnapshot(new VenueSnapshot(new Checkpoint(engine.venue().eventSeq(), 0), records));
        assertNotEquals(replayed.translator.state().name, late.translator.state().name, where);

        final List<List<Message>> openings = new ArrayList<>();
        for (final TranslatedEvents each : List.of(replayed, late))
        {
            each.take();
            TranslatedEvents.play(new EventEncoder().at(engine.venue().timeNs() + DAY_NS).deposit(1, 1), each);
            openings.add(each.take().stream().filter((message) -> message.bytes().hasRemaining()).toList());
        }
        assertEquals(1, openings.get(0).get(0).sequence(), where);
        assertEquals(openings.get(0), openings.get(1), where);
    }

    @Test
    void shouldGiveTheSameMessagesAfterRestartsFromCheckpoints() throws IOException
    {
        final TranslatedEvents[] restarted = { new TranslatedEvents() };
        final List<Message> ofRestarted = new ArrayList<>();
        final SeededVenue venue = new SeededVenue(SEED, (templateId, buffer, offset, length, eventSeq) ->
        {
            line.onEvent(templateId, buffer, offset, length, eventSeq);
            restarted[0].onEvent(templateId, buffer, offset, length, eventSeq);
        });
        for (int i = 1; i <= 3_000; i++)
        {
            venue.step();
            ofRestarted.addAll(restarted[0].take());
            if (0 == i % 250)
            {
                final Checkpoint place = new Checkpoint(i, 2, 3, 4, 5);
                new ItchCheckpoint(place, new SessionState(restarted[0].translator.state())).write(directory);
                final ItchCheckpoint read = ItchCheckpoint.read(directory);
                assertEquals(place, read.place());
                restarted[0] = new TranslatedEvents(read.state());
            }
            if (1_600 == i)
            {
                venue.engine.run("after 86400s");
            }
        }

        assertEquals(2, ofRestarted.stream().map(Message::session).distinct().count());
        assertIterableEquals(line.take(), ofRestarted);
    }

    @Test
    void shouldRefuseACheckpointOfAnotherVersionAndSetADamagedOneAside() throws IOException
    {
        translate(events.instrument(1, "AAPL", 1).added(1, 1, Side.BUY, 100, 5));
        new ItchCheckpoint(new Checkpoint(9, 9), line.translator.state()).write(directory);
        final Path file = directory.resolve(ItchCheckpoint.FILE_NAME);
        final byte[] bytes = Files.readAllBytes(file);

        bytes[bytes.length - 9]++;
        Files.write(file, bytes);
        assertEquals(Checkpoint.BEGINNING, ItchCheckpoint.read(directory).place());

        bytes[7]++;
        Files.write(file, bytes);
        assertThrows(UnknownFormatException.class, () -> ItchCheckpoint.read(directory));
    }

    @Test
    void shouldCapEachFillOfAnAuctionAndPutItsVolumeIntoTheCross()
    {
        translate(events.instrument(1, "AAPL", 1).phase(1, TradingPhase.OPENING_AUCTION, PhaseReason.SCHEDULE, 0)
            .added(1, 1, Side.BUY, 101, 2).added(1, 2, Side.SELL, 99, 9));

        final List<Message> auction = translate(events.indicative(1, 100, 8, 1, Side.SELL)
            .auctionExecuted(1, 1, 2, 100, 5, 0, 4).auctionExecuted(1, 1, 2, 100, 3, 0, 1)
            .uncrossed(1, TradingPhase.OPENING_AUCTION, 100, 8, 1, Side.SELL).corrected(1, 2, 100, 3, 99, 2));

        assertEquals("ICCCQBP", types(auction));
        assertEquals(List.of(8L), numbers(auction.subList(0, 1), ItchField.PAIRED_SHARES));
        assertEquals(List.of(2L, 5L, 3L), numbers(auction.subList(1, 4), ItchField.SHARES));
        assertEquals(List.of(10_000L, 10_000L, 10_000L, 10_000L), numbers(auction.subList(1, 5), ItchField.PRICE));
        assertEquals(List.of(8L), numbers(auction.subList(4, 5), ItchField.CROSS_SHARES));
        assertEquals(List.of(2L, 2L), numbers(auction.subList(5, 7), ItchField.MATCH_NUMBER));
        assertEquals(List.of(9_900L), numbers(auction.subList(6, 7), ItchField.PRICE));
    }

    @Test
    void shouldOmitAndCountWhatDoesNotFit()
    {
        final long ticksMax = 0xFFFF_FFFFL / 100;
        translate(events.instrument(1, "AAPL", 1));

        final List<Message> messages = translate(events.instrument(65_536, "LAST", 1)
            .added(65_536, 9, Side.BUY, 1, 1).added(1, 1, Side.SELL, ticksMax, 5)
            .added(1, 2, Side.BUY, ticksMax + 1, 5).added(1, 3, Side.BUY, 1L << 32, 5).deleted(1, 3, 5)
            .auctionExecuted(1, 2, 1, ticksMax + 1, 5, 0, 0));

        assertEquals("AX", types(messages));
        assertEquals(6, line.counters.omitted.get());
    }

    @Test
    void shouldBeginASessionEachDayAndAfterARestore()
    {
        final List<Message> first = translate(events.instrument(1, "AAPL", 1).added(1, 7, Side.BUY, 100, 5));
        final List<Message> restored = translate(events.epoch(5, 0));
        final List<Message> next = translate(events.at(EventEncoder.FIRST_TIME_NS + DAY_NS).deleted(1, 7, 5));

        assertEquals(List.of("SSRHA", ".SRHAS", ".SRHASD"), List.of(types(first), types(restored), types(next)));
        assertEquals(6, restored.get(0).sequence());
        assertEquals(List.of(4L, 4L), numbers(List.of(next.get(4), next.get(6)), ItchField.REFERENCE));
        assertTrue(first.get(1).session().compareTo(restored.get(1).session()) < 0);
        assertEquals(LocalDate.of(2020, 1, 31), ItchSession.date(next.get(1).session()).orElseThrow());
    }

    @Test
    void shouldAllocateNothingForOrdersAndTradesOnceTheStoreIsFull()
    {
        translate(events.instrument(1, "AAPL", 1));
        final UnsafeBuffer batch = new UnsafeBuffer(
            events.added(1, 1, Side.BUY, 100, 5).reduced(1, 1, 1, 4).deleted(1, 1, 4).added(1, 2, Side.BUY, 100, 5)
                .executed(1, 2, Side.SELL, 100, 5, 0).batch());
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[MoldUdp64.PACKET_LENGTH_MAX]);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final int batches = 20_000;
        long bytes = 0;

        for (int round = 0; round < 2; round++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < batches; i++)
            {
                EventStream.forEachEvent(header, batch, 0, batch.capacity(), line);
                while (line.store.unsentBytes() > 0)
                {
                    line.store.nextPacket(packet);
                }
            }
            bytes = threads.getCurrentThreadAllocatedBytes() - before;
        }

        assertTrue(bytes < batches, bytes + " bytes");
    }

    private List<Message> translate(final EventEncoder batch)
    {
        TranslatedEvents.play(batch, line);
        return line.take();
    }

    private static String types(final List<Message> messages)
    {
        return messages.stream().map((each) -> each.bytes().hasRemaining() ? "" + (char)each.bytes().get(0) : ".")
            .collect(Collectors.joining());
    }

    private static List<Long> numbers(final List<Message> messages, final ItchField field)
    {
        final ItchDecoder decoder = new ItchDecoder();
        return messages.stream().map((message) ->
        {
            decoder.wrap(new UnsafeBuffer(message.bytes()), 0, message.bytes().capacity());
            return decoder.number(field);
        }).toList();
    }
}
