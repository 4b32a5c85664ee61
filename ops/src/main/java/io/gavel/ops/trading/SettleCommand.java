package io.gavel.ops.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.DebtChanges;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.List;

/** Ends an account's debt. Both the commands of accounts and those of shards have it. */
@Command(name = "settle",
    description = "Pay what an account owes from its trader's funds or another's, or write it off.")
public final class SettleCommand extends OperatorCommand
{
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
    private AccountArgument account;

    @Parameters(index = "1", paramLabel = "ASSET", description = "The symbol of the asset that the account owes.")
    private String symbol;

    @Option(names = "--from", paramLabel = "ACCOUNT",
        description = "Pay what the trader lacks from this account, such as the venue's own.")
    private AccountArgument payer;

    @Option(names = "--write-off", description = "End the debt without a payer. It counts as a deposit by hand.")
    private boolean writesOff;

    @Option(names = "--end-hold", description = "Only end the hold for a reversal that the venue could not book.")
    private boolean endsHold;

    private Change change;

    @Override
    protected void check() throws IOException, InterruptedException
    {
        if (writesOff && payer != null)
        {
            throw new IllegalArgumentException("give --from or --write-off, not both");
        }
        if (endsHold && (writesOff || payer != null))
        {
            throw new IllegalArgumentException("give --end-hold without --from and --write-off");
        }
        final DebtChanges debt = new DebtChanges(account.id(venue, output), symbol);
        change = endsHold ? debt.endHold() : ending(debt);
    }

    private Change ending(final DebtChanges debt) throws IOException, InterruptedException
    {
        if (writesOff)
        {
            return debt.writeOff();
        }
        return payer == null ? debt.settle() : debt.payFrom(payer.id(venue, output));
    }

    @Override
    protected String plan()
    {
        return change.plan();
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final List<String> assets = VenueOptions.await(client.assets()).stream().map(Asset::symbol).toList();
        if (!assets.contains(symbol))
        {
            throw output.wrongArgument(Spelling.noAsset(symbol, assets.stream()));
        }
        change.run(client, operator, output);
    }
}
