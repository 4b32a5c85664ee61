package io.gavel.client.query;

import io.gavel.client.AssetTotal;
import io.gavel.client.Placement;
import io.gavel.client.ShardStatus;
import io.gavel.schema.ApplyCopiesEncoder;
import io.gavel.schema.AwaitCopiesEncoder;
import io.gavel.schema.AwaitFundsEncoder;
import io.gavel.schema.ClOrdIdQueryEncoder;
import io.gavel.schema.CopyQueryEncoder;
import io.gavel.schema.CopyReplyDecoder;
import io.gavel.schema.DebtQueryEncoder;
import io.gavel.schema.DebtReplyDecoder;
import io.gavel.schema.EventsReadEncoder;
import io.gavel.schema.FundsQueryEncoder;
import io.gavel.schema.FundsReplyDecoder;
import io.gavel.schema.MergePointEncoder;
import io.gavel.schema.MergeReplyDecoder;
import io.gavel.schema.ReceiveDebtsEncoder;
import io.gavel.schema.ReceiveFundsEncoder;
import io.gavel.schema.ReceiveVolumesEncoder;
import io.gavel.schema.RequestKeyQueryEncoder;
import io.gavel.schema.SendFundsEncoder;
import io.gavel.schema.ShardMapQueryEncoder;
import io.gavel.schema.ShardMapReplyDecoder;
import io.gavel.schema.ShardResultDecoder;
import io.gavel.schema.ShardStatusQueryEncoder;
import io.gavel.schema.ShardStatusReplyDecoder;
import io.gavel.schema.ShardStepEncoder;
import io.gavel.schema.ShardStepType;
import io.gavel.schema.TotalsQueryEncoder;
import io.gavel.schema.TotalsReplyDecoder;
import io.gavel.schema.VolumeQueryEncoder;
import io.gavel.schema.VolumeReplyDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.FundsTotal;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;

import static io.gavel.client.transport.Message.flag;
import static io.gavel.client.transport.Message.message;

/** The messages of shards. Some change the state, but each is safe to send again, as a query is. */
public final class ShardQueries
{
    private ShardQueries()
    {
    }

    private static <D extends MessageDecoderFlyweight, T> Query<D, T, T> single(
        final String description, final LongFunction<MessageEncoderFlyweight> question, final D reply, final Function<D,
        T> answer)
    {
        return new Query<>(description, 0, (id, cursor) -> question.apply(id), reply, (page, instruments, rows) ->
        {
            rows.add(answer.apply(page));

            return 0;
        }, (rows) -> rows.get(0));
    }

    private static Query<?, ?,
        Progress> progress(final String description, final LongFunction<MessageEncoderFlyweight> question)
    {
        return single(description, question, new ShardResultDecoder(),
            (reply) -> new Progress(reply.value(), WireEnum.REJECT_REASON.get(reply.reasonRaw())));
    }

    public static Query<?, ?, Placement> placement()
    {
        final Map<Integer, Placement.Home> homes = new HashMap<>();

        return new Query<ShardMapReplyDecoder, String, Placement>("the query for the shards", 0,
            (id, after) -> message(new ShardMapQueryEncoder()).correlationId(id).afterAssetId((int)after),
            new ShardMapReplyDecoder(),
            (reply, instruments, texts) ->
            {
                reply.homes().forEach((row) -> homes.put(row.assetId(),
                    new Placement.Home(row.shardId(), row.formerShards(), Math.max(0, row.namesakeShards()))));
                final byte[] text = new byte[checked(reply.textLength(), reply.buffer())];
                reply.getText(text, 0, text.length);
                texts.add(new String(text, StandardCharsets.UTF_8));

                return reply.nextAssetId();
            },
            (texts) -> new Placement(ShardMap.parse(texts.get(texts.size() - 1)), Map.copyOf(homes)));
    }

    private static int checked(final int length, final DirectBuffer reply)
    {
        return Objects.checkIndex(length, reply.capacity());
    }

