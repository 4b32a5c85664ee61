package io.gavel.ops.backup;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Ends what {@link ClosedOption} has begun. */
@Command(name = "open",
    description = "Reopen a venue that is closed after a restore, or after its standby region took over.",
    footer = {"",
        "It refuses until ./gavel lost --repeat has imposed the restrictions again that the restored data lacks.",
        "Opening the venue does not end any halt or kill switch."})
public final class OpenCommand extends OperatorCommand
{
    private static final Duration STATUS_LAG_MAX = Duration.ofSeconds(1);
    private static final long POLL_MS = 50;

    private List<Members> clusters;

    @Override
    protected void check() throws IOException, InterruptedException
    {
        clusters = Stream.concat(
            Stream.of(venue.members(output)), venue.shardMembers(output).stream().skip(1).map(Members::parse)).toList();
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        for (final Members cluster : clusters)
        {
            awaitReview(cluster);
        }
        final List<Integer> opened = EachShard.send(client, shard -> operator(shard).openVenue());
        if (opened.isEmpty())
        {
            throw new CommandFailure("ALREADY_SO: no restore has left the venue closed; if it refuses orders, see " +
                "./gavel status");
        }

        final ObjectNode document = Output.object().put("open", true);
        opened.forEach(document.putArray("shards")::add);
        done(document, client.isSharded() ? "opened " + ShardCalls.named(opened) : "the venue is open");
    }

    // The venue refuses too, but not under older rules, and under two-person control only the second operator.
    private static void awaitReview(final Members cluster) throws InterruptedException
    {
        new Patience(STATUS_LAG_MAX, POLL_MS).await(() -> !awaitsReview(cluster), () -> new CommandFailure(
            "the restrictions that the venue has lost are not imposed again yet: run ./gavel lost --repeat first"));
    }

    private static boolean awaitsReview(final Members cluster) throws InterruptedException
    {
        return VenueStatus.askOnly(cluster).answers().stream().filter(NodeStatus::isLeader).map(NodeStatus::document)
            .anyMatch(status ->
            status.path("closedAfterRestore").asBoolean() && status.path("restoreAwaitsReview").asBoolean());
    }
}
