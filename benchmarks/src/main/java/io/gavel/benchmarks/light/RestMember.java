package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.HttpLoad;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.venue.SignedHttp;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Its order is answered by the HTTP response. It opens another connection when all are busy. A thread of its own reads
 * them, so that no answer waits while the sender sleeps.
 */
final class RestMember extends LightMember
{
    private static final String OK = "HTTP/1.1 200";
    private static final String TOO_OLD = "\"code\":\"TIME_OUTSIDE_WINDOW\"";

    private final Wires wires = new Wires();
    // The gateway ends an idle connection. So they take turns, and are closed after each step.
    private final Queue<Connection> free = new ConcurrentLinkedQueue<>();
    private final URI gateway;
    private final SignedHttp signer;
    private volatile boolean isReading;

    /** Returns when the gateway has learnt of the key. */
    RestMember(final URI gateway, final SignedHttp signer) throws IOException
    {
        this.gateway = gateway;
        this.signer = signer;
        try (HttpLoad load = new HttpLoad(wires, gateway,
            () -> new HttpLoad.Call(() -> signed("GET", "/v1/orders", ""), answer -> answer.startsWith(OK))))
        {
            new LoadLoop(load, "a read", ReadingProgress.NONE).count(1, 1);
        }
    }

    @Override
    StepStats run(final Schedule schedule) throws InterruptedException
    {
        final Thread reader = new Thread(this::read, "light-rest-reader");
        isReading = true;
        reader.start();
        try
        {
            return super.run(schedule);
        }
        finally
        {
            // The reader ends first, because it would fail at a connection that is closed under it.
            isReading = false;
            wires.wakeUp();
            reader.join();
            free.forEach(connection -> connection.wire.close());
            free.clear();
        }
    }

    @Override
    void send(final String clOrdId)
    {
        final Connection connection = free.isEmpty() ? new Connection() : free.remove();
        connection.clOrdId = clOrdId;
        connection.wire.send(signed("POST", "/v1/order", "{\"clOrdId\":\"" + clOrdId + "\",\"symbol\":\"" +
            LightMembers.SYMBOL + "\",\"side\":\"BUY\",\"ordType\":\"LIMIT\",\"timeInForce\":\"IOC\"," +
            "\"orderQty\":\"1\",\"price\":\"" + PRICE + "\"}"));
    }

    private String signed(final String method, final String path, final String body)
    {
        return HttpLoad.request(method + " " + path, body, signer.headers(method, path, "", body));
    }

    private void read()
    {
        try
        {
            while (isReading)
            {
                wires.poll();
            }
        }
        catch (final RuntimeException e)
        {
            onFailure(e);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.close(wires);
    }

    private final class Connection
    {
        private final Wires.Wire wire;
        private volatile String clOrdId;

        private Connection()
        {
            wire = wires.open(gateway, text -> onAnswer(text.toString()));
            wires.wakeUp();
        }

        private void onAnswer(final String answer)
        {
            final String sent = clOrdId;
            final boolean isAccepted = answer.startsWith(OK) && answer.contains("\"clOrdId\":\"" + sent + "\"");
            Wires.expect(isAccepted || answer.contains(TOO_OLD), "the acceptance of " + sent, answer);
            free.add(this);
            if (isAccepted)
            {
                onAccepted(sent);
            }
            else
            {
                onExpired(sent);
            }
        }
    }
}
