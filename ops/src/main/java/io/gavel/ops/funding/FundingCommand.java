package io.gavel.ops.funding;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Behaviours;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.SchemaVersion;
import picocli.CommandLine.Command;

import java.util.Optional;

/** Money that comes in and goes out through a custodian. */
@Command(
    name = "funding",
    description = "Set funding terms, and list, ask for, approve and book deposits and withdrawals.",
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
    })
public final class FundingCommand extends CommandGroup
{
    /** Refuses a venue that has no funding yet. */
    static FundingDesk desk(final GavelClient client)
    {
        Behaviours.require(client, SchemaVersion.FUNDING, "funding");
        return client.funding();
    }

    /** Nothing where the asset has no terms. */
    static Optional<FundedAsset> funded(final GavelClient client, final String symbol) throws InterruptedException
    {
        return VenueOptions.await(desk(client).assets()).stream()
            .filter(each -> each.asset().symbol().equals(symbol)).findAny();
    }
}
