package io.gavel.chaos.check;

import io.gavel.schema.AssetAddedEncoder;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.FeeAccountSetEncoder;
import io.gavel.schema.FundsReceivedEncoder;
import io.gavel.schema.FundsSentEncoder;
import io.gavel.schema.InstrumentAddedEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.OrderDeletedEncoder;
import io.gavel.schema.OrderExecutedEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes events for a model, with one share of which a tick is worth one cent. */
final class EventScript
{
    static final int INSTRUMENT = 1;
    static final int CURRENCY = 1;
    static final int SHARE = 2;
    static final long FEE_ACCOUNT = 9;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final StreamModel model;
    private long eventSeq;
    private long feeMinor;

    EventScript(final StreamModel model)
    {
        this.model = model;
        asset(CURRENCY, "USD", 2);
        asset(SHARE, "DRILL", 0);
        event(InstrumentAddedEncoder.TEMPLATE_ID, () -> new InstrumentAddedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).tickSize(10_000_000_000L).lotSize(1)
            .instrumentId(INSTRUMENT).baseAssetId(SHARE).quoteAssetId(CURRENCY).symbol("DRILL")
            .elsewhere((short)0).ownShardId((short)0));
        event(FeeAccountSetEncoder.TEMPLATE_ID, () -> new FeeAccountSetEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).accountId(FEE_ACCOUNT));
    }

    private EventScript event(final int templateId, final Runnable encoder)
    {
        eventSeq++;
        encoder.run();
        model.onEvent(templateId, buffer, 0);
        return this;
    }

    private void asset(final int assetId, final String symbol, final int decimals)
    {
        event(AssetAddedEncoder.TEMPLATE_ID, () -> new AssetAddedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(eventSeq).assetId(assetId).decimals((short)decimals).symbol(symbol));
    }

    EventScript deposit(final long accountId, final int assetId, final long deltaMinor, final long balanceMinor)
    {
        return event(BalanceAdjustedEncoder.TEMPLATE_ID, () -> new BalanceAdjustedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).accountId(accountId).deltaMinor(deltaMinor)
            .balanceMinor(balanceMinor).assetId(assetId));
    }

    /** Cash of account 1. */
    EventScript sent(final int toShardId, final long amountMinor, final long balanceMinor)
    {
        return event(FundsSentEncoder.TEMPLATE_ID, () -> new FundsSentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(eventSeq).accountId(1).amountMinor(amountMinor).balanceMinor(balanceMinor).assetId(CURRENCY)
            .shardId(toShardId));
    }

    /** Cash of account 1. */
    EventScript received(final int fromShardId, final long amountMinor, final long balanceMinor)
    {
        return event(FundsReceivedEncoder.TEMPLATE_ID, () -> new FundsReceivedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).accountId(1).amountMinor(amountMinor)
            .balanceMinor(balanceMinor).assetId(CURRENCY).shardId(fromShardId));
    }

    /** Of each execution from here on. */
    EventScript fee(final long newFeeMinor)
    {
        feeMinor = newFeeMinor;
        return this;
    }

    /** The participant of an account has the account's number. */
    EventScript report(
        final ExecType execType, final Side side, final long[] who, final long[] quantities, final long matchId)
    {
        return event(ExecutionReportEncoder.TEMPLATE_ID, () -> new ExecutionReportEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).timeNs(1).reportSeq(who[2]).clientSeq(who[3])
            .participantId((int)who[0]).senderId((int)who[0]).connectionId(0).accountId(who[0]).orderId(who[1])
            .matchId(matchId).priceTicks(100).orderQtyLots(quantities[0])
            .lastPxTicks(execType == ExecType.TRADE ? 100 : 0).lastQtyLots(quantities[1])
            .cumQtyLots(quantities[0] - quantities[2]).leavesQtyLots(quantities[2]).instrumentId(INSTRUMENT)
            .rejectReason(RejectReason.NONE).execType(execType).side(side)
            .feeMinor(execType == ExecType.TRADE ? feeMinor : 0)
            .clOrdId(Long.toString(who[1])).origClOrdId(""));
    }

    EventScript added(final long orderId, final Side side, final long quantityLots)
    {
        return event(OrderAddedEncoder.TEMPLATE_ID, () -> new OrderAddedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).orderId(orderId).priceTicks(100)
            .quantityLots(quantityLots).instrumentId(INSTRUMENT).side(side));
    }

    EventScript executed(final long orderId, final long matchId, final long lots, final long leavesLots)
    {
        return event(OrderExecutedEncoder.TEMPLATE_ID, () -> new OrderExecutedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).orderId(orderId).matchId(matchId)
            .priceTicks(100).lastQtyLots(lots).leavesQtyLots(leavesLots).instrumentId(INSTRUMENT)
            .aggressorSide(Side.BUY));
    }

    EventScript deleted(final long orderId)
    {
        return event(OrderDeletedEncoder.TEMPLATE_ID, () -> new OrderDeletedEncoder()
            .wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq).orderId(orderId).canceledLots(1)
            .instrumentId(INSTRUMENT));
    }
}
