package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LedgerDesk;
import io.gavel.client.NewOrder;
import io.gavel.client.Proposal;
import io.gavel.client.QueryRejectedException;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.ProposedCommands;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.sandbox.ShardedVenue.accepted;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

@Timeout(60)
class TwoPersonControlTest
{
    private final List<AutoCloseable> opened = new ArrayList<>();
    private Sandbox sandbox;
    private Trader ann;
    private Trader bob;
    private GavelOperator olga;
    private GavelOperator otto;

    private void start(final int shards)
    {
        sandbox = shards == 1 ? Sandbox.start() : Sandbox.startWithShards(Sandbox.START, 0, shards);
        opened.add(sandbox);
        sandbox.list(Market.of("AAPL"));
        ann = sandbox.trader("ann");
        bob = sandbox.trader("bob");
        olga = person("olga", Role.OPERATOR);
        otto = person("otto", Role.OPERATOR);
        if (shards > 1)
        {
            // The sandbox's own courier logs on as the first operator, whom the control stops.
            opened.add(0, carry(logOn("courier", Role.OPERATOR)));
        }
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(opened);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldCarryOutOnTheRightShardWhatASecondPersonConfirms(final int shards)
    {
        start(shards);
        turnOn();
        if (shards > 1)
        {
            done(sandbox.operatorClient().shards().move("AAPL", 1));
            sandbox.operatorClient().shards().settled().join();
        }
        final BigDecimal shares = ann.balance("AAPL");
        accepted(bob.place(NewOrder.limit("AAPL", Side.SELL, 3, "100")));
        accepted(ann.place(NewOrder.limit("AAPL", Side.BUY, 3, "100")));
        sandbox.clock().catchUp();
        final long matchId = ann.reports().get(ann.reports().size() - 1).matchId();

        final Proposal bust = proposed(olga.ledger().bustTrade(matchId, "AAPL"));
        final Proposal credit =
            proposed(olga.ledger().deposit(ann.accountId(), "AAPL", BigDecimal.TEN, LedgerDesk.NO_KEY));
        assertEquals(shards - 1, ProposedCommands.shardOf(bust.proposalId()));
        assertEquals(credit.proposalId(), olga.proposals().confirm(credit).join().proposalId());
        assertEquals(3, ann.balance("AAPL").subtract(shares).intValueExact());

        done(otto.proposals().confirm(bust));
        done(otto.because("ein anderer Grund, größer").proposals().confirm(credit));

        assertEquals(10, ann.balance("AAPL").subtract(shares).intValueExact());
        assertEquals(List.of(), otto.proposals().list().join().waiting());
        assertNotEquals(0, otto.proposals().confirm(credit).join().proposalId());
    }

    @Test
    void shouldHoldOnAShardThatIsAddedLater()
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            final List<GavelClient> clients = new ArrayList<>();
            final List<GavelOperator> people = new ArrayList<>();
            for (final String name : List.of("olga", "otto"))
            {
                done(venue.operator.operator().addParticipant(name, Sandbox.PASSWORD.toCharArray(), Role.OPERATOR));
                final GavelClient client = GavelClient.connect(venue.context(name).allShards());
                clients.add(client);
                people.add(client.operator());
            }
            done(venue.operator.operator().addParticipant("courier", Sandbox.PASSWORD.toCharArray(), Role.OPERATOR));
            people.forEach(each -> each.proposals().setControl(true).join());

            venue.shards.add(Sandbox.start(Sandbox.START.plusMillis(1), 0));
            final long venueId = venue.shards.get(1).operatorClient().epochs().join().venueId();
            assertNotEquals(0, venue.operator.shards().add(venueId, "127.0.0.1:20100", 2).join().proposalId());
            final Proposal shard = people.get(0).proposals().list().join().waiting().get(0);
            assertNotEquals(0, people.get(0).proposals().confirm(shard).join().proposalId());
            done(people.get(1).proposals().confirm(shard));

            final GavelOperator ofNewShard = venue.shards.get(1).operator();
            await().atMost(Duration.ofSeconds(50)).until(() -> ofNewShard.proposals().list().join().isControlOn());
            // The first operator fills the shard to the end, and only the courier brings what follows.
            await().atMost(Duration.ofSeconds(50)).until(() -> venue.operator.shards().freshPlacement().join().map()
                .shards().stream().noneMatch(ShardMap.Shard::isJoining));
            venue.stopCourier();
            clients.add(GavelClient.connect(venue.context("courier").allShards()));
            final Courier courier = carry(clients.get(2));
            try (courier)
            {
                ShardedVenue.await(venue.operator.shards().settled());
            }
            CloseHelper.closeAll(clients);
        }
    }

    @Test
    void shouldLetOnlyTheCouriersLogonCarryFunds()
    {
        start(2);
        final GavelClient script = logOn("script", Role.OPERATOR);
        done(olga.staff().setKind(script.participantId(), LogonKind.SERVICE));
        turnOn();
        sandbox.operatorClient().shards().settled().join();

        for (final GavelClient each : List.of(sandbox.operatorClient(), script))
        {
            final CompletableFuture<Throwable> refusal = new CompletableFuture<>();
            final Courier courier = each.shards().courier((task, failure) -> refusal.complete(failure));
            try (courier)
            {
                assertEquals(RejectReason.NOT_PERMITTED,
                    assertInstanceOf(QueryRejectedException.class, ShardedVenue.await(refusal)).reason());
            }
        }
    }

    private static Courier carry(final GavelClient client)
    {
        return client.shards().courier((task, failure) -> System.out.println(task + ": " + failure));
    }

    @Test
    void shouldShowARiskOfficerOnlyWhatSheMayConfirm()
    {
        start(1);
        final GavelOperator rita = person("rita", Role.RISK_OFFICER);
        turnOn();
        final Proposal password = proposed(olga.setPassword(ann.participantId(), "hers".toCharArray()));

        assertEquals(List.of(), rita.proposals().list().join().waiting());
        assertEquals(RejectReason.NOT_PERMITTED, rita.proposals().confirm(password).join().rejectReason());
        assertEquals(RejectReason.NOT_PERMITTED, rita.proposals().drop(password.proposalId()).join().rejectReason());

        done(otto.proposals().drop(password.proposalId()));
        assertEquals(RejectReason.ALREADY_SO, otto.proposals().drop(password.proposalId()).join().rejectReason());
    }

    @Test
    void shouldBoundOnePersonsProposalsAndDropAllWithTheControl()
    {
        start(1);
        turnOn();
        for (int key = 1; key <= 32; key++)
        {
            proposed(olga.ledger().deposit(ann.accountId(), "USD", BigDecimal.ONE, key));
        }

        assertEquals(RejectReason.TOO_MANY,
            olga.ledger().deposit(ann.accountId(), "USD", BigDecimal.ONE, 33).join().rejectReason());

        done(olga.proposals().confirm(proposed(otto.proposals().setControl(false))));
        assertFalse(olga.proposals().list().join().isControlOn());
        assertEquals(List.of(), olga.proposals().list().join().waiting());
    }

    private GavelOperator person(final String name, final Role role)
    {
        return logOn(name, role).operator();
    }

    private GavelClient logOn(final String name, final Role role)
    {
        done(sandbox.operator().addParticipant(name, Sandbox.PASSWORD.toCharArray(), role));
        sandbox.clock().catchUp();
        final GavelClient client = GavelClient.connect(sandbox.context(name).allShards());
        opened.add(0, client);

        return client;
    }

    private void turnOn()
    {
        done(otto.proposals().confirm(proposed(olga.proposals().setControl(true))));
    }

    private Proposal proposed(final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = answer.join();

        return otto.proposals().list().join().waiting().stream()
            .filter(each -> each.proposalId() == report.proposalId()).findAny()
            .orElseThrow(() -> new AssertionError("no proposal: " + report));
    }
}
