package io.gavel.ops.funding;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.ops.action.FundingTermsChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import picocli.CommandLine.Command;

import java.util.function.UnaryOperator;

/** Money that comes in and goes out through a custodian. */
@Command(
    name = "funding",
    description = "Set the rules for deposits and withdrawals, and list, request, approve and book them.",
    subcommands = {
        TermsCommands.Set.class,
        TermsCommands.ListAll.class,
        PaymentListCommand.class,
        PaymentCommands.Show.class,
        DestinationCommand.class,
        TraderCommands.Withdraw.class,
        TraderCommands.Cancel.class,
        PaymentCommands.Approve.class,
        PaymentCommands.Decline.class,
        PaymentCommands.Deposit.class,
        PaymentCommands.Take.class,
        PaymentCommands.Complete.class,
        PaymentCommands.Fail.class,
        ReconcileCommand.class,
        ReviewCommand.class,
        PlaceCommand.class,
    })
public final class FundingCommand extends CommandGroup
{
    /** It refuses an asset without terms. */
    static FundedAsset requireFunded(final GavelClient client, final String symbol) throws InterruptedException
    {
        return FundingTermsChanges.funded(client, symbol)
            .orElseThrow(() -> new CommandFailure(symbol + " has no funding terms: see ./gavel funding terms"));
    }

    /** Makes a desk act for the custodian that {@code --custodian} names. For null it changes nothing. */
    static UnaryOperator<FundingDesk> standingInFor(final GavelClient client, final String name, final Output output)
        throws InterruptedException
    {
        if (name == null)
        {
            return UnaryOperator.identity();
        }
        final int id = Participants.idOf(client, name, output, "--custodian");
        if (VenueOptions.await(client.directory().participant(id))
            .filter(each -> each.role() == Role.CUSTODIAN).isEmpty())
        {
            throw output.wrongArgument("--custodian " + name + ": expected a participant of the role CUSTODIAN");
        }
        return desk -> desk.forCustodian(id);
    }
}
