package io.gavel.benchmarks.reports;

import io.gavel.chaos.kafka.KafkaBroker;
import io.gavel.chaos.kafka.TopicReader;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.Patience;
import io.gavel.reporter.kafka.KafkaExporter;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;

/** An exporter on a recording, with a real broker on this machine. */
final class KafkaRun implements AutoCloseable
{
    private static final Duration BOUND = Duration.ofHours(1);
    private static final long POLL_MS = 5;
    private static final int PARTITIONS = 8;
    private static final String SEQ_LABEL = "\"eventSeq\":\"";

    private final Recording recording;
    private final Progress progress;
    private final KafkaBroker broker;
    private final KafkaExporter exporter;
    private final CompletableFuture<Void> end;
    private final BitSet seen = new BitSet();
    private final int[] lastSeqs = new int[2 * PARTITIONS];

    KafkaRun(final Recording recording, final Path directory, final Progress progress)
        throws IOException, InterruptedException
    {
        this.recording = recording;
        this.progress = progress;
        progress.onProgress("starting Kafka", 0, 0);
        broker = new KafkaBroker(directory);
        exporter = new KafkaExporter(
            new KafkaExporter.Context().source(recording).bootstrap(broker.bootstrap()).partitions(PARTITIONS));
        end = exporter.start();
    }

    /** Lets the recording run up to an event, and gives the seconds until that is committed. */
    double export(final long eventSeq) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        recording.holdAt(eventSeq);
        new Patience(BOUND, POLL_MS).await(() ->
        {
            progress.onProgress("the export", Math.max(0, exporter.eventSeq()), recording.events());
            // This throws what has stopped the exporter.
            end.getNow(null);
            return exporter.eventSeq() >= eventSeq;
        }, () -> new CommandFailure("the export did not get beyond event " + exporter.eventSeq()));
        return (System.nanoTime() - startNs) / 1e9;
    }

    /** Reads all back: each event once, and each partition in order. */
    void check()
    {
        exporter.close();
        progress.onProgress("reading Kafka", 0, 0);
        try (TopicReader reader = new TopicReader(broker.bootstrap(), "gavel", PARTITIONS))
        {
            reader.readToEnd(this::check);
        }
        if (seen.cardinality() != recording.events() || seen.nextClearBit(1) <= recording.events())
        {
            throw new CommandFailure("expected " + recording.events() + " events in Kafka, actual " +
                seen.cardinality());
        }
    }

    private void check(final ConsumerRecord<String, String> record)
    {
        final String json = record.value();
        final int start = json.indexOf(SEQ_LABEL) + SEQ_LABEL.length();
        final int eventSeq = Integer.parseInt(json, start, json.indexOf('"', start), 10);
        final int partition = record.partition() + (record.topic().endsWith(".public") ? 0 : PARTITIONS);
        if (seen.get(eventSeq) || eventSeq < lastSeqs[partition])
        {
            throw new CommandFailure("Kafka has event " + eventSeq + " twice, or out of order");
        }
        seen.set(eventSeq);
        lastSeqs[partition] = eventSeq;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(exporter, broker);
    }
}
