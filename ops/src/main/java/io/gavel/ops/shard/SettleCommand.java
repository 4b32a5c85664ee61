package io.gavel.ops.shard;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.ShardDesk;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Pays an account's debts from what it has. */
@Command(name = "settle", description = "Pay what an account owes since a restore, as far as it has the funds.")
final class SettleCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The account's id.")
    private long accountId;

    @Parameters(index = "1", paramLabel = "ASSET", description = "The symbol of what it owes.")
    private String symbol;

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        ShardCommand.check(client, 0, "shard", output);
        ShardCalls.requireAll(client);
        final Asset asset = ShardCommand.asset(client, symbol);
        long leftMinor = 0;
        boolean hasOwed = false;
        for (int id = 0; id < client.shards().placement().map().count(); id++)
        {
            final AdminReport report = VenueOptions.await(operator.shards().settleDebt(id, accountId, symbol));
            final RejectReason reason = report.rejectReason();
            if (report.isRejected() && reason != RejectReason.ALREADY_SO && reason != RejectReason.INSUFFICIENT_BALANCE)
            {
                throw new CommandFailure("shard " + id + ": " + Rejections.sentence(reason));
            }
            hasOwed |= reason != RejectReason.ALREADY_SO;
            leftMinor += reason != RejectReason.INSUFFICIENT_BALANCE ? report.resultId() :
                VenueOptions.await(client.shards().debts(id)).stream()
                    .filter((debt) -> debt.accountId() == accountId && debt.assetId() == asset.assetId())
                    .mapToLong(ShardDesk.Debt::amountMinor).sum();
        }
        final String left = asset.toDecimal(leftMinor).toPlainString();
        if (leftMinor > 0)
        {
            throw new CommandFailure("account " + accountId + " still owes " + left + " " + symbol +
                ": deposit that or cancel its orders, see that a courier runs, and settle again");
        }
        done(Output.object().put("accountId", accountId).put("asset", symbol).put("settled", hasOwed),
            "account " + accountId + (hasOwed ? " has paid its debt in " : " owes no ") + symbol);
    }
}
