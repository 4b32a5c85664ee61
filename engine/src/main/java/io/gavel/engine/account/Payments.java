package io.gavel.engine.account;

import io.gavel.engine.row.HashIndex;
import io.gavel.engine.row.PagedInts;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.Lists;
import io.gavel.engine.table.SortedKeys;
import org.agrona.collections.IntObjPredicate;
import org.agrona.collections.Object2IntHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

import static io.gavel.engine.account.PaymentIndex.ONE_GROUP;

/**
 * Every deposit and withdrawal that was ever made, in that order. A row is a payment's place, from 0. A finished one
 * may be forgotten. It is then in no list, but still found by its id and its name, so it can be repeated for good.
 */
public final class Payments
{
    /** Payments in the life of a venue before behaviour 18. */
    public static final int PAYMENTS_MAX = 1 << 24;
    /** The same from then on. */
    public static final int ROWS_MAX = 1 << 30;
    /** The last of them, which only withdrawals may take. */
    public static final int RESERVED_ROWS = 1 << 26;

    public static final int ROW_BYTES = 30;
    private static final int PROFILE_BYTES = 128;
    private static final int NAMES_PER_BUCKET = 4;

    /** Forgotten payments whose terms were repeated lately, oldest first. A gateway asks for them after its command. */
    public final List<Payment> repeated = new ArrayList<>();
    public final PaymentGaps gaps;

    private final PaymentRows rows = new PaymentRows();
    private final Fingerprints fingerprints;
    // All below follows from the rows.
    private final HashIndex byName = new HashIndex(rows.lowNameHashes(), NAMES_PER_BUCKET);
    private final Object2IntHashMap<PaymentRows.Profile> profileNumbers = new Object2IntHashMap<>(0);
    private final PagedInts freeSlots = new PagedInts();
    private final PaymentIndex open = new PaymentIndex(rows, Payment::isOpen, ONE_GROUP, (row) -> row);
    private final PaymentIndex queues = new PaymentIndex(rows, Payment::isOpen, Payments::queueOf, (row) -> row);
    private final PaymentIndex provisional = new PaymentIndex(
        rows, (each) -> each.place().isProvisional(), (each) -> each.instruction().assetId(), (row) -> row);
    private final PaymentIndex byOwnerAndRow =
        new PaymentIndex(rows, (each) -> true, (each) -> each.instruction().participantId(), (row) -> -row);
    private final PaymentIndex byOwnerAndId = new PaymentIndex(
        rows, (each) -> true, (each) -> each.instruction().participantId(), (row) -> -at(row).paymentId());
    private final PaymentIndex byChange =
        new PaymentIndex(rows, (each) -> true, ONE_GROUP, (row) -> at(row).changeId());
    private final PaymentIndex finished = new PaymentIndex(
        rows, (each) -> !each.isOpen() && !each.place().isProvisional(), ONE_GROUP, (row) -> at(row).changeId());
    private final List<PaymentIndex> indexes =
        List.of(open, queues, provisional, byOwnerAndRow, byOwnerAndId, byChange, finished);
    private int withdrawalCount;

    /** The functions give a participant's secret salt, and his index. */
    public Payments(final IntToLongFunction salts, final IntUnaryOperator ownerIndexes)
    {
        fingerprints = new Fingerprints(salts);
        gaps = new PaymentGaps(ownerIndexes);
    }

    /** Forgotten ones included. */
    public int count()
    {
        return rows.ids().count();
    }

    public int wholeCount()
    {
        return byChange.count();
    }

    /** Of the whole ones. */
    public int withdrawalCount()
    {
        return withdrawalCount;
    }

    /** What the forgotten ones take. */
    public long traceBytes()
    {
        return (long)(count() - wholeCount()) * ROW_BYTES + (long)rows.profiles().size() * PROFILE_BYTES;
    }

    public Payment at(final int row)
    {
        return rows.at(row);
    }

    /** Null where there is none. */
    public Payment get(final long paymentId)
    {
        final int row = rows.ids().rowOf(paymentId);

        return row < 0 ? null : at(row);
    }

    /** The same with the terms of a forgotten one, if they were repeated lately. */
    public Payment getWithTerms(final long paymentId)
    {
        final Payment found = get(paymentId);
        final Payment told = null == found || !found.isForgotten() ? null :
            Lists.last(repeated, (each) -> each.paymentId() == paymentId, null);

        return null == told ? found : recall(found, told.instruction(), told.reference(), false);
    }

