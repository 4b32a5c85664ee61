package io.gavel.ops.shard;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.concurrent.CompletableFuture;

/** Lifts the lease of one shard. It needs no other shard, and no courier. */
@Command(name = "lift",
    description = "Let a shard that has lost contact with other shards trade again, although it may have missed a " +
        "halt or a kill switch.",
    footer = {"",
        "The limit that ./gavel shard lease has set applies to this shard again once it has heard from every other",
        "shard."})
final class LiftCommand extends OperatorCommand
{
    @Mixin
    private ShardOption cluster;

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final CompletableFuture<AdminReport> answer = operator.liftLease();
        if (VenueOptions.await(answer).rejectReason() == RejectReason.ALREADY_SO)
        {
            throw new CommandFailure("ALREADY_SO: this shard has no lease, or it is lifted already; if it refuses " +
                "orders, see ./gavel status");
        }
        AdminReports.accepted(answer);
        done(Output.object().put("lifted", true), "the shard trades, and may miss a stop until it hears from all");
    }
}
