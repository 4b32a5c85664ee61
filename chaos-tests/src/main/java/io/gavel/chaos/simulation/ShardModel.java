package io.gavel.chaos.simulation;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.BalanceAdjustedDecoder;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.FundsSentDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MoveAssetDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.Side;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TransferredDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** The naive model: what each account owns, by the events that have survived, as if there were no shards. */
final class ShardModel
{
    private record Holding(long accountId, int assetId)
    {
    }

    private record Move(Holding holding, long deltaMinor)
    {
    }

    private final List<SimulatedShard> shards;
    private final Map<Holding, Long> owned = new HashMap<>();
    // Deposits less withdrawals, and what splits have changed.
    private final Map<Integer, Long> deposited = new TreeMap<>();
    // Of the trades in USD that stand, by participant.
    private final Map<Integer, Long> volumes = new HashMap<>();
    private final Set<String> creditedDeposits = new HashSet<>();
    private final Set<Long> orderIds = new HashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Coverage coverage = new Coverage();
    // Of the shard that is being read.
    private final Map<Long, List<Move>> trades = new HashMap<>();
    private final Map<Long, List<Integer>> traders = new HashMap<>();
    private final Map<Long, Long> usdNotionals = new HashMap<>();
    // What a payment has announced, and BalanceAdjusted has yet to move; null for nothing.
    private Move announced;
    private Venue venue;
    private UnsafeBuffer event;

    /** Reads all events. */
    ShardModel(final List<SimulatedShard> shards)
    {
        this.shards = shards;
        for (final SimulatedShard shard : shards)
        {
            venue = shard.venue();
            trades.clear();
            traders.clear();
            usdNotionals.clear();
            shard.events.forEach(this::onEvent);
            usdNotionals.forEach((matchId, minor) -> count(traders.get(matchId), minor));
        }
    }

    private void count(final List<Integer> sides, final long notionalMinor)
    {
        if (!sides.get(0).equals(sides.get(1)))
        {
            sides.forEach((participantId) -> volumes.merge(participantId, notionalMinor, Long::sum));
        }
    }

    /** What a participant has traded in USD with others, on all shards. */
    long volumeMinor(final int participantId)
    {
        return volumes.getOrDefault(participantId, 0L);
    }

    Coverage coverage()
    {
        return coverage;
    }

    private <D extends MessageDecoderFlyweight> D read(final D decoder)
    {
        decoder.wrap(event, header.encodedLength(), header.blockLength(), header.version());

        return decoder;
    }

    private int wrap(final byte[] bytes)
    {
        event = new UnsafeBuffer(bytes);

        return header.wrap(event, 0).templateId();
    }

