package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.kafka.ExportCheck;
import io.gavel.chaos.kafka.ExportCheck.Event;
import io.gavel.chaos.kafka.KafkaBroker;
import io.gavel.chaos.kafka.TopicReader;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.ops.venue.VenueChild;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.venue.EventStream;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Exporter, Kafka's broker and the leader are killed under load, and the venue is restored, while a consumer reads. */
final class KafkaExport
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int PARTITIONS = 3;
    private static final int ANSWERS_MAX = 400;

    private final DrillStage stage;
    private final KafkaBroker broker;
    private final TopicReader reader;
    private final ExportCheck check = new ExportCheck();
    private final List<Subprocess> exporters = new ArrayList<>();

    private KafkaExport(final DrillStage stage, final KafkaBroker broker, final TopicReader reader)
    {
        this.stage = stage;
        this.broker = broker;
        this.reader = reader;
    }

    static Drill drill()
    {
        return new Drill("kafka-export",
            "Kills the exporter, Kafka and the leader, lets another exporter take over, and restores a backup. A " +
            "consumer reads each event once.",
            60, KafkaExport::run).venuePerRound(() -> new VenueContext().withGateway(false));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        stage.progress("starting Kafka");
        try (KafkaBroker broker = new KafkaBroker(stage.venue().directory().resolve("kafka"));
            TopicReader reader = new TopicReader(broker.bootstrap(), "gavel", PARTITIONS))
        {
            final KafkaExport drill = new KafkaExport(stage, broker, reader);
            try
            {
                drill.replaceExporter();
                drill.killBrokerAndLeader();
                drill.conclude(drill.loseAndRestore());
            }
            finally
            {
                drill.exporters.forEach(Subprocess::kill);
            }
        }
    }

    private void replaceExporter() throws IOException, InterruptedException
    {
        final Subprocess killed = startExporter();
        tradeAndRead();
        stage.progress("kill -9 of the exporter");
        killed.kill();
        final Subprocess fenced = startExporter();
        tradeAndRead();
        stage.progress("a second exporter takes over");
        startExporter();
        stage.check(fenced.endsWithin(PATIENCE) && 1 == fenced.status() &&
            fenced.logged().contains("fenced: another exporter"), "the replaced exporter is not fenced");
        tradeAndRead();
    }

    private void killBrokerAndLeader() throws IOException, InterruptedException
    {
        stage.progress("kill -9 of Kafka's broker");
        broker.kill();
        stage.awaitAnswers(1 + stage.random().nextInt(ANSWERS_MAX));
        broker.start();
        tradeAndRead();
        final int leader = stage.awaitLeader();
        stage.killAndAwaitAnswer(leader, "kill -9 of the leader, node " + leader);
        tradeAndRead();
        stage.bringBack(leader);
    }

    /** Gives the events of before the restore, all of which Kafka has. */
    private List<Event> loseAndRestore() throws Exception
    {
        // The brokers rest: they have no restore listener, and go on only as they lose nothing.
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        final Path backup = RestoreWithGateways.backUp(stage, stage.venue().directory().resolve("backup"));
        final String venue = "--venue=" + stage.venue().venueFile();
        OperatorCommand.run(stage, "asset", "add", "LOST", venue);
        OperatorCommand.run(stage, "instrument", "add", "LOST", "--tick=0.01", venue);
        OperatorCommand.run(stage, "account", "deposit", "1", "5", "LOST", "--why=drill", venue);
        final List<Event> before = venueEvents();
        reader.readUntil(() -> check.newestSeq() >= before.size(), check);
        RestoreWithGateways.restore(stage, backup, false);
        reader.readUntil(() -> check.hasRestoreIn(reader.partitions().size()), check);
        tradeAndRead();
        return before;
    }

    private void conclude(final List<Event> before) throws Exception
    {
        stage.checkVenue("the venue");
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        final List<Event> kept = venueEvents();
        reader.readUntil(() -> check.newestSeq() >= kept.size(), check);
        final Subprocess last = exporters.get(exporters.size() - 1);
        stage.check(last.isAlive(), "the exporter " + last.fate());
        last.terminate();
        stage.check(last.endsWithin(PATIENCE), "the exporter does not end on SIGTERM");
        reader.readToEnd(check);
        final List<Event> lost = new ArrayList<>(before);
        lost.removeAll(new HashSet<>(kept));
        stage.check(!lost.isEmpty(), "the restore has lost nothing");
        stage.count(check.conclude(reader.partitions(), kept, lost));
        stage.progress("the consumer has " + kept.size() + " events, and has taken back " + lost.size());
    }

    private void tradeAndRead() throws InterruptedException
    {
        stage.awaitAnswers(1 + stage.random().nextInt(ANSWERS_MAX));
        final long eventSeq = stage.status(stage.awaitLeader()).eventSeq();
        reader.readUntil(() -> check.newestSeq() >= eventSeq, check);
    }

    /** All that the venue has, from the nodes' archives. */
    private List<Event> venueEvents() throws InterruptedException
    {
        final long lastSeq = stage.status(stage.awaitLeader()).eventSeq();
        final long startNs = System.nanoTime();
        final List<Event> events = new ArrayList<>();
        try (VenueEvents venue = new VenueEvents(stage.venue().members(), stage.venue().follower()))
        {
            venue.follow(venue.feed().listener((templateId, buffer, offset, length, eventSeq) -> events.add(new Event(
                eventSeq, EventSearch.timeNs(buffer, offset), templateId < EventStream.PRIVATE_TEMPLATE_ID_MIN))),
                feed -> events.size() >= lastSeq || System.nanoTime() - startNs > PATIENCE.toNanos());
        }
        stage.check(events.size() == lastSeq, "expected " + lastSeq + " events of the venue, actual " + events.size());
        return events;
    }

    private Subprocess startExporter() throws IOException
    {
        final Path arguments = Files.write(stage.venue().directory().resolve("kafka-export.arguments"), List.of(
            "kafka-export", "--bootstrap=" + broker.bootstrap(), "--partitions=" + PARTITIONS,
            "--venue=" + stage.venue().venueFile()));
        final Subprocess exporter = new Jvm(VenueChild.class, "-Xmx256m", Jvm.SHORT_LIVED).cached()
            .process("command", arguments)
            .log(stage.venue().directory().resolve("kafka-export" + exporters.size() + ".log")).start();
        exporters.add(exporter);
        return exporter;
    }
}
