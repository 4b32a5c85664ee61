package io.gavel.engine.account;

import io.gavel.engine.row.HashIndex;
import io.gavel.engine.row.PagedInts;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.table.Ints;
import org.agrona.collections.Long2LongHashMap;

/** The id of each payment's row, and the hour in which it was made, in four bytes a row. */
public final class PaymentIds
{
    static final long HOUR_NS = 3_600_000_000_000L;

    private final PagedRows<Run> runs;
    // The highest id up to a row, less its run's base.
    private final PagedInts offsets;
    // Set only for a payment that was booked anew in another asset: its hour less that of its run.
    private final PagedInts laterHours;
    // Restated withdrawals, whose ids came out of turn. Each begins a run.
    private final Long2LongHashMap strayRows = new Long2LongHashMap(HashIndex.NIL);

    record Run(int firstRow, long firstId, long baseId, int hour)
    {
    }

    PaymentIds(final PagedRows<Run> runs, final PagedInts offsets, final PagedInts laterHours)
    {
        this.runs = runs;
        this.offsets = offsets;
        this.laterHours = laterHours;
    }

    public int count()
    {
        return offsets.size();
    }

    public long id(final int row)
    {
        final Run run = runOf(row);

        return row == run.firstRow ? run.firstId : run.baseId + offsets.get(row);
    }

    /** Since 1970. */
    public int hour(final int row)
    {
        return runOf(row).hour + laterHours.get(row);
    }

    void hour(final int row, final int hour)
    {
        if (hour != hour(row))
        {
            laterHours.set(row, hour - runOf(row).hour);
        }
    }

    /** Below 0 for none. */
    int rowOf(final long id)
    {
        // Most commands are about the newest payment, or a new one.
        final boolean isNewest = count() > 1 && id > highestUpTo(count() - 2);
        final int row = isNewest ? count() - 1 : Ints.countUpTo(count(), this::highestUpTo, id - 1);

        return row < count() && id == id(row) ? row : (int)strayRows.get(id);
    }

    int add(final long id, final int hour)
    {
        final int row = count();
        final Run last = runs.get(runs.size() - 1);
        final long highestId = null == last ? id : Math.max(id, highestUpTo(row - 1));
        if (id < highestId)
        {
            strayRows.put(id, row);
        }
        if (null == last || id < highestId || hour != last.hour || id - last.baseId > Integer.MAX_VALUE)
        {
            runs.add(new Run(row, id, highestId, hour));
        }
        offsets.set(row, (int)(highestId - runOf(row).baseId));

        return row;
    }

    private long highestUpTo(final int row)
    {
        return runOf(row).baseId + offsets.get(row);
    }

    private Run runOf(final int row)
    {
        return runs.get(Ints.countUpTo(runs.size(), (i) -> runs.get(i).firstRow, row) - 1);
    }

    PaymentIds freeze()
    {
        return new PaymentIds(runs.freeze(), offsets.freeze(), laterHours.freeze());
    }
}
