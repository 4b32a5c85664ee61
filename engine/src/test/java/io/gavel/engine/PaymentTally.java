package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Feature;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Deposits and withdrawals as events tell them, and what the withdrawals hold. */
final class PaymentTally
{
    private static final Set<PaymentStatus> HOLDING =
        Set.of(PaymentStatus.AWAITING_APPROVAL, PaymentStatus.REQUESTED, PaymentStatus.TAKEN);

    private final Ledger ledger;
    private final Map<Long, PaymentStatus> statuses = new HashMap<>();
    private final Map<Long, Hold> holds = new HashMap<>();
    private final Set<Integer> paidWhileClosed = new HashSet<>();
    private long changeId;

    private record Hold(int accountId, int assetId, long minor)
    {
    }

    PaymentTally(final Ledger ledger)
    {
        this.ledger = ledger;
    }

    void onChanged(final PaymentChangedDecoder event)
    {
        assertEquals(statuses.getOrDefault(event.paymentId(), PaymentStatus.NULL_VAL), event.previousStatus());
        assertTrue(event.changeId() > changeId, "the ids of changes ascend");
        changeId = event.changeId();
        statuses.put(event.paymentId(), event.status());
        holds.remove(event.paymentId());
        if (HOLDING.contains(event.status()))
        {
            holds.put(event.paymentId(),
                new Hold((int)event.accountId(), event.assetId(), event.amountMinor() + event.feeMinor()));
        }
    }

    /** Adds what the withdrawals hold to what is held of each row of the ledger. */
    void addHolds(final long[] held)
    {
        holds.values().forEach((hold) -> held[ledger.find(hold.accountId, hold.assetId)] += hold.minor);
    }

    /** Notes a credit that comes late: a deposit while its asset waits after a restore, or a restatement's end. */
    void noteLateCredit(final PaymentChangedDecoder event, final Venue venue)
    {
        final boolean isWaiting = venue.custody().asset(event.assetId()).reconciledEpoch != venue.lineage().epoch();
        final boolean isLate = PaymentStatus.CREDITED == event.status() && isWaiting ||
            PaymentStatus.TAKEN == event.previousStatus() && PaymentStatus.FAILED == event.status();
        if (isLate && venue.behaviour().has(Feature.OWNED_PAYMENTS) &&
            AccountStatus.CLOSED == venue.accounts().status((int)event.accountId()))
        {
            paidWhileClosed.add((int)event.accountId());
        }
    }

    boolean wasPaidWhileClosed(final int accountId)
    {
        return paidWhileClosed.contains(accountId);
    }

    boolean holdsOn(final int accountId)
    {
        return holds.values().stream().anyMatch((hold) -> hold.accountId == accountId);
    }
}