    public static Query<?, ?, ShardStatus> status()
    {
        return single(
            "the query for a shard's status", (id) -> message(new ShardStatusQueryEncoder()).correlationId(id),
            new ShardStatusReplyDecoder(), (reply) ->
            {
                final List<Long> sent = new ArrayList<>();
                final List<Long> received = new ArrayList<>();
                final List<Long> rollsNs = new ArrayList<>();
                final List<Long> debtVersions = new ArrayList<>();
                for (final ShardStatusReplyDecoder.ShardsDecoder row : reply.shards())
                {
                    sent.add(row.sentSeq());
                    received.add(row.receivedSeq());
                    rollsNs.add(Math.max(0, row.volumeRollNs()));
                    if (row.debtsVersion() >= 0)
                    {
                        debtVersions.add(row.debtsVersion());
                    }
                }

                return new ShardStatus(reply.shardId(), reply.venueId(), reply.epoch(), reply.eventSeq(),
                    reply.copyCursor(), reply.restored() != 0, reply.moveId() == 0 ? null :
                    new ShardStatus.Move(reply.moveId(),
                    reply.movingAssetId(), reply.moveSourceId(), reply.moveTargetId(), reply.termsCursor()),
                    reply.strayAssets(), sent, received, Math.max(0, reply.volumeRollNs()), rollsNs, debtVersions);
            });
    }

