package io.gavel.engine.account;

import io.gavel.engine.Ints;
import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Lists;
import io.gavel.engine.SaltedHash;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntObjPredicate;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

/**
 * Every deposit and withdrawal that was ever made, in that order. None is forgotten, so that a reference can be
 * repeated for good. A row is a payment's place, from 0. All indexes follow from the rows.
 */
public final class Payments
{
    /** Payments in the life of a venue. */
    public static final int PAYMENTS_MAX = 1 << 24;

    private static final int NO_ROW = -1;
    private static final IntArrayList NO_ROWS = new IntArrayList();

    private final List<Payment> rows = new ArrayList<>();
    private final Long2LongHashMap rowsById = new Long2LongHashMap(NO_ROW);
    // By the hash of a deposit's reference or a withdrawal's client id. Where that is taken, by the next free number.
    private final Long2LongHashMap rowsByName = new Long2LongHashMap(NO_ROW);
    private final Int2ObjectHashMap<IntArrayList> rowsByParticipant = new Int2ObjectHashMap<>();
    // Ascending.
    private final IntArrayList openRows = new IntArrayList();
    // By asset, ascending.
    private final Int2ObjectHashMap<IntArrayList> provisionalRows = new Int2ObjectHashMap<>();
    // Each change with its row, ascending. It is out of date where the row has a newer one.
    private final LongArrayList changeIds = new LongArrayList();
    private final IntArrayList changedRows = new IntArrayList();
    private final IntToLongFunction salts;
    private int withdrawalCount;

    /** The function gives a participant's secret salt, so that no trader can choose client ids whose hashes meet. */
    public Payments(final IntToLongFunction salts)
    {
        this.salts = salts;
    }

    public int count()
    {
        return rows.size();
    }

    public int withdrawalCount()
    {
        return withdrawalCount;
    }

    public Payment at(final int row)
    {
        return rows.get(row);
    }

    /** Null where there is none. */
    public Payment get(final long paymentId)
    {
        final long row = rowsById.get(paymentId);

        return NO_ROW == row ? null : at((int)row);
    }

    /** An asset's deposits with a reference, oldest first. Each of its custodians may have one. */
    public List<Payment> deposits(final int assetId, final String reference)
    {
        return find(hash(reference, assetId),
            (each) -> each.isDeposit() && each.instruction().assetId() == assetId &&
            each.reference().equals(reference));
    }

    /**
     * Null where the participant has no withdrawal with this client id. There are two if he repeated a request that a
     * restore had lost, before that one was restated. The restated one then counts, unless it has ended unpaid.
     */
    public Payment withdrawal(final int participantId, final String clientId)
    {
        final List<Payment> found = find(hash(clientId, salts.applyAsLong(participantId)),
            (each) -> !each.isDeposit() && each.instruction().participantId() == participantId &&
            each.instruction().clientId().equals(clientId));

        return found.isEmpty() ? null : Lists.last(found, Payment::isTakenOrPaid, found.get(0));
    }

    private List<Payment> find(final long hash, final Predicate<Payment> isWanted)
    {
        final List<Payment> found = new ArrayList<>(1);
        for (long key = hash; rowsByName.containsKey(key); key++)
        {
            final Payment payment = at((int)rowsByName.get(key));
            if (isWanted.test(payment))
            {
                // One that has changed its asset was indexed out of turn.
                found.add(countBelow(found.size(), (i) -> rowsById.get(found.get(i).paymentId()), rowsByName.get(key)),
                    payment);
            }
        }

        return found;
    }

    private static long hash(final String name, final long salt)
    {
        long hash = salt;
        for (int i = 0; i < name.length(); i++)
        {
            hash = SaltedHash.mix(name.charAt(i), hash);
        }

        return hash;
    }

    /** Adds a payment, or replaces the one with its id. Its change is the newest of all. */
    public void put(final Payment payment)
    {
        final int known = (int)rowsById.get(payment.paymentId());
        if (NO_ROW == known)
        {
            restore(payment);
        }
        else
        {
            replace(known, payment);
        }
        changeIds.addLong(payment.changeId());
        changedRows.addInt(NO_ROW == known ? count() - 1 : known);
    }

    // A restated withdrawal may be open again.
    private void replace(final int row, final Payment payment)
    {
        final Payment before = rows.set(row, payment);
        final boolean wasOpen = before.isOpen();
        if (before.place().isProvisional())
        {
            final IntArrayList own = provisionalRows.get(before.instruction().assetId());
            own.removeAt(countBelow(own.size(), own::getInt, row));
        }
        indexPlace(row, payment);
        if (before.instruction().assetId() != payment.instruction().assetId())
        {
            indexName(row, payment);
        }
        if (wasOpen && !payment.isOpen())
        {
            openRows.removeAt(countOpenBelow(row));
        }
        else if (!wasOpen && payment.isOpen())
        {
            openRows.addInt(countOpenBelow(row), row);
        }
    }

