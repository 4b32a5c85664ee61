package io.gavel.ops.maker;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.ops.Gavel;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.Shares;
import io.gavel.process.Jvm;
import io.gavel.schema.CancelReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VenueMakerCommandTest
{
    private static final char[] PASSWORD = "alices-secret".toCharArray();
    private static final Duration BOUND = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --timer 500ms      | --timer in seconds 0.5: expected 1 to 3600
        --lots 101         | --lots 101: expected 1 to 100
        --max-loss -1      | --max-loss -1: expected
        --max-rate 0       | --max-rate 0: expected 1 to
        --k 0              | k 0: expected
        --gamma NaN        | gamma NaN: expected
        --lines 127.0.0.1  | --lines: expected host:port
        """)
    void shouldRefuseAWrongOptionBeforeItLooksForAVenue(final String option, final String sentence)
    {
        final Run run = Run.of(("maker AAPL " + option).split(" "));

        assertEquals(2, run.status());
        assertTrue(run.err().contains(sentence), run.err());
    }

    @Test
    void shouldLeaveTheAddressesOfTlsGatewaysToTheSdk() throws IOException
    {
        final Run run = Run.of("maker", "AAPL", "--members", "tls://127.0.0.1", "--lines", "127.0.0.1:0",
            "--participant", "alice", "--password-file", Files.writeString(folder.resolve("password"), "x").toString());

        assertEquals(2, run.status());
        assertTrue(run.err().contains("expected tls://host:port"), run.err());
    }

    @Test
    @Tag("slow")
    void shouldLoseItsQuotesByTheTimerWhenItIsKilled() throws Exception
    {
        try (JvmVenue venue = new JvmVenue(1); GavelClient operator = venue.connectOperator())
        {
            final int port = FreePorts.blocks(1);
            venue.startGateway(Map.of(ItchSettings.DESTINATIONS, "127.0.0.1:" + port,
                ItchSettings.REQUEST_PORT, "" + (port + 1), ItchSettings.SNAPSHOT_PORT, "" + (port + 2)));
            final GavelOperator desk = operator.operator();
            Shares.list(desk, "AAPL", new BigDecimal("0.01"));
            final long own = fund(desk, VenueOptions.done(desk.addParticipant("alice", PASSWORD, Role.TRADER)));
            final long others = fund(desk, operator.participantId());
            operator.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "319.00").account(others)).join();
            operator.placeOrder(NewOrder.limit("AAPL", Side.SELL, 1, "321.00").account(others)).join();
            final Path password = Files.writeString(folder.resolve("password"), new String(PASSWORD));

            final Process maker = start("maker", "AAPL", "--timer", "1s", "--venue", venue.venueFile().toString(),
                "--participant", "alice", "--password-file", password.toString(), "--audit", folder.toString(),
                "--account", "alice");
            try (GavelClient alice = GavelClient.connect(logon(venue)))
            {
                await().atMost(BOUND).failFast(() -> assertTrue(maker.isAlive(), Files.readString(log())))
                    .until(() -> alice.openOrders(own).join().size() == 2);
                maker.destroyForcibly().waitFor();
                await().atMost(BOUND).until(() -> alice.openOrders(own).join().isEmpty());
            }
            finally
            {
                maker.destroyForcibly();
            }

            final List<ExecutionReport> reports = new CopyOnWriteArrayList<>();
            GavelClient.connect(logon(venue).connectionId(13).lastReportSeq(0).executionListener(reports::add)).close();
            assertEquals(List.of(CancelReason.DEAD_MAN, CancelReason.DEAD_MAN),
                reports.stream().skip(reports.size() - 2).map(ExecutionReport::cancelReason).toList());
        }
    }

    private static long fund(final GavelOperator desk, final long participantId) throws InterruptedException
    {
        final long accountId = VenueOptions.done(desk.addAccount((int)participantId));
        VenueOptions.done(desk.deposit(accountId, Shares.CURRENCY, BigDecimal.valueOf(100_000)));
        VenueOptions.done(desk.deposit(accountId, "AAPL", BigDecimal.valueOf(100)));
        return accountId;
    }

    private static GavelClient.Context logon(final JvmVenue venue)
    {
        return new GavelClient.Context().members(venue.members().toString()).participant("alice").password(PASSWORD);
    }

    private Process start(final String... arguments) throws IOException
    {
        return new Jvm(Gavel.class, "-Xmx128m").process((Object[])arguments).log(log()).start().process();
    }

    private Path log()
    {
        return folder.resolve("maker.log");
    }
}
