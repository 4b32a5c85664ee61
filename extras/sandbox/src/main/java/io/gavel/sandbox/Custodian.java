package io.gavel.sandbox;

import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A participant of the role CUSTODIAN, which a test plays: nothing is paid in or out unless the test says so. Its
 * password is {@link Sandbox#PASSWORD}. Where the venue refuses a step, an {@link IllegalArgumentException} has the
 * reason.
 */
public final class Custodian
{
    // It leaves connection 0 to the code under test.
    private static final int CONNECTION_ID = 15;

    private final AtomicLong depositCount = new AtomicLong();
    private final Sandbox sandbox;
    private final String name;
    private final int participantId;
    private GavelClient client;

    Custodian(final Sandbox sandbox, final String name, final int participantId)
    {
        this.sandbox = sandbox;
        this.name = name;
        this.participantId = participantId;
    }

    public int participantId()
    {
        return participantId;
    }

    /** For a custodian's program of one's own. */
    public GavelClient.Context context()
    {
        return sandbox.context(name);
    }

    /** Each single step, such as a pending deposit, a reversal or a failed withdrawal. */
    public synchronized FundingDesk funding()
    {
        if (client == null)
        {
            client = GavelClient.connect(context().connectionId(CONNECTION_ID));
        }
        return client.funding();
    }

    /** Credits a deposit under a new reference. */
    public Payment deposit(final long accountId, final String asset, final String amount)
    {
        final BigDecimal decimal = Market.positive("amount", amount);
        final String reference = "sandbox-" + name + "-" + depositCount.incrementAndGet();
        return after(Setup.done("credit " + amount + " " + asset,
            funding().reportDeposit(reference, accountId, asset, decimal, PaymentStatus.CREDITED)));
    }

    /** The withdrawals that it may take after everything that was submitted, oldest first. */
    public List<Payment> requested()
    {
        sandbox.clock().catchUp();
        final List<Payment> requested = new ArrayList<>();
        PaymentPage page = new PaymentPage(List.of(), 0, true);
        while (page.hasMore())
        {
            page = funding().open(PaymentKind.WITHDRAWAL, null, page.nextCursor()).join();
            page.payments().stream().filter((each) -> each.status() == PaymentStatus.REQUESTED).forEach(requested::add);
        }
        return requested;
    }

    /** Takes a withdrawal, and completes it. */
    public Payment pay(final long paymentId)
    {
        Setup.done("take withdrawal " + paymentId, funding().take(paymentId));
        return after(
            Setup.done("complete withdrawal " + paymentId, funding().complete(paymentId, "sandbox-" + paymentId)));
    }

    private Payment after(final long paymentId)
    {
        sandbox.clock().catchUp();
        return funding().payment(paymentId).join();
    }
}
