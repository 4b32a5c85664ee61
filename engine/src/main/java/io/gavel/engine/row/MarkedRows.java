package io.gavel.engine.row;

/** A set of row numbers, a bit for each. To find the next one takes no longer in a large table. */
public final class MarkedRows
{
    /** Behind the last row. */
    public static final int END = Integer.MAX_VALUE;

    // Enough for every int.
    private static final int LEVELS = 6;

    private final PagedLongs words = new PagedLongs();
    // The words that are not 0. Null at the top, which has one word.
    private final MarkedRows usedWords;

    public MarkedRows()
    {
        this(LEVELS);
    }

    private MarkedRows(final int levels)
    {
        usedWords = levels > 1 ? new MarkedRows(levels - 1) : null;
    }

    public void set(final int row, final boolean isMarked)
    {
        final long before = words.get(row / Long.SIZE);
        final long word = isMarked ? before | 1L << row : before & ~(1L << row);
        if (word != before)
        {
            words.set(row / Long.SIZE, word);
            if (null != usedWords)
            {
                usedWords.set(row / Long.SIZE, 0 != word);
            }
        }
    }

    /** The first marked row from one on, which is at least 0; or {@link #END}. */
    public int next(final int from)
    {
        final long rest = words.get(from / Long.SIZE) >>> from;
        if (0 != rest)
        {
            return from + Long.numberOfTrailingZeros(rest);
        }
        final int word = null == usedWords ? END : usedWords.next(from / Long.SIZE + 1);

        return END == word ? END : next(word * Long.SIZE);
    }
}
