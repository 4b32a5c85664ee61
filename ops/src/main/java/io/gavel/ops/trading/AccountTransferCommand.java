package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;

/** Moves an asset from one account to another. */
@Command(name = "transfer", description = "Move an asset from one account to another: account transfer 1 2 50 USD.")
final class AccountTransferCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "FROM", description = "The account that pays: its id, or its trader's name.")
    private AccountArgument from;

    @Parameters(index = "1", paramLabel = "TO", description = "The account that receives, named in the same way.")
    private AccountArgument to;

    @Parameters(index = "2", paramLabel = "AMOUNT",
        description = "The amount, with no more decimals than the asset has.")
    private BigDecimal amount;

    @Parameters(index = "3", paramLabel = "ASSET", description = "The asset's symbol, such as USD or AAPL.")
    private String asset;

    @Mixin
    private RequestKey key;

    @Override
    protected void check()
    {
        key.check(output);
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final long fromAccountId = from.id(client);
        final long toAccountId = to.id(client);
        final String request = "Move %s %s from account %d to account %d."
            .formatted(amount.stripTrailingZeros().toPlainString(), asset, fromAccountId, toAccountId);
        key.once(output, venue, request, () -> transfer(client, operator, fromAccountId, toAccountId));
    }

    private void transfer(
        final GavelClient client, final GavelOperator operator, final long fromAccountId, final long toAccountId)
        throws InterruptedException
    {
        final long left = Shortfall.exactly(fromAccountId, asset, amount)
            .resultOf(client, operator.ledger().transfer(fromAccountId, toAccountId, asset, amount, key.value()));
        final String balance = AccountAdjustCommand.balance(client, fromAccountId, asset, left);
        final ObjectNode document = Output.object().put("fromAccountId", fromAccountId).put("toAccountId", toAccountId)
            .put("amount", amount.toPlainString()).put("asset", asset).put("fromBalance", balance);
        done(document,
            "account " + toAccountId + " got " + amount.toPlainString() + " " + asset + "; account " + fromAccountId +
            " has " + balance + " left");
    }
}
