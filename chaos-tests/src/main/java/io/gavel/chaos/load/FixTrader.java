package io.gavel.chaos.load;

import io.gavel.chaos.load.FixJournal.Received;
import io.gavel.ops.remote.Patience;
import io.gavel.trading.fix.UserTags;
import quickfix.Message;
import quickfix.Session;
import quickfix.field.Headline;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Places, replaces and cancels orders over FIX, several at a time, and now and then drops its connection. It never
 * sends a request again and never asks what became of one: recovery is left to the FIX session.
 * Over TLS it keeps its connection.
 */
public final class FixTrader extends GatewayTrader
{
    /** How the ClOrdID of a cancel begins. */
    static final String CANCEL = "cancel-";

    private static final int UNANSWERED_MAX = 8;
    private static final int PAUSE_MS_MAX = 20;
    private static final int REQUESTS_PER_DISCONNECT = 200;

    private final SplittableRandom random;
    private final FaultClock clock;
    private final List<Received> received = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Sent> unanswered = new ConcurrentHashMap<>();
    // The newest accepted request of each order that has none under way. The order may have been filled since.
    private final Deque<Sent> kept = new ConcurrentLinkedDeque<>();
    private final AtomicInteger answered = new AtomicInteger();
    // What a reset has taken out of the engine's store.
    private final List<Message> beforeReset = new ArrayList<>();
    private final FixInitiator initiator;
    private final boolean dropsConnections;
    private volatile long eventSeq;
    private long requests;

    private record Sent(String clOrdId, String symbol, boolean isBuy, int lots, long sentNs)
    {
    }

    FixTrader(final FixInitiator.Logon logon, final boolean sendsNextExpected, final int participantId, final long seed,
        final FaultClock clock)
    {
        super(logon.name(), participantId);
        this.clock = clock;
        random = new SplittableRandom(seed);
        dropsConnections = logon.trustStore() == null;
        initiator = new FixInitiator(logon, true,
            Map.of(Session.SETTING_ENABLE_NEXT_EXPECTED_MSG_SEQ_NUM, sendsNextExpected ? "Y" : "N"), this::onMessage);
    }

    @Override
    void awaitAdmission() throws InterruptedException
    {
        initiator.awaitLogon();
    }

    @Override
    int answered()
    {
        return answered.get();
    }

    @Override
    void act() throws InterruptedException
    {
        initiator.check();
        TimeUnit.MILLISECONDS.sleep(random.nextInt(PAUSE_MS_MAX));
        if (unanswered.size() >= UNANSWERED_MAX + (healthySymbol == null ? 0 : 1))
        {
            return;
        }
        if (kept.size() <= KEPT_ORDERS)
        {
            send(MsgType.NEW_ORDER_SINGLE,
                new Sent("", TradingLoad.SYMBOLS.get(random.nextInt(TradingLoad.SYMBOLS.size())),
                random.nextBoolean(), 0, 0));
        }
        else
        {
            send(random.nextBoolean() ? MsgType.ORDER_CANCEL_REQUEST : MsgType.ORDER_CANCEL_REPLACE_REQUEST,
                random.nextBoolean() ? kept.removeFirst() : kept.removeLast());
        }
        if (dropsConnections && random.nextInt(REQUESTS_PER_DISCONNECT) == 0)
        {
            initiator.disconnect();
        }
    }

    private void send(final String msgType, final Sent before)
    {
        final boolean isCancel = MsgType.ORDER_CANCEL_REQUEST.equals(msgType);
        // A replace adds to the quantity, so that only the end of the order is a reason to refuse it.
        final Sent sent = new Sent((isCancel ? CANCEL : "order-") + ++requests, before.symbol, before.isBuy,
            before.lots + (isCancel ? 0 : 1 + random.nextInt(LOTS_MAX)), System.nanoTime());
        final Message message = FixInitiator.request(
            msgType, sent.clOrdId, sent.symbol, sent.isBuy, sent.lots, isCancel ? null : OrderFlow.price(random));
        if (!before.clOrdId.isEmpty())
        {
            message.setString(OrigClOrdID.FIELD, before.clOrdId);
        }
        unanswered.put(sent.clOrdId, sent);
        initiator.send(message);
    }

    private void onMessage(final Message message)
    {
        if (usesShards && message.getOptionalString(Headline.FIELD).filter("An answer is delayed"::equals).isPresent())
        {
            return;
        }
        final Received news = isExpected(message.getOptionalString(UserTags.REJECT_REASON).orElse("")) ?
            Received.refusal(message) : Received.of(message);
        received.add(news);
        eventSeq = Math.max(eventSeq, news.report().eventSeq());
        final Sent sent = news.isAnswer() ? unanswered.remove(news.clOrdId()) : null;
        if (sent != null)
        {
            answered.incrementAndGet();
            clock.onAnswer(name, sent.sentNs, System.nanoTime());
            if (news.report().leavesQtyLots() > 0)
            {
                kept.addLast(sent);
            }
        }
    }

    @Override
    public void rest() throws InterruptedException
    {
        super.rest();
        // What has no answer by then is counted by the check of the journal.
        new Patience(STREAM_PATIENCE, RETRY_MS).await(unanswered::isEmpty);
    }

    /** At rest, while its gateway is down: logs on with a reset and its newest ExecID, and trades on. */
    public void beginAnew() throws InterruptedException
    {
        initiator.awaitLogout();
        beforeReset.addAll(initiator.stored());
        initiator.resetAtNextLogon(eventSeq);
        resume();
    }

    public FixInitiator.Numbers numbers()
    {
        return initiator.numbers();
    }

    /** At rest: gives the session time to bring the report of an event, and reads the engine's store. */
    public FixJournal journal(final long lastEventSeq) throws InterruptedException
    {
        new Patience(STREAM_PATIENCE, RETRY_MS).await(() -> eventSeq >= lastEventSeq);
        initiator.check();
        return new FixJournal(name,
            Stream.concat(beforeReset.stream(), initiator.stored().stream()).map(FixJournal.Request::of).toList(),
            List.copyOf(received));
    }

    @Override
    public void close()
    {
        super.close();
        initiator.close();
    }
}
