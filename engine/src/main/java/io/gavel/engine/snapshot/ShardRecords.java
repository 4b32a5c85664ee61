package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Debtors;
import io.gavel.engine.account.Funds;
import io.gavel.engine.shard.state.CopyLog;
import io.gavel.engine.shard.state.KeptItems;
import io.gavel.engine.shard.state.Peer;
import io.gavel.engine.shard.state.PeerDebts;
import io.gavel.engine.shard.state.Runs;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.SortedKeys;
import io.gavel.schema.SnapshotControlDecoder;
import io.gavel.schema.SnapshotControlEncoder;
import io.gavel.schema.SnapshotCopyDecoder;
import io.gavel.schema.SnapshotCopyEncoder;
import io.gavel.schema.SnapshotFillingDecoder;
import io.gavel.schema.SnapshotFillingEncoder;
import io.gavel.schema.SnapshotFundsDecoder;
import io.gavel.schema.SnapshotHoldDecoder;
import io.gavel.schema.SnapshotHomesDecoder;
import io.gavel.schema.SnapshotHomesEncoder;
import io.gavel.schema.SnapshotKeptItemDecoder;
import io.gavel.schema.SnapshotKeptItemEncoder;
import io.gavel.schema.SnapshotPeerDebtsDecoder;
import io.gavel.schema.SnapshotPeerDebtsEncoder;
import io.gavel.schema.SnapshotRunsDecoder;
import io.gavel.schema.SnapshotRunsEncoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.schema.SnapshotShardEncoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.schema.SnapshotShardsEncoder;
import io.gavel.schema.SnapshotTradeEpochsDecoder;
import io.gavel.schema.SnapshotTradeEpochsEncoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.FundsTotal;

import java.util.List;

/** Writes and loads what a shard knows of the others. */
final class ShardRecords
{
    private final Venue venue;
    private final Shards shards;
    private final Debtors debtors;

    ShardRecords(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
        debtors = venue.accounts().debtors();
    }

    void write(final RecordWriter writer)
    {
        for (int i = 0; i < shards.controls.all.count(); i++)
        {
            final long control = shards.controls.all.at(i);
            final byte[] command = shards.controls.change(control);
            writer.send(writer.begin(new SnapshotControlEncoder()).control(control)
                .controlVersion(shards.controls.version(control)).putCommand(command, 0, command.length));
        }
        if (!shards.isSharded())
        {
            return;
        }
        final SnapshotShardsEncoder head =
            writer.begin(new SnapshotShardsEncoder()).copyCursor(shards.copies.firstCursor())
            .copyDigest(shards.copies.digest(shards.copies.firstCursor()))
            .moveId(shards.moveId).termsCursor(shards.termsCursor).shardId(shards.ownId).arrivalDay(shards.arrivalDay)
            .movingAssetId(shards.movingAssetId).moveSourceId(shards.moveSourceId).directHaltKey(shards.directHaltKey)
            .behindSinceNs(shards.behindSinceNs()).opensAtNs(shards.opensAtNs).pulseNs(shards.pulseNs)
            .dayCountedSeq(shards.dayCountedSeq).idReusedNs(shards.idReusedNs)
            .courierNs(shards.cutOff.courierNs).waitedNs(shards.cutOff.waitedNs).healedNs(shards.cutOff.healedNs)
            .greetedNs(shards.greetedNs).leaseNs(shards.lease.durationNs).renewedNs(shards.lease.renewedNs)
            .lifted(RecordWriter.flag(shards.lease.isLifted)).lacksRoom(RecordWriter.flag(shards.lacksRoom))
            .hasPulse((short)(shards.hasPulse ? 1 : 0))
            .restored(RecordWriter.flag(shards.isRestored()));
        final SnapshotShardsEncoder.RestoresEncoder restores = head.restoresCount(shards.merged.restores().size());
        shards.merged.restores().forEach((each) -> restores.next().afterSeq(each.afterSeq()).epoch(each.epoch()));
        writer.send(head);
        for (int id = 0; id < shards.count(); id++)
        {
            write(writer, shards.get(id));
        }
        final List<Epochs.Restore> skips = venue.lineage().skippedTrades();
        writer.writeRows(new SnapshotTradeEpochsEncoder(), SnapshotTradeEpochsEncoder::epochsCount, skips.size(),
            (rows, i) -> rows.next().tradesBefore(skips.get(i).afterSeq()).epoch(skips.get(i).epoch()));
        writer.writeRows(new SnapshotFillingEncoder(), SnapshotFillingEncoder::partsCount, shards.kept.counts.size(),
            (rows, i) -> rows.next().items(shards.kept.counts.getInt(i)));
        final int[] placed = venue.assets().ids().all(shards::isPlaced);
        writer.writeRows(new SnapshotHomesEncoder(), SnapshotHomesEncoder::homesCount, placed.length,
            (rows, i) -> rows.next().assetId(placed[i]).shardId(shards.homeOf(placed[i]))
            .visitsFrom(shards.visitsFrom.get(placed[i]))
            .formerShards(shards.formerHomesOf(placed[i])).netSentAtHome(shards.netSentAtHome.get(placed[i])));
    }

