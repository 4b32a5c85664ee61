package io.gavel.engine.account;

import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/** The rows of {@link Funds} that have sent to one shard, by the number of their last sending. */
final class Sendings
{
    private static final int OUTDATED_MIN = 64;

    private final Funds funds;
    // A row that sends again gets a further entry, and its outdated ones are dropped from time to time.
    private final IntArrayList entries = new IntArrayList();
    private final LongArrayList seqs = new LongArrayList();
    private int outdatedCount;
    // A snapshot gives the rows in another order.
    private boolean isSorted = true;

    Sendings(final Funds funds)
    {
        this.funds = funds;
    }

    /** Takes note that a row has another number than {@code seqBefore} now. 0 is the number of no sending. */
    void onRenumbered(final int row, final long seqBefore)
    {
        final long sendSeq = funds.sendSeq(row);
        if (sendSeq > 0)
        {
            isSorted &= entries.isEmpty() || seqs.getLong(seqs.size() - 1) < sendSeq;
            entries.addInt(row);
            seqs.addLong(sendSeq);
        }
        if (seqBefore > 0 && ++outdatedCount > OUTDATED_MIN + entries.size() / 2)
        {
            dropOutdated();
        }
    }

    private void dropOutdated()
    {
        int kept = 0;
        for (int at = 0; at < entries.size(); at++)
        {
            if (!isOutdated(at))
            {
                entries.setInt(kept, entries.getInt(at));
                seqs.setLong(kept++, seqs.getLong(at));
            }
        }
        while (entries.size() > kept)
        {
            entries.popInt();
            seqs.popLong();
        }
        outdatedCount = 0;
    }

    /** The first rows that have sent after a sending, oldest first. */
    int[] after(final long sendSeq, final int countMax)
    {
        if (!isSorted)
        {
            dropOutdated();
            seqs.sort(null);
            for (final int row : entries.toIntArray())
            {
                entries.setInt(indexAfter(funds.sendSeq(row)) - 1, row);
            }
            isSorted = true;
        }
        final IntArrayList rows = new IntArrayList();
        for (int at = indexAfter(sendSeq); at < entries.size() && rows.size() < countMax; at++)
        {
            if (!isOutdated(at))
            {
                rows.addInt(entries.getInt(at));
            }
        }

        return rows.toIntArray();
    }

    private int indexAfter(final long sendSeq)
    {
        int low = 0;
        int high = entries.size();
        while (low < high)
        {
            final int middle = (low + high) >>> 1;
            if (seqs.getLong(middle) <= sendSeq)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }

    private boolean isOutdated(final int at)
    {
        return funds.sendSeq(entries.getInt(at)) != seqs.getLong(at);
    }
}
