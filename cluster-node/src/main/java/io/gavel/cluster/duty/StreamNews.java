package io.gavel.cluster.duty;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.StreamCounter;
import io.aeron.driver.status.SystemCounterDescriptor;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.status.CountersReader;

import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/** A number that changes when one of some streams has moved. It is for the thread that runs the driver. */
final class StreamNews implements LongSupplier
{
    private static final long SEARCH_INTERVAL_MS = 1_000;

    private final IntArrayList counterIds = new IntArrayList();
    private final MediaDriver.Context driver;
    private final int positionTypeId;
    private final IntPredicate streamIds;
    private long mappedBytes;
    private long searchMs;

    StreamNews(final MediaDriver.Context driver, final int positionTypeId, final IntPredicate streamIds)
    {
        this.driver = driver;
        this.positionTypeId = positionTypeId;
        this.streamIds = streamIds;
    }

    @Override
    public long getAsLong()
    {
        // A new stream maps its buffers. Only the clock finds one that came just as another of its size went.
        final long mappedNow = driver.systemCounters().get(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED).get();
        final long nowMs = driver.cachedEpochClock().time();
        if (mappedNow != mappedBytes || nowMs >= searchMs)
        {
            mappedBytes = mappedNow;
            searchMs = nowMs + SEARCH_INTERVAL_MS;
            findCounters();
        }

        long sum = 0;
        for (int i = 0; i < counterIds.size(); i++)
        {
            sum += driver.countersManager().getCounterValue(counterIds.getInt(i));
        }

        return sum;
    }

    private void findCounters()
    {
        final CountersReader counters = driver.countersManager();
        counterIds.clear();
        for (int id = 0; id <= counters.maxCounterId(); id++)
        {
            final int state = counters.getCounterState(id);
            if (CountersReader.RECORD_UNUSED == state)
            {
                return;
            }

            final int keyOffset = CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET;
            if (CountersReader.RECORD_ALLOCATED == state && positionTypeId == counters.getCounterTypeId(id) &&
                streamIds.test(counters.metaDataBuffer().getInt(keyOffset + StreamCounter.STREAM_ID_OFFSET)))
            {
                counterIds.addInt(id);
            }
        }
    }
}
