package io.gavel.client;

import io.gavel.schema.AccountStatus;
import io.gavel.schema.ActivateBehaviourDecoder;
import io.gavel.schema.AddDestinationDecoder;
import io.gavel.schema.AdjustBalanceDecoder;
import io.gavel.schema.BustTradeDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CancelWithdrawalDecoder;
import io.gavel.schema.CorrectTradeDecoder;
import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.EndReconciliationDecoder;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.HashStateDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.PayDividendDecoder;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.RemoveDestinationDecoder;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.schema.SetCapacityDecoder;
import io.gavel.schema.SetCollarDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.schema.SetInstrumentDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.SetStrictDecoder;
import io.gavel.schema.SettleDebtDecoder;
import io.gavel.schema.SplitAssetDecoder;
import io.gavel.schema.TakeSnapshotDecoder;
import io.gavel.schema.TransferDecoder;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** What a command says of the shards that it is for, read from its bytes. */
final class Routing
{
    /** Where a command goes. */
    enum Way
    {
        /** To shard 0 alone. */
        FIRST,
        /** To shard 0, which has it copied. */
        COPIED,
        BY_INSTRUMENT,
        BY_ASSET,
        BY_ORDER,
        /** To the shard of a trade, which only its sender knows. */
        BY_TRADE,
        /** To each shard, and all have to answer. */
        ALL,
        /** To each shard, and the answers of those that can be reached are enough. */
        URGENT
    }

    Way way = Way.COPIED;
    int instrumentId;
    int assetId;
    long requestKey;
    /** That of a new order, or of the one that is changed; else empty. */
    String clOrdId = "";
    String newClOrdId = "";
    long orderId;
    /** Of an account that is to be closed; else 0. */
    long closedAccountId;
    boolean cancelsMany;
    /** What a buy of this price and quantity costs is about what it needs. 0 where the command does not tell. */
    long priceTicks;
    long lots;

    private final DirectBuffer message;
    private final MessageHeaderDecoder header;

    Routing(final DirectBuffer message)
    {
        this.message = message;
        header = new MessageHeaderDecoder().wrap(message, 0);
        if (header.schemaId() == NewOrderSingleDecoder.SCHEMA_ID)
        {
            readOrderCommand();
        }
        else
        {
            readAdminCommand();
        }
    }

    int templateId()
    {
        return header.templateId();
    }

    private <D extends MessageDecoderFlyweight> D read(final D decoder)
    {
        decoder.wrap(message, header.encodedLength(), header.blockLength(), header.version());

        return decoder;
    }

    private void readOrderCommand()
    {
        switch (header.templateId())
        {
            case NewOrderSingleDecoder.TEMPLATE_ID ->
            {
                final NewOrderSingleDecoder order = read(new NewOrderSingleDecoder());
                byInstrument(order.instrumentId(), Way.FIRST);
                priceTicks = order.priceTicks();
                lots = order.quantityLots();
                newClOrdId = order.clOrdId();
            }
            case OrderCancelRequestDecoder.TEMPLATE_ID ->
            {
                final OrderCancelRequestDecoder cancel = read(new OrderCancelRequestDecoder());
                byOrder(cancel.orderId(), cancel.origClOrdId());
            }
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID ->
            {
                final OrderCancelReplaceRequestDecoder replace = read(new OrderCancelReplaceRequestDecoder());
                byOrder(replace.orderId(), replace.origClOrdId());
                priceTicks = replace.priceTicks();
                lots = replace.orderQtyLots();
                newClOrdId = replace.clOrdId();
            }
            case MassCancelRequestDecoder.TEMPLATE_ID ->
            {
                byInstrument(read(new MassCancelRequestDecoder()).instrumentId(), Way.ALL);
                cancelsMany = true;
            }
            default -> way = Way.ALL;
        }
    }

