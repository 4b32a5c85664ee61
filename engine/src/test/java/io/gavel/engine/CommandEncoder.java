package io.gavel.engine;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.AccountListQueryEncoder;
import io.gavel.schema.AccountQueryEncoder;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AddAccountEncoder;
import io.gavel.schema.AddAssetEncoder;
import io.gavel.schema.AddInstrumentEncoder;
import io.gavel.schema.AddParticipantEncoder;
import io.gavel.schema.AdjustBalanceEncoder;
import io.gavel.schema.ApiKeyQueryEncoder;
import io.gavel.schema.AssetQueryEncoder;
import io.gavel.schema.BracketEncoder;
import io.gavel.schema.CloseDayEncoder;
import io.gavel.schema.GroupQueryEncoder;
import io.gavel.schema.HashStateEncoder;
import io.gavel.schema.InstrumentQueryEncoder;
import io.gavel.schema.LimitQueryEncoder;
import io.gavel.schema.MassCancelRequestEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OpenOrdersQueryEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.OrderQueryEncoder;
import io.gavel.schema.ParticipantQueryEncoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SelfQueryEncoder;
import io.gavel.schema.SetCancelOnDisconnectEncoder;
import io.gavel.schema.SetDeadMansTimerEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.TakeSnapshotEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingStateQueryEncoder;
import io.gavel.venue.FixWire;
import io.gavel.venue.OrderParties;
import io.gavel.venue.Retries;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.Symbols;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import static io.gavel.engine.Conditions.flag;

/** Encodes messages to the exchange into one buffer, from offset 0; each method gives the length. */
public final class CommandEncoder
{
    public final UnsafeBuffer buffer = new UnsafeBuffer(new byte[8192]);
    String why = "test";
    long requestKey;
    /** Null to write the oldest version that has the message. */
    Conditions conditions;
    // Of the next new orders; 0 for none.
    long nextActionId;
    // Of the next orders and replaces; null to write a version that has none.
    OrderParties parties;
    private final OrderSpec plain = new OrderSpec();
    private final StringBuilder origClOrdId = new StringBuilder();
    private final StringBuilder clOrdId = new StringBuilder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final BracketEncoder bracket = new BracketEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();

    int newOrder(
        final long clientSeq,
        final long accountId,
        final long number,
        final int instrumentId,
        final Side side,
        final long lots,
        final long priceTicks,
        final TimeInForce tif)
    {
        // One for all, so that a test of allocation sees the engine's only.
        final OrderSpec order = plain;
        order.account = accountId;
        order.clOrdId = NumberedIds.write(number, clOrdId);
        order.instrument = instrumentId;
        order.side = side;
        order.lots = lots;
        order.price = priceTicks;
        order.type = 0 == priceTicks ? OrdType.MARKET : OrdType.LIMIT;
        order.tif = tif;
        return newOrder(clientSeq, order);
    }

