package io.gavel.client;

import io.gavel.client.session.RawCommand;
import io.gavel.client.transport.Message;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.time.Duration;

/**
 * Limit orders in ticks and lots, with numbers as client order ids, and without futures: the context's
 * {@link RawListener} gets the answers. The commands share the queue, the sequence and the journal with the client's
 * others, and are executed exactly once as they are. An id is sent as its decimal digits. Any thread may call.
 * Without a journal, a call allocates nothing once the client has had as many commands under way, up to 256.
 *
 * <p>A call throws {@link InvalidOrderException} or {@link BackPressureException} where nothing was sent, and
 * {@link ClientClosedException} once the client has ended. The listener then gets no failure of that command.
 */
public final class RawOrders
{
    private static final byte[] NO_ID = {};

    private final ClientCore core;
    private final int onBehalfOf;
    private final long deadlineNs;
    private final OrderParties parties;

    RawOrders(final ClientCore core, final int onBehalfOf, final long deadlineNs, final OrderParties parties)
    {
        this.core = core;
        this.onBehalfOf = onBehalfOf;
        this.deadlineNs = deadlineNs;
        this.parties = parties;
    }

    /** Gives a view whose new orders have these parties, as {@link NewOrder#parties}. This one stays as it is. */
    public RawOrders parties(final OrderParties ofOrders)
    {
        return new RawOrders(core, onBehalfOf, deadlineNs, OrderChecks.parties(ofOrders, true));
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
        place(clOrdId, accountId, instrument, side, priceTicks, quantityLots, timeInForce, PostOnly.NONE);
    }

    /**
     * The same for an order that may be post-only, as {@link NewOrder#postOnly(PostOnly)} says. It stays so when it is
     * replaced.
     */
    public void place(
        final long clOrdId, final long accountId, final Listing instrument, final Side side, final long priceTicks,
        final long quantityLots, final TimeInForce timeInForce, final PostOnly postOnly)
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
        checkPostOnly(postOnly, timeInForce);
        OrderChecks.parties(parties, side == Side.SELL);
        final RawCommand command = core.rawCommand();
        final NewOrderSingleEncoder order = command.beginOrder()
            .accountId(accountId).priceTicks(priceTicks).quantityLots(quantityLots)
            .instrumentId(instrument.instrumentId()).side(side).ordType(OrdType.LIMIT).timeInForce(timeInForce);
        if (postOnly == PostOnly.NONE && parties.isEmpty())
        {
            Message.endFields(order, NewOrderSingleEncoder.stopPriceTicksEncodingOffset());
        }
        else
        {
            order.selfTradePrevention(SelfTradePrevention.NULL_VAL).selfTradeScope(SelfTradeScope.NULL_VAL)
                .postOnly(postOnly);
            parties.write(order.buffer(), order.offset() + NewOrderSingleEncoder.clientCodeEncodingOffset());
        }
        putId(order, clOrdId);
        submit(command, order, clOrdId, instrument);
    }

    /**
     * Gives an open order a new price and total quantity, as {@link ReplaceOrder} does. It keeps its id, and is
     * answered by {@code REPLACED} or {@code REPLACE_REJECTED}. Another instrument than the order's
     * is rejected with {@code INSTRUMENT_CHANGED}.
     */
    public void replace(final long clOrdId, final Listing instrument, final long priceTicks, final long orderQtyLots)
    {
        checkTerms(instrument, priceTicks, orderQtyLots);
        final RawCommand command = core.rawCommand();
        final OrderCancelReplaceRequestEncoder replace =
            command.beginReplace().priceTicks(priceTicks).orderQtyLots(orderQtyLots);
        replace.instrumentId(instrument.instrumentId());
        putId(replace, clOrdId);
        submit(command, replace.putClOrdId(NO_ID, 0, 0), clOrdId, instrument);
    }

    /** Cancels an order. It is answered by {@code CANCELED} or {@code CANCEL_REJECTED}. */
    public void cancel(final long clOrdId)
    {
        final RawCommand command = core.rawCommand();
        final OrderCancelRequestEncoder cancel = command.beginCancel();
        putId(cancel, clOrdId);
        submit(command, cancel, clOrdId, null);
    }

    /**
     * Sets or renews the timer of {@link GavelClient#deadMansTimer}. The listener gets no report of it, only a failure,
     * whose id is 0.
     *
     * @throws IllegalArgumentException where the timeout is out of bounds.
     */
    public void deadMansTimer(final Duration timeout)
    {
        final long timeoutNs = GavelClient.timerNs(timeout);
        final RawCommand command = core.rawCommand();
        submit(command, command.beginTimer().timeoutNs(timeoutNs), 0, null);
    }

    private void submit(
        final RawCommand command, final MessageEncoderFlyweight message, final long clOrdId, final Listing instrument)
    {
        command.end(Message.finish(message, onBehalfOf, deadlineNs, 0), clOrdId, instrument);
        core.submitRaw(command);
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

    private static void checkPostOnly(final PostOnly postOnly, final TimeInForce timeInForce)
    {
        if (postOnly == null || postOnly == PostOnly.NULL_VAL)
        {
            throw new InvalidOrderException("postOnly " + postOnly + ": expected NONE, REJECT or REPRICE");
        }
        if (postOnly != PostOnly.NONE && timeInForce != TimeInForce.DAY && timeInForce != TimeInForce.GTC)
        {
            throw new InvalidOrderException(
                "postOnly is for orders that are DAY or GTC, and this one is " + timeInForce);
        }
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
