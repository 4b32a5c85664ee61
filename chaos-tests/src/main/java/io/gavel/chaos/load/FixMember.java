package io.gavel.chaos.load;

import io.gavel.chaos.load.MemberJournal.Heard;
import io.gavel.chaos.load.MemberJournal.Meaning;
import io.gavel.chaos.load.MemberJournal.Request;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import quickfix.FileLogFactory;
import quickfix.Initiator;
import quickfix.Message;
import quickfix.Session;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One session of a firm whose FIX engine lists two gateways. It never resets its numbers, sends no tag of Gavel's own,
 * and never sends a request again or asks what became of one. Times are those of {@link System#nanoTime()}.
 */
public final class FixMember extends GatewayTrader
{
    static final String PASSWORD = "member-secret";

    private static final int UNANSWERED_MAX = 8;
    private static final int BURST = 20;
    private static final int LOGON_SECONDS = 10;

    private final Terms terms;
    private final List<LocalClientGateway> gateways;
    private final FixInitiator initiator;
    // This object guards all that follows.
    private final MemberFlow flow;
    private final List<Request> requests = new ArrayList<>();
    private final List<Heard> heard = new ArrayList<>();
    private final Map<String, Long> unansweredSinceNs = new HashMap<>();
    private final NavigableSet<Long> logonsNs = new TreeSet<>();
    // When each accepted request was sent, and when it was answered. A drop copy has the times of its reports.
    private final NavigableMap<Long, Long> servedNs = new TreeMap<>();
    private long newestExecId;

    /** What a session is for. {@code desks} are the SenderSubIDs of its requests, if they have any. */
    record Terms(String name, String beginString, boolean isDropCopy, List<String> desks, boolean massCancels)
    {
    }

    /**
     * How it came back from a fault.
     *
     * @param connectedNs of its first Logon since, or of the fault where it has kept its connection.
     * @param servedNs    of the answer that accepted a request which it sent after that.
     */
    public record Return(long connectedNs, long servedNs)
    {
    }

    /** Begins to log on. Its engine writes all messages into the directory {@code logs}. */
    FixMember(final Terms terms, final int participantId, final List<LocalClientGateway> gateways, final Path logs,
        final long seed)
    {
        super(terms.name, participantId);
        this.terms = terms;
        this.gateways = gateways;
        flow = new MemberFlow(terms, seed);
        initiator = new FixInitiator(
            new FixInitiator.Logon(gateways.getFirst().fixPort(), terms.beginString, name, PASSWORD), true, Map.of(
            Initiator.SETTING_SOCKET_CONNECT_HOST + 1, "127.0.0.1",
            Initiator.SETTING_SOCKET_CONNECT_PORT + 1, gateways.getLast().fixPort(),
            Session.SETTING_LOGON_TIMEOUT, LOGON_SECONDS,
            FileLogFactory.SETTING_FILE_LOG_PATH, logs,
            FileLogFactory.SETTING_INCLUDE_MILLIS_IN_TIMESTAMP, "Y"), new Callbacks());
    }

    public String name()
    {
        return name;
    }

    /** Whether its engine tries this gateway first, each time that it has lost a connection. */
    public boolean prefers(final LocalClientGateway gateway)
    {
        return gateways.getFirst() == gateway;
    }

    public boolean isLoggedOnAt(final LocalClientGateway gateway)
    {
        return initiator.isLoggedOnAt(gateway.fixPort());
    }

    @Override
    void awaitAdmission() throws InterruptedException
    {
        initiator.awaitLogon();
    }

    @Override
    synchronized int answered()
    {
        return servedNs.size();
    }

    @Override
    void act()
    {
        initiator.check();
        if (unanswered() < UNANSWERED_MAX)
        {
            send();
        }
    }

    /** Sends many requests at once, so that a fault finds some at each step of their way. */
    void burst()
    {
        for (int i = 0; i < BURST; i++)
        {
            send();
        }
    }

    private void send()
    {
        if (terms.isDropCopy)
        {
            return;
        }
        // The journal has the requests in the engine's order. The engine's thread must not wait for a send.
        synchronized (initiator)
        {
            initiator.send(nextMessage());
        }
    }

    private synchronized Message nextMessage()
    {
        final MemberFlow.Next next = flow.next();
        requests.add(next.request());
        unansweredSinceNs.put(next.request().clOrdId(), System.nanoTime());

        return next.message();
    }

    private synchronized int unanswered()
    {
        return unansweredSinceNs.size();
    }

    private synchronized void hear(final Heard message)
    {
        final long nowNs = System.nanoTime();
        heard.add(message);
        if (Meaning.CHANGE == message.meaning() && message.change().execId() > newestExecId)
        {
            newestExecId = message.change().execId();
            if (terms.isDropCopy)
            {
                servedNs.put(nowNs, nowNs);
            }
        }
        final Long sentNs = message.isAnswer() ? unansweredSinceNs.remove(message.clOrdId()) : null;
        if (null != sentNs)
        {
            flow.onAnswer(message);
            if (Meaning.REFUSAL != message.meaning())
            {
                servedNs.put(sentNs, nowNs);
            }
        }
    }

    /** Nothing while it has not come back from a fault of that time. */
    public synchronized Optional<Return> returnSince(final long faultNs)
    {
        final long connectedNs = Objects.requireNonNullElse(logonsNs.higher(faultNs), faultNs);

        return Optional.ofNullable(servedNs.higherEntry(connectedNs))
            .map(served -> new Return(connectedNs, served.getValue()));
    }

    @Override
    void rest() throws InterruptedException
    {
        super.rest();
        // What has no answer by then is counted by the check of the journal.
        new Patience(STREAM_PATIENCE, RETRY_MS).await(() -> 0 == unanswered());
    }

    /** Gives its connection up, as its engine would after some missed heartbeats. */
    public void disconnect()
    {
        initiator.disconnect();
    }

    public synchronized MemberJournal journal()
    {
        initiator.check();

        return new MemberJournal(name, participantId(), terms.isDropCopy, List.copyOf(requests), List.copyOf(heard));
    }

    @Override
    public void close()
    {
        super.close();
        initiator.close();
    }

    private final class Callbacks implements FixInitiator.Listener
    {
        @Override
        public void onMessage(final Message message)
        {
            hear(Heard.of(message));
        }

        @Override
        public void onLogonSent()
        {
            synchronized (FixMember.this)
            {
                logonsNs.add(System.nanoTime());
            }
        }
    }
}
