package io.gavel.engine.account;

import io.gavel.engine.row.SortedRows;
import org.agrona.collections.IntObjPredicate;
import org.agrona.collections.MutableBoolean;

import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Some of the whole payments, by ascending group, and within a group by an ascending key. */
final class PaymentIndex
{
    static final ToLongFunction<Payment> ONE_GROUP = (each) -> 0;

    private final SortedRows sorted = new SortedRows();
    private final PaymentRows rows;
    private final Predicate<Payment> isListed;
    private final ToLongFunction<Payment> groups;
    private final IntToLongFunction keys;
    private int count;

    PaymentIndex(final PaymentRows rows, final Predicate<Payment> isListed, final ToLongFunction<Payment> groups,
        final IntToLongFunction keys)
    {
        this.rows = rows;
        this.isListed = isListed;
        this.groups = groups;
        this.keys = keys;
    }

    int count()
    {
        return count;
    }

    void add(final int row)
    {
        if (isListed.test(rows.at(row)))
        {
            sorted.add(row, isBefore(groupOf(row), keys.applyAsLong(row)));
            count++;
        }
    }

    /** Call it before the row changes. */
    void remove(final int row)
    {
        if (isListed.test(rows.at(row)))
        {
            sorted.remove(isBefore(groupOf(row), keys.applyAsLong(row)));
            count--;
        }
    }

    /** The first row of this group or a later one; below 0 for none. */
    int first(final long group)
    {
        return sorted.ceiling(isBefore(group, Long.MIN_VALUE));
    }

    /** Visits a group from a key on, until the visitor says false. Gives false if it did. */
    boolean walk(final long group, final long fromKey, final IntObjPredicate<Payment> visitor)
    {
        final MutableBoolean isDone = new MutableBoolean();
        sorted.walk(isBefore(group, fromKey), (row) ->
        {
            isDone.set(group == groupOf(row) && !visitor.test(row, rows.at(row)));
            return group == groupOf(row) && !isDone.get();
        });

        return !isDone.get();
    }

    long groupOf(final int row)
    {
        return ONE_GROUP == groups ? 0 : groups.applyAsLong(rows.at(row));
    }

    private IntPredicate isBefore(final long group, final long key)
    {
        return (row) ->
        {
            final long own = groupOf(row);
            return group == own ? keys.applyAsLong(row) < key : own < group;
        };
    }
}
