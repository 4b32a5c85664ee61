package io.gavel.engine.shard;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.fee.TradedVolumes;
import io.gavel.engine.order.Orders;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.Runs;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.Ints;
import io.gavel.schema.CopyReplyEncoder;
import io.gavel.schema.FundsReplyEncoder;
import io.gavel.schema.MergeReplyEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ShardMapReplyEncoder;
import io.gavel.schema.ShardResultEncoder;
import io.gavel.schema.ShardStatusReplyEncoder;
import io.gavel.schema.TotalsReplyEncoder;
import io.gavel.schema.VolumeReplyEncoder;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** Answers the messages of shards. */
final class ShardReplies
{
    static final int ROWS_MAX = 64;
    private static final int VOLUMES_MAX = 512;
    private static final int SCANNED_MAX = 8_192;

    private static final int RUNS_MAX = 256;

    /** Who gets an answer. */
    record Asker(long sessionId, long correlationId)
    {
    }

    private final Venue venue;
    private final Shards shards;
    private final Funds funds;
    private final EngineOutput output;

    ShardReplies(final Venue venue, final EngineOutput output)
    {
        this.venue = venue;
        this.output = output;
        shards = venue.shards();
        funds = venue.accounts().funds();
    }

    void send(final Asker asker, final MessageEncoderFlyweight reply)
    {
        reply.buffer().putLong(reply.offset(), asker.correlationId, ByteOrder.LITTLE_ENDIAN);
        output.onSessionMessage(asker.sessionId, reply.buffer(), 0, reply.limit());
    }

    void result(final Asker asker, final long value, final RejectReason reason)
    {
        send(asker, Commands.begin(new ShardResultEncoder()).value(value).reason(reason));
    }

    void map(final Asker asker, final int afterAssetId)
    {
        final Int2IntHashMap namesakes = Namesakes.shardsByAsset(venue);
        final int[] ids = assetsAfter(afterAssetId, (id) -> shards.isPlaced(id) || namesakes.containsKey(id));
        final ShardMapReplyEncoder reply = Commands.begin(new ShardMapReplyEncoder()).nextAssetId(next(ids));
        final ShardMapReplyEncoder.HomesEncoder rows = reply.homesCount(ids.length);
        for (final int id : ids)
        {
            rows.next().assetId(id).shardId(shards.homeOf(id)).formerShards(shards.formerHomesOf(id))
                .namesakeShards(namesakes.get(id));
        }
        final byte[] text = (0 == next(ids) ? shards.map().text() : "").getBytes(StandardCharsets.UTF_8);
        send(asker, reply.putText(text, 0, text.length));
    }

    void totals(final Asker asker, final int afterAssetId)
    {
        final Ledger ledger = venue.accounts().balances();
        final int[] ids = assetsAfter(afterAssetId, (id) -> ledger.rowCountIn(id) > 0);
        final TotalsReplyEncoder reply = Commands.begin(new TotalsReplyEncoder()).nextAssetId(next(ids));
        final TotalsReplyEncoder.AssetsEncoder rows = reply.assetsCount(ids.length);
        for (final int id : ids)
        {
            rows.next().assetId(id).balanceMinor(ledger.total(id)).netSentMinor(funds.netSentMinorIn(id))
                .debtMinor(funds.debtMinorIn(id));
        }
        send(asker, reply);
    }

    private int[] assetsAfter(final int afterAssetId, final IntPredicate isWanted)
    {
        return venue.assets().ids().after(afterAssetId, ROWS_MAX, isWanted);
    }

    private static int next(final int[] ids)
    {
        return ROWS_MAX == ids.length ? ids[ROWS_MAX - 1] : 0;
    }

    void status(final Asker asker, final FundsMoves moves, final SharedDebts debts)
    {
        final TradedVolumes volumes = venue.fees().tiers().volumes();
        final ShardStatusReplyEncoder reply = Commands.begin(new ShardStatusReplyEncoder())
            .volumeRollNs(volumes.own.rollNs)
            .venueId(venue.lineage().venueId()).eventSeq(venue.eventSeq()).epoch(venue.lineage().epoch())
            .shardId(shards.ownId).copyCursor(shards.copies.cursor()).restored((short)(shards.isRestored() ? 1 : 0))
            .moveId(shards.moveId).termsCursor(shards.termsCursor).movingAssetId(shards.movingAssetId)
            .moveSourceId(shards.moveSourceId).moveTargetId(shards.homeOf(shards.movingAssetId))
            .strayAssets(venue.assets().ids().all(moves::isStray).length);
        final ShardStatusReplyEncoder.ShardsEncoder rows = reply.shardsCount(shards.count());
        for (int id = 0; id < shards.count(); id++)
        {
            rows.next().sentSeq(shards.get(id).sentSeq).receivedSeq(shards.get(id).receivedSeq)
                .volumeRollNs(volumes.others[id].wholeRollNs)
                .debtsVersion(venue.behaviour().has(Feature.SHARED_DEBTS) ? debts.version(id) : -1);
        }
        send(asker, reply);
    }

