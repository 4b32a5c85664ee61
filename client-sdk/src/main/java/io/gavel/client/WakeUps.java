package io.gavel.client;

import io.gavel.client.session.ClientAgent;

import java.util.ArrayList;
import java.util.List;

/** Wakes a client's thread for new commands, once for all that are sent {@link #together}. */
final class WakeUps
{
    private static final ScopedValue<List<ClientAgent>> DUE = ScopedValue.newInstance();

    private WakeUps()
    {
    }

    static void together(final Runnable sending)
    {
        final List<ClientAgent> due = new ArrayList<>(1);
        try
        {
            ScopedValue.where(DUE, due).run(sending);
        }
        finally
        {
            due.forEach(ClientAgent::wake);
        }
    }

    static void onCommand(final ClientAgent agent)
    {
        if (!DUE.isBound())
        {
            agent.wake();
        }
        else if (!DUE.get().contains(agent))
        {
            DUE.get().add(agent);
        }
    }
}