    int newOrder(final long clientSeq, final OrderSpec order)
    {
        newOrder.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).accountId(order.account).priceTicks(order.price)
            .quantityLots(order.lots).instrumentId(order.instrument).side(order.side).ordType(type(order))
            .timeInForce(order.tif).stopPriceTicks(order.stop).displayQtyLots(order.display).minQtyLots(order.min)
            .expireTimeNs(order.expire).selfTradePrevention(order.prevention).selfTradeScope(order.scope)
            .postOnly(order.postOnly).amountMinor(order.amount).trailTicks(order.trail)
            .stopLimitTicks(order.stopLimit).trailBps(order.trailBps).reusedOrderId(given().reusedOrderId())
            .amountBeforeFee(flag(given().isAmountBeforeFee())).fundsRequired(flag(given().areFundsRequired()))
            .stopMustWait(flag(given().mustStopWait())).nextActionId(nextActionId);
        if (0 != (order.takeProfit | order.stopLoss | order.stopLossLimit))
        {
            newOrder.limit(bracket.wrap(buffer, newOrder.limit()).takeProfitTicks(order.takeProfit)
                .stopLossTicks(order.stopLoss).stopLossLimitTicks(order.stopLossLimit).limit());
            header.blockLength(newOrder.encodedLength());
        }
        newOrder.clOrdId(order.clOrdId);
        if (null != parties)
        {
            return endWithParties(newOrder, NewOrderSingleEncoder.clientCodeEncodingOffset());
        }
        return 0 == nextActionId ? end(newOrder) : SchemaVersion.under(Behaviour.EIGHTH).rewrite(
            buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + newOrder.encodedLength());
    }

    private int endWithParties(final MessageEncoderFlyweight message, final int fieldOffset)
    {
        parties.write(buffer, message.offset() + fieldOffset);
        return SchemaVersion.of(SchemaVersion.ORDER_PARTIES).rewrite(buffer, 0, message.limit());
    }

    private OrdType type(final OrderSpec order)
    {
        return !given().isIfTouched() ? order.type : OrdType.STOP == order.type ? OrdType.MARKET_IF_TOUCHED :
            OrdType.STOP_LIMIT == order.type ? OrdType.LIMIT_IF_TOUCHED : order.type;
    }

    private Conditions given()
    {
        return null == conditions ? Conditions.NONE : conditions;
    }

    /** Puts the claim behind an order that it repeats none up to a time, and gives the new length. */
    int withLook(final int length, final long lookedUpToNs)
    {
        buffer.setMemory(length, Symbols.CLAIM_LENGTH, (byte)0);
        buffer.putInt(length, Retries.LOOKED_MARK, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(length + Retries.LOOKED_TIME_OFFSET, lookedUpToNs, ByteOrder.LITTLE_ENDIAN);
        return length + Symbols.CLAIM_LENGTH;
    }

    /** Puts the FIX session from which a command comes behind it, and gives the new length. */
    int withOrigin(final int length, final long sessionKey, final long owner, final String route)
    {
        buffer.setMemory(length, FixWire.originLength(route.length()), (byte)0);
        buffer.putInt(length, FixWire.ORIGIN_MARK, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(length + FixWire.ROUTE_LENGTH_OFFSET, route.length(), ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(length + FixWire.KEY_OFFSET, sessionKey, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(length + FixWire.OWNER_OFFSET, owner, ByteOrder.LITTLE_ENDIAN);
        buffer.putStringWithoutLengthAscii(length + FixWire.ROUTE_OFFSET, route);
        return length + FixWire.originLength(route.length());
    }

    /** Puts the deadline behind a command, and gives the new length. */
    int withDeadline(final int length)
    {
        buffer.putLong(length, given().deadlineNs(), ByteOrder.LITTLE_ENDIAN);
        return 0 == given().deadlineNs() ? length : length + Long.BYTES;
    }

    /** Ends a message as the SDK does, and gives its length. */
    int end(final MessageEncoderFlyweight message)
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
        final boolean isOld = SchemaVersion.FIRST.has(message.sbeSchemaId(), message.sbeTemplateId());
        final int behaviour = null != conditions ? Conditions.BEHAVIOUR : isOld ? Behaviour.FIRST : Behaviour.SECOND;
        return SchemaVersion.under(behaviour).rewrite(buffer, 0, length);
    }

    int cancel(final long clientSeq, final long orderId, final long number)
    {
        return cancel(clientSeq, orderId, NumberedIds.write(number, origClOrdId));
    }

    int cancel(final long clientSeq, final long orderId, final CharSequence id)
    {
        cancel.wrapAndApplyHeader(buffer, 0, header).clientSeq(clientSeq).orderId(orderId)
            .accountId(given().accountId()).instrumentId(given().instrumentId()).side((short)given().side())
            .origClOrdId(id);
        return end(cancel);
    }

    int replace(
        final long clientSeq,
        final long orderId,
        final long origNumber,
        final long number,
        final long lots,
        final long priceTicks)
    {
        return replace(clientSeq, orderId, NumberedIds.write(origNumber, origClOrdId),
            NumberedIds.write(number, clOrdId), lots, priceTicks);
    }

    int replace(
        final long clientSeq,
        final long orderId,
        final CharSequence origId,
        final CharSequence id,
        final long lots,
        final long priceTicks)
    {
        replace.wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).orderId(orderId).priceTicks(priceTicks).orderQtyLots(lots).stopPriceTicks(0)
            .displayQtyLots(0).expireTimeNs(0).postOnly((short)given().postOnly())
            .selfTradePrevention((short)given().prevention()).selfTradeScope((short)given().scope())
            .endsIfFilled(flag(given().endsIfFilled())).stopMustWait(flag(given().mustStopWait()))
            .origClOrdId(origId).clOrdId(id);
        return null == parties ? end(replace) :
            endWithParties(replace.instrumentId(0), OrderCancelReplaceRequestEncoder.clientCodeEncodingOffset());
    }

    /** What a replace changes besides, for the message that was encoded last. */
    void amend(final long stopTicks, final long displayLots, final long expireTimeNs)
    {
        replace.stopPriceTicks(stopTicks).displayQtyLots(displayLots).expireTimeNs(expireTimeNs);
    }

    int massCancel(final long clientSeq, final long accountId, final int instrumentId, final Side side)
    {
        return end(new MassCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).accountId(accountId).instrumentId(instrumentId).side(side));
    }

    int cancelOnDisconnect(final long clientSeq, final long graceNs)
    {
        return end(new SetCancelOnDisconnectEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).graceNs(graceNs));
    }

    int deadMansTimer(final long clientSeq, final long timeoutNs)
    {
        return end(new SetDeadMansTimerEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).timeoutNs(timeoutNs));
    }

    int resume(final long lastReportSeq, final int connectionId)
    {
        return end(new ResumeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .lastReportSeq(lastReportSeq).correlationId(77).connectionId(connectionId).sdkVersion(1));
    }

    /** Size of a tick that is worth a minor unit of a quote asset with four decimals, for a lot of one. */
    static final long TICK = 100_000_000L;

    int addAsset(final long clientSeq, final String symbol, final int decimals)
    {
        return end(new AddAssetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).decimals((short)decimals).symbol(symbol).why(why));
    }

    int addInstrument(
        final long clientSeq,
        final String symbol,
        final int baseAssetId,
        final int quoteAssetId,
        final long tickSize,
        final long lotSize)
    {
        return end(new AddInstrumentEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).tickSize(tickSize).lotSize(lotSize).baseAssetId(baseAssetId)
            .quoteAssetId(quoteAssetId).symbol(symbol).why(why));
    }

    int addParticipant(final long clientSeq, final String name, final Role role, final int iterations)
    {
        return addParticipant(clientSeq, name, role, iterations, -1);
    }

    int addParticipant(
        final long clientSeq, final String name, final Role role, final int iterations, final int ofParticipantId)
    {
        final AddParticipantEncoder encoder = new AddParticipantEncoder().wrapAndApplyHeader(buffer, 0, header);
        encoder.clientSeq(clientSeq).iterations(iterations).role(role).name(name)
            .ofParticipantId(ofParticipantId).why(why);
        for (int i = 0; i < 32; i++)
        {
            encoder.storedKey(i, (short)(i + name.charAt(0)));
            encoder.serverKey(i, (short)(i + 100));
        }
        for (int i = 0; i < 16; i++)
        {
            encoder.salt(i, (short)i);
        }
        return end(encoder);
    }

    int addAccount(final long clientSeq, final int participantId)
    {
        return end(new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).participantId(participantId).status(AccountStatus.VERIFIED).why(why));
    }

    int addAccount(final long clientSeq, final int participantId, final AccountStatus status)
    {
        return end(new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).participantId(participantId).status(status).why(why));
    }

    int adjustBalance(final long clientSeq, final long accountId, final int assetId, final long delta)
    {
        return end(new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).accountId(accountId).deltaMinor(delta).assetId(assetId)
            .requestKey(requestKey).why(why));
    }

    int hashState(final long clientSeq)
    {
        return end(new HashStateEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).why(why));
    }

    int takeSnapshot(final long clientSeq)
    {
        return end(new TakeSnapshotEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).why(why));
    }

    int closeDay(final long clientSeq)
    {
        return end(new CloseDayEncoder().wrapAndApplyHeader(buffer, 0, header)
            .clientSeq(clientSeq).why(why));
    }

    int accountQuery(final long accountId, final int after)
    {
        return end(new AccountQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).accountId(accountId).afterAssetId(after));
    }

    int assetQuery(final int after)
    {
        return end(new AssetQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterAssetId(after));
    }

    int apiKeyQuery(final String after)
    {
        return end(new ApiKeyQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterKeyId(after));
    }

    int accountListQuery(final long after)
    {
        return end(new AccountListQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterAccountId(after));
    }

    int orderQuery(final long orderId, final CharSequence id)
    {
        return end(new OrderQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).orderId(orderId).clOrdId(id));
    }

    int openOrdersQuery(final long accountId, final long cursor, final int instrumentId)
    {
        return end(new OpenOrdersQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).accountId(accountId).cursor(cursor).instrumentId(instrumentId));
    }

    int instrumentQuery(final int after)
    {
        return end(new InstrumentQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterInstrumentId(after));
    }

    int participantQuery(final int after)
    {
        return end(new ParticipantQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterParticipantId(after));
    }

    int selfQuery()
    {
        return end(new SelfQueryEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(5));
    }

    int tradingStateQuery(final int after)
    {
        return end(new TradingStateQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterInstrumentId(after));
    }

    int limitQuery(final Scope scope, final long ownerId)
    {
        return end(new LimitQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).scope(scope).ownerId(ownerId).afterRow(0));
    }

    int groupQuery(final int after)
    {
        return end(new GroupQueryEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(5).afterGroupId(after));
    }
}