    /** Adds the next row of a snapshot. {@link #endRestore()} follows the last. */
    public void restore(final Payment payment)
    {
        final Payment.Instruction instruction = payment.instruction();
        final int row = count();
        if (row >= PAYMENTS_MAX || NO_ROW != rowsById.put(payment.paymentId(), row))
        {
            throw new InvariantViolation("payment " + payment.paymentId() + " is there already, or is one of more " +
                "than " + PAYMENTS_MAX);
        }
        rows.add(payment);
        withdrawalCount += payment.isDeposit() ? 0 : 1;
        rowsByParticipant.computeIfAbsent(instruction.participantId(), (id) -> new IntArrayList()).addInt(row);
        if (payment.isOpen())
        {
            openRows.addInt(row);
        }
        indexPlace(row, payment);
        indexName(row, payment);
    }

    private void indexName(final int row, final Payment payment)
    {
        final Payment.Instruction instruction = payment.instruction();
        long key = payment.isDeposit() ? hash(payment.reference(), instruction.assetId()) :
            hash(instruction.clientId(), salts.applyAsLong(instruction.participantId()));
        while (rowsByName.containsKey(key) && row != rowsByName.get(key))
        {
            key++;
        }
        rowsByName.put(key, row);
    }

    private void indexPlace(final int row, final Payment payment)
    {
        if (payment.place().isProvisional())
        {
            final IntArrayList own =
                provisionalRows.computeIfAbsent(payment.instruction().assetId(), (id) -> new IntArrayList());
            own.addInt(countBelow(own.size(), own::getInt, row), row);
        }
    }

    /** Gives a payment another place, which is no change that a custodian is told of. */
    public void place(final Payment payment, final Place place)
    {
        replace((int)rowsById.get(payment.paymentId()), payment.at(place));
    }

    /** Visits an asset's payments that have a provisional place, from a row on. False if the visitor said so. */
    public boolean forEachProvisional(final int assetId, final long fromRow, final IntObjPredicate<Payment> visitor)
    {
        return forEach(provisionalRows.getOrDefault(assetId, NO_ROWS), fromRow, visitor);
    }

    /** An asset's wait has ended. */
    public void confirmPlaces(final int assetId)
    {
        provisionalRows.getOrDefault(assetId, NO_ROWS)
            .forEachInt((row) -> rows.set(row, at(row).at(at(row).place().confirmed())));
        provisionalRows.remove(assetId);
    }

    /** Puts the changes of a snapshot's rows in order. */
    public void endRestore()
    {
        final long[] ids = new long[count()];
        Arrays.setAll(ids, (row) -> at(row).changeId());
        Arrays.sort(ids);
        final int[] sortedRows = new int[ids.length];
        for (int row = 0; row < ids.length; row++)
        {
            sortedRows[Arrays.binarySearch(ids, at(row).changeId())] = row;
        }
        for (int i = 0; i < ids.length; i++)
        {
            changeIds.addLong(ids[i]);
            changedRows.addInt(sortedRows[i]);
        }
    }

    /** The rows as they are now, for any thread. */
    public List<Payment> freeze()
    {
        return new ArrayList<>(rows);
    }

    /** Visits the open payments with their rows, from a row on, until the visitor says false. */
    public void forEachOpen(final long fromRow, final IntObjPredicate<Payment> visitor)
    {
        forEach(openRows, fromRow, visitor);
    }

    private boolean forEach(final IntArrayList ascending, final long fromRow, final IntObjPredicate<Payment> visitor)
    {
        int at = countBelow(ascending.size(), ascending::getInt, fromRow);
        while (at < ascending.size() && visitor.test(ascending.getInt(at), at(ascending.getInt(at))))
        {
            at++;
        }

        return at == ascending.size();
    }

    public boolean hasOpen(final Predicate<Payment> isWanted)
    {
        return 0 != Ints.first(1, 0, openRows.size(), (i) -> isWanted.test(at(openRows.getInt(i)))).length;
    }

    private int countOpenBelow(final long row)
    {
        return countBelow(openRows.size(), openRows::getInt, row);
    }

    /** Visits a participant's payments with their rows below one, newest first, until the visitor says false. */
    public void forEachOf(final int participantId, final long belowRow, final IntObjPredicate<Payment> visitor)
    {
        final IntArrayList own = rowsByParticipant.getOrDefault(participantId, NO_ROWS);
        int at = countBelow(own.size(), own::getInt, belowRow) - 1;
        while (at >= 0 && visitor.test(own.getInt(at), at(own.getInt(at))))
        {
            at--;
        }
    }

    /** Visits the payments whose newest change is after one, in that order, until the visitor says false. */
    public void forEachChanged(final long afterChangeId, final Predicate<Payment> visitor)
    {
        for (int at = countBelow(changeIds.size(), changeIds::getLong, afterChangeId); at < changeIds.size(); at++)
        {
            final Payment payment = at(changedRows.getInt(at));
            final long changeId = changeIds.getLong(at);
            if (changeId > afterChangeId && changeId == payment.changeId() && !visitor.test(payment))
            {
                return;
            }
        }
    }

    private static int countBelow(final int count, final IntToLongFunction ascending, final long value)
    {
        int from = 0;
        int to = count;
        while (from < to)
        {
            final int middle = from + to >>> 1;
            final boolean isBelow = ascending.applyAsLong(middle) < value;
            from = isBelow ? middle + 1 : from;
            to = isBelow ? to : middle;
        }

        return from;
    }
}
