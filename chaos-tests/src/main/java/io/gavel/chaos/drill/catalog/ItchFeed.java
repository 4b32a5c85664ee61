package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.itch.receiver.ItchCounters;
import io.gavel.itch.receiver.ItchCounters.Counter;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.VenueChild;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import static io.gavel.chaos.drill.catalog.LossyRelay.HOST;

/** Two gateways send ITCH as lines A and B over bad networks, while one of them and the leader are killed. */
final class ItchFeed
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_MS = 50;
    private static final int ANSWERS = 600;
    private static final String PASSWORD = "drill";

    private final DrillStage stage;
    private final ItchReaders readers;
    private final Publisher first;
    private final Publisher second;

    private ItchFeed(final DrillStage stage, final ItchReaders readers) throws IOException
    {
        this.stage = stage;
        this.readers = readers;
        final int port = FreePorts.blocks(2);
        first = new Publisher("line-a", port, readers.lineA);
        second = new Publisher("line-b", port + Members.PORTS_PER_NODE, readers.lineB);
    }

    static Drill drill()
    {
        return new Drill("itch-feed",
            "Drops, duplicates and reorders packets on both lines of the ITCH feed, and kills a publisher and the " +
            "leader. All order books agree.",
            10, ItchFeed::run).venuePerRound(() -> new VenueContext().withGateway(false));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        try (ItchReaders readers = new ItchReaders(stage.random()))
        {
            final ItchFeed drill = new ItchFeed(stage, readers);
            try
            {
                drill.begin();
                drill.killPublisherAndLeader();
                drill.conclude();
            }
            finally
            {
                drill.first.process.kill();
                drill.second.process.kill();
            }
        }
    }

    private void begin() throws IOException, InterruptedException
    {
        readers.add("the receiver without snapshots", context(true, false, first, second),
            readers.lineA, readers.lineB);
        readers.add("the receiver without requests", context(false, true, first, second), readers.lineA, readers.lineB);
        readers.add("the receiver of line A", context(true, true, first), readers.lineA);
        readers.add("the receiver of line B", context(true, true, second), readers.lineB);
        stage.progress("starting two publishers");
        first.process.start();
        second.process.start();
        first.awaitCaughtUp();
        second.awaitCaughtUp();
        trade();
    }

    private void killPublisherAndLeader() throws IOException, InterruptedException
    {
        final Publisher killed = stage.random().nextBoolean() ? first : second;
        stage.progress("kill -9 of the publisher of " + killed.name);
        killed.process.kill();
        trade();
        readers.add("the late receiver", context(true, true, killed, first == killed ? second : first),
            readers.lineA, readers.lineB);
        killed.process.start();
        killed.awaitCaughtUp();
        stage.mended(killed.name + " is back");
        trade();
        final int leader = stage.awaitLeader();
        stage.killAndAwaitAnswer(leader, "kill -9 of the leader, node " + leader);
        trade();
        stage.bringBack(leader);
    }

    private void conclude() throws Exception
    {
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        final JsonNode end = first.awaitCaughtUp();
        final JsonNode otherEnd = second.awaitCaughtUp();
        final String session = end.path("session").asString();
        final long nextSequence = end.path("nextSequence").asLong();
        final List<String> behind =
            new Patience(PATIENCE, POLL_MS).poll(() -> readers.behind(session, nextSequence), List::isEmpty);
        final Map<String, ItchReceiver> receivers = readers.stop();
        stage.checkVenue("the venue");

        final Violations found = readers.violations();
        found.check(session.equals(otherEnd.path("session").asString()) &&
            nextSequence == otherEnd.path("nextSequence").asLong(), Violations.Kind.DIVERGED, "line A ends at " +
            session + " " + nextSequence + ", B at " + otherEnd.path("session") + " " + otherEnd.path("nextSequence"));
        behind.forEach(name -> found.add(Violations.Kind.LOST, name + " is " + receivers.get(name).state() + " at " +
            receivers.get(name).nextSequence() + " of " + nextSequence + ": " +
            receivers.get(name).counters().problem()));
        stage.count(found);
        stage.progress("line A: " + readers.lineA + "; line B: " + readers.lineB);
        receivers.forEach((name, receiver) ->
        {
            final ItchCounters counters = receiver.counters();
            stage.checkOrders(name, receiver.books());
            stage.progress(name + " has " + receiver.books().orderCount() + " orders after " +
                counters.get(Counter.MESSAGES) + " messages, " + counters.get(Counter.GAPS) + " gaps, " +
                counters.get(Counter.REQUESTS) + " requests and " + counters.get(Counter.SNAPSHOTS) + " snapshots");
        });
        for (final Counter counter : List.of(Counter.REQUESTS, Counter.SNAPSHOTS, Counter.DUPLICATE_MESSAGES))
        {
            stage.check(receivers.values().stream().anyMatch(receiver -> receiver.counters().get(counter) > 0),
                "no receiver counts " + counter + ": the drill proved too little");
        }
    }

    private void trade() throws InterruptedException
    {
        stage.awaitAnswers(ANSWERS + stage.random().nextInt(ANSWERS));
    }

    private static ItchReceiver.Context context(
        final boolean hasRequests, final boolean hasSnapshots, final Publisher... publishers)
    {
        final List<Publisher> all = List.of(publishers);
        return new ItchReceiver.Context().password(PASSWORD)
            .requestServers(hasRequests ?
                String.join(",", all.stream().map(each -> HOST + ":" + each.requestPort()).toList()) : "")
            .snapshotServers(hasSnapshots ?
                String.join(",", all.stream().map(each -> HOST + ":" + each.snapshotPort()).toList()) : "");
    }

    /** A gateway in a process of its own, which ends with this one. */
    private final class Publisher
    {
        private final String name;
        private final int httpPort;
        private final Path log;
        private final Subprocess process;

        Publisher(final String name, final int httpPort, final LossyRelay relay) throws IOException
        {
            this.name = name;
            this.httpPort = httpPort;
            final Path directory = stage.venue().directory();
            final Path config = directory.resolve(name + ".properties");
            log = directory.resolve(name + ".log");
            final Properties properties = new Properties();
            properties.putAll(Map.of(
                GatewayContext.MEMBERS, stage.venue().members().toString(),
                GatewayContext.DATA_DIR, directory.resolve(name).toString(),
                GatewayContext.HTTP_PORT, Integer.toString(httpPort),
                ItchSettings.DESTINATIONS, relay.address(),
                ItchSettings.REQUEST_PORT, Integer.toString(requestPort()),
                ItchSettings.SNAPSHOT_PORT, Integer.toString(snapshotPort()),
                ItchSettings.SNAPSHOT_PASSWORD, PASSWORD));
            VenueFile.store(properties, config, name);
            process = new Jvm(VenueChild.class, "-Xmx256m", Jvm.SHORT_LIVED).cached().process("gateway", config)
                .environment(Map.of(ArchiveCredentials.FOLLOWER_KEY_VARIABLE, stage.venue().followerKey())).log(log);
        }

        int requestPort()
        {
            return httpPort + 1;
        }

        int snapshotPort()
        {
            return httpPort + 2;
        }

        /** Waits until it is live and has the events that the leader has now, and gives its directory. */
        JsonNode awaitCaughtUp() throws InterruptedException
        {
            final long eventSeq = stage.status(stage.awaitLeader()).eventSeq();
            final URI uri = URI.create("http://" + HOST + ":" + httpPort + "/v1/itch");
            final JsonNode directory = new Patience(PATIENCE, POLL_MS).poll(
                () -> NodeStatus.json(uri).orElse(MissingNode.getInstance()),
                answer -> has(answer, eventSeq) || !process.isAlive());
            if (!has(directory, eventSeq))
            {
                throw new IllegalStateException(name + " did not reach event " + eventSeq + ": see " + log);
            }
            return directory;
        }

        private static boolean has(final JsonNode directory, final long eventSeq)
        {
            return directory.path("live").asBoolean() && directory.path("eventSeq").asLong() >= eventSeq;
        }
    }
}
