package io.gavel.engine.book;

import java.util.Arrays;

/**
 * The pages of a book's levels by price, for the way from a price to its level: one look here instead of a walk down
 * the tree. It remembers, and decides nothing: a page has one place, which it may lose to another whose price is a
 * multiple of the table's span away, so whoever finds a level here looks at its key. The table is doubled where that
 * happens, up to a span of 4,096 prices for each side, and while all tables together stay within bounds.
 */
final class PageTable
{
    private static final int INITIAL = 2 * 16;
    private static final int MOST = 2 * 512;
    private static final int MOST_OF_ALL = 1 << 24;

    private PageTable()
    {
    }

    static int[] empty()
    {
        return filled(INITIAL);
    }

    /** Where a key's page is, if it is there: bids and asks in turns. */
    static int index(final int[] pages, final int side, final long key)
    {
        return ((int)(key >> Nodes.PAGE_SHIFT) << 1 | side) & pages.length - 1;
    }

    /** The table with a page, or a larger one. */
    static int[] with(final int[] pages, final int side, final int page, final Nodes nodes)
    {
        int[] table = pages;
        final long key = nodes.firstKey(page);
        while (Nodes.NO_PAGE != table[index(table, side, key)] && table.length < MOST &&
            nodes.pagePlaces + table.length <= MOST_OF_ALL)
        {
            nodes.pagePlaces += table.length;
            table = filled(2 * table.length);
            for (int i = 0; i < pages.length; i++)
            {
                if (Nodes.NO_PAGE != pages[i])
                {
                    table[index(table, i & 1, nodes.firstKey(pages[i]))] = pages[i];
                }
            }
        }
        table[index(table, side, key)] = page;
        return table;
    }

    /** Forgets a page. */
    static void remove(final int[] pages, final int side, final int page, final long key)
    {
        final int index = index(pages, side, key);
        if (page == pages[index])
        {
            pages[index] = Nodes.NO_PAGE;
        }
    }

    private static int[] filled(final int length)
    {
        final int[] pages = new int[length];
        Arrays.fill(pages, Nodes.NO_PAGE);
        return pages;
    }
}
