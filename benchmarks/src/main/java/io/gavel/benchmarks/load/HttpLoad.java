package io.gavel.benchmarks.load;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Requests on some connections, of which each sends the next when it has the answer to its last. For one step. */
public final class HttpLoad extends ChainedLoad implements AutoCloseable
{
    private static final int PACED_CONNECTIONS_MAX = 100;
    // The gateway ends a connection that has been idle for 30 seconds.
    private static final long IDLE_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final List<Connection> connections = new ArrayList<>();
    private final Wires wires;
    private final URI server;
    private final Supplier<Call> calls;

    /**
     * A whole request, and what checks its answer.
     *
     * @param isAnswer gets head and body. False has the request sent again, and its latency goes on.
     */
    public record Call(Supplier<String> request, Predicate<String> isAnswer)
    {
    }

    public HttpLoad(final Wires wires, final URI server, final Supplier<Call> calls)
    {
        this.wires = wires;
        this.server = server;
        this.calls = calls;
    }

    /**
     * The text of a request.
     *
     * @param line    method and path.
     * @param headers names and values in turn.
     */
    public static String request(final String line, final String body, final String... headers)
    {
        final StringBuilder text = new StringBuilder(line).append(" HTTP/1.1\r\nHost: localhost\r\n");
        for (int i = 0; i < headers.length; i += 2)
        {
            text.append(headers[i]).append(": ").append(headers[i + 1]).append("\r\n");
        }
        return text.append("Content-Type: application/json\r\nContent-Length: ").append(body.length())
            .append("\r\n\r\n").append(body).toString();
    }

    /** An open loop waits where requests would queue at the gateway until their signatures are too old. */
    @Override
    public boolean send(final long dueNs)
    {
        return (!isPaced() || unanswered() < PACED_CONNECTIONS_MAX) && super.send(dueNs);
    }

    @Override
    protected void sendNext(final int slot)
    {
        closeIdleBehind(slot);
        if (slot == connections.size())
        {
            connections.add(new Connection(slot));
        }
        connections.get(slot).send(calls.get());
    }

    /** An open loop takes the lowest free slot, so it needs the last connections only after a delay. */
    private void closeIdleBehind(final int slot)
    {
        for (int last = connections.size() - 1; last > slot && connections.get(last).isIdle(); last--)
        {
            connections.remove(last).wire.close();
        }
    }

    @Override
    public void idle()
    {
        wires.poll();
    }

    @Override
    public void close()
    {
        connections.forEach(connection -> connection.wire.close());
    }

    private final class Connection
    {
        private final Wires.Wire wire = wires.open(server, this::onMessage);
        private final int slot;
        // Null between an answer and the next request.
        private Call call;
        private long sentNs;

        private Connection(final int slot)
        {
            this.slot = slot;
        }

        private void send(final Call next)
        {
            call = next;
            sentNs = System.nanoTime();
            wire.send(call.request.get());
        }

        private boolean isIdle()
        {
            return null == call && System.nanoTime() - sentNs > IDLE_NS_MAX;
        }

        private void onMessage(final CharSequence answer)
        {
            if (call.isAnswer.test(answer.toString()))
            {
                call = null;
                onAnswer(System.nanoTime() - sentNs);
                onDone(slot);
                return;
            }
            Wires.expect(System.nanoTime() - sentNs < patienceNs(), "a request to succeed in the end", answer);
            wire.send(call.request.get());
        }
    }
}