    public static Query<?, ?, List<AssetTotal>> totals()
    {
        return new Query<TotalsReplyDecoder, AssetTotal, List<AssetTotal>>("the query for the assets' totals", 0,
            (id, after) -> message(new TotalsQueryEncoder()).correlationId(id).afterAssetId((int)after),
            new TotalsReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.assets().forEach((row) ->
                    rows.add(new AssetTotal(row.assetId(), row.balanceMinor(), row.netSentMinor(), row.debtMinor())));

                return reply.nextAssetId();
            },
            List::copyOf);
    }

    public static Query<?, ?, VolumePage> volumes(final int fromParticipantId)
    {
        return single("the query for the volumes",
            (id) -> message(new VolumeQueryEncoder()).correlationId(id).fromParticipantId(fromParticipantId),
            new VolumeReplyDecoder(), (reply) ->
            {
                final List<Long> minor = new ArrayList<>();
                reply.volumes().forEach((row) -> minor.add(row.volumeMinor()));

                return new VolumePage(
                    reply.rollNs(), reply.assetId(), fromParticipantId, reply.nextParticipantId(), minor);
            });
    }

    /** The value is the participant that the next page has to begin with, or -1 where no more is needed. */
    public static Query<?, ?, Progress> receive(final int sourceId, final VolumePage page)
    {
        return progress("the delivery of volumes from shard " + sourceId, (id) ->
        {
            final ReceiveVolumesEncoder message = message(new ReceiveVolumesEncoder()).correlationId(id)
                .sourceShardId(sourceId).rollNs(page.rollNs()).assetId(page.assetId())
                .fromParticipantId(page.fromParticipantId()).nextParticipantId(page.nextParticipantId());
            final ReceiveVolumesEncoder.VolumesEncoder rows = message.volumesCount(page.minor().size());
            page.minor().forEach((minor) -> rows.next().volumeMinor(minor));

            return message;
        });
    }

    public static Query<?, ?, DebtPage> debts(final long afterKey)
    {
        return single("the query for the debts",
            (id) -> message(new DebtQueryEncoder()).correlationId(id).afterKey(afterKey),
            new DebtReplyDecoder(), (reply) ->
            {
                final NavigableMap<Long, Long> rows = new TreeMap<>();
                reply.debts().forEach((row) -> rows.put(row.debtKey(), row.wantedMinor()));

                return new DebtPage(reply.debtsVersion(), afterKey, reply.more() != 0, reply.restored() != 0, rows);
            });
    }

    /** The value is the key behind which the next page has to begin, or 0 after the last page. */
    public static Query<?, ?, Progress> receive(final int sourceId, final DebtPage page)
    {
        return progress("the delivery of debts from shard " + sourceId, (id) ->
        {
            final ReceiveDebtsEncoder message = message(new ReceiveDebtsEncoder()).correlationId(id)
                .sourceShardId(sourceId).debtsVersion(page.version()).afterKey(page.afterKey())
                .more(flag(page.hasMore())).restored(flag(page.isRestored()));
            final ReceiveDebtsEncoder.DebtsEncoder rows = message.debtsCount(page.wantedMinor().size());
            page.wantedMinor().forEach((key, minor) -> rows.next().debtKey(key).wantedMinor(minor));

            return message;
        });
    }

    /** The changes behind a cursor, or with a moveId the terms of that move. */
    public static Query<?, ?,
        CopyPage> copies(final int targetId, final long moveId, final long cursor, final boolean waits)
    {
        return single("the query for the changes that shard " + targetId + " lacks",
            (id) -> message(new CopyQueryEncoder()).correlationId(id).targetShardId(targetId).moveId(moveId)
            .cursor(cursor).waits(flag(waits)),
            new CopyReplyDecoder(), (reply) ->
            {
                final byte[] commands = new byte[checked(reply.commandsLength(), reply.buffer())];
                reply.getCommands(commands, 0, commands.length);

                return new CopyPage(reply.venueId(), reply.epoch(), reply.digest(), commands);
            });
    }

    public static Query<?, ?, Progress> apply(
        final int sourceId, final CopyPage page, final ShardStatus target, final long moveId, final long cursor)
    {
        return progress("the delivery of changes from shard " + sourceId,
            (id) -> message(new ApplyCopiesEncoder()).correlationId(id).sourceShardId(sourceId)
            .sourceVenueId(page.venueId()).sourceEpoch(page.epoch()).digest(page.digest())
            .targetVenueId(target.venueId()).targetEpoch(target.epoch()).moveId(moveId)
            .cursor(cursor).putCommands(page.commands(), 0, page.commands().length));
    }

    /** How many changes a shard has, once it has so many or some seconds have passed. */
    public static Query<?, ?, Progress> awaitCopies(final long count)
    {
        return progress(
            "the wait for changes", (id) -> message(new AwaitCopiesEncoder()).correlationId(id).count(count));
    }

    /** Says how far the asker has read a shard's events, or waits until all who do so have one. The other is 0. */
    public static Query<?, ?, Progress> eventsRead(final long readSeq, final long awaitedSeq)
    {
        return progress("the wait for event readers",
            (id) -> message(new EventsReadEncoder()).correlationId(id).readSeq(readSeq).awaitedSeq(awaitedSeq));
    }

    public static Query<?, ?, Progress> step(final ShardStepType step, final int shardId, final long value)
    {
        return progress("the step " + step,
            (id) -> message(new ShardStepEncoder()).correlationId(id).step(step).shardId(shardId).value(value));
    }

    /** Passes on what a shard with so many changes has answered to FIND_EXCESS. */
    public static Query<?, ?, Progress> tellExcess(
        final int sourceId, final long from, final long found, final long copyCursor)
    {
        return progress("the step " + ShardStepType.TELL_EXCESS,
            (id) -> message(new ShardStepEncoder()).correlationId(id).step(ShardStepType.TELL_EXCESS)
            .shardId(sourceId).value(from << Integer.SIZE | found).copyCursor(copyCursor));
    }

    /** The value is 1 where the shard knows the asker's key. */
    public static Query<?, ?, Progress> requestKey(final long requestKey)
    {
        return progress("the query for a request key",
            (id) -> message(new RequestKeyQueryEncoder()).correlationId(id).requestKey(requestKey));
    }

    /** The value is 1 where the shard would refuse the asker's order as a duplicate. */
    public static Query<?, ?, Progress> clOrdId(final String clOrdId, final long reusedOrderId)
    {
        return progress("the query for a client order id",
            (id) -> message(new ClOrdIdQueryEncoder()).correlationId(id).reusedOrderId(reusedOrderId).clOrdId(clOrdId));
    }

    public static Query<?, ?, FundsPage> send(
        final long accountId, final int assetId, final int targetId, final long amountMinor, final int mode)
    {
        return funds("sending funds to shard " + targetId,
            (id) -> message(new SendFundsEncoder()).correlationId(id).accountId(accountId).assetId(assetId)
            .targetShardId(targetId).amountMinor(amountMinor).automatic((short)mode));
    }

    /** A balance's totals, once it has received so much from a shard or some seconds have passed. */
    public static Query<?, ?,
        FundsPage> awaitFunds(final long accountId, final int assetId, final int sourceId, final FundsTotal total)
    {
        return funds("the wait for funds from shard " + sourceId,
            (id) -> message(new AwaitFundsEncoder()).correlationId(id).accountId(accountId).assetId(assetId)
            .sourceShardId(sourceId).totalHigh(total.high()).totalLow(total.low()));
    }

    /** The totals that have grown after a sending to a shard. */
    public static Query<?, ?, FundsPage> sendings(final int targetId, final long afterSeq, final boolean waits)
    {
        return funds("the query for funds sent to shard " + targetId,
            (id) -> message(new FundsQueryEncoder()).correlationId(id).shardId(targetId).cursor(afterSeq)
            .waits(flag(waits)));
    }

    /** A page of all totals with a shard. */
    public static Query<?, ?, FundsPage> rows(final int shardId, final long cursor)
    {
        return funds("the query for the totals with shard " + shardId,
            (id) -> message(new FundsQueryEncoder()).correlationId(id).shardId(shardId).cursor(cursor).all(flag(true)));
    }

    /** The same, but only the rows with a debt. */
    public static Query<?, ?, FundsPage> debtRows(final int shardId, final long cursor)
    {
        return funds("the query for the debts with shard " + shardId, (id) -> message(new FundsQueryEncoder())
            .correlationId(id).shardId(shardId).cursor(cursor).all(FundsCodes.DEBT_ROWS));
    }

    private static Query<?, ?,
        FundsPage> funds(final String description, final LongFunction<MessageEncoderFlyweight> question)
    {
        return single(description, question, new FundsReplyDecoder(), (reply) ->
        {
            final List<FundsPage.Row> rows = new ArrayList<>();
            reply.rows().forEach((row) -> rows.add(new FundsPage.Row(row.accountId(), row.assetId(), row.shardId(),
                new FundsTotal(row.sentHigh(), row.sentLow()), new FundsTotal(row.receivedHigh(), row.receivedLow()),
                row.sendSeq(), row.debtMinor())));

            return new FundsPage(reply.epoch(), reply.amountMinor(), reply.nextCursor(), reply.more() != 0, rows);
        });
    }

    /** Delivers what a source has sent after a sending. As a repeat, it tells what the source has received. */
    public static Query<?, ?,
        Progress> receive(final int sourceId, final FundsPage page, final long afterSeq, final boolean isRepeat)
    {
        return progress("the delivery of funds from shard " + sourceId, (id) ->
        {
            final ReceiveFundsEncoder message =
                message(new ReceiveFundsEncoder()).correlationId(id).sourceShardId(sourceId)
                .sourceEpoch(page.epoch()).afterSeq(afterSeq).upToSeq(page.nextCursor()).repeat(flag(isRepeat));
            final ReceiveFundsEncoder.RowsEncoder rows = message.rowsCount(page.rows().size());
            for (final FundsPage.Row row : page.rows())
            {
                final FundsTotal total = isRepeat ? row.received() : row.sent();
                rows.next().accountId(row.accountId()).assetId(row.assetId()).sendSeq(row.sendSeq())
                    .totalHigh(total.high()).totalLow(total.low());
            }

            return message;
        });
    }

    /**
     * Has shard 0 merge a shard's events up to one, and asks for the places of those from another one on.
     *
     * @param epochs of the shard, to tell what is left of the one that shard 0 knows; NONE where that is its newest.
     */
    public static Query<?, ?, Places> merge(final int shardId, final int epoch, final long upToSeq,
        final int knownEpoch, final Epochs epochs, final long fromSeq)
    {
        final int keptEpoch = epochs.restores().stream().mapToInt(Epochs.Restore::epoch)
            .filter((each) -> each <= knownEpoch).max().orElse(0);

        return single("the merging of shard " + shardId + "'s events",
            (id) -> message(new MergePointEncoder()).correlationId(id).shardId(shardId).epoch(epoch).upToSeq(upToSeq)
            .knownEpoch(knownEpoch).keptSeq(epochs.keptSeq(knownEpoch)).keptEpoch(keptEpoch).fromSeq(fromSeq),
            new MergeReplyDecoder(), (reply) ->
            {
                final NavigableMap<Long, Long> runs = new TreeMap<>();
                reply.runs().forEach((row) -> runs.put(row.firstSeq(), row.shift()));

                return new Places(reply.mergedSeq(), reply.mergedEpoch(), reply.epoch(), reply.upToSeq(), runs);
            });
    }
}