    void volumes(final Asker asker, final int fromParticipantId)
    {
        final FeeTiers tiers = venue.fees().tiers();
        final TradedVolumes.Source own = tiers.volumes().own;
        final int count = venue.participants().count();
        final int from = Math.max(0, Math.min(fromParticipantId, count));
        final int end = Math.min(count, from + VOLUMES_MAX);
        final VolumeReplyEncoder reply = Commands.begin(new VolumeReplyEncoder()).rollNs(own.rollNs)
            .assetId(tiers.assetId()).nextParticipantId(end == count ? TradedVolumes.NO_MORE : end);
        final VolumeReplyEncoder.VolumesEncoder rows = reply.volumesCount(end - from);
        for (int id = from; id < end; id++)
        {
            rows.next().volumeMinor(own.sums.get(id));
        }
        send(asker, reply);
    }

    void copies(final Asker asker, final long afterCursor, final byte[] page)
    {
        send(asker, Commands.begin(new CopyReplyEncoder()).venueId(venue.lineage().venueId())
            .epoch(venue.lineage().epoch()).digest(shards.copies.digest(afterCursor))
            .putCommands(page, 0, page.length));
    }

    /** The totals of one balance with each other shard. */
    void totalsOf(final Asker asker, final int accountId, final int assetId, final long sentMinor, final long cursor)
    {
        final int[] rows = Ints.all(0, shards.count(), (id) -> Funds.NIL != funds.find(accountId, assetId, id));
        Arrays.setAll(rows, (i) -> funds.find(accountId, assetId, rows[i]));
        funds(asker, beginFunds(cursor, false).amountMinor(sentMinor), rows);
    }

    void sendings(final Asker asker, final Peer target, final long afterSeq)
    {
        final int[] rows = funds.sentAfter(target.shardId, afterSeq, ROWS_MAX + 1);
        final int count =
            0 != ofClosed(rows).length ? ROWS_MAX / 3 : 0 != withPositions(rows).length ? ROWS_MAX / 2 : ROWS_MAX;
        final boolean hasMore = rows.length > count;
        final int[] page = hasMore ? Arrays.copyOf(rows, count) : rows;
        funds(asker, beginFunds(hasMore ? funds.sendSeq(rows[count - 1]) : target.sentSeq, hasMore), page,
            withPositions(page), ofClosed(page));
    }

    private int[] ofClosed(final int[] rows)
    {
        return Ints.all(0, rows.length,
            (i) -> 0 == funds.shardId(rows[i]) && new ClosedAccounts(venue).hasMoney(funds.owner(rows[i])));
    }

    // The indexes of the rows whose asset trades on the other shard, but for a share that moves there as a whole.
    private int[] withPositions(final int[] rows)
    {
        return Ints.all(0, rows.length, (i) -> venue.behaviour().has(Feature.NEEDED_FUNDS) && tellsPosition(rows[i]));
    }

    // Whether a row of funds goes to the home of a traded asset, which needs each account's position for its limits.
    private boolean tellsPosition(final int row)
    {
        final int assetId = funds.assetId(row);
        final boolean movesWhole = shards.isMoving(assetId) && shards.staysAtHome(assetId, venue.instruments());
        return shards.homeOf(assetId) == funds.shardId(row) && !movesWhole &&
            null != venue.instruments().firstOfBase(assetId);
    }

    /** A page of all rows with a shard, which may be empty although more follow. */
    void rows(final Asker asker, final int shardId, final long fromRow)
    {
        final int from = (int)Math.max(0, Math.min(fromRow, funds.rowCount()));
        final int end = Math.min(funds.rowCount(), from + ROWS_MAX * ROWS_MAX);
        final int[] page = Ints.first(ROWS_MAX, from, end, (row) -> funds.shardId(row) == shardId);
        final int next = ROWS_MAX == page.length ? page[ROWS_MAX - 1] + 1 : end;
        funds(asker, beginFunds(next, next < funds.rowCount()), page);
    }

    /** The same, of the rows that have a debt. */
    void debtRows(final Asker asker, final int shardId, final long fromRow)
    {
        final IntArrayList page = new IntArrayList();
        int row = funds.nextDebt((int)Math.max(0, Math.min(fromRow, funds.rowCount())));
        for (int seen = 0; page.size() < ROWS_MAX && row < funds.rowCount() && seen < SCANNED_MAX; seen++)
        {
            if (funds.shardId(row) == shardId)
            {
                page.addInt(row);
            }
            row = funds.nextDebt(row + 1);
        }
        funds(asker, beginFunds(row, row < funds.rowCount()), page.toIntArray());
    }

