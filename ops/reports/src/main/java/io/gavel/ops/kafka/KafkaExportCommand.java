package io.gavel.ops.kafka;

import io.gavel.events.EventSource;
import io.gavel.events.TypedEvents;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.projection.Projection;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ShardOption;
import io.gavel.process.ShutdownHook;
import io.gavel.reporter.kafka.KafkaExporter;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the export to Kafka in the foreground, until it is asked to end or another one takes over. */
@Command(name = "kafka-export", description = "Write each of the venue's events to Kafka, exactly once.")
public final class KafkaExportCommand extends ServerCommand
{
    private static final int PARTITIONS_MAX = 1_000;
    private static final int REPLICAS_MAX = 15;
    private static final int CLOSE_SECONDS = 3;
    private static final String BROKER = "\\s*[^\\s,/@]+:\\d{1,5}\\s*";

    @Option(names = "--bootstrap", required = true, paramLabel = "HOST:PORT,...", description = "Kafka's brokers.")
    private String bootstrap;

    @Option(names = "--client-properties", paramLabel = "FILE",
        description = "Properties of Kafka's clients, such as those of TLS and SASL.")
    private Path clientProperties;

    @Option(names = "--prefix", paramLabel = "NAME",
        description = "The topics are NAME.public, NAME.private and NAME.position (default: gavel, and gavel.shardN " +
        "for a shard from 1 on).")
    private String prefix;

    @Option(names = "--partitions", paramLabel = "N",
        description = "How many partitions a new topic of events gets (default: 8).")
    private Integer partitions;

    @Option(names = "--replicas", paramLabel = "N",
        description = "How many replicas a new topic gets (default: one on each broker up to 3, or the brokers' " +
        "default if more).")
    private Integer replicas;

    @Option(names = "--skip-after", paramLabel = "EVENT",
        description = "If the events right after this one are purged, go on from the newest snapshot.")
    private Long skipAfterSeq;

    @Option(names = "--consumer", paramLabel = "NAME", converter = ConsumerOption.Name.class,
        description = "The name under which the nodes keep the events that Kafka does not have yet, or none " +
        "(default: kafka-PREFIX).")
    private String consumer;

    @Mixin
    private ShardOption cluster;

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    // The JDK forgets the level of a logger that nobody holds.
    private Logger clientLog;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final KafkaExporter.Context context = context();
        quietenClients();
        try (VenueEvents events = new VenueEvents(venue.members(output), venue.followerCredentials(output));
            KafkaExporter exporter =
                new KafkaExporter(named(context, events).source(source(events)).venueId(() -> venueId(events))))
        {
            if (!"none".equals(consumer))
            {
                events.consumer(Objects.requireNonNullElse(consumer, "kafka-" + prefix), exporter::position);
            }
            metrics.serveDuring("kafka-export", exporter, output, () -> export(exporter));
            if (exporter.eventSeq() < 0)
            {
                throw new CommandFailure("Kafka at " + bootstrap + " did not answer in time, and nothing was " +
                    "exported: check --bootstrap, and security.protocol in --client-properties");
            }
            output.print(Output.object().put("eventSeq", exporter.eventSeq()),
                "Kafka has the events up to " + exporter.eventSeq());
        }
        finally
        {
            closed.complete(null);
        }
        return 0;
    }

    private KafkaExporter.Context context() throws IOException
    {
        output.refuseIf(!bootstrap.matches(BROKER + "(," + BROKER + ")*"),
            "--bootstrap: expected HOST:PORT, or several with commas between them");
        if (null != prefix && !prefix.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,39}"))
        {
            throw output.wrongArgument("--prefix " + prefix + ": expected up to 40 of a-z, A-Z, 0-9, '.', '_' and " +
                "'-', beginning with a letter or a digit");
        }
        output.checkRange("--partitions", Objects.requireNonNullElse(partitions, 1), 1, PARTITIONS_MAX);
        output.checkRange("--replicas", Objects.requireNonNullElse(replicas, 1), 1, REPLICAS_MAX);
        output.checkRange("--skip-after", Objects.requireNonNullElse(skipAfterSeq, 0L), 0, Long.MAX_VALUE);
        return new KafkaExporter.Context().bootstrap(bootstrap)
            .clientProperties(null == clientProperties ? new Properties() : TextFile.properties(clientProperties))
            .partitions(Objects.requireNonNullElse(partitions, 0))
            .replicas(Objects.requireNonNullElse(replicas, 0))
            .skipAfter(Objects.requireNonNullElse(skipAfterSeq, -1L));
    }

    /** Gives the topics their names. By default each shard has its own. */
    private KafkaExporter.Context named(final KafkaExporter.Context context, final VenueEvents events)
        throws IOException
    {
        if (null == prefix)
        {
            final Members members = venue.members(output);
            final Optional<Integer> told = ShardPage.ask(members).map(ShardMap::ownId);
            final int shardId = told.orElse(0);
            prefix = 0 == shardId ? "gavel" : "gavel.shard" + shardId;
            context.shard(shardId, () -> told.orElseGet(() ->
            {
                // No node was up. Once one gives its events, it can say which shard it is of.
                venueId(events);
                return ShardPage.ask(members).map(ShardMap::ownId).orElse(0);
            }));
        }
        return context.prefix(prefix);
    }

    // The clients log their whole configuration, and each try to connect. The exporter tells each failure once.
    private void quietenClients()
    {
        if (null == System.getProperty("java.util.logging.config.file"))
        {
            clientLog = Logger.getLogger("org.apache.kafka");
            clientLog.setLevel(Level.OFF);
        }
    }

    private static long venueId(final VenueEvents events)
    {
        return events.follow(events.feed().beginWithSnapshot(0).nodesMax(1).listener(new TypedEvents()),
            feed -> 0 != feed.checkpoint().venueId() || feed.isLive()).checkpoint().venueId();
    }

    private static EventSource source(final VenueEvents events)
    {
        return (from, listener) ->
        {
            final EventFeed.Context feed = events.feed().from(from).listener(listener).stopWhenPurged().nodesMax(1);
            return Projection.Stream.of(
                new EventFeed(listener.bridgesPurge() ? feed.beginWithPrivateSnapshot(Long.MAX_VALUE) : feed));
        };
    }

    private void export(final KafkaExporter exporter) throws InterruptedException
    {
        final CompletableFuture<Void> end = exporter.start();
        ShutdownHook.add("kafka-export", () ->
        {
            exporter.close();
            // Meanwhile the nodes learn the last position, and the media driver's files go.
            closed.completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
        });
        output.progress("exporting to " + prefix + ".public and " + prefix + ".private at " + bootstrap);
        if (null != duration)
        {
            CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS).execute(exporter::close);
        }
        try
        {
            end.get();
        }
        catch (final ExecutionException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
    }
}
