package io.gavel.ops.shard;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;

import java.time.Duration;

/** Chooses whether a shard that is cut off trades on. */
@Command(name = "lease",
    description = "Set the lease: how long a shard may go on trading while it has no news from one of the other " +
        "shards.",
    footer = {"",
        "With a lease, a kill switch or a halt is in force on every shard within that time. The drawback is that",
        "when one shard is down for longer, all shards stop trading."})
final class LeaseCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "DURATION|off", converter = DurationOrOff.class,
        description = "From 5s to 1h. A venue begins with 30s.")
    private Duration duration;

    static final class DurationOrOff implements ITypeConverter<Duration>
    {
        @Override
        public Duration convert(final String text)
        {
            return "off".equalsIgnoreCase(text) ? Duration.ZERO : new DurationConverter().convert(text);
        }
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        ShardCommand.check(client, 0, "the shard", output);
        final long leaseMs = AdminReports.doneEverywhere(operator.shards().setLease(duration)).resultId();
        done(Output.object().put("leaseMs", leaseMs), duration.isZero() ? "a shard that is cut off trades on" :
            "a shard stops trading after " + duration.toSeconds() + " s without word from every other one");
    }
}
