package io.gavel.client.query;

import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.schema.WorthLimitQueryEncoder;
import io.gavel.schema.WorthLimitReplyDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.LimitShare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.client.transport.Message.message;

/** Asks for worth limits and their use. */
public final class WorthQueries
{
    private WorthQueries()
    {
    }

    /** What one shard knows of a participant and its accounts; with -1, of all that the asker sees. */
    public static Query<?, ?, List<WorthUse>> of(final int participantId)
    {
        return new Query<WorthLimitReplyDecoder, WorthUse, List<WorthUse>>("the query for the worth limits", 0,
            (id, at) -> message(new WorthLimitQueryEncoder()).correlationId(id).cursor(at).participantId(participantId),
            new WorthLimitReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.limits().forEach((row) -> rows.add(read(reply, row, instruments.requireAsset(row.assetId()))));
                return reply.nextCursor();
            },
            List::copyOf);
    }

    private static WorthUse read(
        final WorthLimitReplyDecoder reply, final WorthLimitReplyDecoder.LimitsDecoder row, final Asset asset)
    {
        final List<WorthUse.Share> shares = new ArrayList<>();
        for (int id = 0; id < reply.shardCount(); id++)
        {
            final boolean isOwn = id == reply.shardId();
            shares.add(new WorthUse.Share(id, asset.toDecimal(new LimitShare(id, reply.shardCount())
                .of(row.valueMinor())), isOwn ? asset.toDecimal(row.usedMinor()) : null, isOwn && row.blocked() == 1));
        }

        return new WorthUse(new WorthLimit(row.scope(), row.ownerId(), WireEnum.WORTH_TYPE.get(row.worthTypeRaw()),
            asset.symbol(), asset.toDecimal(row.valueMinor())), row.participantId(), List.copyOf(shares));
    }

    /** The limits of shard 0, with the shares that further shards have told. */
    public static List<WorthUse> merge(final List<WorthUse> first, final List<List<WorthUse>> further)
    {
        final Map<WorthLimit, WorthUse> all = new LinkedHashMap<>();
        first.forEach((each) -> all.put(each.limit().cleared(), each));
        further.forEach((part) -> part.forEach(
            (each) -> all.computeIfPresent(each.limit().cleared(), (key, known) -> merge(known, each))));

        return List.copyOf(all.values());
    }

    private static WorthUse merge(final WorthUse known, final WorthUse more)
    {
        final List<WorthUse.Share> shares = new ArrayList<>(known.shares());
        more.shares().stream().filter((each) -> each.used() != null && each.shardId() < shares.size())
            .forEach((each) -> shares.set(each.shardId(), each));

        return new WorthUse(known.limit(), known.participantId(), List.copyOf(shares));
    }
}