    /** Gives a forgotten payment those terms and that reference, as far as they are its own. */
    public Payment recall(
        final Payment trace, final Payment.Instruction terms, final String reference, final boolean comparesTag)
    {
        final Payment claimed = trace.with(terms, trace.isDeposit() || hasReference(trace, reference) ? reference : "");

        return terms.assetId() == trace.instruction().assetId() &&
            fingerprints.hasTerms(termsHash(trace), claimed, comparesTag) ? claimed : trace;
    }

    /** Whether a forgotten payment was given all its terms, the tag included. */
    public boolean hasAllTerms(final Payment recalled)
    {
        return recalled.hasTerms() && fingerprints.hasTerms(termsHash(recalled), recalled, true);
    }

    public boolean hasReference(final Payment withdrawal, final String reference)
    {
        return withdrawal.isForgotten() ? fingerprints.hasReference(termsHash(withdrawal), withdrawal, reference) :
            withdrawal.reference().equals(reference);
    }

    private long termsHash(final Payment trace)
    {
        return rows.termsHashes().get(rows.ids().rowOf(trace.paymentId()));
    }

    /** An asset's deposits with a reference, oldest first. Each of its custodians may have one. */
    public List<Payment> deposits(final int assetId, final String reference)
    {
        return Lists.all(named(fingerprints.ofReference(assetId, reference)),
            (each) -> each.isDeposit() && each.instruction().assetId() == assetId &&
            (each.isForgotten() || each.reference().equals(reference)));
    }

    /**
     * Null where the participant has no withdrawal with this client id. There are two if he repeated a request that a
     * restore had lost, before that one was restated. The restated one then counts, unless it has ended unpaid.
     */
    public Payment withdrawal(final int participantId, final String clientId)
    {
        final List<Payment> found = Lists.all(named(fingerprints.ofClientId(participantId, clientId)),
            (each) -> !each.isDeposit() && (each.isForgotten() ||
            each.instruction().participantId() == participantId && each.instruction().clientId().equals(clientId)));

        return found.isEmpty() ? null : Lists.last(found, Payment::isTakenOrPaid, found.get(0));
    }

    private List<Payment> named(final long nameHash)
    {
        final SortedKeys namedRows = new SortedKeys();
        for (int row = byName.first((int)nameHash); HashIndex.NIL != row; row = byName.next(row))
        {
            namedRows.set(row, nameHash == rows.nameHash(row));
        }
        final List<Payment> found = new ArrayList<>();
        namedRows.all().forEachLong((row) -> found.add(at((int)row)));

        return found;
    }

    /** Adds a whole payment, or replaces the one with its id. */
    public void put(final Payment payment)
    {
        final int hour = (int)(payment.createdNs() / PaymentIds.HOUR_NS);
        final long nameHash = fingerprints.ofName(payment);
        final int known = rows.ids().rowOf(payment.paymentId());
        final int row = known >= 0 ? known : addRow(payment.paymentId(), hour, nameHash, 0, 0);
        if (nameHash != rows.nameHash(row))
        {
            byName.remove(row);
            name(row, nameHash);
        }
        release(row);
        final int slot = 0 == freeCount() ? rows.slots().size() : freeSlots.get(freeCount() - 1);
        rows.slots().set(slot, payment);
        rows.states().set(row, ~slot);
        rows.termsHashes().set(row, 0);
        rows.ids().hour(row, hour);
        indexes.forEach((each) -> each.add(row));
        withdrawalCount += payment.isDeposit() ? 0 : 1;
    }

    /** Appends a trace. With the profile 0, {@link #put} has to follow. */
    public int addRow(final long id, final int hour, final long nameHash, final long termsHash, final int profile)
    {
        final int row = rows.ids().add(id, hour);
        name(row, nameHash);
        rows.termsHashes().set(row, termsHash);
        rows.states().set(row, profile);

        return row;
    }

    private void name(final int row, final long nameHash)
    {
        rows.highNameHashes().set(row, (int)(nameHash >>> Integer.SIZE));
        byName.add(row, (int)nameHash);
    }

    private int freeCount()
    {
        return rows.slots().size() - wholeCount();
    }

    private void release(final int row)
    {
        if (rows.isWhole(row))
        {
            withdrawalCount -= at(row).isDeposit() ? 0 : 1;
            freeSlots.set(freeCount(), ~rows.states().get(row));
            indexes.forEach((each) -> each.remove(row));
            rows.slots().set(~rows.states().get(row), null);
        }
    }

    /** Adds the next whole payment of a snapshot. */
    public void restore(final Payment payment)
    {
        if (0 != rows.states().get(rows.ids().rowOf(payment.paymentId())))
        {
            throw new InvariantViolation("payment " + payment.paymentId() + " is there already");
        }
        put(payment);
    }

