package io.gavel.benchmarks.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.benchmarks.load.Wires;
import io.gavel.ops.cli.Output;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/** The users' clients, on one thread: they note which alerts they are told of, how late, and whether it was theirs. */
final class AlertClients
{
    private static final String OF_ALERTS = "{\"channel\":\"alerts\"";
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final Wires wires;
    private final AlertTape tape;
    private final BitSet told = new BitSet();
    private final Histogram latencyNs = new Histogram(TimeUnit.MINUTES.toNanos(10), 3);
    private int subscribed;
    private long lastTriggerNs;
    private long twice;
    private long wrong;

    /**
     * What came.
     *
     * @param told      alert ids.
     * @param latencyNs after the warm-up.
     * @param wrong     messages that were another user's.
     */
    record Count(BitSet told, Histogram latencyNs, long twice, long wrong)
    {
    }

    AlertClients(final Wires wires, final AlertTape tape)
    {
        this.wires = wires;
        this.tape = tape;
    }

    /** Connects one client for each user, and waits until all are subscribed. */
    void connect(final int port) throws InterruptedException
    {
        final URI server = URI.create("ws://127.0.0.1:" + port);
        for (int i = 0; i < tape.users(); i++)
        {
            final int user = i;
            wires.open(server, text -> onMessage(user, text.toString())).upgrade("/v1/stream", wire ->
                wire.send("{\"op\":\"subscribe\",\"channel\":\"alerts\",\"token\":\"" + AlertTape.user(user) + "\"}"));
        }
        wires.await("each client to be subscribed", PATIENCE, () -> subscribed >= tape.users());
    }

    void endWarmUp()
    {
        latencyNs.reset();
    }

    /** Reads until nothing more has come for a while: what is late is late, and not lost. */
    Count awaitSilence() throws InterruptedException
    {
        lastTriggerNs = System.nanoTime();
        wires.await("the last alert", PATIENCE, () -> System.nanoTime() - lastTriggerNs > SILENCE.toNanos());
        return new Count(told, latencyNs, twice, wrong);
    }

    private void onMessage(final int user, final String text) throws IOException
    {
        final long nowNs = System.nanoTime();
        if (!text.startsWith(OF_ALERTS))
        {
            // Heartbeats.
            return;
        }
        final JsonNode message = Output.JSON.readTree(text);
        final String type = message.path("type").asText();
        if ("subscribed".equals(type))
        {
            subscribed++;
        }
        else if ("trigger".equals(type))
        {
            final int alertId = message.path("alertId").asInt();
            lastTriggerNs = nowNs;
            latencyNs.recordValue(Math.max(0, nowNs - message.path("timeNs").asLong()));
            twice += told.get(alertId) ? 1 : 0;
            wrong += user == tape.owner(alertId) ? 0 : 1;
            told.set(alertId);
        }
    }
}
