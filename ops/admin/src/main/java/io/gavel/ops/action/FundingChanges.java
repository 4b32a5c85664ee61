package io.gavel.ops.action;

import io.gavel.client.AdminReport;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.EnumNames;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** What staff and custodians do to payments. Each outcome is the payment as the venue has it afterwards. */
public final class FundingChanges
{
    private FundingChanges()
    {
    }

    public static Change approve(final long paymentId)
    {
        return change("Withdrawal " + paymentId + " will be approved.", "The custodian may then pay it.",
            desk -> desk.approve(paymentId));
    }

    public static Change decline(final long paymentId)
    {
        return change("Withdrawal " + paymentId + " will be declined.",
            "Its amount and its fee are available to the trader again.", desk -> desk.decline(paymentId));
    }

    /** The venue accepts a repeat under the same logon. A colleague must not be told to pay as well. */
    public static Change take(final long paymentId)
    {
        return take(paymentId, desk ->
        {
            final CompletableFuture<AdminReport> answer = desk.take(paymentId);
            final AdminReport report = VenueOptions.join(answer);
            // A repeat changes nothing. A look before the take would let two at the same moment through.
            if (!report.isRejected() && VenueOptions.join(desk.payment(paymentId)).changedNs() != report.timeNs())
            {
                throw new CommandFailure(takenAlready(paymentId));
            }
            return answer;
        });
    }

    public static String takenAlready(final long paymentId)
    {
        return "withdrawal " + paymentId + " is taken already, and may have been paid: don't pay it again";
    }

    /** The same for one that may be taken already. */
    public static Change takeAgain(final long paymentId)
    {
        return take(paymentId, desk -> desk.take(paymentId));
    }

    private static Change take(final long paymentId, final Function<FundingDesk, CompletableFuture<AdminReport>> call)
    {
        return change("Withdrawal " + paymentId + " will be taken.",
            "The trader can no longer cancel it. Pay it once, then complete it.", call);
    }

    public static Change complete(final long paymentId, final String reference)
    {
        return complete(paymentId, reference, 0);
    }

    /** The same with the asset's version at the time of the payment; 0 for none. */
    public static Change complete(final long paymentId, final String reference, final int assetVersion)
    {
        return change("Withdrawal " + paymentId + " will be booked as paid.",
            "Its amount and its fee leave the account. This can't be undone.",
            desk -> desk.atAssetVersion(assetVersion).complete(paymentId, reference));
    }

    public static Change fail(final long paymentId, final String reference)
    {
        return change("Withdrawal " + paymentId + " will be booked as failed.",
            "Its money is available to the trader again, so it must never be paid.",
            desk -> desk.fail(paymentId, reference));
    }

    public static Change deposit(final String reference, final long accountId, final String asset,
        final BigDecimal amount, final PaymentStatus status)
    {
        return deposit(reference, accountId, asset, amount, status, UnaryOperator.identity());
    }

    /** The last argument may make it the deposit of another custodian than the asset's. */
    public static Change deposit(final String reference, final long accountId, final String asset,
        final BigDecimal amount, final PaymentStatus status, final UnaryOperator<FundingDesk> whose)
    {
        return change("The deposit " + reference + " of " + amount + " " + asset + " into account " + accountId +
            " will be " + status + ".", status == PaymentStatus.REVERSED ?
            "What the account has spent of it becomes a debt, and suspends the account." : "It is safe to repeat.",
            desk -> whose.apply(desk).reportDeposit(reference, accountId, asset, amount, status));
    }

    /** Ends staff's part of the wait after the restore that began an epoch. */
    public static Change endStaffsWait(final String asset, final int epoch)
    {
        return new Change("Withdrawals of " + asset + " will no longer wait for staff.", List.of(
            "One that staff has paid by hand or stopped may then be paid, if the venue has lost that."), actor ->
        {
            final FundingDesk desk = actor.client().funding();
            requirePlaced(actor.client(), asset);
            actor.send(operator -> desk.because(operator.why()).forStaff().endReconciliation(asset, epoch));
            return new Outcome(Output.object().put("asset", asset),
                "the withdrawals of " + asset + " no longer wait for staff");
        });
    }

    /** Some of the payments that staff has to place among an asset's corporate actions. */
    public static List<Payment> unplaced(final GavelClient client, final String asset, final int enough)
        throws InterruptedException
    {
        return PaymentList.read(cursor -> client.funding().unplaced(asset, cursor), 0, each -> true, enough).payments();
    }

    /** Says why the venue would refuse to end staff's part of the wait. */
    public static void requirePlaced(final GavelClient client, final String asset) throws InterruptedException
    {
        if (!unplaced(client, asset, 1).isEmpty())
        {
            throw new CommandFailure("the wait was not ended, as payments of " + asset +
                " may be on the wrong side of a corporate action: see ./gavel funding review " + asset);
        }
    }

    private static Change change(
        final String sentence, final String reach, final Function<FundingDesk, CompletableFuture<AdminReport>> command)
    {
        return new Change(sentence, List.of(reach), actor ->
        {
            final FundingDesk desk = actor.client().funding();
            final long paymentId = actor.send(operator -> command.apply(desk.because(operator.why())));
            return outcome(VenueOptions.await(desk.payment(paymentId)));
        });
    }

    /** Says how a payment stands. */
    public static Outcome outcome(final Payment payment)
    {
        final boolean isDeposit = payment.kind() == PaymentKind.DEPOSIT;
        if (payment.amount().signum() == 0)
        {
            return new Outcome(document(payment).put("forgotten", true), "payment " + payment.paymentId() + " is " +
                EnumNames.of(payment.status()) + ". The venue has forgotten its terms: see the reporter's ledger");
        }
        return new Outcome(document(payment), "the " + (isDeposit ? "deposit " : "withdrawal ") + payment.paymentId() +
            " of " + payment.amount().toPlainString() + " " + payment.asset().symbol() +
            (isDeposit ? " into" : " from") + " account " + payment.accountId() +
            (isDeposit ? "" : " to " + FundingTexts.destination(payment.address(), payment.tag())) + " is " +
            EnumNames.of(payment.status()));
    }

    /** The ids are text, as many readers of JSON would round them. */
    public static ObjectNode document(final Payment payment)
    {
        return Output.object().put("paymentId", Long.toString(payment.paymentId()))
            .put("kind", EnumNames.of(payment.kind())).put("status", EnumNames.of(payment.status()))
            .put("participantId", payment.participantId()).put("accountId", payment.accountId())
            .put("asset", payment.asset().symbol()).put("amount", payment.amount().toPlainString())
            .put("fee", payment.fee().toPlainString()).put("reference", payment.reference())
            .put("clientId", payment.clientId()).put("address", payment.address()).put("tag", payment.tag())
            .put("created", Instant.EPOCH.plusNanos(payment.createdNs()).toString())
            .put("changed", Instant.EPOCH.plusNanos(payment.changedNs()).toString());
    }
}
