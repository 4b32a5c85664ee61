package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.DebtChanges;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends an account's debt. Both the commands of accounts and those of shards have it. */
@Command(name = "settle",
    description = "Pay what an account owes from its trader's funds or another's, or write it off.")
public final class SettleCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "The account's id.")
    private long accountId;

    @Parameters(index = "1", paramLabel = "ASSET", description = "The symbol of what it owes.")
    private String symbol;

    @Option(names = "--from", paramLabel = "ACCOUNT",
        description = "Pay what the trader lacks from this account, such as the venue's own.")
    private Long payerId;

    @Option(names = "--write-off", description = "End the debt without a payer. It counts as a deposit by hand.")
    private boolean writesOff;

    @Option(names = "--end-hold", description = "Only end the hold for a reversal that the venue could not book.")
    private boolean endsHold;

    private Change change;

    @Override
    protected void check()
    {
        if (writesOff && payerId != null)
        {
            throw new IllegalArgumentException("give --from or --write-off, not both");
        }
        if (endsHold && (writesOff || payerId != null))
        {
            throw new IllegalArgumentException("give --end-hold without --from and --write-off");
        }
        final DebtChanges debt = new DebtChanges(accountId, symbol);
        change = endsHold ? debt.endHold() :
            writesOff ? debt.writeOff() : payerId != null ? debt.payFrom(payerId) : debt.settle();
    }

    @Override
    protected String plan()
    {
        return change.plan();
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        if (VenueOptions.await(client.assets()).stream().noneMatch((each) -> each.symbol().equals(symbol)))
        {
            throw output.wrongArgument("there is no asset " + symbol + ": see ./gavel asset list");
        }
        change.run(client, operator, output);
    }
}
