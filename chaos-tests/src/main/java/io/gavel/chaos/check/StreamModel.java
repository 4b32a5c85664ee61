package io.gavel.chaos.check;

import io.gavel.schema.*;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.FundsReceivedDecoder;
import io.gavel.schema.FundsSentDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.TransferredDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;

/**
 * The state of a venue as its event stream tells it, checked while it is read: orders, trades, money and shares, books,
 * and which command each event answers. It knows nothing of the engine's code.
 */
final class StreamModel
{
    private final Violations violations = new Violations();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final AdminReportDecoder adminReport = new AdminReportDecoder();
    private final CommandReportDecoder commandReport = new CommandReportDecoder();
    private final InstrumentAddedDecoder instrument = new InstrumentAddedDecoder();
    private final OrderAddedDecoder added = new OrderAddedDecoder();
    private final OrderExecutedDecoder executed = new OrderExecutedDecoder();
    private final AuctionExecutedDecoder auctioned = new AuctionExecutedDecoder();
    private final OrderReducedDecoder reduced = new OrderReducedDecoder();
    private final OrderDeletedDecoder deleted = new OrderDeletedDecoder();
    private final BalanceAdjustedDecoder adjusted = new BalanceAdjustedDecoder();
    private final AssetAddedDecoder asset = new AssetAddedDecoder();
    private final FeeAccountSetDecoder feeAccount = new FeeAccountSetDecoder();
    private final StateHashedDecoder hashed = new StateHashedDecoder();
    private final OrderLives orders = new OrderLives(violations);
    private final TradeSides trades = new TradeSides(violations);
    private final PublicBooks books = new PublicBooks(violations);
    private final LedgerModel ledger = new LedgerModel(books, violations);
    private final AnswerLog answers = new AnswerLog(violations);
    private final Map<RejectReason, Long> rejections = new EnumMap<>(RejectReason.class);
    private final int shardId;
    private final GatewayReports gatewayReports;
    private final List<Consumer<ExecutionReportDecoder>> reportWatchers = new ArrayList<>();
    private long lastStateHash;

    /** Of a venue without shards. */
    StreamModel()
    {
        this(0, new GatewayReports());
    }

