package io.gavel.cluster.metrics;

import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.monitoring.Meters;
import io.gavel.schema.PaymentStatus;
import org.agrona.collections.IntObjPredicate;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * How long open withdrawals have had their status. The service's thread goes through the open payments a few at a time,
 * and any thread reads the result of the last whole pass.
 */
final class WithdrawalAges
{
    /** So many open payments are read at one look, so that no number of them holds trading up. */
    static final int PAYMENTS_PER_LOOK = 256;

    private static final List<PaymentStatus> STATUSES =
        List.of(PaymentStatus.AWAITING_APPROVAL, PaymentStatus.REQUESTED, PaymentStatus.TAKEN);
    private static final long NONE = Long.MAX_VALUE;

    private final IntObjPredicate<Payment> visitor = this::visit;
    // The earliest change by status: in the pass under way, and in the last whole one.
    private final long[] foundNs = { NONE, NONE, NONE };
    private final AtomicLongArray sinceNs = new AtomicLongArray(foundNs);
    private int nextRow;
    private int visits;

    void look(final Payments payments)
    {
        visits = 0;
        payments.forEachOpen(nextRow, visitor);
        if (visits < PAYMENTS_PER_LOOK)
        {
            nextRow = 0;
            for (int i = 0; i < foundNs.length; i++)
            {
                sinceNs.set(i, foundNs[i]);
                foundNs[i] = NONE;
            }
        }
    }

    private boolean visit(final int row, final Payment payment)
    {
        final int index = STATUSES.indexOf(payment.status());
        if (index >= 0)
        {
            foundNs[index] = Math.min(foundNs[index], payment.changedNs());
        }
        nextRow = row + 1;

        return ++visits < PAYMENTS_PER_LOOK;
    }

    /** The longest wait by status, in lower case; 0 where no withdrawal has that status. */
    Map<String, Long> seconds(final long nowNs)
    {
        final Map<String, Long> seconds = new TreeMap<>();
        for (int i = 0; i < STATUSES.size(); i++)
        {
            seconds.put(
                Meters.label(STATUSES.get(i)), TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNs - sinceNs.get(i))));
        }

        return seconds;
    }
}
