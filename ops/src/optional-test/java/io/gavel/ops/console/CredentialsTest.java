package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.Participant;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Passwords, lock-outs and roles at a running venue, by command line and console. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CredentialsTest
{
    private static final Duration LONG = Duration.ofSeconds(60);

    private static ConsoleVenue site;
    private static TradedVenue venue;
    private static Visitor olga;

    @BeforeAll
    static void launch() throws IOException
    {
        site = ConsoleVenue.onANode();
        venue = site.venue;
        olga = new Visitor(site.console).logOn("olga");
    }

    @AfterAll
    static void close()
    {
        site.close();
    }

    @Test
    void shouldEndAllThatADisabledTraderHas() throws Exception
    {
        final TradedVenue.Trader trader = venue.trader();
        final String name = ConsoleVenue.name(trader);
        done(venue.operator()
            .addParticipant("copy", PASSWORD.toCharArray(), Role.DROP_COPY_READER, trader.participantId()));
        ConsoleVenue.place(trader, "a", Side.BUY, 1, "1");
        try (GavelClient session = GavelClient.connect(venue.context(name));
            DropCopyServer server = DropCopyServer.launch(
                new DropCopyContext().members(venue.cluster().members()).credentials(TestCluster.FOLLOWER));
            DropCopyClient own = reading(server, name);
            DropCopyClient copy = reading(server, "copy"))
        {
            assertEquals(List.of(0), find(session.participantId()).connectionIds());
            assertTrue(run("participant disable " + name + " --why left").path("disabled").asBoolean());
            assertEquals(List.of(), find(session.participantId()).connectionIds());
            await().until(() -> venue.cluster().statusLong(0, "sessionsEnded") > 0);
            for (final DropCopyClient reader : List.of(own, copy))
            {
                final IOException end = assertThrows(IOException.class, () -> drain(reader));
                assertTrue(end.getMessage().contains("disabled"), end::getMessage);
            }
        }
        await().until(() -> 401 ==
            new SigningClient(venue.url(), trader.keyId(), trader.secret()).send("GET", "/v1/keys", "").status());
        assertRefused(name, PASSWORD);
        assertRefused("copy", PASSWORD);
        assertTrue(run("participant list").at("/participants/" + trader.participantId() + "/disabled").asBoolean());

        olga.carryOut("enable", Map.of("participant", name), "back");
        try (GavelClient session = GavelClient.connect(venue.context(name)))
        {
            assertEquals(List.of(), session.openOrders(trader.accountId()).join());
        }
        assertTrue(olga.audited("left").contains("olga|Disable participant|Done"), olga.audited("left")::toString);
    }

    @Test
    void shouldAuditAnEmergencyLogonAndAPassButNoRenewal() throws Exception
    {
        final StaffDesk staff = venue.operator().staff();
        done(venue.operator().addParticipant("sealed", PASSWORD.toCharArray(), Role.OPERATOR));
        done(staff.setKind(staff.find("sealed").join().orElseThrow().participantId(), LogonKind.EMERGENCY));
        GavelClient.connect(venue.context("sealed")).close();
        done(venue.operator().addParticipant("voucher", PASSWORD.toCharArray(), Role.MARKET_DATA_READER));
        try (GavelClient voucher = GavelClient.connect(venue.context("voucher")))
        {
            done(staff.setKind(voucher.participantId(), LogonKind.CONSOLE));
            final StaffDesk desk = voucher.operator().because("vouched").staff();
            final StaffLogon person = desk.find("olga").join().orElseThrow();
            done(desk.grantPass(person, "x".repeat(20).toCharArray(), LONG));
            done(desk.grantPass(person, "x".repeat(20).toCharArray(), LONG));
            done(voucher.operator().because("withdrawn").staff()
                .grantPass(person, "x".repeat(20).toCharArray(), Duration.ZERO));
        }

        await().atMost(LONG).until(() -> olga.audited("vouched"), List.of("voucher|Grant pass|Done")::equals);
        await().atMost(LONG).until(() -> olga.audited("withdrawn"), List.of("voucher|End pass|Done")::equals);
        assertEquals(List.of("voucher|Grant pass|Done"), olga.audited("olga,%20expireTime=2"));
        assertTrue(olga.audited("sealed").contains("sealed|Emergency logon|Done"), olga.audited("sealed")::toString);
    }

    @Test
    void shouldLogOffWhoIsDisabledOrGetsAnotherPasswordOrRole() throws Exception
    {
        for (final String change : List.of("disable", "password", "role"))
        {
            final String name = "ops-" + change;
            done(venue.operator().addParticipant(name, PASSWORD.toCharArray(), Role.OPERATOR));
            final Visitor person = new Visitor(site.console).logOn(name);
            olga.carryOut(change, Map.of("participant", name, "role", "RISK_OFFICER",
                "password", "never shown", "password-again", "never shown"), "a change");
            await().atMost(LONG).until(() -> 401 == person.get("/api/views/overview").statusCode());
        }
        assertFalse(olga.get("/api/views/audit").body().contains("never shown"));
        assertEquals(200, new Visitor(site.console).tryLogOn("ops-password", "never shown").statusCode());
        assertEquals("TRADER", run("participant role ops-role trader --why moved").path("role").asString());
    }

    @Test
    void shouldKeepTheFirstOperatorsNewPasswordAndLockOutOverARestart() throws Exception
    {
        try (TradedVenue other = new TradedVenue())
        {
            final Path file = Files.writeString(other.cluster().dir().resolve("new"), "new one");
            done(other.operator().addParticipant("ops2", PASSWORD.toCharArray(), Role.OPERATOR));
            done(other.operator().setPassword(0, "new one".toCharArray()));
            final GavelClient.Context first = other.context("operator").connectionId(1);
            assertThrows(LogonRefusedException.class,
                () -> GavelClient.connect(first.password(other.cluster().operatorPassword())));
            restartFromASnapshot(other, other.operator());
            // The client that changed it has logged on again.
            assertEquals("operator", other.operator().participants().join().get(0).name());

            final String logon = " --members " + other.cluster().membersText() + " --password-file " + file;
            assertEquals(0, Run.of(Run.words("participant disable operator --why test" + logon)).status());
            try (GavelClient ops2 = GavelClient.connect(other.context("ops2")))
            {
                restartFromASnapshot(other, ops2.operator());
                assertTrue(ops2.operator().participants().join().get(0).isDisabled());
                assertThrows(LogonRefusedException.class,
                    () -> GavelClient.connect(first.password("new one".toCharArray())));
                done(ops2.changePassword("new one".toCharArray()));
            }
            assertEquals(0, Run.of(Run.words(
                "participant password --participant ops2 --new-password-file " + file + logon)).status());
            assertTrue(Run.of(Run.words("participant disable ops2 --participant ops2 --why test" + logon)).err()
                .contains("no other operator"));
        }
    }

    private static void restartFromASnapshot(final TradedVenue of, final GavelOperator operator)
    {
        done(operator.takeSnapshot());
        await().until(() -> of.cluster().statusLong(0, "snapshotCount") > 0);
        of.cluster().stop(0);
        of.cluster().start(0);
    }

    private static DropCopyClient reading(final DropCopyServer server, final String name) throws Exception
    {
        final DropCopyClient client = DropCopyClient.connect(URI.create(server.url()), name, PASSWORD.toCharArray());
        client.read(null, null);
        assertEquals("live", client.next(LONG).path("type").asString());
        return client;
    }

    private static void drain(final DropCopyClient reader) throws IOException, InterruptedException
    {
        while (reader.next(LONG) != null)
        {
            Thread.onSpinWait();
        }
    }

    private static Participant find(final int participantId)
    {
        return venue.operator().participants().join().get(participantId);
    }

    private static void assertRefused(final String name, final String password)
    {
        assertThrows(LogonRefusedException.class,
            () -> GavelClient.connect(venue.context(name).password(password.toCharArray())));
    }

    private static JsonNode run(final String line) throws IOException
    {
        return Run.of(Run.words(line + " --json --participant olga --members " + venue.cluster().membersText() +
            " --password-file " + Files.writeString(venue.cluster().dir().resolve("password"), PASSWORD))).json();
    }
}