    /** Of some balances with stops, those that lack cash for them. The cursor is 0 again behind the last. */
    void shortStops(final Asker asker, final int fromBalance)
    {
        final Ledger ledger = venue.accounts().balances();
        final FundsReplyEncoder reply = beginFunds(0, false);
        final FundsReplyEncoder.RowsEncoder rows = reply.rowsCount(ROWS_MAX);
        int row = nextForStops(fromBalance);
        for (int found = 0, seen = 0; found < ROWS_MAX && row < ledger.rowCount() && seen < SCANNED_MAX; seen++)
        {
            final long neededMinor = shards.stopFunds.neededMinor(venue, row, Orders.NIL);
            final long lackMinor = neededMinor - ledger.available(row);
            found += neededMinor > 0 ? 1 : 0;
            if (lackMinor > 0)
            {
                rows.next().accountId(ledger.accountId(row)).assetId(ledger.asset(row)).debtMinor(lackMinor);
            }
            row = nextForStops(row + 1);
        }
        rows.resetCountToIndex();
        send(asker, reply.nextCursor(row < ledger.rowCount() ? row : 0));
    }

    private int nextForStops(final int from)
    {
        return venue.behaviour().has(Feature.MANY_CUSTOMERS) ? shards.stopFunds.nextBalance(venue, from) : from;
    }

    private FundsReplyEncoder beginFunds(final long nextCursor, final boolean hasMore)
    {
        return Commands.begin(new FundsReplyEncoder()).nextCursor(nextCursor).more((short)(hasMore ? 1 : 0))
            .epoch(venue.lineage().epoch());
    }

    private void funds(final Asker asker, final FundsReplyEncoder reply, final int[] page)
    {
        funds(asker, reply, page, new int[0], new int[0]);
    }

    private void funds(
        final Asker asker, final FundsReplyEncoder reply, final int[] page, final int[] positions, final int[] closed)
    {
        final FundsReplyEncoder.RowsEncoder rows = reply.rowsCount(page.length + positions.length + closed.length);
        for (final int row : page)
        {
            rows.next().accountId(funds.owner(row)).assetId(funds.assetId(row)).shardId(funds.shardId(row))
                .sentHigh(funds.sent(row).high()).sentLow(funds.sent(row).low())
                .receivedHigh(funds.received(row).high()).receivedLow(funds.received(row).low())
                .sendSeq(funds.sendSeq(row)).debtMinor(funds.debtMinor(row));
        }
        for (final int i : closed)
        {
            rows.next().accountId(funds.owner(page[i])).assetId(funds.assetId(page[i])).sendSeq(funds.sendSeq(page[i]))
                .sentHigh(FundsCodes.LEFT_IN_CLOSED);
        }
        for (final int i : positions)
        {
            final int accountId = funds.owner(page[i]);
            final int assetId = funds.assetId(page[i]);
            final long own = venue.accounts().balances().balance(venue.accounts().balances().find(accountId, assetId));
            rows.next().accountId(accountId).assetId(assetId).sendSeq(funds.sendSeq(page[i]))
                .sentHigh(FundsCodes.POSITION).sentLow(own + funds.netSentMinor(accountId, assetId, shards.count()));
        }
        send(asker, reply);
    }

    /** The runs from that of an event on, or from the oldest that is known exactly. */
    void runs(final Asker asker, final Peer peer, final long fromSeq, final long mergedSeq)
    {
        final Runs runs = peer.runs;
        final int first = Math.max(runs.countUpTo(runs.exactFromSeq - 1), runs.countUpTo(fromSeq) - 1);
        final int end = Math.min(runs.count(), first + RUNS_MAX);
        final long coveredSeq = 0 == peer.shardId ? venue.eventSeq() : peer.mergedSeq;
        final MergeReplyEncoder reply =
            Commands.begin(new MergeReplyEncoder()).mergedSeq(mergedSeq).coveredSeq(coveredSeq)
            .upToSeq(end < runs.count() ? runs.firstSeq(end) - 1 : coveredSeq).mergedEpoch(shards.merged.current())
            .epoch(peer.mergedEpoch);
        final MergeReplyEncoder.RunsEncoder rows = reply.runsCount(end - first);
        for (int run = first; run < end; run++)
        {
            rows.next().firstSeq(runs.firstSeq(run)).shift(runs.offset(run));
        }
        send(asker, reply);
    }
}
