package io.gavel.engine.account;

import io.gavel.engine.row.PagedInts;
import io.gavel.engine.row.PagedLongs;
import io.gavel.engine.row.PagedRows;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

/**
 * The columns of all payments. Those by row take 24 bytes, and are the <i>trace</i> of a forgotten payment.
 *
 * @param states      by row: a forgotten payment's profile, counted from 1; else the complement of its slot.
 * @param termsHashes by row; 0 for a whole payment.
 * @param slots       the whole payments, in no order.
 */
public record PaymentRows(PaymentIds ids, PagedInts lowNameHashes, PagedInts highNameHashes, PagedLongs termsHashes,
    PagedInts states, PagedRows<Payment> slots, PagedRows<Profile> profiles)
{
    /** What many forgotten payments have alike. */
    public record Profile(
        PaymentKind kind, int assetId, long feeMinor, PaymentStatus status, int custodianId, Place place)
    {
    }

    PaymentRows()
    {
        this(new PaymentIds(new PagedRows<>(), new PagedInts(), new PagedInts()), new PagedInts(), new PagedInts(),
            new PagedLongs(), new PagedInts(), new PagedRows<>(), new PagedRows<>());
    }

    public boolean isWhole(final int row)
    {
        return states.get(row) < 0;
    }

    public long nameHash(final int row)
    {
        return (long)highNameHashes.get(row) << Integer.SIZE | Integer.toUnsignedLong(lowNameHashes.get(row));
    }

    /** A forgotten one has no owner, account, amount or texts. Its times are the start of its first hour. */
    public Payment at(final int row)
    {
        final int state = states.get(row);

        return state < 0 ? slots.get(~state) : trace(row);
    }

    private Payment trace(final int row)
    {
        final Profile of = profiles.get(states.get(row) - 1);
        final long hourNs = ids.hour(row) * PaymentIds.HOUR_NS;

        return new Payment(ids.id(row), hourNs,
            new Payment.Instruction(of.kind, FundingTerms.NONE, 0, of.assetId, 0, of.feeMinor, "", "", ""),
            of.status, 0, hourNs, of.custodianId, "", of.place);
    }

    PaymentRows freeze()
    {
        return new PaymentRows(ids.freeze(), lowNameHashes.freeze(), highNameHashes.freeze(), termsHashes.freeze(),
            states.freeze(), slots.freeze(), profiles.freeze());
    }
}