    private void onEvent(final byte[] bytes)
    {
        switch (wrap(bytes))
        {
            case BalanceAdjustedDecoder.TEMPLATE_ID ->
            {
                final BalanceAdjustedDecoder adjusted = read(new BalanceAdjustedDecoder());
                deposit(adjusted.accountId(), adjusted.assetId(), adjusted.deltaMinor());
                final Move move =
                    new Move(new Holding(adjusted.accountId(), adjusted.assetId()), adjusted.deltaMinor());
                require(null == announced || announced.equals(move), () -> "a payment made " + move);
                announced = null;
            }
            case TransferredDecoder.TEMPLATE_ID ->
            {
                final TransferredDecoder transfer = read(new TransferredDecoder());
                add(transfer.fromAccountId(), transfer.assetId(), -transfer.amountMinor());
                add(transfer.toAccountId(), transfer.assetId(), transfer.amountMinor());
            }
            case EntitlementDecoder.TEMPLATE_ID ->
            {
                final EntitlementDecoder entitled = read(new EntitlementDecoder());
                deposit(entitled.accountId(), entitled.assetId(), entitled.deltaMinor());
                add(entitled.accountId(), entitled.cashAssetId(), entitled.cashMinor());
                add(entitled.payerAccountId(), entitled.cashAssetId(), -entitled.cashMinor());
                coverage.count(CoverageEvent.SHARD_ENTITLEMENT);
            }
            case TradeBustedDecoder.TEMPLATE_ID ->
            {
                trades.remove(read(new TradeBustedDecoder()).matchId())
                    .forEach((move) -> owned.merge(move.holding, -move.deltaMinor, Long::sum));
                usdNotionals.remove(read(new TradeBustedDecoder()).matchId());
                coverage.count(CoverageEvent.SHARD_BUST);
            }
            case ExecutionReportDecoder.TEMPLATE_ID -> onReport(read(new ExecutionReportDecoder()));
            case AdminReportDecoder.TEMPLATE_ID ->
            {
                final AdminReportDecoder report = read(new AdminReportDecoder());
                final boolean isMove = MoveAssetDecoder.TEMPLATE_ID == report.commandTemplateId();
                require(null == announced, () -> "a payment has not made " + announced);
                coverage.count(CoverageEvent.PAYMENT_FUNDS_NEEDED, RejectReason.NEEDS_FUNDS == report.rejectReason() &&
                    report.commandTemplateId() >= RequestWithdrawalDecoder.TEMPLATE_ID ? 1 : 0);
                coverage.count(CoverageEvent.ASSET_MOVED, isMove && report.resultId() > 0 ? 1 : 0);
            }
            case PaymentChangedDecoder.TEMPLATE_ID -> onPayment(read(new PaymentChangedDecoder()));
            case FundsSentDecoder.TEMPLATE_ID -> coverage.count(CoverageEvent.FUNDS_SENT);
            case DebtChangedDecoder.TEMPLATE_ID -> coverage.count(
                read(new DebtChangedDecoder()).deltaMinor() > 0 ? CoverageEvent.DEBT_MADE : CoverageEvent.DEBT_PAID);
            default ->
            {
                // No other event changes what an account owns.
            }
        }
    }

    private void onPayment(final PaymentChangedDecoder payment)
    {
        final boolean isCredit = PaymentStatus.CREDITED == payment.status();
        final boolean isReversal = PaymentStatus.CREDITED == payment.previousStatus();
        final boolean isCompletion = PaymentStatus.COMPLETED == payment.status();
        require(0 == venue.shards().ownId, "only shard 0 has payments");
        require(!isCredit || creditedDeposits.add(payment.assetId() + " " + payment.reference()),
            () -> "credited twice: " + payment);
        require(PaymentStatus.COMPLETED != payment.previousStatus(), () -> "changed once it was paid: " + payment);
        if (isCredit || isReversal || isCompletion)
        {
            announced = new Move(new Holding(payment.accountId(), payment.assetId()),
                isCredit ? payment.amountMinor() : -payment.amountMinor());
        }
        coverage.count(CoverageEvent.DEPOSIT_REVERSED, isReversal ? 1 : 0);
        coverage.count(CoverageEvent.WITHDRAWAL_COMPLETED, isCompletion ? 1 : 0);
        coverage.count(CoverageEvent.WITHDRAWAL_MADE_AGAIN,
            isCompletion && PaymentStatus.NULL_VAL == payment.previousStatus() ? 1 : 0);
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        coverage.count(CoverageEvent.FUNDS_NEEDED, RejectReason.NEEDS_FUNDS == report.rejectReason() ? 1 : 0);
        if (ExecType.NEW == report.execType())
        {
            require(orderIds.add(report.orderId()), () -> "two orders have the id " + report.orderId());
            require(venue.shards().map().shardOfOrder(report.orderId()) == venue.shards().ownId,
                () -> "the id of order " + report.orderId() + " names another shard");
        }
        else if (ExecType.TRADE == report.execType())
        {
            final Instrument instrument = venue.instruments().get(report.instrumentId());
            final long lots = Side.BUY == report.side() ? report.lastQtyLots() : -report.lastQtyLots();
            final long costMinor =
                Long.signum(lots) * instrument.notionalMinor(report.lastPxTicks(), report.lastQtyLots());
            trades.computeIfAbsent(report.matchId(), (id) -> new ArrayList<>()).addAll(List.of(
                add(report.accountId(), instrument.baseAssetId(), lots * instrument.lotSize()),
                add(report.accountId(), instrument.quoteAssetId(), -costMinor - report.feeMinor()),
                add(ShardLoad.ACCOUNTS, instrument.quoteAssetId(), report.feeMinor())));
            traders.computeIfAbsent(report.matchId(), (id) -> new ArrayList<>()).add(report.participantId());
            usdNotionals.put(report.matchId(), ShardLoad.USD == instrument.quoteAssetId() ? Math.abs(costMinor) : 0);
            coverage.count(CoverageEvent.SHARD_TRADE);
            coverage.count(CoverageEvent.REBATE_PAID, report.feeMinor() < 0 ? 1 : 0);
        }
    }