    /** Of one shard. All shards have the same gateway. */
    StreamModel(final int shardId, final GatewayReports gatewayReports)
    {
        this.shardId = shardId;
        this.gatewayReports = gatewayReports;
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case ExecutionReportDecoder.TEMPLATE_ID -> onReport(report.wrapAndApplyHeader(buffer, offset, header));
            case OrderAddedDecoder.TEMPLATE_ID -> books.onAdded(added.wrapAndApplyHeader(buffer, offset, header));
            case OrderExecutedDecoder.TEMPLATE_ID ->
            {
                executed.wrapAndApplyHeader(buffer, offset, header);
                trades.onPublished(executed.matchId(), executed.priceTicks(), executed.lastQtyLots());
                books.onLeaves(executed.eventSeq(), executed.orderId(), executed.leavesQtyLots());
            }
            case AuctionExecutedDecoder.TEMPLATE_ID ->
            {
                auctioned.wrapAndApplyHeader(buffer, offset, header);
                trades.onPublished(auctioned.matchId(), auctioned.priceTicks(), auctioned.lastQtyLots());
                books.onLeaves(auctioned.eventSeq(), auctioned.buyOrderId(), auctioned.buyLeavesQtyLots());
                books.onLeaves(auctioned.eventSeq(), auctioned.sellOrderId(), auctioned.sellLeavesQtyLots());
            }
            case OrderReducedDecoder.TEMPLATE_ID ->
            {
                reduced.wrapAndApplyHeader(buffer, offset, header);
                books.onLeaves(reduced.eventSeq(), reduced.orderId(), reduced.leavesQtyLots());
            }
            case OrderDeletedDecoder.TEMPLATE_ID ->
            {
                deleted.wrapAndApplyHeader(buffer, offset, header);
                books.onLeaves(deleted.eventSeq(), deleted.orderId(), 0);
            }
            default -> onPrivateEvent(templateId, buffer, offset);
        }
    }

    private void onPrivateEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case EpochBeganDecoder.TEMPLATE_ID ->
                trades.onEpoch(new EpochBeganDecoder().wrapAndApplyHeader(buffer, offset, header).epoch());
            case ShardsChangedDecoder.TEMPLATE_ID -> trades.maySkip = true;
            case AssetAddedDecoder.TEMPLATE_ID -> books.onAsset(asset.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentAddedDecoder.TEMPLATE_ID ->
                books.onInstrument(instrument.wrapAndApplyHeader(buffer, offset, header));
            case AdminReportDecoder.TEMPLATE_ID ->
            {
                adminReport.wrapAndApplyHeader(buffer, offset, header);
                answers.onSequences(
                    new AnswerLog.Connection(adminReport.senderId(), adminReport.connectionId()),
                    adminReport.eventSeq(), adminReport.clientSeq(), adminReport.reportSeq());
            }
            case CommandReportDecoder.TEMPLATE_ID ->
            {
                commandReport.wrapAndApplyHeader(buffer, offset, header);
                answers.onSequences(
                    new AnswerLog.Connection(commandReport.senderId(), commandReport.connectionId()),
                    commandReport.eventSeq(), commandReport.clientSeq(), commandReport.reportSeq());
            }
            case CommandsThrottledDecoder.TEMPLATE_ID ->
                answers.onThrottled(new CommandsThrottledDecoder().wrapAndApplyHeader(buffer, offset, header));
            case BalanceAdjustedDecoder.TEMPLATE_ID ->
                ledger.onAdjusted(adjusted.wrapAndApplyHeader(buffer, offset, header));
            case EntitlementDecoder.TEMPLATE_ID ->
                ledger.onEntitlement(new EntitlementDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TransferredDecoder.TEMPLATE_ID ->
                ledger.onTransferred(new TransferredDecoder().wrapAndApplyHeader(buffer, offset, header));
            case PaymentChangedDecoder.TEMPLATE_ID ->
                ledger.onPayment(new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FundsSentDecoder.TEMPLATE_ID ->
                ledger.onSent(new FundsSentDecoder().wrapAndApplyHeader(buffer, offset, header));
            case FundsReceivedDecoder.TEMPLATE_ID ->
                ledger.onReceived(new FundsReceivedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DebtChangedDecoder.TEMPLATE_ID ->
                ledger.onDebt(new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case EventsMergedDecoder.TEMPLATE_ID ->
                gatewayReports.onMerged(new EventsMergedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDelistedDecoder.TEMPLATE_ID -> books.onDelisted(
                new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header).instrumentId());
            case FeeAccountSetDecoder.TEMPLATE_ID ->
                ledger.onFeeAccount(feeAccount.wrapAndApplyHeader(buffer, offset, header).accountId());
            case StateHashedDecoder.TEMPLATE_ID ->
                lastStateHash = hashed.wrapAndApplyHeader(buffer, offset, header).stateHash();
            default ->
            {
            }
        }
    }

    void watchReports(final Consumer<ExecutionReportDecoder> watcher)
    {
        reportWatchers.add(watcher);
    }

    private void onReport(final ExecutionReportDecoder event)
    {
        reportWatchers.forEach(watcher -> watcher.accept(event));
        answers.onReport(event);
        orders.onReport(event);
        rejections.merge(event.rejectReason(), 1L, Long::sum);
        if (event.senderId() != event.participantId())
        {
            gatewayReports.onReport(shardId, event);
        }
        if (event.execType() == ExecType.TRADE)
        {
            trades.onExecution(event);
            ledger.onExecution(event);
        }
    }

    /** What can only be told at rest. */
    void conclude()
    {
        trades.conclude();
        ledger.conclude();
        // An order rests in the public book with exactly what its owner was told is open.
        orders.open().forEach((orderId, life) ->
        {
            final PublicBooks.Resting resting = books.orders().get(orderId);
            violations.check(resting != null && resting.leavesLots() == life.leaves &&
                resting.priceTicks() == life.priceTicks && resting.isBuy() == life.isBuy, DIVERGED,
                "order " + orderId + ": its owner was told of " + life.leaves + " open at " + life.priceTicks +
                ", the book has " + resting);
        });
        violations.check(orders.open().size() == books.orders().size(), DIVERGED, "the owners were told of " +
            orders.open().size() + " open orders, the books have " + books.orders().size());
    }

    /** What was found wrong since the last call. */
    Violations takeViolations()
    {
        final Violations taken = new Violations();
        taken.addAll(violations);
        violations.clear();
        return taken;
    }

    /** That the newest StateHashed event tells. */
    long lastStateHash()
    {
        return lastStateHash;
    }

    /** How often an order or a change of one was refused for a reason, since the beginning. */
    long rejections(final RejectReason reason)
    {
        return rejections.getOrDefault(reason, 0L);
    }

    OrderLives orders()
    {
        return orders;
    }

    TradeSides trades()
    {
        return trades;
    }

    LedgerModel ledger()
    {
        return ledger;
    }

    PublicBooks books()
    {
        return books;
    }

    AnswerLog answers()
    {
        return answers;
    }
}
