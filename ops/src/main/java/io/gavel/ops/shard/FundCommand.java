package io.gavel.ops.shard;

import io.gavel.client.GavelClient;
import io.gavel.client.ShardStatus;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Moves an account's funds between shards by hand. */
@Command(name = "fund",
    description = "Move an account's funds to another shard by hand. For most orders, the funds are moved " +
        "automatically.",
    footer = {"",
        "You need this command for orders that are sent through the SDK's raw interface, and for traders whose",
        "program sees only shard 0."})
final class FundCommand extends QueryCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
    private AccountArgument account;

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "At most so much. What orders hold stays.")
    private BigDecimal amount;

    @Parameters(index = "2", paramLabel = "ASSET", description = "The asset's symbol, such as USD.")
    private String symbol;

    @Option(names = "--from", paramLabel = "SHARD", defaultValue = "0",
        description = "The shard that has the funds (default: ${DEFAULT-VALUE}).")
    private int fromId;

    @Option(names = "--to", paramLabel = "SHARD", required = true, description = "The shard that is to get them.")
    private int toId;

    @Override
    protected void run(final GavelClient client) throws InterruptedException
    {
        ShardCommand.check(client, fromId, "--from", output);
        ShardCommand.check(client, toId, "--to", output);
        if (fromId == toId)
        {
            throw output.wrongArgument(
                "--from and --to both name shard " + toId + ": give the shard that has the funds by --from");
        }
        final long accountId = account.id(client);
        final BigDecimal sent = VenueOptions.await(client.shards().moveFunds(accountId, symbol, amount, fromId, toId));
        if (sent.signum() == 0)
        {
            throw new CommandFailure("account " + accountId + " has no " + symbol + " available on shard " + fromId);
        }
        final List<Optional<ShardStatus>> all = ShardCalls.statuses(client);
        output.print(Output.object().put("accountId", accountId).put("asset", symbol).put("sent", sent.toPlainString())
            .put("from", fromId).put("to", toId),
            "sent " + sent.toPlainString() + " " + symbol + " of account " + accountId + " from shard " + fromId +
            " to shard " + toId);
        if (all.get(fromId).flatMap((from) -> all.get(toId).map(from::inTransitTo)).orElse(1L) > 0)
        {
            output.progress("funds are still in transit: they arrive while both shards and ./gavel courier run");
        }
    }
}
