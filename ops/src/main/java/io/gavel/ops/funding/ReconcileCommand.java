package io.gavel.ops.funding;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Identity;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.cli.WaitingChanges;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/** Tells a restored venue what a custodian or staff has done, so that nothing is paid twice and no deposit is lost. */
@Command(name = "reconcile",
    description = "After a restore from a backup, tell the venue which deposits and withdrawals were really made. " +
        "The command reads them from a CSV file, which staff or the custodian (the bank or wallet service) provide.",
    footer = {"",
        "It is safe to repeat this command. Run it without --end first, and check that the withdrawals that it lists",
        "as unpaid really are unpaid. docs/operating/payments-after-a-restore.md describes the file's columns."})
final class ReconcileCommand extends OperatorCommand
{
    private static final int SHOWN_MAX = 1_000;

    @Parameters(index = "0", paramLabel = "ASSET", description = "The asset's symbol.")
    private String symbol;

    @Parameters(index = "1", paramLabel = "FILE",
        description = "CSV of the deposits that the custodian has reported, and the withdrawals that it has taken.")
    private Path file;

    @Option(names = "--ignore-columns", paramLabel = "NAME,...",
        description = "Columns of the file that change no row's meaning.")
    private String ignoredColumns = "";

    @Option(names = "--former-symbol", paramLabel = "SYMBOL",
        description = "The rows are from before a rename, and their versions count under this symbol.")
    private String formerSymbol;

    @Option(names = "--own", description = "FILE lists what the venue's staff has booked, paid or declined by hand.")
    private boolean isOwn;

    @Option(names = "--custodian", paramLabel = "NAME", description = "FILE is the list of this custodian.")
    private String custodian;

    @Option(names = "--end", description = "The list is whole: end its owner's part of the wait.")
    private boolean ends;

    @Option(names = "--everybody", description = "With --end: FILE has all payments, also those that staff has " +
        "made or declined by hand. End the wait for everybody.")
    private boolean isOfEverybody;

    private WaitingChanges proposed;

    @Override
    protected void check()
    {
        if (isOwn && custodian != null)
        {
            throw new IllegalArgumentException("give --own or --custodian, not both");
        }
        output.refuseIf(isOfEverybody && (!ends || isOwn || custodian != null),
            "--everybody belongs to --end, without --own or --custodian");
        output.checkReadable(file.toString(), file);
    }

    @Override
    protected String plan()
    {
        final String awaited = isOwn ? "staff" : custodian != null ? custodian : "anybody, neither staff nor custodian";
        return "The payments in " + file + " will be booked." + (!ends ? "" : " Then withdrawals of " + symbol +
            " no longer wait for " + awaited + ". One that was paid and is not booked may be paid again.");
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final Identity sender = VenueOptions.await(client.shard(0).self());
        final FundedAsset funded = FundingCommand.requireFunded(client, symbol);
        final List<CustodianList.Row> rows = read(client, funded);
        final boolean endsAllParts = ends && !isOwn && custodian == null && sender.role() != Role.CUSTODIAN;
        output.refuseIf(endsAllParts && funded.awaitsStaff() && !isOfEverybody,
            "say whose list this is: --custodian NAME, --own for that of staff, or --everybody; nothing was changed");
        final FundingDesk desk = (isOwn ? client.funding().forStaff() :
            FundingCommand.standingInFor(client, custodian, output).apply(client.funding())).because(operator.why());
        final boolean takesTwo = sender.role() != Role.CUSTODIAN && ProposalChanges.isControlOn(client);
        final List<Long> left = bookAll(desk, takesTwo ? new BookedRows(desk).without(rows) : rows);
        final PaymentPage unpaid = PaymentList.read(cursor -> desk.open(PaymentKind.WITHDRAWAL, symbol, cursor), 0,
            payment -> payment.status() != PaymentStatus.TAKEN, SHOWN_MAX);
        if (ends)
        {
            if (left.isEmpty() && custodian == null && sender.role() != Role.CUSTODIAN)
            {
                FundingChanges.requirePlaced(client, symbol);
            }
            end(desk, sender, left);
            // A refusal after the end makes withdrawals wait for the rest of the list.
            for (final CustodianList.Row row :
                rows.stream().filter(each -> !left.isEmpty() && left.get(0) == each.line()).toList())
            {
                book(desk, row);
            }
        }
        print(client, rows.size() - left.size(), left, unpaid);
        if (!left.isEmpty())
        {
            throw new CommandFailure(file + " is not booked in full: give it again once the lost action is repeated");
        }
    }

    /** Gives the lines of the rows that follow a lost action. */
    private List<Long> bookAll(final FundingDesk desk, final List<CustodianList.Row> rows) throws InterruptedException
    {
        final List<Long> left = new ArrayList<>();
        proposed = new WaitingChanges();
        for (final CustodianList.Row row : rows)
        {
            if (!proposed.isFull() && !book(desk, row))
            {
                left.add(row.line());
            }
        }
        proposed.requireNone("No wait was ended");
        Collections.sort(left);
        return left;
    }

