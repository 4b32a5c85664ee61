package io.gavel.benchmarks.venue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How far each part of a venue is behind its newest event, as time. For one thread. */
final class Lags
{
    // Above the second that lies between two commits of a database.
    private static final long GROWTH_MS_MIN = 1_000;
    private static final int PARTS = 5;

    // The venue's newest event at each look: its time, and its number.
    private final List<long[]> newest = new ArrayList<>();
    private final Map<String, List<Long>> lagsMs = new LinkedHashMap<>();

    /** The medians of the first and the last fifth of the looks, and the highest of all. */
    record Lag(long firstMs, long lastMs, long mostMs)
    {
        boolean grows()
        {
            return lastMs - firstMs > GROWTH_MS_MIN;
        }
    }

    void onVenue(final long nowMs, final long eventSeq)
    {
        newest.add(new long[]{nowMs, eventSeq});
    }

    /** A part has reached an event, just after the last look at the venue. */
    void onPart(final String name, final long eventSeq)
    {
        final long nowMs = newest.get(newest.size() - 1)[0];
        lagsMs.computeIfAbsent(name, any -> new ArrayList<>()).add(nowMs - timeOf(eventSeq));
    }

    /** When the venue was at an event, as far as the looks tell. */
    private long timeOf(final long eventSeq)
    {
        int next = newest.size();
        while (next > 0 && newest.get(next - 1)[1] > eventSeq)
        {
            next--;
        }
        if (0 == next || newest.size() == next)
        {
            return newest.get(Math.max(0, next - 1))[0];
        }
        final long[] before = newest.get(next - 1);
        final long[] after = newest.get(next);
        return before[0] + (after[0] - before[0]) * (eventSeq - before[1]) / (after[1] - before[1]);
    }

    /** Forgets the lags so far, and keeps when the events were. */
    void beginStep()
    {
        lagsMs.clear();
    }

    Map<String, Lag> ofStep()
    {
        final Map<String, Lag> lags = new LinkedHashMap<>();
        lagsMs.forEach((name, all) ->
        {
            final int part = Math.max(1, all.size() / PARTS);
            lags.put(name, new Lag(median(all.subList(0, part)), median(all.subList(all.size() - part, all.size())),
                all.stream().mapToLong(Long::longValue).max().orElseThrow()));
        });
        return lags;
    }

    private static long median(final List<Long> values)
    {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
