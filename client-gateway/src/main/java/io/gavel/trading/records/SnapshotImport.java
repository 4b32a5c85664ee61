package io.gavel.trading.records;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderTermsEncoder;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotAccountsDecoder;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.schema.SnapshotBracketsDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.SnapshotFundsDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.schema.SnapshotMarketDecoder;
import io.gavel.schema.SnapshotOrderPartiesDecoder;
import io.gavel.schema.SnapshotOrdersDecoder;
import io.gavel.schema.SnapshotOrdersDecoder.OrdersDecoder;
import io.gavel.schema.SnapshotVenueDecoder;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Epochs;
import io.gavel.venue.OrderParties;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a venue's snapshot: gives the holdings what they begin with, and makes a first row for each open order. */
final class SnapshotImport
{
    // An order's flags, as the engine writes them into a snapshot.
    private static final int SELL = 1;
    private static final int TIME_IN_FORCE_SHIFT = 1;
    private static final int TYPE_SHIFT = 5;
    private static final int TRIGGERED = 1 << 10;
    private static final int POST_ONLY_SHIFT = 15;
    private static final int IF_TOUCHED = 1 << 22;
    private static final Bracket NO_BRACKET = new Bracket(0, 0, 0, 0);

    private final Holdings holdings;
    private final VenueSnapshot snapshot;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Map<Long, Bracket> brackets = new HashMap<>();
    private final Map<Long, OrderParties> parties = new HashMap<>();
    private final Map<Integer, List<Lot>> lotsByAsset = new HashMap<>();
    private final LongHashSet entrySeqs = new LongHashSet();
    private final List<ExecutionBody> orders = new ArrayList<>();
    private Epochs epochs = Epochs.NONE;
    // The snapshots of several shards follow each other, and so do the numbers that their orders get here.
    private long firstSeq;
    private long endSeq;

    private record Bracket(long parentOrderId, long takeProfitTicks, long stopLossTicks, long stopLossLimitTicks)
    {
    }

    /** How much of an asset is one lot of an instrument that trades it. */
    private record Lot(int instrumentId, long minor)
    {
    }

    SnapshotImport(final VenueSnapshot snapshot, final Holdings holdings)
    {
        this.snapshot = snapshot;
        this.holdings = holdings;
    }

    /** Returns the open orders, oldest first. */
    List<ExecutionBody> read()
    {
        holdings.onGap();
        new TypedEvents()
            .on(new SnapshotEpochDecoder(), restore -> epochs = epochs.then(restore.epoch(), restore.afterSeq()))
            .on(new SnapshotVenueDecoder(), this::onShard)
            .on(new SnapshotMarketDecoder(), market -> holdings.onFeeAccount(market.feeAccountId()))
            .on(new SnapshotAccountsDecoder(), record -> record.accounts()
                .forEach(row -> onAccount(row.accountId(), row.participantId())))
            .on(new SnapshotInstrumentDecoder(), record -> lotsByAsset
                .computeIfAbsent(record.baseAssetId(), id -> new ArrayList<>())
                .add(new Lot(record.instrumentId(), record.lotSize())))
            .on(new SnapshotBracketsDecoder(), record -> record.orders().forEach(this::onBracket))
            .on(new SnapshotOrderPartiesDecoder(), record -> record.orders()
                .forEach(row -> parties.put(row.orderId(), new OrderParties(row.first(), row.second()))))
            .on(new SnapshotOrdersDecoder(), record -> record.orders().forEach(row ->
            {
                entrySeqs.add(firstSeq + row.entrySeq());
                row.skipClOrdId();
            }))
            .onSnapshot(snapshot);

        // These depend on records that come behind them.
        endSeq = 0;
        new TypedEvents()
            .on(new SnapshotBalancesDecoder(), record -> record.rows()
                .forEach(row -> add(row.accountId(), row.assetId(), row.balanceMinor())))
            .on(new SnapshotFundsDecoder(), record -> record.rows()
                .forEach(row -> add(row.accountId(), row.assetId(), row.sentLow() - row.receivedLow())))
            .on(new SnapshotVenueDecoder(), this::onShard)
            .on(new SnapshotOrdersDecoder(), record -> record.orders()
                .forEach(row -> onOrder(record.instrumentId(), row)))
            .onSnapshot(snapshot);
        orders.sort(Comparator.comparingLong(ExecutionBody::firstId));
        return orders;
    }

    private void onBracket(final SnapshotBracketsDecoder.OrdersDecoder row)
    {
        brackets.put(row.orderId(),
            new Bracket(row.parentOrderId(), row.takeProfitTicks(), row.stopLossTicks(), row.stopLossLimitTicks()));
    }

    private void onShard(final SnapshotVenueDecoder shard)
    {
        firstSeq = endSeq;
        endSeq += shard.eventSeq();
    }

    private void onAccount(final long accountId, final int participantId)
    {
        holdings.flushIfFull();
        holdings.onOwner(accountId, participantId, true);
    }

