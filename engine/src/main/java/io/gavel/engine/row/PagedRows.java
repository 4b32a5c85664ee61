package io.gavel.engine.row;

/**
 * A column of objects, by row number from 0. If it is ever frozen, its objects must be immutable: a change replaces
 * one.
 *
 * @param <T> what a row holds.
 */
public final class PagedRows<T> extends Pages<Object[]>
{
    /** Null for any row that was not set. */
    @SuppressWarnings("unchecked")
    public T get(final int row)
    {
        final Object[] page = pageOf(row);
        return null == page ? null : (T)page[row & ROW_MASK];
    }

    public void set(final int row, final T value)
    {
        writablePageOf(row)[row & ROW_MASK] = value;
    }

    /** Appends a row, and gives its number. */
    public int add(final T value)
    {
        set(size(), value);
        return size() - 1;
    }

    /** The rows as they are now, which another thread may read while this column changes. */
    public PagedRows<T> freeze()
    {
        return shareWith(new PagedRows<T>());
    }

    @Override
    Object[] newPage()
    {
        return new Object[PAGE_ROWS];
    }
}
