package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.StaffDesk;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StaffPassesTest
{
    private static final char[] PASSWORD = Sandbox.PASSWORD.toCharArray();
    private static final String PASS = "a pass of more than twenty letters";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ShardedVenue venue = new ShardedVenue();
    private final GavelOperator operator = venue.operator.operator();
    private GavelClient console;
    private StaffDesk desk;
    private int olgaId;

    @BeforeEach
    void demand()
    {
        done(operator.staff().setKind(add("console", Role.MARKET_DATA_READER), LogonKind.CONSOLE));
        done(operator.staff().setKind(add("sealed", Role.OPERATOR), LogonKind.EMERGENCY));
        done(operator.staff().setKind(0, LogonKind.SERVICE));
        done(operator.staff().demand(true));
        olgaId = add("olga", Role.OPERATOR);
        console = GavelClient.connect(venue.context("console").allShards());
        desk = console.operator().staff();
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(console, venue);
    }

    @Test
    void shouldHoldOnANewShardWhosePassesNeedNoCourier()
    {
        final long paulaId = done(desk.admit("paula", "issuer", "1", Role.RISK_OFFICER));
        done(desk.setFactor(add("rita", Role.RISK_OFFICER), 0, 7));
        venue.addShard();
        await(console.shards().connected());
        assertRefused(1, "olga", Sandbox.PASSWORD);

        assertEquals(paulaId, done(desk.admit("renamed", "issuer", "1", Role.OPERATOR)));
        done(desk.admit("peter", "issuer", "2", Role.OPERATOR));
        done(desk.setFactor(olgaId, 0, 8));
        await(venue.operator.shards().settled());
        venue.stopCourier();
        for (final String name : List.of("olga", "paula", "peter", "rita"))
        {
            done(grant(name, PASS, MINUTE));
            logOn(0, name, PASS);
            logOn(1, name, PASS);
            done(grant(name, PASS, Duration.ZERO));
            assertRefused(1, name, PASS);
        }
    }

    @Test
    void shouldEndEachPassAtItsTimeAndLeaveTheBusinessHash()
    {
        final Sandbox sandbox = venue.shards.get(0);
        final long hash = sandbox.businessHash();
        done(grant("olga", PASS, MINUTE));
        done(grant("olga", PASS + 2, MINUTE.multipliedBy(2)));

        sandbox.clock().advance(MINUTE);

        assertRefused(0, "olga", PASS);
        logOn(0, "olga", PASS + 2);
        logOn(0, "sealed", Sandbox.PASSWORD);
        assertEquals(hash, sandbox.businessHash());
    }

    @Test
    void shouldEndPassesWithAChangeOfAccess()
    {
        for (final Runnable change : List.<Runnable>of(
            () -> done(operator.setPassword(olgaId, "other".toCharArray())),
            () -> done(operator.setRole(olgaId, Role.RISK_OFFICER, GavelOperator.NO_PARTICIPANT)),
            () -> done(operator.disableParticipant(olgaId))))
        {
            done(grant("olga", PASS, MINUTE));
            change.run();
            assertEquals(0, await(desk.find(olgaId)).orElseThrow().passes());
            assertRefused(0, "olga", PASS);
        }
    }

    @Test
    void shouldEndAllPassesWhenAConsoleIsDisabled()
    {
        done(grant("olga", PASS, MINUTE));

        done(operator.disableParticipant(console.participantId()));

        assertRefused(0, "olga", PASS);
    }

    @Test
    void shouldHideNoExemptionBehindAnotherRole()
    {
        done(operator.staff().setKind(olgaId, LogonKind.SERVICE));
        done(operator.setRole(olgaId, Role.RISK_OFFICER, GavelOperator.NO_PARTICIPANT));
        for (final int id : List.of(olgaId, console.participantId()))
        {
            assertEquals(RejectReason.INVALID_ROLE,
                await(operator.setRole(id, Role.TRADER, GavelOperator.NO_PARTICIPANT)).rejectReason());
            done(operator.staff().setKind(id, LogonKind.PERSON));
            done(operator.setRole(id, Role.TRADER, GavelOperator.NO_PARTICIPANT));
        }
    }

    @Test
    void shouldBoundAPersonsPassesAndStillRenewThem()
    {
        IntStream.range(0, StaffLogons.PASSES_OF_ONE_MAX).forEach((i) -> done(grant("olga", PASS + i, MINUTE)));

        assertEquals(RejectReason.TOO_MANY, await(grant("olga", PASS, MINUTE)).rejectReason());
        assertEquals(0, done(grant("olga", PASS + 0, MINUTE)));
    }

    @Test
    void shouldLetOnlyAConsoleCheckOnlyAPersonsPassword()
    {
        add("alice", Role.TRADER);

        assertTrue(await(desk.find("olga")).orElseThrow().hasPassword(PASSWORD));
        assertFalse(await(desk.find("olga")).orElseThrow().hasPassword(PASS.toCharArray()));
        assertFalse(await(desk.find("sealed")).orElseThrow().hasPassword(PASSWORD));
        assertFalse(await(operator.staff().find("olga")).orElseThrow().hasPassword(PASSWORD));
        assertTrue(await(desk.find("alice")).isEmpty() && await(desk.find("nobody")).isEmpty());
    }

    @Test
    void shouldListMoreStaffThanAPageHolds()
    {
        IntStream.range(0, 124).forEach((i) -> add("r" + i, Role.RISK_OFFICER));

        assertEquals(128, await(desk.list()).logons().size());
    }

    private int add(final String name, final Role role)
    {
        return (int)done(operator.addParticipant(name, PASSWORD, role));
    }

    private CompletableFuture<AdminReport> grant(final String name, final String pass, final Duration time)
    {
        return desk.grantPass(await(desk.find(name)).orElseThrow(), pass.toCharArray(), time);
    }

    private void logOn(final int shardId, final String name, final String secret)
    {
        GavelClient.connect(venue.shards.get(shardId).context(name).password(secret.toCharArray())).close();
    }

    private void assertRefused(final int shardId, final String name, final String secret)
    {
        assertThrows(LogonRefusedException.class, () -> logOn(shardId, name, secret));
    }
}
