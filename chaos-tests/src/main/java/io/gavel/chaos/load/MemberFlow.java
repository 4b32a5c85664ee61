package io.gavel.chaos.load;

import io.gavel.chaos.load.MemberJournal.Heard;
import io.gavel.chaos.load.MemberJournal.Meaning;
import io.gavel.chaos.load.MemberJournal.Request;
import io.gavel.chaos.load.MemberJournal.Wish;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;
import quickfix.field.PegOffsetValue;
import quickfix.field.SenderSubID;
import quickfix.field.TransactTime;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * What a {@link FixMember} sends next: orders, replaces, cancels, mistakes and mass cancels. Its first order is far
 * from the market, and it never cancels that one by itself. For one thread at a time.
 */
final class MemberFlow
{
    private static final int MISTAKES_PERCENT = 10;
    private static final int MASS_CANCELS_PERCENT = 3;
    private static final BigDecimal FAR_PRICE = new BigDecimal("90.00");
    private static final int MORE_THAN_OWNED = 500_000_000;

    private final FixMember.Terms terms;
    private final SplittableRandom random;
    private final Map<String, Order> asked = new HashMap<>();
    // Those that have no request under way. They may have been filled or cancelled since.
    private final Deque<Order> kept = new ArrayDeque<>();
    private int requests;

    /** A request, and the message that makes it. */
    record Next(Request request, Message message)
    {
    }

    private record Order(String clOrdId, String symbol, boolean isBuy, int lots, String desk)
    {
        Message message(final String msgType, final BigDecimal price)
        {
            return FixInitiator.request(msgType, clOrdId, symbol, isBuy, lots, price);
        }
    }

    MemberFlow(final FixMember.Terms terms, final long seed)
    {
        this.terms = terms;
        random = new SplittableRandom(seed);
    }

    Next next()
    {
        final String clOrdId = terms.name() + "-" + ++requests;
        final String desk = terms.desks().isEmpty() ? "" : any(terms.desks());
        final Order order = new Order(clOrdId, any(TradingLoad.SYMBOLS), random.nextBoolean(), lots(), desk);
        final int dice = random.nextInt(100);
        if (1 == requests)
        {
            final Order far = new Order(clOrdId, order.symbol, true, order.lots, desk);
            return next(Wish.ORDER, far, "", far.message(MsgType.NEW_ORDER_SINGLE, FAR_PRICE));
        }
        if (dice < MISTAKES_PERCENT)
        {
            return mistake(order);
        }
        if (terms.massCancels() && dice < MISTAKES_PERCENT + MASS_CANCELS_PERCENT)
        {
            return next(Wish.MASS_CANCEL, order, "", massCancel(clOrdId));
        }
        if (kept.size() > GatewayTrader.KEPT_ORDERS / 2 && random.nextBoolean())
        {
            return change(clOrdId, random.nextBoolean() ? kept.removeFirst() : kept.removeLast());
        }
        asked.put(clOrdId, order);

        return next(Wish.ORDER, order, "", order.message(MsgType.NEW_ORDER_SINGLE, OrderFlow.price(random)));
    }

    void onAnswer(final Heard answer)
    {
        final Order order = asked.remove(answer.clOrdId());
        if (null != order && Meaning.CHANGE == answer.meaning())
        {
            kept.addLast(order);
        }
    }

    private Next change(final String clOrdId, final Order before)
    {
        if (random.nextBoolean())
        {
            final Order cancel = new Order(clOrdId, before.symbol, before.isBuy, before.lots, before.desk);
            return next(Wish.CANCEL, cancel, before.clOrdId, cancel.message(MsgType.ORDER_CANCEL_REQUEST, null));
        }
        // It adds to the quantity, so that only the end of the order is a reason to refuse it.
        final Order after = new Order(clOrdId, before.symbol, before.isBuy, before.lots + lots(), before.desk);
        asked.put(clOrdId, after);

        return next(Wish.REPLACE, after, before.clOrdId,
            after.message(MsgType.ORDER_CANCEL_REPLACE_REQUEST, OrderFlow.price(random)));
    }

    /** A field or a symbol that the gateway refuses, a balance that the venue finds too low, or an unknown order. */
    private Next mistake(final Order order)
    {
        final BigDecimal price = OrderFlow.price(random);
        final int kind = random.nextInt(4);
        if (0 == kind)
        {
            return next(Wish.MISTAKE, order, "never-" + requests, order.message(MsgType.ORDER_CANCEL_REQUEST, null));
        }
        final Order wrong = new Order(order.clOrdId, 1 == kind ? "NOSUCH" : order.symbol, order.isBuy,
            2 == kind ? MORE_THAN_OWNED : order.lots, order.desk);
        final Message message = wrong.message(MsgType.NEW_ORDER_SINGLE, price);
        if (3 == kind)
        {
            message.setInt(PegOffsetValue.FIELD, 1);
        }

        return next(Wish.MISTAKE, wrong, "", message);
    }

    private static Message massCancel(final String clOrdId)
    {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, MsgType.ORDER_MASS_CANCEL_REQUEST);
        message.setString(ClOrdID.FIELD, clOrdId);
        message.setChar(MassCancelRequestType.FIELD, MassCancelRequestType.CANCEL_ALL_ORDERS);
        message.setField(new TransactTime());

        return message;
    }

    private static Next next(final Wish wish, final Order order, final String origClOrdId, final Message message)
    {
        if (!origClOrdId.isEmpty())
        {
            message.setString(OrigClOrdID.FIELD, origClOrdId);
        }
        if (!order.desk.isEmpty())
        {
            message.getHeader().setString(SenderSubID.FIELD, order.desk);
        }

        return new Next(new Request(wish, order.clOrdId, origClOrdId, order.desk), message);
    }

    private int lots()
    {
        return 1 + random.nextInt(GatewayTrader.LOTS_MAX);
    }

    private String any(final List<String> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
