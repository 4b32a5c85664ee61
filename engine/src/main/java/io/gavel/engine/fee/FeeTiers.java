package io.gavel.engine.fee;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.PagedLongs;
import java.util.Arrays;
import java.util.List;

/** Rates for participants who have traded much. A participant's tier follows from the table and the volumes. */
public final class FeeTiers
{
    /** Tiers above the common rates, and their rates in all classes together. */
    public static final int TIERS_MAX = 16;
    public static final int ROWS_MAX = 128;

    private final Ids participantIds;
    private List<Row> rows = List.of();
    private int assetId;
    // By tier less 1: its least volume, and its rates as FeeSchedule orders them.
    private long[] thresholds = {};
    private int[][] rates = {};
    // By the participant's index: its tier plus rankBase. A lower value is outdated, so a roll visits nobody.
    private final PagedLongs ranks = new PagedLongs();
    private long rankBase = 1;
    private TradedVolumes volumes = new TradedVolumes(0);

    /**
     * The rates of a tier in a class, in millionths.
     *
     * @param maker below 0 for a rebate.
     */
    public record Row(long volumeMinor, int feeClass, int maker, int taker, int auction)
    {
    }

    FeeTiers(final Ids participantIds)
    {
        this.participantIds = participantIds;
    }

    /** Whether rows ascend by volume and class, and are few enough. */
    public static boolean isTable(final List<Row> rows)
    {
        Row last = new Row(0, FeeSchedule.CLASSES, 0, 0, 0);
        int tiers = 0;
        for (final Row row : rows)
        {
            if (row.volumeMinor < last.volumeMinor ||
                row.volumeMinor == last.volumeMinor && row.feeClass <= last.feeClass)
            {
                return false;
            }
            tiers += row.volumeMinor > last.volumeMinor ? 1 : 0;
            last = row;
        }

        return tiers <= TIERS_MAX && rows.size() <= ROWS_MAX;
    }

    /** Replaces the table. With another asset, only trades after the last one count. */
    public void set(final int volumeAssetId, final List<Row> table, final long lastTrade)
    {
        volumes = volumeAssetId == assetId ? volumes : new TradedVolumes(lastTrade);
        assetId = volumeAssetId;
        rows = table;
        thresholds = new long[0];
        rates = new int[0][];
        for (final Row row : table)
        {
            if (0 == rates.length || row.volumeMinor > thresholds[rates.length - 1])
            {
                addTier(row.volumeMinor);
            }
            FeeSchedule.put(rates[rates.length - 1], row.feeClass, row.maker, row.taker, row.auction);
        }
        rankAll();
    }

    private void addTier(final long volumeMinor)
    {
        final int below = rates.length;
        thresholds = Arrays.copyOf(thresholds, below + 1);
        thresholds[below] = volumeMinor;
        rates = Arrays.copyOf(rates, below + 1);
        rates[below] = 0 == below ? FeeSchedule.noRates() : rates[below - 1].clone();
    }

    /** The asset whose trades count; 0 where there are no tiers. */
    public int assetId()
    {
        return assetId;
    }

    public List<Row> rows()
    {
        return rows;
    }

    /** Who changes them has to call {@link #rankAll()}. */
    public TradedVolumes volumes()
    {
        return volumes;
    }

    /** What a participant has traded in 30 days, on all shards. */
    public long volumeMinor(final int participantId)
    {
        return volumes.sumMinor(participantIds.index(participantId));
    }

    /** From 1; 0 below the first. */
    public int tierOf(final int participantId)
    {
        final long volumeMinor = volumeMinor(participantId);
        int tier = 0;
        while (tier < thresholds.length && volumeMinor >= thresholds[tier])
        {
            tier++;
        }

        return tier;
    }

    /** The volume from which the tier above one holds; 0 for the highest. */
    public long volumeAboveMinor(final int tier)
    {
        return tier < thresholds.length ? thresholds[tier] : 0;
    }

    /** Null below the first tier. */
    int[] ratesOf(final int participantId)
    {
        return 0 == rates.length || !participantIds.has(participantId) ? null : rankedRatesOf(participantId);
    }

    private int[] rankedRatesOf(final int participantId)
    {
        final int index = participantIds.index(participantId);
        if (ranks.get(index) < rankBase)
        {
            ranks.set(index, tierOf(participantId) + rankBase);
        }
        final int tier = (int)(ranks.get(index) - rankBase);

        return 0 == tier ? null : rates[tier - 1];
    }

    /** Counts a trade that was paid in an asset. One between the accounts of a participant does not count. */
    public void onTrade(final int quoteAssetId, final int buyerId, final int sellerId, final long notionalMinor)
    {
        if (quoteAssetId == assetId && buyerId != sellerId)
        {
            volumes.today.add(participantIds.index(buyerId), notionalMinor);
            volumes.today.add(participantIds.index(sellerId), notionalMinor);
        }
    }

    /** The notional of the trade with this number has changed. */
    public void onCorrection(
        final long trade, final int quoteAssetId, final int buyerId, final int sellerId, final long deltaMinor)
    {
        if (quoteAssetId == assetId && buyerId != sellerId)
        {
            volumes.onCorrection(trade, participantIds.index(buyerId), deltaMinor);
            volumes.onCorrection(trade, participantIds.index(sellerId), deltaMinor);
        }
    }

    /** A day ends behind a trade, and everybody gets the tier of the last 30 days. */
    public void onRoll(final long nowNs, final long lastTrade)
    {
        if (0 != assetId)
        {
            volumes.roll(nowNs, lastTrade);
            rankAll();
        }
    }

    /**
     * Takes a page of another shard's sums, if it is the next one of its newest roll.
     *
     * @return the index of the participant that the next page has to begin with, or {@link TradedVolumes#NO_MORE}.
     */
    public int onSums(final int shardId, final long rollNs, final int from, final long[] sums, final boolean isLast)
    {
        final TradedVolumes.Source source = volumes.others[shardId];
        if (rollNs > source.rollNs)
        {
            source.rollNs = rollNs;
            source.nextParticipantId = 0;
        }
        if (rollNs == source.rollNs && from == source.nextParticipantId)
        {
            for (int i = sums.length - 1; i >= 0; i--)
            {
                source.sums.set(from + i, sums[i]);
                ranks.set(from + i, 0);
            }
            source.nextParticipantId = isLast ? TradedVolumes.NO_MORE : from + sums.length;
            source.wholeRollNs = isLast ? rollNs : source.wholeRollNs;
        }

        return rollNs == source.rollNs ? source.nextParticipantId : TradedVolumes.NO_MORE;
    }

    /** Gives each participant the rates of its volume. */
    public void rankAll()
    {
        rankBase += TIERS_MAX + 1;
    }
}
