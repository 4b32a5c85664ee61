package io.gavel.sandbox;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.NodeBuild;
import io.gavel.engine.rule.Limits;
import io.gavel.events.EventSource;
import io.gavel.events.MemoryEvents;
import io.gavel.process.Startup;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A venue in this JVM: the real state machine and SDK, without Aeron, files or ports. The same seed and calls give the
 * same {@link #businessHash()}. For any thread.
 */
public final class Sandbox implements AutoCloseable
{
    /** The password of the operator, and of the traders that the sandbox adds. */
    public static final String PASSWORD = "sandbox";
    /** A Monday, 09:00 in New York. */
    public static final Instant START = Instant.parse("2026-01-05T14:00:00Z");

    private static final int SHARDS_MAX = 8;
    // Nothing connects to it: a client's journal wants a venue's name.
    private static final String MEMBERS = "127.0.0.1:20000";
    // The last one, which leaves the usual ones to whoever else logs on as the operator.
    private static final int OPERATOR_CONNECTION = Limits.CONNECTIONS_PER_PARTICIPANT_MAX - 1;

    private final long seed;
    final Engine engine;
    private final Outcomes outcomes;
    private final Clients clients;
    private final VenueClock clock;
    private final GavelClient operator;
    private final HouseTrader maker;
    private final Setup setup;
    // Null without shards.
    private Courier courier;

    private Sandbox(final Instant time, final long seed, final int behaviour, final int shardCount)
    {
        this.seed = seed;
        engine = new Engine(VenueClock.nanos(time), behaviour, shardCount);
        final InnerSession house = new InnerSession(engine, Limits.FIRST_OPERATOR_ID);
        maker = new HouseTrader(engine, house, "sandbox-maker");
        final HouseTrader counterparty = new HouseTrader(engine, house, "sandbox-counterparty");
        outcomes = new Outcomes(engine, seed);
        clients = new Clients(engine, IntStream.range(0, shardCount)
            .mapToObj((id) -> new Ingress(engine, engine.shard(id), outcomes, house, counterparty)).toList());
        clock = new VenueClock(engine, clients, this::merge);
        if (shardCount > 1)
        {
            // At their first order they could not wait for the courier to tell the other shards of them.
            synchronized (engine)
            {
                maker.join();
                counterparty.join();
            }
        }
        operator = GavelClient.connect(context(Limits.FIRST_OPERATOR_NAME).connectionId(OPERATOR_CONNECTION));
        setup = new Setup(this, engine, operator);
    }

    /** An empty venue whose clock is held at {@link #START}, with seed 0. */
    public static Sandbox start()
    {
        return start(START, 0);
    }

    /** An empty venue whose clock is held at a time. */
    public static Sandbox start(final Instant time, final long seed)
    {
        return start(time, seed, NodeBuild.newestBehaviour());
    }

    /** The same for a venue with an earlier behaviour, from 7 on. Its operator may activate a later one. */
    public static Sandbox start(final Instant time, final long seed, final int behaviour)
    {
        if (Feature.mustActivate(behaviour) || behaviour > NodeBuild.newestBehaviour())
        {
            throw new IllegalArgumentException(
                "behaviour " + behaviour + ": expected " + Feature.LAST_RELEASED + " to " +
                NodeBuild.newestBehaviour());
        }
        GavelClient.checkJvm();
        return new Sandbox(time, seed, behaviour, 1);
    }

    /**
     * An empty venue of 2 to 8 shards on one clock, with a courier. {@link Market#shard} says where an instrument is
     * listed, and {@link #context} leads to all shards. Funds move on other threads, so two runs may differ.
     */
    public static Sandbox startWithShards(final Instant time, final long seed, final int shardCount)
    {
        if (shardCount < 2 || shardCount > SHARDS_MAX)
        {
            throw new IllegalArgumentException(shardCount + " shards: expected 2 to " + SHARDS_MAX);
        }
        GavelClient.checkJvm();
        return Startup.orClose(new Sandbox(time, seed, NodeBuild.newestBehaviour(), shardCount), sandbox ->
        {
            sandbox.courier = sandbox.operator.shards().courier(Sandbox::onCourier);
            sandbox.setup.addShards();
            // A new one carries funds at once. The first would hear of the last shard only at its next look.
            sandbox.courier.close();
            sandbox.courier = sandbox.operator.shards().courier(Sandbox::onCourier);
        });
    }

    private static void onCourier(final String task, final Throwable failure)
    {
        if (failure != null)
        {
            System.getLogger(Sandbox.class.getName())
                .log(System.Logger.Level.WARNING, "the courier fails at " + task + ": " + failure.getMessage());
        }
    }

    // The courier would do it too, but only some times a second.
    private void merge()
    {
        IntStream.range(1, shardCount()).forEach(operator.shards()::merge);
    }

    int shardOf(final Listing instrument)
    {
        return engine.home(instrument.base().assetId()).id;
    }

    /** 1 unless it was started with shards. */
    public int shardCount()
    {
        return engine.shardCount();
    }

    /** Adds a market's assets where they are new, lists it, and fills its book. Money has eight decimals. */
    public void list(final Market market)
    {
        setup.list(market);
        book(market);
    }

    /**
     * Replaces the sandbox's own orders in an instrument that is listed, whose tick and lot stay. The new ones trade
     * with the orders that they cross. A market without a mid leaves none.
     */
    public void book(final Market market)
    {
        clients.flush();
        final Listing listing = operator.instrument(market.symbol());
        final Ladder ladder = Ladder.of(market, listing);
        try
        {
            synchronized (engine)
            {
                ladder.quote(
                    maker, engine.home(listing.base().assetId()).venue().instruments().get(listing.instrumentId()));
            }
        }
        catch (final InnerSession.Refusal e)
        {
            throw new IllegalArgumentException(e.getMessage() + ". The book may lack its orders", e);
        }
        clock.catchUp();
    }

    /** The trader of this name. A new one gets 1,000,000 of each quote asset and 10,000 of each other that trades. */
    public Trader trader(final String name)
    {
        return setup.trader(name);
    }

    /** Adds a trader who has just these amounts, by the asset's symbol. */
    public Trader trader(final String name, final Map<String, BigDecimal> funds)
    {
        return setup.add(name, funds);
    }

    /**
     * The custodian of this name, who is added where it is new, and gets these assets. An asset keeps its funding
     * terms. One without any gets no minimum, fee, limit or waiting time.
     */
    public Custodian custodian(final String name, final String... assets)
    {
        return setup.custodian(name, List.of(assets));
    }

    /** How a sign-up service of this name connects. It is added with the role ONBOARDING where it is new. */
    public GavelClient.Context onboarding(final String name)
    {
        setup.system(name, Role.ONBOARDING);
        return context(name);
    }

    public long seed()
    {
        return seed;
    }

    public GavelOperator operator()
    {
        return operator.operator();
    }

    /** The operator's client, for its queries. The sandbox closes it. */
    public GavelClient operatorClient()
    {
        return operator;
    }

    /** What {@link GavelClient#connect} needs to reach this venue, with {@link #PASSWORD}. */
    public GavelClient.Context context(final String participant)
    {
        final GavelClient.Context context =
            clients.context().members(MEMBERS).participant(participant).password(PASSWORD.toCharArray());
        return shardCount() > 1 ? context.allShards() : context;
    }

    public VenueClock clock()
    {
        return clock;
    }

    public Outcomes outcomes()
    {
        return outcomes;
    }

    /** All events from the first on. Past 32 MiB the older half is forgotten. */
    public EventSource events()
    {
        return events(0);
    }

    /** The events of one shard. {@link #events()} and {@link #eventSeq()} are those of shard 0. */
    public EventSource events(final int shardId)
    {
        return new MemoryEvents(engine.shard(shardId).events);
    }

    /** The number of the last event. */
    public long eventSeq()
    {
        return engine.shard(0).eventSeq;
    }

    /** Calls back when there are new events. The venue waits meanwhile, so it should only wake a thread. */
    public void onEvents(final Runnable wake)
    {
        engine.onEvents(wake);
    }

    /** The hash of books, balances and all else that the venue holds for its participants. */
    public long businessHash()
    {
        clients.flush();
        return engine.businessHash();
    }

    /** Stops the clock, and ends every client. */
    @Override
    public void close()
    {
        try
        {
            clock.run(0);
        }
        finally
        {
            CloseHelper.close(courier);
            operator.close();
            engine.stop();
            clients.awaitEnd();
        }
    }
}
