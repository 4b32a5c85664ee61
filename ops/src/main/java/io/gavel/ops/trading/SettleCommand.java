package io.gavel.ops.trading;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.ShardDesk;
import io.gavel.ops.cli.Behaviours;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import io.gavel.venue.SchemaVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;

/** Pays an account's debts from what it has. Both the commands of accounts and those of shards have it. */
@Command(name = "settle", description = "Pay what an account owes, as far as it has the funds.")
public final class SettleCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The account's id.")
    private long accountId;

    @Parameters(index = "1", paramLabel = "ASSET", description = "The symbol of what it owes.")
    private String symbol;

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final boolean isSharded = client.isSharded();
        if (isSharded)
        {
            ShardCalls.requireAll(client);
        }
        else
        {
            Behaviours.require(client, SchemaVersion.FUNDING, "a debt on a venue without shards");
        }
        final Asset asset = VenueOptions.await(client.assets()).stream().filter((each) -> each.symbol().equals(symbol))
            .findAny()
            .orElseThrow(() -> output.wrongArgument("there is no asset " + symbol + ": see ./gavel asset list"));
        final int shardCount = isSharded ? client.shards().placement().map().count() : 1;
        boolean hasOwed = false;
        for (int id = 0; id < shardCount; id++)
        {
            final AdminReport report = VenueOptions.await(isSharded ?
                operator.shards().settleDebt(id, accountId, symbol) : operator.ledger().settleDebt(accountId, symbol));
            final RejectReason reason = report.rejectReason();
            if (report.isRejected() && reason != RejectReason.ALREADY_SO && reason != RejectReason.INSUFFICIENT_BALANCE)
            {
                throw new CommandFailure((isSharded ? "shard " + id + ": " : "") + Rejections.sentence(reason));
            }
            hasOwed |= reason != RejectReason.ALREADY_SO;
        }
        final BigDecimal left = debt(client, asset, shardCount);
        if (left.signum() > 0)
        {
            throw new CommandFailure("account " + accountId + " still owes " + left.toPlainString() + " " + symbol +
                ": deposit that or cancel its orders, " + (isSharded ? "see that a courier runs, " : "") +
                "and settle again");
        }
        done(Output.object().put("accountId", accountId).put("asset", symbol).put("settled", hasOwed),
            "account " + accountId + (hasOwed ? " has paid its debt in " : " owes no ") + symbol);
    }

    private BigDecimal debt(final GavelClient client, final Asset asset, final int shardCount)
        throws InterruptedException
    {
        if (Behaviours.has(client, SchemaVersion.FUNDING))
        {
            return VenueOptions.await(client.account(accountId)).balance(symbol).debt();
        }
        long minor = 0;
        for (int id = 0; id < shardCount; id++)
        {
            minor += VenueOptions.await(client.shards().debts(id)).stream()
                .filter((debt) -> debt.accountId() == accountId && debt.assetId() == asset.assetId())
                .mapToLong(ShardDesk.Debt::amountMinor).sum();
        }
        return asset.toDecimal(minor);
    }
}
