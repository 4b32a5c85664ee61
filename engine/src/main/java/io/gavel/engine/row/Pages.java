package io.gavel.engine.row;

import java.util.Arrays;

/**
 * The pages of a column. A page is made when it is first written. A frozen column shares the pages, and the live one
 * copies a shared page before it changes it. So freezing copies one reference for each page.
 *
 * @param <P> the type of a page, which is an array.
 */
abstract class Pages<P>
{
    static final int PAGE_BITS = 9;
    static final int PAGE_ROWS = 1 << PAGE_BITS;
    static final int ROW_MASK = PAGE_ROWS - 1;

    private Object[] pages = {};
    private boolean[] isOwn = {};
    private int size;

    abstract P newPage();

    /** One more than the highest row that was ever set. */
    public final int size()
    {
        return size;
    }

    /** Null if no row of that page was set, and for a row below 0. */
    @SuppressWarnings("unchecked")
    final P pageOf(final int row)
    {
        final int number = row >>> PAGE_BITS;
        return number < pages.length ? (P)pages[number] : null;
    }

    final P writablePageOf(final int row)
    {
        final int number = row >> PAGE_BITS;
        if (number >= isOwn.length || !isOwn[number])
        {
            own(number);
        }
        size = Math.max(size, row + 1);
        return pageOf(row);
    }

    /** Takes another column's page for one that this column lacks. */
    final void sharePageOf(final int row, final P page)
    {
        reach(row >> PAGE_BITS);
        pages[row >> PAGE_BITS] = page;
        size = Math.max(size, row + 1);
    }

    private void reach(final int number)
    {
        if (number >= pages.length)
        {
            pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * pages.length));
            isOwn = Arrays.copyOf(isOwn, pages.length);
        }
    }

    private void own(final int number)
    {
        reach(number);
        final P page = newPage();
        if (null != pages[number])
        {
            System.arraycopy(pages[number], 0, page, 0, PAGE_ROWS);
        }
        pages[number] = page;
        isOwn[number] = true;
    }

    final <C extends Pages<P>> C shareWith(final C column)
    {
        final Pages<P> frozen = column;
        frozen.pages = pages.clone();
        frozen.isOwn = new boolean[pages.length];
        frozen.size = size;
        Arrays.fill(isOwn, false);
        return column;
    }
}
