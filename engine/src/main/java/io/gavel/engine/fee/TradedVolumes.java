package io.gavel.engine.fee;

import io.gavel.venue.ShardMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What each participant has traded in the last 30 days. The sums change only at a roll of the day. Each shard counts
 * its own trades, and a courier brings it the sums of the others. Participants go by their indexes here.
 */
public final class TradedVolumes
{
    /** In place of the participant that the next page of sums begins with. */
    public static final int NO_MORE = -1;

    private static final int DAYS = 30;
    private static final long DAY_NS = 86_400_000_000_000L;

    /** The days that have ended and still count, oldest first. */
    public final List<Day> days = new ArrayList<>();
    public final Source own = new Source();
    /** By shard. That of this shard stays empty. */
    public final Source[] others = new Source[ShardMap.SHARDS_MAX];
    public Volumes today = new Volumes();
    /** Trades up to this number are older than the days, or than the tiers. */
    public long uncountedTrades;

    /**
     * The trades after those of the day before.
     *
     * @param date on which it ended: days since 1970-01-01, UTC.
     */
    public record Day(int date, long lastTrade, Volumes volumes)
    {
    }

    /** The sums of one shard. */
    public static final class Source
    {
        public Volumes sums = new Volumes();
        /** Log time of the roll that made them; 0 before the first. */
        public long rollNs;
        /** The same of the newest sums that have arrived whole. */
        public long wholeRollNs;
        public int nextParticipantId = NO_MORE;
    }

    /** Counts the trades after a number. */
    public TradedVolumes(final long afterTrade)
    {
        uncountedTrades = afterTrade;
        Arrays.setAll(others, (shardId) -> new Source());
    }

    /** Of all shards. */
    public long sumMinor(final int index)
    {
        long sum = own.sums.get(index);
        for (final Source other : others)
        {
            sum += other.sums.get(index);
        }

        return sum;
    }

    /** A trade was busted or corrected. The sums follow at the next roll. */
    void onCorrection(final long trade, final int index, final long deltaMinor)
    {
        Volumes volumes = today;
        for (int i = days.size() - 1; i >= 0 && trade <= days.get(i).lastTrade; i--)
        {
            volumes = days.get(i).volumes;
        }
        if (trade > uncountedTrades)
        {
            volumes.add(index, deltaMinor);
        }
    }

    /** Ends the day that is under way. Several that end on one date count as one. */
    void roll(final long nowNs, final long lastTrade)
    {
        final int date = (int)(nowNs / DAY_NS);
        if (!days.isEmpty() && date == days.get(days.size() - 1).date)
        {
            today.addAll(days.remove(days.size() - 1).volumes);
        }
        days.add(new Day(date, lastTrade, today));
        today = new Volumes();
        while (days.get(0).date <= date - DAYS)
        {
            uncountedTrades = days.remove(0).lastTrade;
        }
        own.sums = Volumes.sumOf(days);
        own.rollNs = Math.max(nowNs, own.rollNs + 1);
    }
}
