package io.gavel.chaos.drill;

import io.gavel.chaos.fault.FaultMakers;
import io.gavel.chaos.fault.PoweredDisk;
import io.gavel.chaos.fault.SmallDisk;
import io.gavel.chaos.fault.TestHosts;
import io.gavel.chaos.load.Clients;
import io.gavel.cluster.config.Durability;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One kind of fault, made and ended on a venue of real processes under load. The framework brings the venue up, trades,
 * runs a round, brings back what the round left dead, brings the load to rest and checks everything
 * ({@link io.gavel.chaos.check.VenueCheck}). A drill has no state: all of a round's is in its {@link DrillStage}.
 */
public final class Drill
{
    private final String name;
    private final String description;
    private final Duration bound;
    private final Round round;
    private Duration medianBound;
    private Supplier<Optional<String>> unavailable = Optional::empty;
    private Supplier<VenueContext> venue;
    private Function<LocalVenue, Clients> clients = Clients::of;
    private boolean needsVenuePerRound;
    private boolean needsFaultMakers;
    private List<Durability> durabilities = List.of(Durability.SYNC);
    private Equipment equipment = (context, seed) -> null;

    /** One round: makes the fault and ends it. The load trades from before until after it. */
    @FunctionalInterface
    public interface Round
    {
        /** Runs it. */
        void run(DrillStage stage) throws Exception;
    }

    private interface Equipment
    {
        FaultMakers equip(VenueContext context, long seed) throws IOException;
    }

    /**
     * A drill that any running venue will do for.
     *
     * @param name         in kebab case, such as {@code leader-kill}.
     * @param boundSeconds how long after the fault, as the drill times it ({@link DrillStage#fault} or
     *                     {@link DrillStage#faultEnds}), the first answer of a new command comes at the latest, on two
     *                     cores with the {@code small} profile.
     */
    public Drill(final String name, final String description, final int boundSeconds, final Round round)
    {
        this.name = name;
        this.description = description;
        this.round = round;
        bound = Duration.ofSeconds(boundSeconds);
        medianBound = bound;
    }

    /** How long that takes in the median of at least five rounds, where it is less than the bound. */
    public Drill medianBound(final int seconds)
    {
        medianBound = Duration.ofSeconds(seconds);
        return this;
    }

    /** Asks why it can't run on this machine. It is printed, and the drill counted as skipped, never as passed. */
    public Drill unavailable(final Supplier<Optional<String>> reason)
    {
        unavailable = reason;
        return this;
    }

    /** Has a venue started for it alone, and ended after its rounds. */
    public Drill ownVenue(final Supplier<VenueContext> context)
    {
        venue = context;
        return this;
    }

    /** Has a venue started for each round, as a round changes it for good. */
    public Drill venuePerRound(final Supplier<VenueContext> context)
    {
        needsVenuePerRound = true;
        return ownVenue(context);
    }

    /** Runs each round in both modes, unless the run has chosen one. It needs a {@link #venuePerRound}. */
    public Drill inEachDurability()
    {
        durabilities = List.of(Durability.SYNC, Durability.PAGE_CACHE);
        return this;
    }

    List<Durability> durabilities()
    {
        return durabilities;
    }

    /** Chooses who trades at its own venue. */
    public Drill clients(final Clients chosen)
    {
        clients = started -> chosen;
        return this;
    }

    /**
     * Gives its venue the makers of faults of {@link DrillStage#faults()}: networks, clocks and disks of the nodes'
     * own. Drills that need them share a venue, unless they need their own.
     */
    public Drill withFaultMakers()
    {
        needsFaultMakers = true;
        equipment = (context, seed) -> FaultMakers.equip(context, DrillVenue.NODES, seed);
        return this;
    }

    /** The same for its own venue, with disks that can lose power. What the machine lacks is left out. */
    public Drill withCombinedFaultMakers()
    {
        equipment = (context, seed) -> FaultMakers.combined(context, DrillVenue.NODES, seed);
        return this;
    }

    /** Places its own venue behind the shipped firewall rules. */
    public Drill behindFirewall()
    {
        equipment = (context, seed) -> FaultMakers.behindFirewall(context);
        return this;
    }

    /** Places its own venue on so many test hosts. It is skipped on a machine that lacks one of the programs. */
    public Drill onHosts(final int count, final TestHosts.Layout layout, final String... programs)
    {
        equipment = (context, seed) -> FaultMakers.onHosts(context, count, layout);
        return unavailable(() -> TestHosts.unavailable(programs));
    }

    /** Gives its own venue a client gateway with records in PostgreSQL. It is skipped on a machine without that. */
    public Drill withDatabase()
    {
        equipment = (context, seed) -> FaultMakers.withDatabase(context);
        return unavailable(() -> PostgresServer.isInstalled() ? Optional.empty() : Optional.of(PostgresServer.MISSING));
    }

    /** Gives the nodes of its own venue disks that can lose power. It is skipped on a machine that has none. */
    public Drill withPoweredDisks()
    {
        equipment = (context, seed) -> FaultMakers.withPoweredDisks(context, DrillVenue.NODES);
        return unavailable(PoweredDisk::unavailable);
    }

    /** Puts the nodes of its own venue, and these directories of its data, each on a disk that can be filled. */
    public Drill withSmallDisks(final List<String> directories)
    {
        equipment = (context, seed) -> FaultMakers.withSmallDisks(context, DrillVenue.NODES, directories);

        return unavailable(SmallDisk::unavailable);
    }

    /** Gives the nodes of its own venue traps for their elections. */
    public Drill withElectionTraps()
    {
        equipment = (context, seed) -> FaultMakers.withElectionTraps(context, DrillVenue.NODES, seed);
        return this;
    }

    /** Places a venue that is not started among the makers of faults that it needs; null for none. */
    FaultMakers equip(final VenueContext context, final long seed) throws IOException
    {
        return equipment.equip(context, seed);
    }

    /** What it is called by. */
    public String name()
    {
        return name;
    }

    public String description()
    {
        return description;
    }

    Duration bound()
    {
        return bound;
    }

    Duration medianBound()
    {
        return medianBound;
    }

    Optional<String> unavailable()
    {
        return unavailable.get();
    }

    /** Whether any running venue of the default kind will not do. */
    public boolean needsOwnVenue()
    {
        return venue != null;
    }

    VenueContext venue()
    {
        return needsOwnVenue() ? venue.get() : new VenueContext();
    }

    Function<LocalVenue, Clients> clients()
    {
        return clients;
    }

    boolean needsVenuePerRound()
    {
        return needsVenuePerRound;
    }

    boolean needsFaultMakers()
    {
        return needsFaultMakers;
    }

    void run(final DrillStage stage) throws Exception
    {
        round.run(stage);
    }
}
