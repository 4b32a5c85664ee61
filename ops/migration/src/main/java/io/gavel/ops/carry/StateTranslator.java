package io.gavel.ops.carry;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.market.Group;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.StateHash;
import io.gavel.schema.*;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.Consumer;

/** Rewrites the old snapshot's records and loads them into an exchange, which checks them as it does any snapshot. */
final class StateTranslator
{
    private static final int SNAPSHOT_VERSION = 1;
    private static final int NOTHING_RESUMED = -1;

    private final Exchange exchange = new Exchange(EngineOutput.NONE, Behaviour.FIRST);
    private final Venue venue = exchange.venue();
    private final Draft out = new Draft(SnapshotHeaderEncoder.SCHEMA_ID);
    private final AssetMap assets;
    private final EventHistory events;
    // By participant: its next so many pages of client order ids are of earlier days.
    private final Int2IntCounterMap earlierPages = new Int2IntCounterMap(0);
    private long earlierClOrdIds;
    private long records;
    private long hash;

    /** The events must have been written. */
    StateTranslator(final AssetMap assets, final EventHistory events)
    {
        this.assets = assets;
        this.events = events;
    }

    Exchange translate(final OldNode old, final Consumer<String> notes)
    {
        old.forEachRecord(record ->
        {
            if (OldIds.CL_ORD_ID_DAYS == record.templateId())
            {
                record.rows().forEach(row -> earlierPages.put(row.getInt(), row.getInt()));
            }
        });
        old.forEachRecord(this::onRecord);
        if (earlierClOrdIds > 0)
        {
            notes.accept("Client order ids of earlier days (" + earlierClOrdIds + ") may be used again, unless " +
                "their order is open.");
        }
        return exchange;
    }

    void onRecord(final OldMessage record)
    {
        final int id = record.templateId();
        final ByteBuffer in = record.body();
        switch (id)
        {
            case SnapshotHeaderEncoder.TEMPLATE_ID ->
                load(out.begin(id).int32(SNAPSHOT_VERSION).int32(Behaviour.FIRST).int32(Behaviour.FIRST));
            case SnapshotVenueEncoder.TEMPLATE_ID -> onVenue(in);
            case OldIds.INSTRUMENT ->
                load(out.begin(SnapshotInstrumentEncoder.TEMPLATE_ID).listing(assets.listing(in)));
            case SnapshotClOrdIdsEncoder.TEMPLATE_ID -> onClOrdIds(record);
            case SnapshotOutcomesEncoder.TEMPLATE_ID -> record.rows().forEach(row -> load(sameBlock(record).row()
                .int64(row.getLong()).int64(events.renumber(row.getLong()))
                .uint16(OldIds.rejectReason(row.getChar()))));
            case SnapshotReportsEncoder.TEMPLATE_ID -> OldMessage.events(record.data(), 0, record.data().capacity())
                .forEach(report -> load(sameBlock(record).data(events.report(report))));
            case OldIds.CASH, OldIds.HOLDINGS -> assets.balances(record).forEach(this::onBalance);
            case SnapshotOrdersEncoder.TEMPLATE_ID -> OldOrder.of(record).forEach(order -> onOrder(record, order));
            case SnapshotMarketEncoder.TEMPLATE_ID ->
                load(sameBlock(record).int64(0).int32(NOTHING_RESUMED).copyTail(record));
            case SnapshotGroupEncoder.TEMPLATE_ID -> onGroup(record);
            case SnapshotTradingEncoder.TEMPLATE_ID -> record.rows().forEach(this::onTrading);
            case SnapshotKilledEncoder.TEMPLATE_ID -> record.rows().forEach(row ->
                load(sameBlock(record).row().copyRest(row).uint8(KillSwitches.BY_VENUE)));
            case SnapshotRequestKeysEncoder.TEMPLATE_ID -> record.rows().forEach(this::onRequestKey);
            case SnapshotTradesEncoder.TEMPLATE_ID -> record.rows().forEach(this::onTrade);
            case SnapshotStepsEncoder.TEMPLATE_ID -> throw takenDuring("a change of phase");
            case SnapshotMassCancelsEncoder.TEMPLATE_ID -> throw takenDuring("a mass cancel");
            case OldIds.MARKET_RESUME -> throw takenDuring("a resume of the market");
            case OldIds.BEHAVIOUR, OldIds.CL_ORD_ID_DAYS ->
            {
                // The old rules are part of today's first, and the days were read ahead.
            }
            case SnapshotEndEncoder.TEMPLATE_ID -> load(out.begin(id).int64(records).int64(hash));
            default -> load(sameBlock(record).copyTail(record));
        }
    }

    private static NoFinalSnapshot takenDuring(final String work)
    {
        return new NoFinalSnapshot("the newest snapshot was taken during " + work);
    }

    private Draft sameBlock(final OldMessage record)
    {
        return out.begin(record.templateId()).copyUpTo(record.blockLength(), record.body().rewind());
    }

    private void load(final Draft record)
    {
        exchange.onSnapshotRecord(record.buffer(), 0, record.length());
        hash = StateHash.hash(record.buffer(), 0, record.length(), hash);
        records++;
    }

