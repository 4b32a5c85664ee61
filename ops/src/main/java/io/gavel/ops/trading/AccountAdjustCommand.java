package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.SetupCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;

/** Moves an asset into an account or out of it. */
abstract class AccountAdjustCommand extends SetupCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
    private AccountArgument account;

    @Parameters(index = "1", paramLabel = "AMOUNT",
        description = "The amount, with no more decimals than the asset has.")
    private BigDecimal amount;

    @Parameters(index = "2", paramLabel = "ASSET", description = "The asset's symbol, such as USD or AAPL.")
    private String asset;

    @Mixin
    private RequestKey key;

    private final boolean isDeposit;

    AccountAdjustCommand(final boolean isDeposit)
    {
        this.isDeposit = isDeposit;
    }

    @Override
    protected final void check() throws IOException
    {
        key.check(output);
        if (!isDeposit)
        {
            reason.announce(output, venue, "Take " + amount + " " + asset + " out of account " + account + ".");
        }
    }

    @Override
    protected final void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final long accountId = account.id(client);
        final String request = (isDeposit ? "Put %s %s into account %d." : "Take %s %s out of account %d.")
            .formatted(amount.stripTrailingZeros().toPlainString(), asset, accountId);
        key.once(output, venue, request, () -> adjust(client, operator, accountId));
    }

    private void adjust(final GavelClient client, final GavelOperator operator, final long accountId)
        throws InterruptedException
    {
        final String balance = balance(client, accountId, asset, isDeposit ?
            AdminReports.resultOf(operator.ledger().deposit(accountId, asset, amount, key.value())) :
            Shortfall.exactly(accountId, asset, amount).resultOf(client,
            operator.ledger().withdraw(accountId, asset, amount, key.value())));
        final ObjectNode document =
            Output.object().put("accountId", accountId).put("asset", asset).put("balance", balance);
        output.print(document, "account " + accountId + " has " + balance + " " + asset);
    }

    /** A balance as people read it. The answer of a shard has only its own part, so the others are asked too. */
    static String balance(final GavelClient client, final long accountId, final String symbol, final long minor)
        throws InterruptedException
    {
        final Asset asset = VenueOptions.await(client.assets()).stream()
            .filter((each) -> symbol.equals(each.symbol())).findFirst().orElseThrow();
        if (!client.isSharded())
        {
            return asset.toDecimal(minor).toPlainString();
        }
        try
        {
            return VenueOptions.await(client.account(accountId)).balance(symbol).balance().setScale(asset.decimals())
                .toPlainString();
        }
        catch (final CommandFailure | GavelException e)
        {
            throw new CommandFailure(
                "it is booked, so don't repeat it. But the balance needs all shards: " + e.getMessage());
        }
    }

    /** Moves in. */
    @Command(name = "deposit", description = "Deposit an asset: account deposit 1 5000.00 USD.")
    static final class Deposit extends AccountAdjustCommand
    {
        Deposit()
        {
            super(true);
        }
    }

    /** Moves out. */
    @Command(name = "withdraw",
        description = "Withdraw money or another asset from an account. What is set aside for open orders can't be " +
            "withdrawn.")
    static final class Withdraw extends AccountAdjustCommand
    {
        Withdraw()
        {
            super(false);
        }
    }
}