    // A lost action can be repeated only after the custodians' parts. So staff's part covers the rows that are left.
    private void end(final FundingDesk desk, final Identity sender, final List<Long> left) throws InterruptedException
    {
        if (!left.isEmpty() && custodian == null && sender.role() != Role.CUSTODIAN)
        {
            throw new CommandFailure("the wait was not ended, as " + describe(left, false));
        }
        final CompletableFuture<AdminReport> answer = desk.endReconciliation(symbol, sender.epoch());
        if (VenueOptions.await(answer).rejectReason() == RejectReason.UNKNOWN_PARTICIPANT)
        {
            throw new CommandFailure("the list is booked, but the venue does not know " + custodian +
                " as a custodian of " + symbol + ", so no wait was ended");
        }
        AdminReports.accepted(answer);
    }

    private static String describe(final List<Long> left, final boolean hasEnded)
    {
        final String first = hasEnded ? "this part has ended for now. Once each custodian's has" :
            "end each custodian's part by --custodian NAME --end";
        return "line " + left.get(0) + (left.size() == 1 ? " follows" : " and " + (left.size() - 1) + " more follow") +
            " a corporate action that the venue lacks: " + first +
            ", repeat the action, and give the file again with --end";
    }

    private void print(final GavelClient client, final int booked, final List<Long> left, final PaymentPage unpaid)
        throws InterruptedException
    {
        final FundedAsset funded = FundingCommand.requireFunded(client, symbol);
        final ObjectNode document = Output.object().put("asset", symbol).put("payments", booked).put("ended", ends)
            .put("moreUnpaid", unpaid.hasMore()).put("awaitsStaff", funded.awaitsStaff())
            .put("awaitsCustodian", funded.awaitsCustodian());
        left.forEach(document.putArray("linesLeft")::add);
        document.putArray("unpaid").addAll(unpaid.payments().stream().map(FundingChanges::document).toList());
        final StringJoiner text = new StringJoiner("\n").add("the venue has " + (left.isEmpty() ? "the " : "") +
            booked + (booked == 1 ? " payment" : " payments") + " of the list");
        if (!left.isEmpty())
        {
            text.add(describe(left, ends));
        }
        if (!unpaid.payments().isEmpty())
        {
            text.add("it takes these withdrawals to be unpaid:")
                .add(PaymentListCommand.table(unpaid.payments(), Participants.names(client)).toString());
        }
        if (unpaid.hasMore())
        {
            text.add("./gavel funding list may have more");
        }
        done(document, text.add(FundingTexts.afterRestore(funded) + (left.isEmpty() ? advice(funded) : "")).toString());
    }

    private String advice(final FundedAsset funded)
    {
        if (ends || !(isOwn ? funded.awaitsStaff() : funded.awaitsCustodian()))
        {
            return funded.awaitsStaff() ? ": see ./gavel funding review" : "";
        }
        final boolean wouldSkipStaff = !isOwn && custodian == null && funded.awaitsStaff();
        return ": if the list is whole, repeat this with " + (wouldSkipStaff ? "--custodian NAME --end" : "--end");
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

    private FundingDesk atVersion(final FundingDesk desk, final CustodianList.Row row) throws InterruptedException
    {
        final FundingDesk dated = desk.atAssetVersion(row.assetVersion());
        if (formerSymbol == null || row.assetVersion() == 0)
        {
            return dated;
        }
        final FundingDesk.Resolved meant = VenueOptions.await(dated.resolveFormer(formerSymbol));
        if (!meant.asset().equals(row.payment().asset()))
        {
            throw new CommandFailure(file + " line " + row.line() + ": version " + row.assetVersion() + " of " +
                formerSymbol + " is today's " + meant.asset().symbol() + ", not " + symbol);
        }
        return meant.desk();
    }

    // Gives false for a row that follows a lost action. Any other refusal stops all: without a deposit, the
    // withdrawals after it would make debts.
    private boolean book(final FundingDesk owners, final CustodianList.Row row) throws InterruptedException
    {
        final FundingDesk desk = atVersion(owners.ofTrader(row.trader()), row);
        final Payment it = row.payment();
        final AdminReport report = VenueOptions.await(it.kind() == PaymentKind.DEPOSIT ?
            desk.reportDeposit(it.reference(), it.accountId(), symbol, it.amount(), it.status()) :
            desk.restate(it, it.status(), it.reference()));
        if (proposed.add(report))
        {
            return true;
        }
        if (report.isRejected() && report.rejectReason() != RejectReason.NOT_RECONCILED)
        {
            final String cause = switch (report.rejectReason())
            {
                case ACCOUNT_NOT_OWNED ->
                    "account " + it.accountId() + " does not belong to " + row.trader() + ": see ./gavel account list";
                case CORPORATE_ACTION_MISSED -> symbol + " may have had a corporate action since this payment: give " +
                    "it in today's shares, with the assetVersion of ./gavel funding terms";
                default -> Rejections.sentence(report.rejectReason());
            };
            throw new CommandFailure(file + " line " + row.line() + ": " + cause +
                ". No wait was ended: mend that, and give the file again");
        }
        return !report.isRejected();
    }
}
