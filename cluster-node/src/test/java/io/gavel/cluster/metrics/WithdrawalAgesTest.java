package io.gavel.cluster.metrics;

import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.account.Place;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class WithdrawalAgesTest
{
    private static final long SECOND_NS = 1_000_000_000;

    private final Payments payments = new Payments((participantId) -> 1, (id) -> id);
    private final WithdrawalAges ages = new WithdrawalAges();

    @Test
    void shouldCountFromTheLastChangeOfStatusUntilTheEnd()
    {
        put(1, PaymentStatus.AWAITING_APPROVAL, 10);
        put(2, PaymentStatus.REQUESTED, 20);
        assertWaitsAfterALook(90, 80, 0);
        put(1, PaymentStatus.REQUESTED, 30);
        assertWaitsAfterALook(0, 80, 0);
        put(2, PaymentStatus.TAKEN, 40);
        assertWaitsAfterALook(0, 70, 60);
        put(2, PaymentStatus.COMPLETED, 50);
        assertWaitsAfterALook(0, 70, 0);
    }

    @Test
    void shouldReadManyOpenPaymentsInSeveralLooks()
    {
        IntStream.rangeClosed(1, WithdrawalAges.PAYMENTS_PER_LOOK).forEach((id) -> put(id, PaymentStatus.PENDING, 1));
        put(9_999, PaymentStatus.TAKEN, 40);

        assertWaitsAfterALook(0, 0, 0);
        assertWaitsAfterALook(0, 0, 60);
        assertWaitsAfterALook(0, 0, 60);
    }

    private void put(final int id, final PaymentStatus status, final int second)
    {
        final PaymentKind kind = PaymentStatus.PENDING == status ? PaymentKind.DEPOSIT : PaymentKind.WITHDRAWAL;
        payments.put(new Payment(id, 0, new Payment.Instruction(kind, 1, 1, 1, 1, 0, "c" + id, "", ""), status, second,
            second * SECOND_NS, 2, "r" + id, Place.NONE));
    }

    private void assertWaitsAfterALook(final long awaiting, final long requested, final long taken)
    {
        ages.look(payments);
        assertEquals(Map.of("awaiting_approval", awaiting, "requested", requested, "taken", taken),
            ages.seconds(100 * SECOND_NS));
    }
}
