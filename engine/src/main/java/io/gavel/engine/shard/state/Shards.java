package io.gavel.engine.shard.state;

import io.gavel.engine.account.Custody;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.instrument.Instruments;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.StopFunds;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;
import io.gavel.venue.ShardMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;

import java.util.ArrayList;
import java.util.List;

/** The map of shards, and this shard's place in it. */
public final class Shards
{
    private static final int CONTROL_KEYS_MAX = 1_024;
    private static final int MOVED_KEYS_MAX = 1 << 18;
    // A courier brings a page of sendings at least every three seconds.
    private static final long SILENT_AFTER_NS = 5_000_000_000L;
    private static final long BLIND_FOR_NS = 7 * 86_400_000_000_000L;

    public final CopyLog copies = new CopyLog();
    public final StopFunds stopFunds = new StopFunds();
    /** The last ones, oldest first. They also cover the orders that were waiting for funds. */
    public final List<MassCancel> recentMassCancels = new ArrayList<>();
    /** The assets whose homes are to get all positions at the end of this input. */
    public final IntHashSet untoldAssetIds = new IntHashSet();
    /** Of the newest halts and kill switches that this shard has taken from clients, beside their copies. */
    public final RequestKeys controlKeys = new RequestKeys(CONTROL_KEYS_MAX, 0);
    /** The key of the newest such halt of the market, until its copy has come or a client resumes; else 0. */
    public long directHaltKey;
    /** By share that has moved here and was fetched since: what was sent less received while all of it was here. */
    public final Long2LongHashMap netSentAtHome = new Long2LongHashMap(Long.MAX_VALUE);
    /** On shard 0, by asset: the shard that it has left only for a corporate action. */
    public final Int2IntHashMap visitsFrom = new Int2IntHashMap(0);
    public final ControlTable controls = new ControlTable();
    /** The requests that were done on the shards from which assets have moved here. */
    public final RequestKeys movedKeys = new RequestKeys(MOVED_KEYS_MAX, 0);
    public KeptItems kept = new KeptItems();
    public int ownId;
    /** The count of changes with which the move began that is under way; 0 where there is none. */
    public long moveId;
    public int movingAssetId;
    public int moveSourceId;
    /** On the target of the move: how much it has of the terms of the instruments. */
    public long termsCursor;
    /** On the target of a whole move, until it has all terms: the number of the day on which it began. Else 0. */
    public int arrivalDay;
    /** On shard 0: the restores of the one sequence. */
    public Epochs merged = Epochs.NONE;
    /** Counts the questions that only a running courier asks. It is for monitoring, and no part of the state. */
    public long courierCalls;
    /** While it is behind: the log time from which it counts as caught up; 0 until a courier asks. */
    public long opensAtNs;
    /** Whether it had no room for the next copy when that last came. It stays behind meanwhile. */
    public boolean lacksRoom;
    /** When a courier first asked after the last absence. */
    public long greetedNs;
    public CutOff cutOff = new CutOff();
    public Lease lease = new Lease();
    public long pulseNs;
    /** Whether a pulse has ever come. A sandbox, whose clock jumps, gives none. */
    public boolean hasPulse;
    /** When an order last reused the client order id of another. */
    public long idReusedNs;
    /** The newest event when a client last counted the day's orders, in order to close the day. */
    public long dayCountedSeq;

    public Runnable afterCountChange = () -> {};
    public Backlog backlog;

    private final List<Peer> peers = new ArrayList<>();
    // The number of peers, kept here because every order asks for it.
    private int count;
    // By asset: its shard, and above that a bit for each former one.
    private final Int2IntHashMap homes = new Int2IntHashMap(0);
    private final IntHashSet allShardsConnections = new IntHashSet();
    private final OrderPool pool;
    private final KillSwitches killSwitches;
    private final Custody custody;
    private boolean isRestored;
    private long behindSinceNs;

    public Shards(final OrderPool pool, final KillSwitches killSwitches, final Custody custody)
    {
        this.custody = custody;
        this.pool = pool;
        this.killSwitches = killSwitches;
    }

    public boolean isSharded()
    {
        return 0 != count;
    }

    /** 0 where the venue has no shards. */
    public int count()
    {
        return count;
    }

    public Peer get(final int shardId)
    {
        return peers.get(shardId);
    }

    public boolean isOther(final int shardId)
    {
        return shardId >= 0 && shardId < count() && shardId != ownId;
    }

    /** The shard that has a venue id; null for none. */
    public Peer find(final long venueId)
    {
        for (final Peer each : peers)
        {
            if (each.venueId == venueId)
            {
                return each;
            }
        }

        return null;
    }