    private void readAdminCommand()
    {
        switch (header.templateId())
        {
            case AdjustBalanceDecoder.TEMPLATE_ID ->
                byAsset(read(new AdjustBalanceDecoder()).assetId(), read(new AdjustBalanceDecoder()).requestKey());
            case TransferDecoder.TEMPLATE_ID ->
                byAsset(read(new TransferDecoder()).assetId(), read(new TransferDecoder()).requestKey());
            case SplitAssetDecoder.TEMPLATE_ID ->
                byAsset(read(new SplitAssetDecoder()).assetId(), read(new SplitAssetDecoder()).requestKey());
            case PayDividendDecoder.TEMPLATE_ID ->
                byAsset(read(new PayDividendDecoder()).assetId(), read(new PayDividendDecoder()).requestKey());
            case SetInstrumentDecoder.TEMPLATE_ID ->
                byInstrument(read(new SetInstrumentDecoder()).instrumentId(), Way.FIRST);
            case SetCollarDecoder.TEMPLATE_ID -> byInstrument(read(new SetCollarDecoder()).instrumentId(), Way.FIRST);
            case SetLimitDecoder.TEMPLATE_ID -> byInstrument(read(new SetLimitDecoder()).instrumentId(), Way.COPIED);
            case HaltDecoder.TEMPLATE_ID -> byInstrument(read(new HaltDecoder()).instrumentId(), Way.URGENT);
            case ResumeTradingDecoder.TEMPLATE_ID ->
                byInstrument(read(new ResumeTradingDecoder()).instrumentId(), Way.URGENT);
            case CancelOrdersDecoder.TEMPLATE_ID ->
                byInstrument(read(new CancelOrdersDecoder()).instrumentId(), Way.ALL);
            case KillDecoder.TEMPLATE_ID, ReleaseDecoder.TEMPLATE_ID -> way = Way.URGENT;
            case BustTradeDecoder.TEMPLATE_ID, CorrectTradeDecoder.TEMPLATE_ID -> way = Way.BY_TRADE;
            case HashStateDecoder.TEMPLATE_ID, TakeSnapshotDecoder.TEMPLATE_ID, SetCapacityDecoder.TEMPLATE_ID,
                SetStrictDecoder.TEMPLATE_ID, ActivateBehaviourDecoder.TEMPLATE_ID,
                SettleDebtDecoder.TEMPLATE_ID -> way = Way.FIRST;
            case AddDestinationDecoder.TEMPLATE_ID, RemoveDestinationDecoder.TEMPLATE_ID,
                RequestWithdrawalDecoder.TEMPLATE_ID, CancelWithdrawalDecoder.TEMPLATE_ID,
                DecideWithdrawalDecoder.TEMPLATE_ID, ReportWithdrawalDecoder.TEMPLATE_ID,
                RestateWithdrawalDecoder.TEMPLATE_ID, ReportDepositDecoder.TEMPLATE_ID,
                EndReconciliationDecoder.TEMPLATE_ID -> way = Way.FIRST;
            case SetAccountStatusDecoder.TEMPLATE_ID ->
            {
                final SetAccountStatusDecoder status = read(new SetAccountStatusDecoder());
                closedAccountId = status.statusRaw() == AccountStatus.CLOSED.value() ? status.accountId() : 0;
            }
            default -> way = Way.COPIED;
        }
    }

    private void byInstrument(final int id, final Way without)
    {
        instrumentId = id;
        way = id == 0 ? without : Way.BY_INSTRUMENT;
    }

    private void byAsset(final int id, final long key)
    {
        way = Way.BY_ASSET;
        assetId = id;
        requestKey = key;
    }

    private void byOrder(final long id, final String clientId)
    {
        way = Way.BY_ORDER;
        orderId = id;
        clOrdId = clientId;
    }

    /** Whether the venue makes a debt of what the account lacks. That must not follow from a shard's silence. */
    boolean mayLend()
    {
        return header.schemaId() == ReportDepositDecoder.SCHEMA_ID &&
            (templateId() == ReportDepositDecoder.TEMPLATE_ID || templateId() == RestateWithdrawalDecoder.TEMPLATE_ID);
    }

    boolean setsTimer()
    {
        return header.schemaId() == SetDeadMansTimerDecoder.SCHEMA_ID &&
            templateId() == SetDeadMansTimerDecoder.TEMPLATE_ID;
    }

    /** The client order id that it gives an order, or {@link Lanes#TRANSFER}; else null. */
    Object newId()
    {
        return !newClOrdId.isEmpty() ? newClOrdId :
            way == Way.BY_ASSET && templateId() == TransferDecoder.TEMPLATE_ID ? Lanes.TRANSFER : null;
    }

    /** The id by which it names the order that it replaces; else null. */
    Object replacedId()
    {
        return templateId() == OrderCancelReplaceRequestDecoder.TEMPLATE_ID && way == Way.BY_ORDER ? names() : null;
    }

    /** What {@link Lanes.Step#names} wants. */
    Object names()
    {
        return cancelsMany ? Lanes.ALL_ORDERS : orderId != 0 ? (Object)orderId : !clOrdId.isEmpty() ? clOrdId :
            newClOrdId.isEmpty() ? null : newClOrdId;
    }
}