    /** Freezes the changes and items that are kept, and gives what writes them. */
    Runnable copies(final RecordWriter writer)
    {
        final CopyLog copies = shards.isSharded() ? shards.copies.freeze() : new CopyLog();
        final List<KeptItems.Row> kept = shards.kept.freeze();

        return () ->
        {
            kept.forEach((row) -> writer.send(writer.begin(new SnapshotKeptItemEncoder()).itemKey(row.key())
                .putCommand(row.command(), 0, row.command().length)));
            for (long at = copies.firstCursor(); at < copies.cursor(); at++)
            {
                final byte[] command = copies.after(at);
                writer.send(writer.begin(new SnapshotCopyEncoder()).putCommand(command, 0, command.length));
            }
        };
    }

    private void write(final RecordWriter writer, final Peer peer)
    {
        writer.send(writer.begin(new SnapshotShardEncoder()).shardId(peer.shardId).venueId(peer.venueId)
            .members(peer.members).firstSlot(peer.firstSlot).fencedEpoch(peer.fencedEpoch).sentSeq(peer.sentSeq)
            .receivedSeq(peer.receivedSeq).joining(RecordWriter.flag(peer.isJoining)).filledAtCopy(peer.filledAtCopy)
            .confirmedCopies(peer.confirmedCopies).mergedSeq(peer.mergedSeq).mergedEpoch(peer.mergedEpoch)
            .exactFromSeq(peer.runs.exactFromSeq).keptSeq(peer.keptSeq).keptEpoch(peer.keptEpoch)
            .debtChanges(peer.debtChanges).wholeDebtsVersion(peer.debts.wholeVersion)
            .awaitedDebtsVersion(peer.debts.awaitedVersion).firstDebtPageVersion(peer.debts.firstPageVersion)
            .lastDebtPageVersion(peer.debts.lastPageVersion).afterDebtKey(peer.debts.afterKey)
            .dueDebtsVersion(peer.dueDebtsVersion).announcedNs(peer.announcedNs).heardNs(peer.heardNs)
            .takenSeq(peer.takenSeq).tellsExcess((short)(peer.tellsExcess ? 1 : 0)));
        final SortedKeys keys = peer.shardId == shards.ownId ? debtors.announced : peer.debts.keys;
        writer.writeRows(new SnapshotPeerDebtsEncoder(),
            (record, count) -> record.shardId(peer.shardId).debtsCount(count), keys.count(),
            (rows, i) -> rows.next().debtKey(keys.at(i)).wantedMinor(peer.debts.wantedMinor.get(keys.at(i)))
            .announcedNs(debtors.announcedNs.get(keys.at(i))));
        writer.writeRows(new SnapshotRunsEncoder(), (record, count) -> record.shardId(peer.shardId).runsCount(count),
            peer.runs.count(), (rows, i) -> rows.next().firstSeq(peer.runs.firstSeq(i)).shift(peer.runs.offset(i)));
    }

    void load(final SnapshotShardsDecoder from)
    {
        shards.ownId = from.shardId();
        shards.copies.begin(from.copyCursor(), from.copyDigest());
        shards.moveId = from.moveId();
        shards.directHaltKey = Math.max(0, from.directHaltKey());
        shards.termsCursor = from.termsCursor();
        shards.arrivalDay = Math.max(0, from.arrivalDay());
        shards.movingAssetId = from.movingAssetId();
        shards.moveSourceId = from.moveSourceId();
        shards.restored(0 != from.restored());
        shards.behindSince(Math.max(0, from.behindSinceNs()));
        shards.opensAtNs = Math.max(0, from.opensAtNs());
        shards.pulseNs = Math.max(0, from.pulseNs());
        shards.dayCountedSeq = Math.max(0, from.dayCountedSeq());
        shards.idReusedNs = Math.max(0, from.idReusedNs());
        shards.cutOff.courierNs = Math.max(0, from.courierNs());
        shards.cutOff.waitedNs = Math.max(0, from.waitedNs());
        shards.cutOff.healedNs = Math.max(0, from.healedNs());
        shards.greetedNs = Math.max(0, from.greetedNs());
        shards.lease.durationNs = Math.max(0, from.leaseNs());
        shards.lease.renewedNs = Math.max(0, from.renewedNs());
        shards.lease.isLifted = 1 == from.lifted();
        shards.lacksRoom = 1 == from.lacksRoom();
        shards.hasPulse = 1 == from.hasPulse();
        shards.merged = new Epochs(0 == shards.ownId ? venue.lineage().venueId() : 0, List.of());
        from.restores().forEach((row) -> shards.merged = shards.merged.then(row.epoch(), row.afterSeq()));
    }

