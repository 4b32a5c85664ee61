package io.gavel.engine;

import io.gavel.engine.id.Restores;
import org.agrona.DirectBuffer;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;

/** Inputs go to an exchange as they come. */
class DirectInput implements RandomFlow.Input
{
    private final Exchange exchange;

    DirectInput(final Exchange exchange)
    {
        this.exchange = exchange;
    }

    @Override
    public void onOpen(final long sessionId, final int participantId, final long nowNs)
    {
        exchange.onSessionOpened(sessionId, participantId, BY_PASSWORD, nowNs);
    }

    @Override
    public void onClose(final long sessionId, final long nowNs)
    {
        exchange.onSessionClosed(sessionId, nowNs);
    }

    @Override
    public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
    {
        exchange.onMessage(sessionId, buffer, 0, length, nowNs);
    }

    @Override
    public void onTimer(final long timerId, final long nowNs)
    {
        exchange.onTimer(timerId, nowNs);
    }

    @Override
    public void onNewTerm(final long nowNs, final int behaviourVersionMax, final int restores)
    {
        exchange.onNewLeadershipTerm(nowNs, behaviourVersionMax, Restores.leftOpen(restores));
    }
}
