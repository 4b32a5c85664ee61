package io.gavel.ops.console;

import io.gavel.ops.cli.Output;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.StreamSupport;

/** What the backup of one shard last said of itself, and when. */
record BackupState(JsonNode report, Instant time)
{
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);

    /**
     * Reads the newest report.
     *
     * @param backup its directory, or the address of its metrics port.
     */
    static BackupState read(final URI backup, final int shardId) throws IOException, InterruptedException
    {
        try
        {
            final JsonNode report = report(backup, shardId);
            return new BackupState(report, Instant.parse(report.path("time").asString()));
        }
        catch (final DateTimeException e)
        {
            throw new IOException("its report has no time", e);
        }
        catch (final JacksonException e)
        {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    private static JsonNode report(final URI backup, final int shardId) throws IOException, InterruptedException
    {
        if ("file".equals(backup.getScheme()))
        {
            return Output.JSON.readTree(Path.of(backup).resolve(shardId == 0 ? "" : "shard" + shardId)
                .resolve("backup.json").toFile());
        }
        final JsonNode all =
            NodeStatus.json(backup.resolve("/status")).orElseThrow(() -> new IOException("it does not answer"));
        return shardId == 0 ? all : StreamSupport.stream(all.path("shards").spliterator(), false)
            .filter(each -> each.path("shardId").asInt() == shardId).findAny()
            .orElseThrow(() -> new IOException("it does not copy this shard"));
    }

    boolean isSilent()
    {
        return time.plus(SILENCE_MAX).isBefore(Instant.now());
    }

    /** Below 0 while it follows none. */
    int followedNode()
    {
        return report.path("followedNode").asInt();
    }

    /** Since its copy last grew, or lacked nothing. That is only known while it follows a node. */
    Duration age()
    {
        final Duration silence = Duration.between(time, Instant.now());
        return (silence.isNegative() ? Duration.ZERO : silence).plusSeconds(report.path("stalledSeconds").asLong());
    }

    /** Its tone is GOOD only where the backup copies. */
    Cell badge()
    {
        final String state = report.path("state").asString();
        if ("FAILED".equals(state))
        {
            return Cell.badge("Failed", Tone.BAD);
        }
        if (isSilent())
        {
            return Cell.badge("Silent", Tone.BAD);
        }
        if ("STALLED".equals(state))
        {
            return Cell.badge("Stalled", Tone.BAD);
        }
        if (!report.path("sealingProblems").isEmpty())
        {
            return Cell.badge("Lacks files of the machine", Tone.BAD);
        }
        return followedNode() < 0 ?
            Cell.badge("Looks for a node", Tone.WARN) : Cell.badge("Follows node " + followedNode(), Tone.GOOD);
    }
}
