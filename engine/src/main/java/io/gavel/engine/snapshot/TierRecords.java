package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.fee.TradedVolumes;
import io.gavel.engine.fee.Volumes;
import io.gavel.engine.id.Ids;
import io.gavel.engine.table.Ints;
import io.gavel.schema.SnapshotFeeTiersDecoder;
import io.gavel.schema.SnapshotFeeTiersEncoder;
import io.gavel.schema.SnapshotVolumeDayDecoder;
import io.gavel.schema.SnapshotVolumeDayEncoder;
import io.gavel.schema.SnapshotVolumeSourceDecoder;
import io.gavel.schema.SnapshotVolumeSourceEncoder;
import io.gavel.schema.SnapshotVolumesDecoder;
import io.gavel.schema.SnapshotVolumesEncoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Writes and loads the fee tiers, and the volumes that count for them. */
final class TierRecords
{
    private static final int OWN = -1;

    private final Venue venue;
    private final FeeTiers tiers;
    // Takes the rows that follow.
    private Volumes loading;

    TierRecords(final Venue venue)
    {
        this.venue = venue;
        tiers = venue.fees().tiers();
    }

    /** The volumes are frozen, and handed on as sections of the second writer. */
    void write(final RecordWriter writer, final RecordWriter tables, final Consumer<Runnable> sections)
    {
        if (0 == tiers.assetId())
        {
            return;
        }
        final TradedVolumes volumes = tiers.volumes();
        final SnapshotFeeTiersEncoder head = writer.begin(new SnapshotFeeTiersEncoder())
            .uncountedTrades(volumes.uncountedTrades).assetId(tiers.assetId());
        final SnapshotFeeTiersEncoder.RatesEncoder rows = head.ratesCount(tiers.rows().size());
        tiers.rows().forEach((row) -> rows.next().volumeMinor(row.volumeMinor()).feeClass(row.feeClass())
            .makerRate(FeeSchedule.paid(row.maker())).takerRate(row.taker()).auctionRate(row.auction())
            .makerRebateRate(FeeSchedule.earned(row.maker())));
        writer.send(head);
        sections.accept(section(tables, volumes.today));
        for (final TradedVolumes.Day day : volumes.days)
        {
            writer.send(writer.begin(new SnapshotVolumeDayEncoder()).lastTrade(day.lastTrade()).date(day.date()));
            sections.accept(section(tables, day.volumes()));
        }
        for (int shardId = OWN; shardId < volumes.others.length; shardId++)
        {
            final TradedVolumes.Source source = source(shardId);
            if (0 != source.rollNs)
            {
                writer.send(writer.begin(new SnapshotVolumeSourceEncoder()).rollNs(source.rollNs)
                    .wholeRollNs(source.wholeRollNs).shardId(shardId).nextParticipantId(source.nextParticipantId));
                sections.accept(section(tables, source.sums));
            }
        }
    }

    private TradedVolumes.Source source(final int shardId)
    {
        return OWN == shardId ? tiers.volumes().own : tiers.volumes().others[shardId];
    }

    private Runnable section(final RecordWriter writer, final Volumes live)
    {
        final Volumes volumes = live.freeze();
        final Ids ids = new Ids(0);
        venue.participants().ids().copyTo(ids);

        return () ->
        {
            final int[] indexes = Ints.all(0, volumes.end(), (index) -> volumes.get(index) > 0);
            writer.writeRows(new SnapshotVolumesEncoder(), SnapshotVolumesEncoder::rowsCount, indexes.length,
                (rows, i) -> rows.next().volumeMinor(volumes.get(indexes[i])).participantId(ids.id(indexes[i])));
        };
    }

    void load(final SnapshotFeeTiersDecoder from)
    {
        final List<FeeTiers.Row> rows = new ArrayList<>();
        from.rates().forEach((row) -> rows.add(new FeeTiers.Row(row.volumeMinor(), row.feeClass(),
            row.makerRate() - row.makerRebateRate(), row.takerRate(), row.auctionRate())));
        tiers.set(from.assetId(), rows, from.uncountedTrades());
        loading = tiers.volumes().today;
    }

    void load(final SnapshotVolumeDayDecoder from)
    {
        loading = new Volumes();
        tiers.volumes().days.add(new TradedVolumes.Day(from.date(), from.lastTrade(), loading));
    }

    void load(final SnapshotVolumeSourceDecoder from)
    {
        final TradedVolumes.Source source = source(from.shardId());
        source.rollNs = from.rollNs();
        source.wholeRollNs = from.wholeRollNs();
        source.nextParticipantId = from.nextParticipantId();
        loading = source.sums;
    }

    void load(final SnapshotVolumesDecoder from)
    {
        // Volumes make room for any participant, so the index is taken from one who is there.
        from.rows().forEach(
            (row) -> loading.set(venue.participants().get(row.participantId()).index(), row.volumeMinor()));
    }
}
