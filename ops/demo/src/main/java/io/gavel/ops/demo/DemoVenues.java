package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.venue.VenueKeeper;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The demo's other venues. Each has one node, a gateway that sends ITCH, a market maker and a taker. */
final class DemoVenues implements AutoCloseable
{
    static final List<String> NAMES = List.of("EAST", "WEST", "NORTH", "SOUTH");

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final int RATE = 75;

    // A signal closes them from another thread.
    private final List<LocalVenue> venues = new CopyOnWriteArrayList<>();
    private final List<VenueKeeper> keepers = new CopyOnWriteArrayList<>();
    private final List<DemoCrowd> traders = new CopyOnWriteArrayList<>();
    private final Map<Integer, String> feeds = new HashMap<>();

    /**
     * Starts so many venues, which have no instruments yet. Where that fails, the caller closes this.
     *
     * @param shards    of the demo's own venue. Each one's gateway gets a line of each feed.
     * @param hasBroker whether each needs a client gateway and a reporter too, for a broker's statements.
     */
    void start(final int count, final int shards, final boolean isKept, final boolean hasBroker,
        final Consumer<String> progress)
        throws IOException, InterruptedException
    {
        for (final String name : NAMES.subList(0, count))
        {
            progress.accept("starting the venue " + name);
            final VenueContext context =
                new VenueContext().nodes(1).nodeHeap("256m").keep(isKept).startTimeout(START_TIMEOUT).withItch();
            final List<String> lines = new ArrayList<>(List.of(context.gatewayProperty(ItchSettings.DESTINATIONS)));
            while (lines.size() < shards)
            {
                lines.add("127.0.0.1:" + FreePorts.blocks(1));
            }
            context.gatewayProperty(ItchSettings.DESTINATIONS, String.join(",", lines));
            venues.add(LocalVenue.start(hasBroker ? context.withClientGateway().withReporter() : context));
            lines.forEach(line -> feeds.merge(lines.indexOf(line), """
                %1$s.kind=itch
                %1$s.symbols=*
                %1$s.lines=%2$s
                %1$s.request.servers=127.0.0.1:%3$s
                %1$s.snapshot.servers=127.0.0.1:%4$s
                """.formatted(name, line,
                context.gatewayProperty(ItchSettings.REQUEST_PORT),
                context.gatewayProperty(ItchSettings.SNAPSHOT_PORT)), String::concat));
        }
    }

    /** The feeds file of a shard's gateway that follows them; empty where there are none. */
    String feeds(final int shardId)
    {
        return feeds.getOrDefault(shardId, "");
    }

    /** Lists the market's instruments at each, and has traders trade there who believe in the same prices. */
    void trade(final DemoMarket market, final SplittableRandom random, final Consumer<String> progress)
        throws IOException, InterruptedException
    {
        for (final LocalVenue venue : venues)
        {
            final String name = NAMES.get(venues.indexOf(venue));
            final Consumer<String> named = line -> progress.accept(name + ": " + line);
            try (GavelClient operator = venue.connectOperator())
            {
                final DemoAccounts accounts = new DemoAccounts(venue, market, operator);
                traders.add(new DemoCrowd(accounts, venue, market, 1, random.nextLong(), RATE, named));
            }
            keepers.add(venue.keeper(named));
        }
        traders.forEach(DemoCrowd::start);
    }

    Map<String, LocalVenue> byName()
    {
        final Map<String, LocalVenue> named = new LinkedHashMap<>();
        venues.forEach(venue -> named.put(NAMES.get(named.size()), venue));
        return named;
    }

    /** A line for each, with its directory. */
    String describe()
    {
        return IntStream.range(0, venues.size())
            .mapToObj(i -> String.format("  %-10s %s\n", NAMES.get(i), venues.get(i).directory()))
            .collect(Collectors.joining());
    }

    /** Why a trader no longer trades; null where all do. */
    String failure()
    {
        return traders.stream().map(DemoCrowd::failure).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Whether a gateway comes to have a current bid of each for the first instrument. */
    boolean areFollowedBy(final URI gateway, final DemoMarket market, final Duration timeout)
        throws InterruptedException
    {
        final List<URI> missing = new ArrayList<>(NAMES.subList(0, venues.size()).stream()
            .map(name -> gateway.resolve("/v1/quotes/" + name + ":" + market.listings().get(0).symbol())).toList());
        return new Patience(timeout, 50).await(() ->
        {
            while (!missing.isEmpty() && NodeStatus.json(missing.get(0)).filter(DemoVenues::isCurrent).isPresent())
            {
                missing.remove(0);
            }
            return missing.isEmpty();
        });
    }

    private static boolean isCurrent(final JsonNode quote)
    {
        return quote.hasNonNull("bid") && !quote.path("stale").asBoolean(true);
    }

    /** May be called more than once. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(keepers);
        CloseHelper.closeAll(traders);
        CloseHelper.closeAll(venues);
    }
}