    public Peer add(final long venueId, final String members, final int firstSlot)
    {
        peers.add(new Peer(count(), venueId, members, firstSlot));
        count = peers.size();
        useSlots();
        afterCountChange.run();

        return get(count() - 1);
    }

    /** Forgets the newest shard, and with the second one that there are shards. */
    public void removeNewest()
    {
        peers.subList(2 == count() ? 0 : count() - 1, count()).clear();
        count = peers.size();
        kept = new KeptItems();
        copies.trim();
        if (!isSharded())
        {
            copies.begin(0, 0);
            merged = Epochs.NONE;
            // The snapshot of a venue without shards has none of these.
            hasPulse = false;
            pulseNs = 0;
            opensAtNs = 0;
            greetedNs = 0;
            cutOff = new CutOff();
            lease = new Lease();
            idReusedNs = 0;
            dayCountedSeq = 0;
        }
        useSlots();
        afterCountChange.run();
    }

    /** New shards take their slots from the top of those of shard 0, which end here. */
    public int slotsEndOfFirst()
    {
        return count() < 2 ? Limits.ORDERS_MAX : get(count() - 1).firstSlot;
    }

    private void useSlots()
    {
        if (0 == ownId)
        {
            pool.useSlots(0, slotsEndOfFirst());
        }
        else if (ownId < count())
        {
            final int end = 1 == ownId ? Limits.ORDERS_MAX : get(ownId - 1).firstSlot;
            pool.useSlots(get(ownId).firstSlot, end - get(ownId).firstSlot);
        }
    }

    /** Whether it takes orders and payments: it is filled, and reconciled after its last restore. */
    public boolean isReady()
    {
        return !isRestored && copies.cursor() >= 0;
    }

    public boolean isRestored()
    {
        return isRestored;
    }

    /** Also to be called when the cursor of the copies has changed its sign. */
    public void restored(final boolean value)
    {
        isRestored = value;
        killSwitches.closeShard(!isReady() || isBehind());
    }

    /** Whether it was away or full, and has yet to get the stops that it has missed. */
    public boolean isBehind()
    {
        return 0 != behindSinceNs;
    }

    /** Whether its lease has run out, or is from before it fell behind. */
    public boolean awaitsLease(final long nowNs)
    {
        return lease.binds() && (nowNs - lease.renewedNs > lease.durationNs || lease.renewedNs < behindSinceNs);
    }

    public long behindSinceNs()
    {
        return behindSinceNs;
    }

    public void behindSince(final long timeNs)
    {
        behindSinceNs = timeNs;
        restored(isRestored);
    }

    /** Nothing trades until a courier has caught the shard up anew. */
    public void fallBehind(final long nowNs)
    {
        behindSince(nowNs);
        opensAtNs = 0;
    }

    /** Whether this is shard 0, and can keep one more change for the others. */
    public boolean mayLogCopy()
    {
        return mayLogCopies(1);
    }

    public boolean mayLogCopies(final int more)
    {
        return 0 == ownId && isReady() && backlog.hasRoomFor(more);
    }

    /** Shard 0 logs the changes of controls as soon as it can. */
    public void confirmControls()
    {
        while (controls.unconfirmed.count() > 0 && isSharded() && mayLogCopy())
        {
            copies.add(controls.confirm(controls.unconfirmed.at(0)));
        }
    }

    public boolean knowsControlKey(final long key)
    {
        return key > 0 && controlKeys.contains(key);
    }

    public void rememberControlKey(final long key)
    {
        if (key > 0 && !controlKeys.contains(key))
        {
            controlKeys.add(key, 0, 0);
        }
    }

    /** The characters of all shards' lists of members. */
    public int membersLength()
    {
        int length = 0;
        for (final Peer each : peers)
        {
            length += each.members.length();
        }

        return length;
    }

    /** Whether another shard may have debts of which this one has not heard, as after its restore. */
    public boolean awaitsDebts()
    {
        for (int id = 0; id < count(); id++)
        {
            if (0 != get(id).debts.awaitedVersion && !get(id).isJoining)
            {
                return true;
            }
        }

        return false;
    }

    /** Whether another shard's positions are too old for a limit to rely on. */
    public boolean isAnySilent(final long nowNs)
    {
        return isAnySilent(nowNs, 0);
    }

    static boolean isSilent(final long heardNs, final long nowNs)
    {
        return 0 != heardNs && nowNs - heardNs > SILENT_AFTER_NS;
    }

