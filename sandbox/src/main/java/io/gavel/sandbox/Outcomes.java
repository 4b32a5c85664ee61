package io.gavel.sandbox;

import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** Decides what happens to orders, beyond what the market does. */
public final class Outcomes
{
    private final Engine engine;
    private final Queue<Outcome> waiting = new ArrayDeque<>();
    private final Set<String> spared = new HashSet<>();

    Outcomes(final Engine engine)
    {
        this.engine = engine;
    }

    /** No outcome meets the orders that this participant sends: it is part of the market, and not under test. */
    public void spare(final String participant)
    {
        synchronized (engine)
        {
            spared.add(participant);
        }
    }

    /** The next new order meets this outcome. */
    public void next(final Outcome outcome)
    {
        synchronized (engine)
        {
            waiting.add(outcome);
        }
    }

    /** For a gateway, before it sends a trader's new order: the outcome that is the gateway's to bring about. */
    public Optional<Outcome> takeAtGateway(final int participantId)
    {
        synchronized (engine)
        {
            return waiting.isEmpty() || !waiting.peek().kind().isOnTheWay() ? Optional.empty() :
                Optional.of(waiting.remove());
        }
    }

    void execute(final Link link, final DirectBuffer message)
    {
        engine.execute(link.sessionId(), message);
    }
}