    private void deposit(final long accountId, final int assetId, final long deltaMinor)
    {
        deposited.merge(assetId, deltaMinor, Long::sum);
        add(accountId, assetId, deltaMinor);
    }

    private Move add(final long accountId, final int assetId, final long deltaMinor)
    {
        final Move move = new Move(new Holding(accountId, assetId), deltaMinor);
        owned.merge(move.holding, deltaMinor, Long::sum);

        return move;
    }

    private static Map<Holding, Long> withoutZeros(final Map<Holding, Long> amounts)
    {
        amounts.values().removeIf((amount) -> 0 == amount);

        return amounts;
    }

    /** At any time: balances plus funds in transit, less debts, are deposits less withdrawals. */
    void checkTotals()
    {
        deposited.forEach((assetId, sum) ->
        {
            final long there = shards.stream().map((each) -> each.venue().accounts()).mapToLong((accounts) ->
                accounts.balances().total(assetId) + accounts.funds().netSentMinorIn(assetId) -
                accounts.funds().debtMinorIn(assetId)).sum();
            require(there == sum, () -> "the shards have " + there + " of asset " + assetId + ", expected " + sum);
        });
    }

    /** At rest: all that was sent is received, and each account's balances less its debts are what it owns. */
    void checkAccounts()
    {
        final Map<Holding, Long> there = new HashMap<>();
        for (final SimulatedShard shard : shards)
        {
            final Ledger ledger = shard.venue().accounts().balances();
            final Funds funds = shard.venue().accounts().funds();
            for (int row = 0; row < ledger.rowCount(); row++)
            {
                there.merge(new Holding(ledger.accountId(row), ledger.asset(row)), ledger.balance(row), Long::sum);
            }
            for (int row = 0; row < funds.rowCount(); row++)
            {
                final Holding holding = new Holding(funds.owner(row), funds.assetId(row));
                final Funds other = shards.get(funds.shardId(row)).venue().accounts().funds();
                final int mirror = other.find(funds.owner(row), funds.assetId(row), shard.venue().shards().ownId);
                there.merge(holding, -funds.debtMinor(row), Long::sum);
                require(funds.sent(row).equals(other.received(mirror)) &&
                    funds.received(row).equals(other.sent(mirror)),
                    "sent is not received between " + shard + " and shard " + funds.shardId(row) + " for " + holding);
            }
        }
        require(withoutZeros(there).equals(withoutZeros(owned)),
            () -> "accounts have " + there + ", expected " + owned);
    }

    /** The one sequence: shard 0's events, and behind each EventsMerged those that it names and no restore has lost. */
    List<byte[]> merged()
    {
        final List<byte[]> sequence = new ArrayList<>();
        final int[] covered = new int[shards.size()];
        for (final byte[] bytes : shards.get(0).events)
        {
            sequence.add(bytes);
            if (EventsMergedDecoder.TEMPLATE_ID == wrap(bytes))
            {
                final EventsMergedDecoder merge = read(new EventsMergedDecoder());
                final SimulatedShard shard = shards.get(merge.shardId());
                final long upToSeq = Math.min(merge.upToSeq(), shard.venue().lineage().events().keptSeq(merge.epoch()));
                while (covered[merge.shardId()] < upToSeq)
                {
                    sequence.add(shard.events.get(covered[merge.shardId()]++));
                }
            }
        }

        return sequence;
    }
}
