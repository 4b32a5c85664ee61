package io.gavel.reporter.serve;

import io.gavel.reporter.report.Rows;

/** Passes some rows on, and breaks the report off at the next. */
final class FirstRows implements Rows
{
    private final Rows rows;
    private int left;

    /** Ends the report's work. */
    static final class Enough extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        private final transient Rows rows;

        Enough(final Rows rows)
        {
            super(null, null, false, false);
            this.rows = rows;
        }

        Rows rows()
        {
            return rows;
        }
    }

    FirstRows(final Rows rows, final int count)
    {
        this.rows = rows;
        left = count;
    }

    @Override
    public void add(final Object... cells)
    {
        if (0 == left--)
        {
            throw new Enough(rows);
        }
        rows.add(cells);
    }

    @Override
    public void note(final String sentence)
    {
        rows.note(sentence);
    }
}
