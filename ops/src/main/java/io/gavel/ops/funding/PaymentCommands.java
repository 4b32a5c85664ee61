package io.gavel.ops.funding;

import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.schema.PaymentStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.function.UnaryOperator;

/** The commands of staff and of custodians on one payment. An operator may stand in for a custodian. */
final class PaymentCommands
{
    static final String ID = "The payment's id, as 'funding list' shows it.";

    private static final String VERSION = "The asset's version when the money moved: see 'funding terms'.";

    private PaymentCommands()
    {
    }

    @Command(name = "show", description = "Show the status of one deposit or withdrawal.")
    static final class Show extends QueryCommand
    {
        @Parameters(index = "0", paramLabel = "PAYMENT", description = ID)
        private long paymentId;

        @Mixin
        private LedgerOption ledger;

        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final Payment payment = PaymentList.await(ledger.lists(client, venue, output).payment(paymentId));
            final Change.Outcome outcome = FundingChanges.outcome(payment);
            output.print(outcome.document(), outcome.text() +
                (payment.fee().signum() == 0 ? "" : "\nfee        " + payment.fee().toPlainString()) +
                (payment.clientId().isEmpty() ? "" : "\nclient id  " + payment.clientId()) +
                (payment.reference().isEmpty() ? "" : "\nreference  " + payment.reference()));
        }
    }

    /** A command on a withdrawal. */
    abstract static class OnWithdrawal extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "PAYMENT", description = ID)
        long paymentId;
    }

    @Command(name = "approve",
        description = "As an operator or a risk officer, approve a withdrawal, so that the custodian (the bank or " +
            "wallet service) may pay it.")
    static final class Approve extends OnWithdrawal
    {
        @Override
        protected Change change()
        {
            return FundingChanges.approve(paymentId);
        }
    }

    @Command(name = "decline",
        description = "As an operator or a risk officer, refuse a withdrawal that the custodian (the bank or wallet " +
            "service) has not begun to pay.")
    static final class Decline extends OnWithdrawal
    {
        @Override
        protected Change change()
        {
            return FundingChanges.decline(paymentId);
        }
    }

    @Command(name = "take",
        description = "As an operator or the custodian (the bank or wallet service), tell the venue that you are " +
            "about to pay a withdrawal. The trader can then no longer cancel it.")
    static final class Take extends OnWithdrawal
    {
        @Option(names = "--again", description = "Succeed although it is taken already. You know that it is unpaid.")
        private boolean isAgain;

        @Override
        protected Change change()
        {
            return isAgain ? FundingChanges.takeAgain(paymentId) : FundingChanges.take(paymentId);
        }
    }

    @Command(name = "complete",
        description = "As an operator or the custodian (the bank or wallet service), report that you have paid a " +
            "withdrawal that you announced with ./gavel funding take.")
    static final class Complete extends OnWithdrawal
    {
        @Option(names = "--reference", required = true, paramLabel = "TEXT",
            description = "The bank's or blockchain's reference of the payment.")
        private String reference;

        @Option(names = "--asset-version", paramLabel = "N", description = VERSION)
        private int version;

        @Override
        protected Change change()
        {
            return FundingChanges.complete(paymentId, reference, version);
        }
    }

    @Command(name = "fail",
        description = "As an operator or the custodian (the bank or wallet service), report that a withdrawal will " +
            "never be paid.")
    static final class Fail extends OnWithdrawal
    {
        @Option(names = "--reference", paramLabel = "TEXT", description = "The bank's reference, if it gave one.")
        private String reference = "";

        @Override
        protected Change change()
        {
            return FundingChanges.fail(paymentId, reference);
        }
    }

    /** What a deposit may be. */
    enum DepositStatus
    {
        PENDING, CREDITED, REVERSED
    }

    @Command(name = "deposit",
        description = "As an operator or the custodian (the bank or wallet service), tell the venue that a deposit " +
            "has arrived. Repeating the command does not book it twice.")
    static final class Deposit extends OperatorCommand
    {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = AccountArgument.HELP)
        private AccountArgument account;

        @Parameters(index = "1", paramLabel = "AMOUNT",
            description = "The amount, with no more decimals than the asset has.")
        private BigDecimal amount;

        @Parameters(index = "2", paramLabel = "ASSET", description = "The asset's symbol.")
        private String asset;

        @Option(names = "--reference", required = true, paramLabel = "TEXT",
            description = "The bank's or blockchain's reference. It must be unique among this custodian's deposits " +
            "of the asset.")
        private String reference;

        @Option(names = "--status", defaultValue = "CREDITED", paramLabel = "STATUS",
            description = "One of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
        private DepositStatus status;

        @Option(names = "--custodian", paramLabel = "NAME",
            description = "As an operator: whose deposit it is, where two custodians have the same reference.")
        private String custodian;

        @Option(names = "--asset-version", paramLabel = "N", description = VERSION)
        private int version;

        private long accountId;

        @Override
        protected void check() throws IOException, InterruptedException
        {
            accountId = account.id(venue, output);
        }

        @Override
        protected String plan()
        {
            return change(UnaryOperator.identity()).plan();
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            change(FundingCommand.standingInFor(client, custodian, output)).run(client, operator, output);
        }

        private Change change(final UnaryOperator<FundingDesk> whose)
        {
            return FundingChanges.deposit(reference, accountId, asset, amount, PaymentStatus.valueOf(status.name()),
                desk -> whose.apply(desk).atAssetVersion(version));
        }
    }
}
