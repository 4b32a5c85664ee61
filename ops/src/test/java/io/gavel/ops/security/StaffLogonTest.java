package io.gavel.ops.security;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.StaffLogon;
import io.gavel.cluster.TestCluster;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.ops.Run;
import io.gavel.ops.released.Calls;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.DriverDirectory;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

import static io.gavel.ops.cli.VenueOptions.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A demand on staff at real nodes, at each way in. */
@Tag("slow")
class StaffLogonTest
{
    private static final String PASSWORD = TestCluster.OPERATOR_PASSWORD;
    private static final String PASS = "a-pass-of-more-than-twenty-letters";
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final ConditionFactory AWAIT = Awaitility.await().atMost(LONG).pollInSameThread();

    @TempDir
    private Path dir;
    private TestCluster cluster;
    private FeedDriver driver;
    private GavelClient operator;
    private GavelClient console;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(console, operator, driver, cluster);
    }

    @Test
    void shouldTakeOnlyAPassAtEachWayInAndOnlyWhileItLasts() throws Exception
    {
        launch(1);
        try (DropCopyServer server = DropCopyServer.launch(
            new DropCopyContext().members(cluster.members()).credentials(TestCluster.FOLLOWER)))
        {
            assertAllEnd(server, PASSWORD, this::demand);
            assertSays("need a pass from the console", run("olga", PASSWORD, "staff list"));
            grant(Duration.ofMinutes(10));
            assertSays("nothing: must enrol", run("olga", PASS, "staff list"));
            assertSays("another operator", run("olga", PASS, "staff logon olga SERVICE --why x"));
            assertAllEnd(server, PASS, () -> grant(Duration.ofMillis(100)));
        }

        assertThrows(ArchiveException.class, () -> archive("sealed", PASSWORD));
        archive("operator", PASSWORD).close();
        assertTrue(cluster.status(0).contains("\"emergencyLogon\":false"));
        done(console.operator().staff().setFactor(olga().participantId(), 0, 7));
        assertSays("can enrol the next one", run("sealed", PASSWORD, "staff reset-factor olga --why lost"));
        assertSays("a password is enough", run("sealed", PASSWORD, "staff demand off --why outage"));
        assertSays("The emergency logon was used", Run.of("status", "--members", cluster.membersText()));
        connect("olga", PASSWORD).close();

        done(operator.operator().staff().setKind(olga().participantId(), LogonKind.PROVIDER));
        assertSays("single sign-on: unclaimed", run("sealed", PASSWORD, "staff list"));
        done(console.operator().staff().admit("olga", "https://id.example.com", "1", Role.OPERATOR));
        done(console.operator().staff().setFactor(olga().participantId(), 0, 8));
        assertSays("single sign-on, second factor", run("sealed", PASSWORD, "staff list"));
    }

    @Test
    void shouldOutlastAFailoverAndARestartFromASnapshot() throws Exception
    {
        launch(3);
        demand();
        grant(Duration.ofMinutes(10));
        connect("sealed", PASSWORD).close();
        try (GavelClient olga = connect("olga", PASS))
        {
            done(olga.operator().takeSnapshot());
            AWAIT.until(() -> IntStream.range(0, 3).allMatch(id -> cluster.statusLong(id, "snapshotLogPosition") > 0));
            cluster.stop(cluster.awaitLeader());
            done(olga.operator().addAsset("USD", 2));
            assertEquals(0, cluster.statusLong(cluster.awaitLeader(), "framesRefused"));
        }
        cluster.stopAll();
        cluster.startAll();

        AWAIT.until(() -> cluster.status(cluster.awaitLeader()).contains("\"emergencyLogon\":true"));
        connect("olga", PASS).close();
        assertThrows(LogonRefusedException.class, () -> connect("olga", PASSWORD));
    }

    @Test
    void shouldOutlastARestoreWithWhatWasDoneByAPass() throws Exception
    {
        launch(1);
        demand();
        grant(Duration.ofMinutes(10));
        try (GavelClient olga = connect("olga", PASS))
        {
            done(olga.operator().addParticipant("rita", PASSWORD.toCharArray(), Role.RISK_OFFICER));
        }
        CloseHelper.closeAll(console, operator);
        cluster.stopAll();
        final String copy = Files.move(cluster.dataDir(0), cluster.dir().resolve("copy")).toString();

        for (final Run run : List.of(
            Run.of("verify", copy), Run.of("restore", "--from", copy, "--to", cluster.dataDir(0).toString())))
        {
            assertEquals(0, run.status(), run::toString);
        }
        cluster.startAll();

        assertSays("rita", run("olga", PASS, "staff list"));
        assertThrows(LogonRefusedException.class, () -> connect("rita", PASSWORD));
    }

    @Test
    @Tag("released")
    void shouldKeepEveryReleasedField() throws Exception
    {
        launch(1);
        done(operator.operator().staff().setKind(console.participantId(), LogonKind.CONSOLE));
        done(console.operator().staff().setFactor(olga().participantId(), 0, 7));
        final Path password = Files.writeString(dir.resolve("password"), PASSWORD);

        Calls.assertReleasedAnswers("staff",
            Map.of("operator", "--members " + cluster.membersText() + " --password-file \"" + password + "\""));
    }

    private void assertAllEnd(final DropCopyServer server, final String secret, final Callable<?> end) throws Exception
    {
        final URI url = URI.create(server.url());
        AWAIT.until(server::isReady);
        try (GavelClient session = connect("olga", secret); AeronArchive archive = archive("olga", secret);
            DropCopyClient reader = DropCopyClient.connect(url, "olga", secret.toCharArray()))
        {
            reader.read(1L, null);
            archive.getStartPosition(0);

            end.call();

            AWAIT.until(() ->
                operator.operator().participants().join().get(session.participantId()).connectionIds().isEmpty());
            assertThrows(ArchiveException.class, () -> archive.getStartPosition(0));
            AWAIT.untilAsserted(() -> assertThrows(IOException.class, () -> reader.next(LONG)));
        }
        assertThrows(LogonRefusedException.class, () -> connect("olga", secret));
        assertThrows(ArchiveException.class, () -> archive("olga", secret));
        assertThrows(IOException.class, () -> DropCopyClient.connect(url, "olga", secret.toCharArray()));
    }

    private void launch(final int nodes) throws InterruptedException
    {
        cluster = TestCluster.launch(nodes);
        driver = new FeedDriver(DriverDirectory.create(), "test");
        operator = connect("operator", PASSWORD);
        done(operator.operator().addParticipant("olga", PASSWORD.toCharArray(), Role.OPERATOR));
        done(operator.operator().addParticipant("sealed", PASSWORD.toCharArray(), Role.OPERATOR));
        done(operator.operator().addParticipant("console", PASSWORD.toCharArray(), Role.MARKET_DATA_READER));
        console = connect("console", PASSWORD);
    }

    // Each refusal names the next step.
    private Void demand() throws IOException
    {
        for (final String step : List.of("console CONSOLE", "sealed EMERGENCY", "operator SERVICE"))
        {
            assertSays(step.split(" ")[1], run("operator", PASSWORD, "staff demand on --why policy"));
            assertSays("logs on as", run("operator", PASSWORD, "staff logon " + step + " --why policy"));
        }
        assertSays("exempt: operator, sealed; must enrol: olga", run("operator", PASSWORD, "staff demand on --why x"));
        return null;
    }

    private Void grant(final Duration time) throws InterruptedException
    {
        done(console.operator().staff().grantPass(olga(), PASS.toCharArray(), time));
        return null;
    }

    private StaffLogon olga()
    {
        return console.operator().staff().find("olga").join().orElseThrow();
    }

    private GavelClient connect(final String name, final String secret)
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant(name)
            .password(secret.toCharArray()));
    }

    private AeronArchive archive(final String name, final String secret)
    {
        return AeronArchive.connect(new AeronArchive.Context().aeron(driver.aeron())
            .credentialsSupplier(ArchiveCredentials.ofParticipant(name, secret.toCharArray()))
            .controlRequestChannel("aeron:udp?endpoint=" + cluster.members().nodes().get(0).archiveEndpoint())
            .controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0"));
    }

    private Run run(final String name, final String secret, final String command) throws IOException
    {
        final Path file = Files.writeString(Files.createTempFile(dir, name, ""), secret);
        return Run.of(Run.words(
            command + " --members " + cluster.membersText() + " --participant " + name + " --password-file " + file));
    }

    private static void assertSays(final String text, final Run run)
    {
        assertTrue((run.out() + run.err()).contains(text), run::toString);
    }
}
