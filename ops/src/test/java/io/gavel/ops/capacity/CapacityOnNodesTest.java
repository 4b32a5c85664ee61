package io.gavel.ops.capacity;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a real node makes of its heap and its disk. */
@Tag("slow")
class CapacityOnNodesTest
{
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    private Path directory;
    private LocalVenue venue;

    private Run gavel(final String... words)
    {
        return Run.of(Stream.concat(Stream.of(words), Stream.of("--venue", venue.venueFile().toString()))
            .toArray(String[]::new));
    }

    private long capacityMib() throws IOException
    {
        final JsonNode shown = Output.JSON.readTree(gavel("capacity", "show", "--json").out());
        return shown.path("bytes").asLong() >> 20;
    }

    private Run applyInstruments(final int count) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("more.yaml"),
            "assets: [{symbol: USD, decimals: 2}]\ninstruments: " +
            IntStream.range(0, count).mapToObj(i -> "{symbol: S" + i + "}").toList());
        return gavel("apply", file.toString(), "--why", "test");
    }

    @Test
    void shouldEndTheWarningsByTheRunbookABoundIsNear() throws Exception
    {
        try (LocalVenue started =
            LocalVenue.start(new VenueContext().nodes(1).withGateway(false).directoryIn(directory).nodeHeap("256m")))
        {
            venue = started;
            await().atMost(BOUND).until(() -> gavel("capacity", "set", "4m", "--why", "test").status() == 0);
            await().atMost(BOUND).until(() -> capacityMib() == 4);
            final Run tooMany = applyInstruments(1_000);
            assertTrue(tooMany.err().matches("(?s).*bound capacity_reference_data.*nothing was changed.*"),
                tooMany.err());
            assertTrue(applyInstruments(900).out().contains("1801 changes made"));

            await().atMost(BOUND).until(() -> gavel("status").out().contains("% full"));
            for (final String command : new String[]{"status", "doctor"})
            {
                final String told = gavel(command).out();
                assertTrue(told.matches("(?s).*capacity_reference_data is \\d+% used.*time left.*"), told);
            }
            final String shown = gavel("capacity", "show").out();
            assertTrue(shown.contains("(near)") && shown.contains("Its name is operator."), shown);
            assertTrue(gavel("capacity", "set", "1m", "--why", "test").err().contains("needs at least 4m"));

            assertEquals(0, gavel("capacity", "set", "auto", "--why", "test").status());
            final String again = gavel("capacity", "set", "auto", "--why", "test").err();
            assertTrue(again.matches("(?s).*ALREADY_SO.* MiB already.*larger heap.*"), again);
            await().atMost(BOUND).until(() -> !gavel("status").out().matches("(?s).*(% full|its bound).*"));
            assertEquals(0, applyInstruments(1_000).status());
        }
    }

    @Test
    void shouldTakeItsCapacityFromTheHeapAndRefuseOrdersOnAFullDiskAndRefuseToStartTooSmall() throws Exception
    {
        // Enough to start with, and less than twice that.
        final long spaceMin = Files.getFileStore(directory).getUsableSpace() / 10 * 7;
        final VenueContext context = new VenueContext().nodes(1).withGateway(false).directoryIn(directory)
            .nodeHeap("512m").nodeProperty("gavel.data.space.min", Long.toString(spaceMin));
        try (LocalVenue started = LocalVenue.start(context); GavelClient client = started.connectOperator())
        {
            venue = started;
            final GavelOperator operator = client.operator().because("test");
            operator.addAsset("USD", 2).join();
            operator.addAsset("ACME", 0).join();
            operator.addInstrument("ACME", "ACME", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
            final long account = operator.addAccount(0).join().resultId();
            operator.deposit(account, "USD", new BigDecimal("1000")).join();
            await().atMost(BOUND).until(() -> gavel("status").out().contains("CRITICAL: The venue refuses new orders"));
            assertEquals(RejectReason.DISK_FULL,
                client.placeOrder(NewOrder.limit("ACME", Side.BUY, 1, "1.00").account(account)).join().rejectReason());

            assertEquals(237, capacityMib(), 2);
            final Run tooMuch = gavel("capacity", "set", "1g", "--why", "test");
            assertTrue(tooMuch.status() == 1 && tooMuch.err().contains("-Xmx1792m"), tooMuch.err());
            assertTrue(tooMuch.err().contains("processes.yaml"), tooMuch.err());
            assertEquals(0, gavel("capacity", "set", "250m", "--why", "test").status());
            await().atMost(BOUND).until(() -> capacityMib() == 250);
            assertEquals(0, gavel("snapshot").status());

            venue.killNode(0);
            venue.placement(0).heap("256m");
            venue.restartNode(0);
            await().atMost(BOUND).until(() -> !venue.isNodeAlive(0));
            final String log = Files.readString(venue.nodeLog(0));
            assertTrue(log.contains("too small for the venue's capacity of 250 MiB: start it with"), log);
        }
    }
}
