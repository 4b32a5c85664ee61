package io.gavel.client;

import io.gavel.client.transport.Message;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import org.agrona.sbe.MessageEncoderFlyweight;

import static io.gavel.client.transport.Message.message;

/**
 * Limit orders in ticks and lots, with numbers as client order ids, and without futures: the context's
 * {@link RawListener} gets the answers. The commands share the queue, the sequence and the journal with the client's
 * others, and are executed exactly once as they are. An id is sent as its decimal digits. Any thread may call.
 *
 * <p>A call throws {@link InvalidOrderException} or {@link BackPressureException} where nothing was sent, and
 * {@link ClientClosedException} once the client has ended. The listener then gets no failure of that command.
 */
public final class RawOrders
{
    private final ClientCore core;
    private final int onBehalfOf;
    private final long deadlineNs;

    RawOrders(final ClientCore core, final int onBehalfOf, final long deadlineNs)
    {
        this.core = core;
        this.onBehalfOf = onBehalfOf;
        this.deadlineNs = deadlineNs;
    }

    /**
     * Places a limit order. It is answered by {@code NEW} or {@code REJECTED}.
     *
     * @param clOrdId     above zero, and unique as {@link NewOrder#clOrdId(String)} says.
     * @param instrument  from {@link GavelClient#instrument(String)}; ticks and lots are its own.
     * @param timeInForce any but {@code GTD}.
     */
    public void place(
        final long clOrdId, final long accountId, final Listing instrument, final Side side, final long priceTicks,
        final long quantityLots, final TimeInForce timeInForce)
    {
        checkRange("accountId", accountId, Long.MAX_VALUE);
        checkTerms(instrument, priceTicks, quantityLots);
        if (side != Side.BUY && side != Side.SELL)
        {
            throw new InvalidOrderException("side " + side + ": expected BUY or SELL");
        }
        if (timeInForce == null || timeInForce == TimeInForce.NULL_VAL || timeInForce == TimeInForce.GTD)
        {
            throw new InvalidOrderException(
                "timeInForce " + timeInForce + ": expected DAY, GTC, IOC, FOK, AT_THE_OPEN or AT_THE_CLOSE");
        }
        final NewOrderSingleEncoder order = message(new NewOrderSingleEncoder())
            .accountId(accountId).priceTicks(priceTicks).quantityLots(quantityLots)
            .instrumentId(instrument.instrumentId()).side(side).ordType(OrdType.LIMIT).timeInForce(timeInForce);
        Message.endFields(order, NewOrderSingleEncoder.stopPriceTicksEncodingOffset());
        putId(order, clOrdId);
        submit(order, clOrdId, instrument);
    }

    /**
     * Gives an open order a new price and total quantity, as {@link ReplaceOrder} does. It keeps its id, and is
     * answered by {@code REPLACED} or {@code REPLACE_REJECTED}.
     */
    public void replace(final long clOrdId, final Listing instrument, final long priceTicks, final long orderQtyLots)
    {
        checkTerms(instrument, priceTicks, orderQtyLots);
        final OrderCancelReplaceRequestEncoder replace =
            message(new OrderCancelReplaceRequestEncoder()).priceTicks(priceTicks).orderQtyLots(orderQtyLots);
        if (core.cache().hasPredecessor(instrument))
        {
            replace.instrumentId(instrument.instrumentId());
        }
        else
        {
            Message.endFields(replace, OrderCancelReplaceRequestEncoder.stopPriceTicksEncodingOffset());
        }
        putId(replace, clOrdId);
        submit(replace.clOrdId(""), clOrdId, instrument);
    }

    /** Cancels an order. It is answered by {@code CANCELED} or {@code CANCEL_REJECTED}. */
    public void cancel(final long clOrdId)
    {
        final OrderCancelRequestEncoder cancel = message(new OrderCancelRequestEncoder());
        putId(cancel, clOrdId);
        submit(cancel, clOrdId, null);
    }

    private void submit(final MessageEncoderFlyweight message, final long clOrdId, final Listing instrument)
    {
        core.submitRaw(Message.bytes(message, onBehalfOf, deadlineNs, 0), clOrdId, instrument);
    }

    // A byte with the length, and the digits.
    private static void putId(final MessageEncoderFlyweight encoder, final long clOrdId)
    {
        checkRange("clOrdId", clOrdId, Long.MAX_VALUE);
        final int at = encoder.limit();
        final int digits = encoder.buffer().putLongAscii(at + 1, clOrdId);
        encoder.buffer().putByte(at, (byte)digits);
        encoder.limit(at + 1 + digits);
    }

    private static void checkTerms(final Listing instrument, final long priceTicks, final long lots)
    {
        if (instrument == null)
        {
            throw new InvalidOrderException("the instrument is missing: get it by GavelClient.instrument(symbol)");
        }
        checkRange("price in ticks", priceTicks, OrderChecks.PRICE_TICKS_MAX);
        checkRange("quantity in lots", lots, OrderChecks.ORDER_LOTS_MAX);
    }

    private static void checkRange(final String name, final long value, final long max)
    {
        if (value < 1 || value > max)
        {
            throw new InvalidOrderException(name + " " + value + ": expected 1 to " + max);
        }
    }
}
