package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Debtors;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.PeerDebts;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.Ints;
import io.gavel.engine.table.SortedKeys;
import io.gavel.schema.DebtReplyEncoder;
import io.gavel.schema.ReceiveDebtsDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import org.agrona.collections.LongArrayList;

/** Tells the other shards of this one's debts, and takes in theirs. Each page sets off the payment of its debts. */
public final class SharedDebts
{
    private static final int ANNOUNCED_MAX = 1_024;
    private static final long RETRY_NS = 5_000_000_000L;
    private static final long ANNOUNCED_NS = 2 * RETRY_NS;

    private final Venue venue;
    private final Shards shards;
    private final Ledger ledger;
    private final Debtors debtors;
    private final Admission admission;

    public SharedDebts(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
        ledger = venue.accounts().balances();
        debtors = venue.accounts().debtors();
        admission = new Admission(venue);
    }

    /** Gives this shard's debts a new version. */
    public static void onChange(final Venue venue)
    {
        final Shards shards = venue.shards();
        if (venue.behaviour().has(Feature.SHARED_DEBTS) && shards.ownId < shards.count())
        {
            shards.get(shards.ownId).debtChanges++;
        }
    }

    /** Of a shard's debts, as far as this one has them. It is 0 for a shard that never had a debt or a restore. */
    long version(final int shardId)
    {
        final Peer peer = shards.get(shardId);
        if (shardId != shards.ownId)
        {
            return peer.debts.wholeVersion;
        }
        // Debts may be older than the count of their changes.
        final boolean hasHadDebts = peer.debtChanges > 0 || debtors.keys().count() > 0;

        return PeerDebts.firstVersionOf(venue.lineage().epoch()) + (hasHadDebts ? 1 + peer.debtChanges : 0);
    }

    /** Lists a debt before shard 0 makes it. Gives NONE once all shards have it, and NEEDS_FUNDS for another try. */
    public RejectReason announce(final int accountId, final int assetId)
    {
        final int traderId = venue.accounts().participantId(accountId);
        if (!shards.isSharded() || !venue.behaviour().has(Feature.ANNOUNCED_DEBTS) ||
            debtors.accountsOf(traderId, assetId).length > 0)
        {
            return RejectReason.NONE;
        }
        final long key = Ledger.key(traderId, assetId);
        if (!announce(key))
        {
            return RejectReason.SHARD_NOT_READY;
        }

        return areConfirmed() ? RejectReason.NONE :
            ageNs(key) < RETRY_NS ? RejectReason.NEEDS_FUNDS : RejectReason.SHARD_NOT_READY;
    }

    // False where there is no room.
    boolean announce(final long key)
    {
        final boolean hasOwnTime = venue.behaviour().has(Feature.HELD_REVERSALS);
        if (ANNOUNCED_MAX == debtors.announced.count())
        {
            return hasOwnTime && debtors.announced.contains(key);
        }
        if (!debtors.announced.contains(key))
        {
            debtors.setAnnounced(key, true);
            if (hasOwnTime)
            {
                debtors.announcedNs.put(key, venue.timeNs());
            }
            else
            {
                shards.get(0).announcedNs = venue.timeNs();
            }
            wakeCouriers();
        }

        return true;
    }

    /** Gives the debts a new version. That of shard 0 is brought to the others at once. */
    public void wakeCouriers()
    {
        onChange(venue);
        for (int id = 1; id < shards.count() && 0 == shards.ownId; id++)
        {
            shards.get(id).dueDebtsVersion = version(0);
        }
    }

    private long ageNs(final long key)
    {
        return venue.timeNs() - debtors.announcedNs.getOrDefault(key, shards.get(0).announcedNs);
    }

    boolean areConfirmed()
    {
        return 0 == debtors.announced.count() ||
            0 == Ints.all(1, shards.count(), (id) -> 0 != shards.get(id).dueDebtsVersion).length;
    }

    /** Frees the traders whose announced debts were not made in time. */
    void expireAnnounced()
    {
        for (int i = debtors.announced.count() - 1; i >= 0; i--)
        {
            if (ageNs(debtors.announced.at(i)) >= ANNOUNCED_NS)
            {
                debtors.setAnnounced(debtors.announced.at(i), false);
                onChange(venue);
            }
        }
    }

