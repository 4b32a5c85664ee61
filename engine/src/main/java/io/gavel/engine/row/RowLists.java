package io.gavel.engine.row;

/**
 * Numbered lists of a table's rows, in 8 bytes a row. A row is in one list at most. The order within a list depends on
 * the table's past: no answer and no snapshot may follow it.
 */
public final class RowLists
{
    // All three hold a row plus 1, so that 0 ends a list.
    private final PagedInts first = new PagedInts();
    private final PagedInts next = new PagedInts();
    private final PagedInts previous = new PagedInts();

    /** Adds a row that is in no list, or removes one that is in this list. */
    public void set(final int list, final int row, final boolean isIn)
    {
        if (isIn)
        {
            link(list, row + 1, first.get(list));
            link(list, 0, row + 1);
        }
        else
        {
            link(list, previous.get(row + 1), next.get(row + 1));
        }
    }

    /** The rows of a list, whose length the caller knows. */
    public int[] rows(final int list, final int count)
    {
        final int[] rows = new int[count];
        for (int i = 0, each = first.get(list); 0 != each; each = next.get(each))
        {
            rows[i++] = each - 1;
        }
        return rows;
    }

    private void link(final int list, final int before, final int after)
    {
        if (0 == before)
        {
            first.set(list, after);
        }
        else
        {
            next.set(before, after);
        }
        previous.set(after, before);
    }
}
