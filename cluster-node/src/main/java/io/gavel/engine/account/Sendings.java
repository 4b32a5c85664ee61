package io.gavel.engine.account;

import org.agrona.collections.IntArrayList;

import java.util.ArrayList;
import java.util.List;

/** The rows of {@link Funds} that have sent to one shard, by the number of their last sending. */
final class Sendings
{
    private static final int OUTDATED_MIN = 64;

    private final Funds funds;
    // A row that sends again gets a further entry, and its outdated ones are dropped from time to time.
    private final List<Sending> entries = new ArrayList<>();
    private int outdatedCount;
    // A snapshot gives the rows in another order.
    private boolean isSorted = true;

    private record Sending(long sendSeq, int row) implements Comparable<Sending>
    {
        @Override
        public int compareTo(final Sending other)
        {
            return Long.compare(sendSeq, other.sendSeq);
        }
    }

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
            isSorted &= entries.isEmpty() || entries.get(entries.size() - 1).sendSeq < sendSeq;
            entries.add(new Sending(sendSeq, row));
        }
        if (seqBefore > 0 && ++outdatedCount > OUTDATED_MIN + entries.size() / 2)
        {
            entries.removeIf(this::isOutdated);
            outdatedCount = 0;
        }
    }

    /** The first rows that have sent after a sending, oldest first. */
    int[] after(final long sendSeq, final int countMax)
    {
        if (!isSorted)
        {
            entries.sort(null);
            isSorted = true;
        }
        final IntArrayList rows = new IntArrayList();
        for (int at = indexAfter(sendSeq); at < entries.size() && rows.size() < countMax; at++)
        {
            if (!isOutdated(entries.get(at)))
            {
                rows.addInt(entries.get(at).row);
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
            if (entries.get(middle).sendSeq <= sendSeq)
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

    private boolean isOutdated(final Sending entry)
    {
        return funds.sendSeq(entry.row) != entry.sendSeq;
    }
}
