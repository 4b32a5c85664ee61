package io.gavel.engine.account;

import io.gavel.engine.row.PagedLongs;
import io.gavel.schema.PaymentKind;

import java.util.function.IntUnaryOperator;

/** Says which lists of payments lack forgotten ones. */
public final class PaymentGaps
{
    /** Two bits for each participant, by index: whether he has forgotten deposits, and withdrawals. */
    public final PagedLongs owners = new PagedLongs();
    /** The newest change of any forgotten payment, and its time; 0 for none. */
    public long changeId;
    public long changedNs;

    private final IntUnaryOperator indexes;

    PaymentGaps(final IntUnaryOperator indexes)
    {
        this.indexes = indexes;
    }

    void add(final Payment forgotten)
    {
        final int bit = 2 * indexes.applyAsInt(forgotten.instruction().participantId());
        owners.set(bit / Long.SIZE, owners.get(bit / Long.SIZE) | bits(forgotten.instruction().kind()) << bit);
        changeId = Math.max(changeId, forgotten.changeId());
        changedNs = Math.max(changedNs, forgotten.changedNs());
    }

    /** For a participant that exists. The null value stands for both kinds. */
    public boolean has(final int participantId, final PaymentKind kind)
    {
        final int bit = 2 * indexes.applyAsInt(participantId);

        return 0 != (owners.get(bit / Long.SIZE) & bits(kind) << bit);
    }

    private static long bits(final PaymentKind kind)
    {
        return PaymentKind.DEPOSIT == kind ? 0b01 : PaymentKind.WITHDRAWAL == kind ? 0b10 : 0b11;
    }
}
