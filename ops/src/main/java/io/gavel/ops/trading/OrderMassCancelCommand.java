package io.gavel.ops.trading;

import io.gavel.client.CommandReport;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;

/** Cancels many orders of a participant. */
@Command(name = "mass-cancel",
    description = "Cancel the participant's orders that match the options; without options, all of them.")
public final class OrderMassCancelCommand extends VenueCommand
{
    @Mixin
    private OrderFilter orders;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final MassCancel filter = orders.filter(output);
        try (GavelClient client = venue.connectTrader(output))
        {
            final long accountId = orders.accountId(client);
            final CommandReport report = VenueOptions.await(client.massCancel(filter.account(accountId)));
            if (report.isRejected())
            {
                throw new CommandFailure(Rejections.sentence(report.rejectReason()));
            }
            final boolean isUnderWay = report.resultId() == 1;
            output.print(orders.document(output, accountId).put("underWay", isUnderWay), isUnderWay ?
                "the orders are being cancelled: order list shows those that are left" : "the orders are cancelled");
            return 0;
        }
    }
}