    /** The finished payment with the oldest change, if more than so many are whole; else null. */
    public Payment oldestBeyond(final int keptMax)
    {
        return finished.count() > keptMax ? at(finished.first(0)) : null;
    }

    /** Keeps only the trace of a finished payment, at a place. It may be forgotten already. */
    public void forget(final Payment payment, final Place place)
    {
        final int row = rows.ids().rowOf(payment.paymentId());
        final Payment.Instruction terms = payment.instruction();
        if (rows.isWhole(row))
        {
            release(row);
            rows.termsHashes().set(row, fingerprints.ofTerms(payment));
            gaps.add(payment);
        }
        rows.states().set(row, numberOf(new PaymentRows.Profile(
            terms.kind(), terms.assetId(), terms.feeMinor(), payment.status(), payment.custodianId(), place)));
    }

    /** Adds the profile if it is new. */
    public int numberOf(final PaymentRows.Profile profile)
    {
        if (!profileNumbers.containsKey(profile))
        {
            profileNumbers.put(profile, 1 + rows.profiles().add(profile));
        }

        return profileNumbers.getValue(profile);
    }

    /** Visits an asset's payments that have a provisional place, from a row on. False if the visitor said so. */
    public boolean forEachProvisional(final int assetId, final long fromRow, final IntObjPredicate<Payment> visitor)
    {
        return provisional.walk(assetId, fromRow, visitor);
    }

    /** An asset's wait has ended. */
    public void confirmPlaces(final int assetId)
    {
        int row;
        while ((row = provisional.first(assetId)) >= 0 && assetId == provisional.groupOf(row))
        {
            provisional.remove(row);
            rows.slots().set(~rows.states().get(row), at(row).at(at(row).place().confirmed()));
            finished.add(row);
        }
    }

    /** The rows as they are now, for any thread. */
    public PaymentRows freeze()
    {
        return rows.freeze();
    }

    /** Visits the open payments with their rows, from a row on, until the visitor says false. */
    public void forEachOpen(final long fromRow, final IntObjPredicate<Payment> visitor)
    {
        open.walk(0, fromRow, visitor);
    }

    // The open payments of one asset, kind and custodian.
    private static long queueOf(final Payment payment)
    {
        final long assetAndKind = 2L * payment.instruction().assetId() + (payment.isDeposit() ? 0 : 1);

        return assetAndKind << Integer.SIZE | payment.custodianId() + 1L;
    }

    /** The first open rows from one on. The filter sees only one payment of each asset, kind and custodian. */
    public SortedKeys firstOpen(final long fromRow, final int countMax, final Predicate<Payment> isWanted)
    {
        final SortedKeys found = new SortedKeys();
        for (int head = queues.first(Long.MIN_VALUE); head >= 0; head = queues.first(queues.groupOf(head) + 1))
        {
            if (isWanted.test(at(head)))
            {
                queues.walk(queues.groupOf(head), fromRow,
                    (row, each) -> found.countUpTo(row) < countMax && found.set(row, true) > 0);
            }
            while (found.count() > countMax)
            {
                found.set(found.at(countMax), false);
            }
        }

        return found;
    }

    public boolean hasOpen(final int assetId, final Predicate<Payment> isWanted)
    {
        for (int head = queues.first(Long.MIN_VALUE); head >= 0; head = queues.first(queues.groupOf(head) + 1))
        {
            if (assetId == at(head).instruction().assetId() &&
                !queues.walk(queues.groupOf(head), 0, (row, each) -> !isWanted.test(each)))
            {
                return true;
            }
        }

        return false;
    }

    /** Visits a participant's payments with their rows below one, newest first, until the visitor says false. */
    public void forEachOf(final int participantId, final long belowRow, final IntObjPredicate<Payment> visitor)
    {
        byOwnerAndRow.walk(participantId, 1 - belowRow, visitor);
    }

    /** The same by descending id, which a ledger can follow too. */
    public void forEachBelowId(final int participantId, final long belowId, final Predicate<Payment> visitor)
    {
        byOwnerAndId.walk(participantId, 1 - belowId, (row, each) -> visitor.test(each));
    }

    /** Visits the payments whose newest change is after one, in that order, until the visitor says false. */
    public void forEachChanged(final long afterChangeId, final Predicate<Payment> visitor)
    {
        byChange.walk(0, afterChangeId, (row, each) -> each.changeId() == afterChangeId || visitor.test(each));
    }
}
