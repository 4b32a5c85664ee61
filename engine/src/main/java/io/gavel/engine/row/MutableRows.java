package io.gavel.engine.row;

import java.util.function.UnaryOperator;

/**
 * A column of objects that change in place. A frozen column shares them, so each is copied before its next change.
 *
 * @param <T> what a row holds.
 */
public final class MutableRows<T>
{
    private final UnaryOperator<T> copier;
    private final PagedRows<T> rows = new PagedRows<>();
    // By row: how often the column had been frozen when its object was made.
    private final PagedInts madeAt = new PagedInts();
    private int freezes;

    public MutableRows(final UnaryOperator<T> copier)
    {
        this.copier = copier;
    }

    /** To read only. Null for any row that was not set. */
    public T get(final int row)
    {
        return rows.get(row);
    }

    public void set(final int row, final T value)
    {
        rows.set(row, value);
        madeAt.set(row, freezes);
    }

    /** The object of a row that was set, which may be changed until the column is frozen. */
    public T writable(final int row)
    {
        if (freezes != madeAt.get(row))
        {
            set(row, copier.apply(get(row)));
        }

        return get(row);
    }

    /** The rows as they are now, which another thread may read while this column changes. */
    public PagedRows<T> freeze()
    {
        freezes++;
        return rows.freeze();
    }
}