    void load(final SnapshotShardDecoder from)
    {
        final Peer peer = shards.add(from.venueId(), from.members(), from.firstSlot());
        peer.fencedEpoch = from.fencedEpoch();
        peer.sentSeq = from.sentSeq();
        peer.receivedSeq = from.receivedSeq();
        peer.isJoining = 0 != from.joining();
        peer.filledAtCopy = from.filledAtCopy();
        peer.confirmedCopies = from.confirmedCopies();
        peer.mergedSeq = from.mergedSeq();
        peer.mergedEpoch = from.mergedEpoch();
        peer.keptSeq = from.keptSeq();
        peer.keptEpoch = from.keptEpoch();
        peer.runs.exactFromSeq = from.exactFromSeq();
        peer.dueDebtsVersion = Math.max(0, from.dueDebtsVersion());
        peer.announcedNs = Math.max(0, from.announcedNs());
        peer.heardNs = Math.max(0, from.heardNs());
        peer.takenSeq = Math.max(0, from.takenSeq());
        peer.tellsExcess = 1 == from.tellsExcess();
        if (from.actingVersion() >= SnapshotShardDecoder.debtChangesSinceVersion())
        {
            peer.debtChanges = from.debtChanges();
            peer.debts.wholeVersion = from.wholeDebtsVersion();
            peer.debts.awaitedVersion = from.awaitedDebtsVersion();
            peer.debts.firstPageVersion = from.firstDebtPageVersion();
            peer.debts.lastPageVersion = from.lastDebtPageVersion();
            peer.debts.afterKey = from.afterDebtKey();
        }
    }

    void load(final SnapshotPeerDebtsDecoder from)
    {
        if (from.shardId() == shards.ownId)
        {
            for (final SnapshotPeerDebtsDecoder.DebtsDecoder row : from.debts())
            {
                debtors.setAnnounced(row.debtKey(), true);
                if (row.announcedNs() > 0)
                {
                    debtors.announcedNs.put(row.debtKey(), row.announcedNs());
                }
            }
            return;
        }
        final PeerDebts debts = shards.get(from.shardId()).debts;
        for (final SnapshotPeerDebtsDecoder.DebtsDecoder row : from.debts())
        {
            debts.wantedMinor.put(row.debtKey(), row.wantedMinor());
            debtors.addElsewhere(row.debtKey(), debts.keys.set(row.debtKey(), true));
        }
    }

    void load(final SnapshotHoldDecoder from)
    {
        debtors.hold(from.paymentId(), from.balanceKey());
    }

    void load(final SnapshotControlDecoder from)
    {
        final byte[] command = new byte[Math.min(from.commandLength(), from.buffer().capacity())];
        from.getCommand(command, 0, command.length);
        shards.controls.put(from.control(), from.controlVersion(), command);
    }

    void load(final SnapshotRunsDecoder from)
    {
        final Runs runs = shards.get(from.shardId()).runs;
        from.runs().forEach((row) -> runs.add(row.firstSeq(), row.shift()));
    }

    void load(final SnapshotTradeEpochsDecoder from)
    {
        from.epochs().forEach(
            (row) -> venue.lineage().restoreSkippedTrades(shards.get(0).venueId, row.epoch(), row.tradesBefore()));
    }

    void load(final SnapshotHomesDecoder from)
    {
        for (final SnapshotHomesDecoder.HomesDecoder row : from.homes())
        {
            shards.home(row.assetId(), row.shardId(), row.formerShards());
            if (row.visitsFrom() > 0)
            {
                shards.visitsFrom.put(row.assetId(), row.visitsFrom());
            }
            if (Long.MIN_VALUE != row.netSentAtHome() && Long.MAX_VALUE != row.netSentAtHome())
            {
                shards.netSentAtHome.put(row.assetId(), row.netSentAtHome());
            }
        }
    }

    void load(final SnapshotCopyDecoder from)
    {
        final byte[] command = new byte[Math.min(from.commandLength(), from.buffer().capacity())];
        from.getCommand(command, 0, command.length);
        shards.copies.load(command);
    }

    void load(final SnapshotFillingDecoder from)
    {
        from.parts().forEach((row) -> shards.kept.counts.addInt(row.items()));
    }

    void load(final SnapshotKeptItemDecoder from)
    {
        final byte[] command = new byte[Math.min(from.commandLength(), from.buffer().capacity())];
        from.getCommand(command, 0, command.length);
        shards.kept.add(from.itemKey(), command);
    }

    void load(final SnapshotFundsDecoder from)
    {
        final Funds funds = venue.accounts().funds();
        for (final SnapshotFundsDecoder.RowsDecoder each : from.rows())
        {
            final int row = funds.obtain(each.accountId(), each.assetId(), each.shardId());
            funds.sent(row, new FundsTotal(each.sentHigh(), each.sentLow()), each.sendSeq());
            funds.received(row, new FundsTotal(each.receivedHigh(), each.receivedLow()));
            funds.addDebt(row, each.debtMinor());
            funds.partMinor(row, Long.MIN_VALUE == each.partMinor() ? 0 : each.partMinor());
        }
    }
}