    private void onVenue(final ByteBuffer in)
    {
        out.begin(SnapshotVenueEncoder.TEMPLATE_ID).int64(in.getLong()).int64(events.renumber(in.getLong()))
            .copyUpTo(SnapshotVenueEncoder.slotCountEncodingOffset(), in);
        final long dayEndUntilSeq = in.getLong();
        final int dayEndCursor = in.getInt();
        if (0 != dayEndUntilSeq || 0 != dayEndCursor)
        {
            throw takenDuring("the end of a day");
        }
        load(out.copyRest(in));
        assets.assets().forEach(asset -> load(out.begin(SnapshotAssetEncoder.TEMPLATE_ID).asset(asset)));
    }

    // A page has a bit for each of 64 neighbouring ids.
    private void onClOrdIds(final OldMessage record)
    {
        final Participant participant = venue.participants().get(record.body().getInt());
        for (final ByteBuffer page : record.rows())
        {
            final long firstId = page.getLong() * Long.SIZE;
            final BitSet used = BitSet.valueOf(page);
            if (earlierPages.getAndDecrement(participant.participantId()) > 0)
            {
                earlierClOrdIds += used.cardinality();
            }
            else
            {
                used.stream().forEach(bit -> onClOrdId(record, participant, firstId + bit));
            }
        }
    }

    private void onClOrdId(final OldMessage record, final Participant participant, final long clOrdId)
    {
        if (participant.clOrdIds().isFull())
        {
            throw new NoFinalSnapshot(participant.credential().name() + " has used more than " +
                Limits.CL_ORD_IDS_PER_DAY_MAX + " client order ids today, so the next trading day has to begin first");
        }
        final int textAt = sameBlock(record).length();
        final long idHash = new ClOrdId().read(out.clOrdId(clOrdId).buffer(), textAt, participant.hashSalt()).hash();
        load(sameBlock(record).row().int64(idHash));
    }

    private void onBalance(final AssetMap.Balance balance)
    {
        load(out.begin(SnapshotBalancesEncoder.TEMPLATE_ID).row().int64(balance.minor()).int64(balance.heldMinor())
            .int32(balance.accountId()).int32(balance.asset().assetId()));
    }

    private void onOrder(final OldMessage record, final OldOrder order)
    {
        final int connection =
            Connection.handle(venue.accounts().participantId(order.accountId()), order.connectionId());
        final long noTrail = 0;
        final long noStopLimit = 0;
        load(sameBlock(record).row().int64(order.orderId()).int64(order.priceTicks()).int64(order.entryTimeNs())
            .int64(events.renumber(order.entrySeq())).int32(order.orderLots()).int32(order.filledLots())
            .int32(order.accountId()).int32(connection).int64(order.stopTicks()).int64(order.expireTimeNs())
            .int32(order.displayLots()).int32(order.hiddenLots()).int32(order.minLots()).int32(order.feeRate())
            .int32(order.flags()).int64(noTrail).int64(noStopLimit).clOrdId(order.clOrdId()));
    }

    private void onGroup(final OldMessage record)
    {
        final UnsafeBuffer setCalendar = record.data();
        if (setCalendar.capacity() > 0)
        {
            new MessageHeaderEncoder().wrap(setCalendar, 0).version(Draft.VERSION);
        }
        load(sameBlock(record).copyTail(record));
    }

    private void onTrading(final ByteBuffer row)
    {
        final long noDayEndUnderWay = 0;
        out.begin(SnapshotTradingEncoder.TEMPLATE_ID).row()
            .copyUpTo(SnapshotTradingEncoder.InstrumentsEncoder.dayEndSeqEncodingOffset(), row).int64(noDayEndUnderWay);
        final int instrumentId = row.getInt();
        final Group group = venue.markets().group(row.getInt());
        final int feeClass = row.getInt();
        final int date = row.getInt();
        out.int32(instrumentId).int32(group.groupId()).int32(feeClass).int32(date)
            .copyUpTo(SnapshotTradingEncoder.InstrumentsEncoder.phaseEncodingOffset(), row);
        final TradingPhase phase = TradingPhase.get(row.get());
        // The old release began the next day of a halted instrument when it was resumed.
        final boolean isHaltedSinceEarlierDay =
            TradingPhase.HALTED == phase && 0 != date && date < group.tradingDate();
        final boolean isDayOver = Group.isClosed(group.phase()) || isHaltedSinceEarlierDay;
        load(out.uint8(phase.value()).uint8(row.get()).uint8(isDayOver ? 1 : 0).copyRest(row));
    }

    private void onRequestKey(final ByteBuffer row)
    {
        final long key = row.getLong();
        final KeyedRequests.Request request = events.requests().find(key, row.getLong());
        load(out.begin(SnapshotRequestKeysEncoder.TEMPLATE_ID).int32(RequestKeys.OF_OPERATORS).row()
            .int64(key).int64(request.digest()).int64(request.unit().minor(row.getLong())));
    }

    private void onTrade(final ByteBuffer row)
    {
        out.begin(SnapshotTradesEncoder.TEMPLATE_ID).row()
            .copyUpTo(SnapshotTradesEncoder.TradesEncoder.buyFeeMinorEncodingOffset(), row);
        final long buyClOrdId = row.getLong();
        final long sellClOrdId = row.getLong();
        load(out.copyRest(row).clOrdId(buyClOrdId).clOrdId(sellClOrdId));
    }
}
