package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.chaos.load.FixInitiator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.Trader;
import io.gavel.trading.fix.SessionDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import quickfix.FixVersions;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import static io.gavel.ops.cli.VenueOptions.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(600)
class LightMemberTest
{
    private static final int ORDERS = 2 * LightMember.UNDER_WAY_MAX;
    private static final String PASSWORD = "a-members-long-password";
    private static final long LATE_NS = TimeUnit.SECONDS.toNanos(10);

    @Test
    void shouldTimeAnOrderFromWhenItWasDue() throws InterruptedException
    {
        final StepStats stats = answering(LightMember::onAccepted).run(overdue());

        assertEquals(ORDERS, stats.latencyNs().getTotalCount());
        assertTrue(stats.latencyNs().getMinValue() > LATE_NS / 2);
        assertFalse(stats.isSustained());
    }

    @Test
    void shouldCountAnExpiredOrderAsLostInItsOwnStep() throws InterruptedException
    {
        final LightMember member = answering(LightMember::onExpired);
        member.run(overdue());
        final StepStats second = member.run(overdue());

        assertEquals(ORDERS, second.lost());
        assertEquals(ORDERS, second.latencyNs().getTotalCount());
    }

    @Test
    void shouldFailWhenAnOrderIsAnsweredTwice()
    {
        assertFails(answering((member, clOrdId) -> List.of(clOrdId, clOrdId).forEach(member::onAccepted)), "light-1");
    }

    @Test
    void shouldCarryFiguresAndFailuresInALine() throws Exception
    {
        final Map<String, StepStats> sent = Map.of("SDK", answering(LightMember::onAccepted).run(overdue()));

        assertEquals(sent, StepLine.parse(StepLine.of(sent)));
        assertEquals("a\nreason",
            assertThrows(CommandFailure.class, () -> StepLine.parse(StepLine.ofFailure("a\nreason"))).getMessage());
    }

    @Test
    void shouldCarryTheLogonsInALine() throws Exception
    {
        final Logons logons = new Logons(new Logons.Sdk("nodes", "sdk", PASSWORD, 1),
            new Logons.Rest(URI.create("http://127.0.0.1:1"), "key", "secret"), fixLogon(2));

        assertEquals(logons, Output.JSON.readValue(Output.JSON.writeValueAsString(logons), Logons.class));
    }

    @Test
    @Tag("slow")
    void shouldTakeAcceptancesAndFailAtARefusalInEachProtocol() throws Exception
    {
        try (Sandbox sandbox = Sandbox.start(); SandboxGateways gateways = SandboxGateways.start(sandbox))
        {
            sandbox.list(Market.of(LightMembers.SYMBOL));
            final Trader trader = sandbox.trader("sdk");
            final Access key = gateways.access(sandbox.trader("rest").name());
            final SignedHttp signer = new SignedHttp("", key.apiKey(), key.secret());
            final SessionDefinition session = new SessionDefinition().password(PASSWORD);
            session.compId = "fix";
            session.participantId = sandbox.trader("fix").participantId();
            done(sandbox.operator().defineFixSession(session.compId, session.participantId, session.toBytes()));
            try (LightMember sdk = new SdkMember(trader.context(), trader.accountId());
                LightMember rest = new RestMember(URI.create(key.url()), signer);
                LightMember fix = new FixMember(fixLogon(gateways.fixPort())))
            {
                for (final LightMember member : List.of(sdk, rest, fix, sdk, rest, fix))
                {
                    assertEquals(ORDERS, member.run(overdue()).latencyNs().getTotalCount());
                }
                done(sandbox.operator().day().haltMarket());
                List.of(sdk, rest, fix).forEach(member -> assertFails(member, "expected"));
            }
        }
    }

    private static FixInitiator.Logon fixLogon(final int port)
    {
        return new FixInitiator.Logon(port, FixVersions.BEGINSTRING_FIX44, "fix", PASSWORD);
    }

    private static void assertFails(final LightMember member, final String part)
    {
        final String message = assertThrows(CommandFailure.class, () -> member.run(overdue())).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Schedule overdue()
    {
        return new Schedule(ORDERS, 1e6, System.nanoTime() - LATE_NS);
    }

    private static LightMember answering(final BiConsumer<LightMember, String> venue)
    {
        return new LightMember()
        {
            @Override
            void send(final String clOrdId)
            {
                venue.accept(this, clOrdId);
            }

            @Override
            public void close()
            {
            }
        };
    }
}
