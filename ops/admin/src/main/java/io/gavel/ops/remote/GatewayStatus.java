package io.gavel.ops.remote;

import io.gavel.ops.cli.CommandFailure;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Asks a market data gateway how far it has read the venue's events. */
public final class GatewayStatus
{
    private static final long POLL_MS = 20;

    private GatewayStatus()
    {
    }

    /**
     * Waits until a gateway has seen an event.
     *
     * @param eventSeq of the event; 0 for a gateway that has only to be live.
     * @param timeout  how long at most.
     * @throws InterruptedException where the thread is interrupted.
     * @throws CommandFailure       where the gateway does not get there in time, or does not answer.
     */
    public static void awaitEvent(final URI gateway, final long eventSeq, final Duration timeout)
        throws InterruptedException
    {
        final Optional<JsonNode> status = statusAt(gateway, eventSeq, timeout);
        if (!isLiveAt(status, eventSeq))
        {
            throw new CommandFailure("the gateway " + gateway + (status.isEmpty() ? " does not answer" :
                " is not live at event " + eventSeq + " after " + timeout.toSeconds() + " s: " + status.get()));
        }
    }

    /** What a gateway says once it is live at an event, or when the time is over. */
    public static Optional<JsonNode> statusAt(final URI gateway, final long eventSeq, final Duration timeout)
        throws InterruptedException
    {
        return new Patience(timeout, POLL_MS)
            .poll(() -> NodeStatus.json(gateway.resolve("/v1/status")), status -> isLiveAt(status, eventSeq));
    }

    private static boolean isLiveAt(final Optional<JsonNode> status, final long eventSeq)
    {
        return status.isPresent() && "LIVE".equals(status.get().path("state").asString()) &&
            status.get().path("eventSeq").asLong(-1) >= eventSeq;
    }
}