    DebtReplyEncoder page(final long afterKey)
    {
        final SortedKeys keys = debtors.keys();
        final int from = keys.countUpTo(afterKey);
        final int end = Math.min(keys.count(), from + ShardReplies.ROWS_MAX);
        final DebtReplyEncoder reply = Commands.begin(new DebtReplyEncoder()).debtsVersion(version(shards.ownId))
            .more((short)(keys.count() == end ? 0 : 1)).restored((short)(shards.isRestored() ? 1 : 0));
        final DebtReplyEncoder.DebtsEncoder rows = reply.debtsCount(end - from);
        for (int i = from; i < end; i++)
        {
            final long key = keys.at(i);
            // Reconciling may have left a trader with a debt in one account, and money in another.
            final long wantedMinor = shards.isRestored() ? 0 : Math.max(0, owedMinor(key) - offerAvailable(key));
            rows.next().debtKey(key).wantedMinor(wantedMinor);
        }

        return reply;
    }

    private long owedMinor(final long key)
    {
        long sum = 0;
        for (final int accountId : debtors.accountsOf(Debtors.traderOf(key), Debtors.assetOf(key)))
        {
            sum += venue.accounts().funds().debtMinor(accountId, Debtors.assetOf(key));
        }

        return sum;
    }

    // Gives what the trader has available here. It pays his debts at the end of this input.
    private long offerAvailable(final long key)
    {
        final Participant trader = venue.participants().get(Debtors.traderOf(key));
        final int assetId = Debtors.assetOf(key);
        // The debt may come before the copy of its trader or its asset.
        if (null == trader || !venue.assets().exists(assetId))
        {
            return 0;
        }
        long sum = 0;
        for (final int accountId : trader.accountIds())
        {
            final int row = ledger.find(accountId, assetId);
            if (ledger.available(row) > 0)
            {
                sum += ledger.available(row);
                debtors.onFreed(row, accountId, assetId);
            }
        }

        return sum;
    }

    /** Takes another shard's page, unless it is late or out of turn. Gives why it is refused; else NONE. */
    RejectReason receive(final ReceiveDebtsDecoder page, final Participant sender)
    {
        final Peer source = shards.get(page.sourceShardId());
        final LongArrayList keys = new LongArrayList();
        final LongArrayList wantedMinor = new LongArrayList();
        long lastKey = page.afterKey();
        for (final ReceiveDebtsDecoder.DebtsDecoder row : page.debts())
        {
            if (row.debtKey() <= lastKey || row.wantedMinor() < 0 || ShardReplies.ROWS_MAX == keys.size())
            {
                return RejectReason.MALFORMED_COMMAND;
            }
            lastKey = row.debtKey();
            keys.addLong(lastKey);
            wantedMinor.addLong(row.wantedMinor());
        }
        // Such a shard may be taken back, and its debts would then stay for good.
        if (source.isJoining && !keys.isEmpty())
        {
            return RejectReason.SHARD_NOT_READY;
        }
        final PeerDebts known = source.debts;
        if (!known.isNext(page.debtsVersion(), page.afterKey()))
        {
            return RejectReason.NONE;
        }
        final int from = known.keys.countUpTo(page.afterKey());
        final int end = 0 == page.more() ? known.keys.count() : known.keys.countUpTo(lastKey);
        if (!hasRoomFor(keys.size() - (end - from), sender))
        {
            known.await(page.debtsVersion());
            return RejectReason.TOO_MANY;
        }
        dropPaid(known, from, end, keys);
        add(known, keys, wantedMinor);
        known.onPage(page.debtsVersion(), 0 == page.more() ? 0 : lastKey);
        if (0 != page.restored())
        {
            known.await(page.debtsVersion() + 1);
        }

        return RejectReason.NONE;
    }

    private boolean hasRoomFor(final long more, final Participant sender)
    {
        return more <= 0 || debtors.count() + more <= Ledger.ROWS_MAX &&
            (admission.hasRoomFor(Table.BALANCES, more * Table.DEBT_BYTES, sender) ||
            new Reserve(venue).coversExit());
    }

    private void dropPaid(final PeerDebts known, final int from, final int end, final LongArrayList owed)
    {
        for (int i = end - 1; i >= from; i--)
        {
            final long key = known.keys.at(i);
            if (!owed.containsLong(key))
            {
                known.wantedMinor.remove(key);
                debtors.addElsewhere(key, known.keys.set(key, false));
            }
        }
    }

    private void add(final PeerDebts known, final LongArrayList keys, final LongArrayList wantedMinor)
    {
        for (int i = 0; i < keys.size(); i++)
        {
            final long key = keys.getLong(i);
            known.wantedMinor.put(key, wantedMinor.getLong(i));
            debtors.addElsewhere(key, known.keys.set(key, true));
            offerAvailable(key);
        }
    }
}
