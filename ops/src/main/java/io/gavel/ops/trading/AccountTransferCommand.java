package io.gavel.ops.trading;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import java.math.BigDecimal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Moves an asset from one account to another. */
@Command(name = "transfer", description = "Move an asset from one account to another: account transfer 1 2 50 USD.")
final class AccountTransferCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "FROM", description = "The account that gives.")
    private long fromAccountId;

    @Parameters(index = "1", paramLabel = "TO", description = "The account that gets.")
    private long toAccountId;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "With at most the asset's decimals.")
    private BigDecimal amount;

    @Parameters(index = "3", paramLabel = "ASSET", description = "Its symbol, such as USD or AAPL.")
    private String symbol;

    @Mixin
    private RequestKey key;

    @Mixin
    private SharesFlag shares;

    @Override
    protected void check()
    {
        key.check(output);
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final String asset = shares.asset(client, symbol, amount);
        final String balance = AccountAdjustCommand.balance(client, fromAccountId, asset, AdminReports.resultOf(
            operator.ledger().transfer(fromAccountId, toAccountId, asset, amount, key.value())));
        final ObjectNode document = Output.object().put("fromAccountId", fromAccountId).put("toAccountId", toAccountId)
            .put("amount", amount.toPlainString()).put("asset", asset).put("fromBalance", balance);
        done(shares.isGiven() ? document.put("symbol", symbol) : document,
            "account " + toAccountId + " got " + amount.toPlainString() + " " + asset + "; account " + fromAccountId +
            " has " + balance + " left");
    }
}