    boolean isAnySilent(final long nowNs, final long heardAfterNs)
    {
        boolean isSilent = false;
        for (int id = 0; id < count(); id++)
        {
            isSilent |= id != ownId && get(id).heardNs > heardAfterNs && isSilent(get(id).heardNs, nowNs);
        }

        return isSilent;
    }

    /** From now on positions are told, beginning with all that there are. */
    public void beginPositions(final int[] assetIds, final long nowNs)
    {
        peers.forEach((each) -> each.heardNs = each.isJoining ? 0 : nowNs);
        for (final int assetId : assetIds)
        {
            untoldAssetIds.add(assetId);
        }
    }

    public void askForDebtsAgain()
    {
        peers.forEach((each) -> each.debts.askAgain());
    }

    public boolean isAnyJoining()
    {
        return isSharded() && get(count() - 1).isJoining;
    }

    /** The shard that lists an asset's instruments, and takes its deposits and withdrawals. */
    public int homeOf(final int assetId)
    {
        return homes.get(assetId) % ShardMap.SHARDS_MAX;
    }

    /** Bit n is set where shard n was its home. */
    public int formerHomesOf(final int assetId)
    {
        return homes.get(assetId) / ShardMap.SHARDS_MAX;
    }

    /** Whether it is, or was, at home on another shard than shard 0. */
    public boolean isPlaced(final int assetId)
    {
        return homes.containsKey(assetId);
    }

    public void home(final int assetId, final int shardId, final int formerShards)
    {
        final int home = (formerShards & 0xFFFF) * ShardMap.SHARDS_MAX + shardId;
        netSentAtHome.remove(assetId);
        visitsFrom.remove(assetId);
        if (0 == home)
        {
            homes.remove(assetId);
        }
        else
        {
            homes.put(assetId, home);
        }
    }

    public boolean isHome(final int assetId)
    {
        return homeOf(assetId) == ownId;
    }

    public boolean isMoving(final int assetId)
    {
        return 0 != moveId && assetId == movingAssetId;
    }

    /** Whether an asset moves here, and its instruments still wait for their terms. */
    public boolean isArriving(final int assetId)
    {
        return 0 != arrivalDay && assetId == movingAssetId;
    }

    /** Why this shard can't pay an asset in or out now, or begin a corporate action on it; else NONE. */
    public RejectReason checkHome(final int assetId)
    {
        return !isReady() ? RejectReason.SHARD_NOT_READY :
            isMoving(assetId) ? RejectReason.ACTION_UNDER_WAY :
            isHome(assetId) ? RejectReason.NONE : RejectReason.WRONG_SHARD;
    }

    /** Whether an asset is kept on its home shard alone: nothing is paid in it, and it is traded or was moved. */
    public boolean staysAtHome(final int assetId, final Instruments instruments)
    {
        return !instruments.isQuote(assetId) && !isFundedAway(assetId) &&
            (null != instruments.firstOfBase(assetId) || 0 != formerHomesOf(assetId));
    }

    /** Whether an asset has funding terms and another home than shard 0, which books its payments. It travels then. */
    public boolean isFundedAway(final int assetId)
    {
        return null != custody.asset(assetId) && 0 != homeOf(assetId);
    }

    public void onResume(final Connection connection, final boolean usesAllShards)
    {
        if (usesAllShards)
        {
            allShardsConnections.add(connection.handle());
        }
        else
        {
            allShardsConnections.remove(connection.handle());
        }
    }

    /** Whether the client that resumed it last has asked for all shards. */
    public boolean usesAllShards(final Connection connection)
    {
        return allShardsConnections.contains(connection.handle());
    }

    /** Whether a participant has a client that sees shard 0 alone: one is logged on, or got a report within a week. */
    public boolean hasBlindClient(final Participant participant, final long nowNs)
    {
        for (final Connection connection : participant.connections())
        {
            if (null != connection && !usesAllShards(connection) &&
                (Connection.NO_SESSION != connection.ownerSessionId() ||
                connection.reports().hasOneSince(nowNs - BLIND_FOR_NS)))
            {
                return true;
            }
        }

        return false;
    }

    public static boolean hasReportSince(final Participant participant, final long timeNs)
    {
        boolean hasOne = false;
        for (final Connection connection : participant.connections())
        {
            hasOne |= null != connection && connection.reports().hasOneSince(timeNs);
        }

        return hasOne;
    }

    public ShardMap map()
    {
        final List<ShardMap.Shard> all = new ArrayList<>();
        peers.forEach((each) -> all.add(new ShardMap.Shard(
            each.shardId, each.venueId, each.mergedEpoch, each.members, each.firstSlot, each.isJoining)));

        return new ShardMap(ownId, List.copyOf(all), merged);
    }
}
