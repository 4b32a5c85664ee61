package io.gavel.ops.console;

import io.gavel.client.Payment;
import io.gavel.http.ApiException;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.FundingTermsChanges;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.List;

/** What staff does to one deposit or withdrawal. An operator stands in for the custodian. */
final class PaymentActions
{
    private static final String PAYMENT = "payment";
    private static final Field REFERENCE = Field.text("reference", "The bank's reference", "wire-88");

    private PaymentActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("deposit", "Book a deposit", Role.OPERATOR, List.of(Field.account("account", "Account"),
                Field.text("amount", "Amount", "1000.00"), Field.text("asset", "Asset", "USD"), REFERENCE),
                PaymentActions::deposit),
            new Action("approve-withdrawal", "Approve a withdrawal", Role.RISK_OFFICER, List.of(),
                PaymentActions::approve),
            new Action("decline-withdrawal", "Decline a withdrawal", Role.RISK_OFFICER, List.of(),
                PaymentActions::decline),
            new Action("take-withdrawal", "Take a withdrawal", Role.OPERATOR, List.of(), PaymentActions::take),
            new Action("complete-withdrawal", "Complete a withdrawal", Role.OPERATOR, List.of(REFERENCE),
                PaymentActions::complete));
    }

    /** What staff can do next with a payment. */
    static List<Cell> buttons(final Payment payment)
    {
        final long id = payment.paymentId();
        final Cell decline = Cell.button("Decline", "decline-withdrawal", PAYMENT, id);
        return switch (payment.status())
        {
            case AWAITING_APPROVAL -> List.of(Cell.button("Approve", "approve-withdrawal", PAYMENT, id), decline);
            case REQUESTED -> List.of(decline, Cell.button("Take", "take-withdrawal", PAYMENT, id));
            case TAKEN -> List.of(Cell.button("Complete", "complete-withdrawal", PAYMENT, id));
            default -> List.of();
        };
    }

    private static Plan deposit(final Call call) throws InterruptedException
    {
        final long accountId = call.accountId("account");
        final BigDecimal amount = call.decimal("amount");
        final String symbol = call.text("asset");
        final String reference = reference(call);
        final Asset asset = FundingTermsChanges.funded(call.client(), symbol).orElseThrow(() ->
            ApiException.invalidParameter("the asset " + symbol + " has no funding terms: set them in Payments first"))
            .asset();
        ApiException.check(amount.signum() > 0 && asset.toMinor(amount, "amount") > 0, "amount: expected more than 0");
        final String trader = name(call, Call.await(call.client().account(accountId)).participantId());
        return call.plan(FundingChanges.deposit(reference, accountId, symbol, amount, PaymentStatus.CREDITED),
            "credit " + trader, outcome -> outcome, "The account belongs to " + trader + ".");
    }

    private static Plan approve(final Call call) throws InterruptedException
    {
        final Payment payment = payment(call);
        return plan(call, payment, FundingChanges.approve(payment.paymentId()),
            "pay " + name(call, payment.participantId()));
    }

    private static Plan decline(final Call call) throws InterruptedException
    {
        final Payment payment = payment(call);
        return plan(call, payment, FundingChanges.decline(payment.paymentId()), null);
    }

    private static Plan take(final Call call) throws InterruptedException
    {
        final Payment payment = payment(call);
        ApiException.check(payment.status() != PaymentStatus.TAKEN, FundingChanges.takenAlready(payment.paymentId()));
        return plan(call, payment, FundingChanges.take(payment.paymentId()), "take " + payment.paymentId());
    }

    private static Plan complete(final Call call) throws InterruptedException
    {
        final Payment payment = payment(call);
        return plan(call, payment, FundingChanges.complete(payment.paymentId(), reference(call)),
            "paid " + payment.paymentId());
    }

    private static Plan plan(final Call call, final Payment payment, final Change change, final String confirmation)
        throws InterruptedException
    {
        return call.plan(change, confirmation, outcome -> outcome,
            "For " + name(call, payment.participantId()) + ", " + FundingChanges.outcome(payment).text() + ".");
    }

    private static Payment payment(final Call call)
    {
        return Call.await(call.client().funding().payment(call.number(PAYMENT, 1, Long.MAX_VALUE)));
    }

    private static String reference(final Call call)
    {
        final String reference = call.text(REFERENCE.name());
        ApiException.check(reference.matches("\\p{Graph}{1,96}"),
            "reference: expected 1 to 96 printable ASCII characters without spaces");
        return reference;
    }

    private static String name(final Call call, final int participantId) throws InterruptedException
    {
        return Participants.shown(Participants.names(call.client()), participantId);
    }
}
