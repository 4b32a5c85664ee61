package io.gavel.ops.funding;

import io.gavel.client.AdminReport;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Puts payments on their side of the splits and dividends. */
@Command(name = "place",
    description = "After a restore from a backup, tell the venue whether deposits and withdrawals were made before " +
        "or after a corporate action, such as a split. The venue needs to know, because the action changes what a " +
        "payment's amount or symbol means.",
    footer = {"",
        "The venue then corrects the accounts' shares and dividends. It is safe to repeat this command, even with a",
        "different --before or --last."})
final class PlaceCommand extends OperatorCommand
{
    @Parameters(arity = "1..*", paramLabel = "PAYMENT",
        description = "The payments' ids, as 'funding review' shows them.")
    private List<Long> paymentIds;

    @Option(names = "--before", paramLabel = "ACTION", description = "The id of the first action after they were paid.")
    private Long actionId;

    @Option(names = "--last", description = "They were paid after all actions.")
    private boolean isLast;

    @Option(names = "--asset", paramLabel = "ASSET",
        description = "They are of this other asset, which has or had the same symbol.")
    private String asset;

    @Override
    protected void check()
    {
        if (isLast == (actionId != null) || actionId != null && actionId < 1)
        {
            throw new IllegalArgumentException("give either --before with the id of a corporate action, or --last");
        }
    }

    private String place()
    {
        return (isLast ? "after all actions" : "before action " + actionId) + (asset == null ? "" : " of " + asset);
    }

    @Override
    protected String plan()
    {
        return "The payments will be placed " + place() + ". What an account then lacks becomes its debt.";
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final FundingDesk desk = client.funding().because(operator.why());
        final ObjectNode document = Output.object();
        final ArrayNode placed = document.putArray("placed");
        final List<Payment> payments = new ArrayList<>();
        for (final long id : paymentIds)
        {
            payments.add(VenueOptions.await(desk.payment(id)));
        }
        for (final Payment payment : payments)
        {
            place(desk, payment.paymentId(), asset == null ? payment.asset().symbol() : asset);
            placed.add(Long.toString(payment.paymentId()));
        }
        done(document, placed.size() + (placed.size() == 1 ? " payment is " : " payments are ") + "placed " + place());
    }

    private void place(final FundingDesk desk, final long id, final String symbol) throws InterruptedException
    {
        final AdminReport report = VenueOptions.await(desk.place(id, symbol, isLast ? 0 : actionId));
        if (report.isRejected())
        {
            final String cause = switch (report.rejectReason())
            {
                case INVALID_REFERENCE -> symbol + " has no corporate action " + actionId;
                case UNKNOWN_PAYMENT -> "the venue has forgotten it: repeat its report, then place it in its own asset";
                case UNKNOWN_ASSET -> "its asset and " + symbol + " have never had the same symbol";
                default -> Rejections.sentence(report.rejectReason());
            };
            throw new CommandFailure("payment " + id + " and those after it were not placed: " + cause);
        }
    }
}
