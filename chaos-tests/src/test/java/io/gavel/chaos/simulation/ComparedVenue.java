package io.gavel.chaos.simulation;

import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.query.Futures;
import io.gavel.engine.Venue;
import io.gavel.engine.session.Session;
import io.gavel.schema.Role;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One side of a {@link Comparison}: a venue of one or more shards with its clients, on a clock of its own. */
final class ComparedVenue
{
    static final int BANK_ID = 5;
    static final int SIGN_UP_ID = 6;
    /** A trader without a client. */
    static final int SPARE_ID = 7;
    static final int OFFICER_ID = 8;

    // The two clocks differ by seconds. So commands come in the first minutes of an hour, and no timer ends in those.
    static final Duration AUCTION = Duration.ofMinutes(10);
    static final Duration EXPIRY = Duration.ofMinutes(25);
    static final Duration TIMEOUT = Duration.ofMinutes(30);
    static final int MINUTE_OF_CALENDARS = 45;

    private static final Instant START = Instant.EPOCH.plusNanos(VirtualTime.EPOCH_NS);

    final ShardScene scene;
    final ShardLoad load;
    final ShardFaults faults;
    final ComparedReports reports;
    /** The last command that a shard has got; null for none. */
    byte[] lastCommand;
    /** Null until a story adds one. */
    ShardClient console;
    boolean hasTraderRestarted;
    Instant hour = Instant.parse("2024-10-04T09:00:00Z");

    private final int behaviour;
    private final ShardClient bank;
    private final ShardClient officer;

    ComparedVenue(final long seed, final int shards, final int behaviour, final Trace trace)
    {
        this.behaviour = behaviour;
        scene = new ShardScene(seed, trace, (message) ->
        {
            lastCommand = ComparedSchema.isCommand(message) ? message : lastCommand;

            return message;
        });
        scene.time.leapTo(Duration.between(START, hour).toNanos());
        scene.shards.add(new SimulatedShard(scene, "shard 0", behaviour));
        load = new ShardLoad(scene, scene.shards.get(0), seed);
        faults = new ShardFaults(scene, load);
        reports = new ComparedReports(scene.shards);
        load.addParticipants();
        final ShardPayments payments = new ShardPayments(scene, scene.shards.get(0), load, seed);
        load.done(admin().addParticipant("p" + OFFICER_ID, "secret".toCharArray(), Role.RISK_OFFICER));
        if (0 == seed % 2)
        {
            load.done(admin().ledger().setFeeTiers(FeeTiers.NONE));
        }
        if (shards > 1)
        {
            spread(shards);
        }
        List.of("USD", "EUR", "AAA", "BBB", "CCC").forEach(load::list);
        load.connectTraders();
        payments.connect();
        bank = load.clients.get(load.clients.size() - 1);
        officer = load.connect(OFFICER_ID, false);
        learnNames();
    }

    private void spread(final int shards)
    {
        faults.startCourier(0);
        while (scene.shards.size() < shards)
        {
            addShard();
            await(admin().shards().settled());
        }
        load.done(admin().shards().move("BBB", 1));
        load.done(admin().shards().move("CCC", shards - 1));
    }

    void addShard()
    {
        final int id = scene.shards.size();
        scene.shards.add(new SimulatedShard(scene, "shard " + id, behaviour));
        load.done(admin().shards().add(scene.shards.get(id).venueId(), "127.0.0.1:" + (20_000 + 100 * id), 2));
    }

    /** A call that names what its client does not know would block. */
    void learnNames()
    {
        await(Futures.all(load.clients.stream().map(ShardClient::api)
            .map((each) -> CompletableFuture.allOf(each.assets(), each.listings())).toList()));
    }

    Venue first()
    {
        return scene.shards.get(0).venue();
    }

    GavelClient operator()
    {
        return load.operator.api();
    }

    GavelOperator admin()
    {
        return load.admin();
    }

    GavelOperator officer()
    {
        return officer.api().operator();
    }

    FundingDesk bank()
    {
        return bank.api().funding();
    }

    <T> T await(final CompletableFuture<T> answer)
    {
        return scene.await(answer, "an answer");
    }

    /** Lets each kind of timer end in turn. The first trader may be disconnected meanwhile. */
    void passHour(final boolean isTraderAway)
    {
        if (isTraderAway)
        {
            load.clients.get(1).die();
        }
        for (int minute = 10; minute <= 60; minute += 10)
        {
            scene.time.leapTo(Duration.between(START, hour).plusMinutes(minute).minusSeconds(1).toNanos());
            scene.pass(50 * VirtualTime.MILLISECOND);
        }
        // To a shard, a leap of the clock is an absence, after which it takes no release for a while.
        scene.pass(VirtualTime.SECOND + Session.BACKLOG_NS);
        scene.until(() -> scene.shards.stream().noneMatch((each) -> ComparedOutages.isReturning(each.venue())),
            () -> "the return of all shards");
        hasTraderRestarted |= isTraderAway;
        hour = hour.plus(Duration.ofHours(1));
        if (isTraderAway)
        {
            load.clients.set(1, new ShardClient(scene, scene.shards.get(0), 1, 0, false));
            await(load.clients.get(1).driven.connected());
            learnNames();
        }
    }
}
