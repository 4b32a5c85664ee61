package io.gavel.benchmarks.venue;

import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Asks each part of a venue which event it has reached. */
final class VenueParts
{
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern COMMITTED = Pattern.compile("(?m)^gavel_database_event_seq\\S* (\\S+)$");

    private final UpVenue venue;
    private final Map<String, Long> reached = new LinkedHashMap<>();
    private long newestSeq;
    private int silences;

    VenueParts(final UpVenue venue)
    {
        this.venue = venue;
    }

    /** A part that does not answer counts as where it was. */
    void look() throws InterruptedException
    {
        for (final Members.Node node : venue.members().nodes())
        {
            note("node" + node.nodeId(), NodeStatus.of(node).map(NodeStatus::eventSeq).orElse(-1L));
        }
        newestSeq = reached.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        note("gateway", NodeStatus.json(venue.marketData().resolve("/v1/status"))
            .map(status -> status.path("eventSeq").asLong()).orElse(-1L));
        for (final Map.Entry<String, URI> each : venue.databases().entrySet())
        {
            note(each.getKey(), committed(each.getValue()));
        }
    }

    private void note(final String name, final long eventSeq)
    {
        silences += eventSeq < 0 ? 1 : 0;
        reached.merge(name, Math.max(0, eventSeq), Math::max);
    }

    private static long committed(final URI metrics) throws InterruptedException
    {
        try
        {
            return COMMITTED.matcher(HttpAnswer.get(metrics, TIMEOUT).body()).results()
                .mapToLong(found -> (long)Double.parseDouble(found.group(1))).findFirst().orElse(-1);
        }
        catch (final IOException silent)
        {
            return -1;
        }
    }

    /** Of the nodes, at the last look. */
    long newestSeq()
    {
        return newestSeq;
    }

    /** By the names of the processes. */
    Map<String, Long> reached()
    {
        return reached;
    }

    /** How often a part did not answer. */
    int silences()
    {
        return silences;
    }
}
