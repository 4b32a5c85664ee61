package io.gavel.ops.funding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Tells a restored venue what the custodian has done, so that nothing is paid twice and no deposit is lost. */
@Command(name = "reconcile", description = "After a restore, book the custodian's own list of an asset's payments.",
    footer = {
        "",
        "It is safe to repeat. Run it without --end first, and check that the withdrawals which it lists as unpaid",
        "really are. docs/operating/funding.md has the file's columns."
    })
final class ReconcileCommand extends OperatorCommand
{
    private static final int SHOWN_MAX = 1_000;

    @Parameters(index = "0", paramLabel = "ASSET", description = "Its symbol.")
    private String symbol;

    @Parameters(index = "1", paramLabel = "FILE",
        description = "CSV of the deposits that the custodian has reported, and the withdrawals that it has taken.")
    private Path file;

    @Option(names = "--ignore-columns", paramLabel = "NAME,...",
        description = "Columns of the file that change no row's meaning.")
    private String ignoredColumns = "";

    @Option(names = "--end", description = "The list is whole: let the asset's withdrawals go on afterwards.")
    private boolean ends;

    @Override
    protected void check()
    {
        output.checkReadable(file.toString(), file);
    }

    @Override
    protected String plan()
    {
        return "The payments in " + file + " will be booked." + (ends ?
            " Then withdrawals of " + symbol + " go on. One that was paid and is not in the file may be paid again." :
            "");
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final FundedAsset funded = FundingCommand.funded(client, symbol).filter(FundedAsset::isUnreconciled)
            .orElseThrow(() -> new CommandFailure(
                "no withdrawals of " + symbol + " wait after a restore: see ./gavel funding terms"));
        final FundingDesk desk = client.funding().because(operator.why());
        final List<CustodianList.Row> rows = read(client, funded);
        for (final CustodianList.Row row : rows)
        {
            book(desk.ofTrader(row.trader()), row);
        }
        final PaymentPage unpaid = PaymentList.read(cursor -> desk.open(PaymentKind.WITHDRAWAL, symbol, cursor), 0,
            payment -> payment.status() != PaymentStatus.TAKEN, SHOWN_MAX);
        if (ends)
        {
            AdminReports.accepted(desk.endReconciliation(symbol, funded.unreconciledEpoch()));
        }
        final ObjectNode document = Output.object().put("asset", symbol).put("payments", rows.size()).put("ended", ends)
            .put("moreUnpaid", unpaid.hasMore());
        final ArrayNode open = document.putArray("unpaid");
        unpaid.payments().forEach(payment -> open.add(FundingChanges.document(payment)));
        done(document, "the venue has the " + rows.size() + (rows.size() == 1 ? " payment" : " payments") +
            " of the list\n" + (open.isEmpty() ? "" : "it takes these withdrawals to be unpaid:\n" +
            PaymentListCommand.table(unpaid.payments(), Participants.names(client)) + "\n") +
            (unpaid.hasMore() ? "./gavel funding list may have more\n" : "") + "withdrawals of " + symbol +
            (ends ? " go on" : " still wait: if the list is whole, repeat this with --end"));
    }

    private List<CustodianList.Row> read(final GavelClient client, final FundedAsset funded) throws InterruptedException
    {
        try
        {
            return new CustodianList(file, funded.asset())
                .read(ignoredColumns, VenueOptions.await(client.assets()), output::progress);
        }
        catch (final IOException e)
        {
            throw new CommandFailure(Errors.describe(e) + "; nothing was changed", Errors.WRONG_ARGUMENT, e);
        }
    }

    // The first refusal stops all: without a deposit, the withdrawals after it would make debts.
    private void book(final FundingDesk desk, final CustodianList.Row row) throws InterruptedException
    {
        final Payment it = row.payment();
        final AdminReport report = VenueOptions.await(it.kind() == PaymentKind.DEPOSIT ?
            desk.reportDeposit(it.reference(), it.accountId(), symbol, it.amount(), it.status()) :
            desk.restate(it, it.status(), it.reference()));
        if (report.isRejected())
        {
            final String cause = report.rejectReason() == RejectReason.ACCOUNT_NOT_OWNED ?
                "account " + it.accountId() + " does not belong to " + row.trader() + ": see ./gavel account list" :
                Rejections.sentence(report.rejectReason());
            throw new CommandFailure(file + " line " + row.line() + ": " + cause +
                ". Withdrawals still wait: mend that, and give the file again");
        }
    }
}