    /** A balance is the sum of its parts on all shards and in transit. */
    private void add(final long accountId, final int assetId, final long minor)
    {
        holdings.flushIfFull();
        final long sumMinor = holdings.add(accountId, assetId, minor);
        for (final Lot lot : lotsByAsset.getOrDefault(assetId, List.of()))
        {
            if (Balances.UNKNOWN != sumMinor && Math.max(sumMinor, sumMinor - minor) >= lot.minor())
            {
                holdings.onHeldAtUnknownPrice(accountId, lot.instrumentId(), Math.max(0, sumMinor) / lot.minor());
            }
        }
    }

    /** The row tells of an acceptance with today's terms, and the order stands as the snapshot has it. */
    private void onOrder(final int instrumentId, final OrdersDecoder row)
    {
        if (!holdings.isFollowed(row.accountId()))
        {
            row.skipClOrdId();
            return;
        }
        final byte[] terms = terms(row);
        // The acceptance comes behind an order's terms. It had none where the next event is another order's.
        final boolean hadTerms = 0 != terms.length && firstSeq + row.entrySeq() < endSeq &&
            !entrySeqs.contains(firstSeq + row.entrySeq() + 1);
        final long eventSeq = firstSeq + row.entrySeq() + (hadTerms ? 1 : 0);

        final ExecutionReportEncoder report = acceptance(instrumentId, eventSeq, row);
        parties.getOrDefault(row.orderId(), OrderParties.NONE)
            .write(buffer, report.offset() + ExecutionReportEncoder.clientCodeEncodingOffset());
        final byte[] accepted = bytes(report);
        report.execType(0 == (row.flags() & TRIGGERED) ? ExecType.NEW : ExecType.TRIGGERED)
            .ordStatus(0 == row.cumQtyLots() ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED)
            .cumQtyLots(row.cumQtyLots()).leavesQtyLots(row.orderQtyLots() - row.cumQtyLots());
        final byte[] standing = bytes(report);

        orders.add(new ExecutionBody(Tables.id(eventSeq), row.entryTimeNs(), 0, 0, Balances.UNKNOWN, Balances.UNKNOWN,
            terms, Arrays.equals(accepted, standing) ? ExecutionBody.EMPTY : standing, accepted, Reversed.NOTHING,
            0 == row.cumQtyLots(), OrderOrigin.UNKNOWN_BYTES));
    }

    /** It has no reportSeq, and so counts as reconstructed. */
    private ExecutionReportEncoder acceptance(final int instrumentId, final long eventSeq, final OrdersDecoder row)
    {
        final int flags = row.flags();
        final OrdType type = OrdType.get((short)(flags >> TYPE_SHIFT & 7));
        final boolean isMarket = OrdType.MARKET == type || OrdType.STOP == type;
        final boolean hasStop = OrdType.MARKET != type && OrdType.LIMIT != type;

        return new ExecutionReportEncoder().wrapAndApplyHeader(blank(), 0, header)
            .eventSeq(eventSeq).epoch(epochs.epochOf(eventSeq)).timeNs(row.entryTimeNs())
            .participantId(holdings.participantId(row.accountId())).accountId(row.accountId())
            .orderId(row.orderId()).instrumentId(instrumentId)
            .execType(ExecType.NEW).ordStatus(OrdStatus.NEW).liquidity(Liquidity.NULL_VAL)
            .side(0 == (flags & SELL) ? Side.BUY : Side.SELL)
            .ordType(0 == (flags & IF_TOUCHED) ? type : isMarket ? OrdType.MARKET_IF_TOUCHED : OrdType.LIMIT_IF_TOUCHED)
            .timeInForce(TimeInForce.get((short)(flags >> TIME_IN_FORCE_SHIFT & 15)))
            .priceTicks(isMarket ? 0 : row.priceTicks()).stopPriceTicks(hasStop ? row.stopPriceTicks() : 0)
            .orderQtyLots(row.orderQtyLots()).leavesQtyLots(row.orderQtyLots())
            .clOrdId(row.clOrdId()).origClOrdId("");
    }

    /** Empty for a plain order. */
    private byte[] terms(final OrdersDecoder row)
    {
        final OrderTermsEncoder terms = new OrderTermsEncoder().wrapAndApplyHeader(blank(), 0, header);
        final byte[] plain = bytes(terms);
        final Bracket bracket = brackets.getOrDefault(row.orderId(), NO_BRACKET);
        terms.parentOrderId(bracket.parentOrderId()).takeProfitTicks(bracket.takeProfitTicks())
            .stopLossTicks(bracket.stopLossTicks()).stopLossLimitTicks(bracket.stopLossLimitTicks())
            .stopLimitTicks(row.stopLimitTicks())
            .trailTicks(Math.max(0, row.trail())).trailBps((int)Math.max(0, -row.trail()))
            .displayQtyLots(row.displayQtyLots()).minQtyLots(row.minQtyLots()).expireTimeNs(row.expireTimeNs())
            .postOnly(PostOnly.get((short)(row.flags() >> POST_ONLY_SHIFT & 3)));
        return Arrays.equals(plain, bytes(terms)) ? ExecutionBody.EMPTY : bytes(terms.orderId(row.orderId()));
    }

    private UnsafeBuffer blank()
    {
        buffer.setMemory(0, buffer.capacity(), (byte)0);
        return buffer;
    }

    private byte[] bytes(final MessageEncoderFlyweight event)
    {
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength());
    }
}
