package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.fix.FixLoad;
import io.gavel.benchmarks.load.Wires;
import io.gavel.benchmarks.rest.RestLoad;
import io.gavel.ops.venue.SignedHttp;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The traders who come by REST and by FIX. Each kind has an instrument of its own. */
final class GatewayClients implements AutoCloseable
{
    private static final String REST_SYMBOL = "REST";
    private static final int REST_TRADERS = 10;
    private static final int FIX_SESSIONS = 5;

    final FixLoad fix = new FixLoad(true);
    final RestLoad rest;

    private final Wires wires = new Wires();

    /** Adds them to the venue, and logs them on. */
    GatewayClients(final UpVenue venue) throws IOException, InterruptedException
    {
        try (Traders traders = new Traders(venue, 1))
        {
            traders.waiveFees();
            traders.list(REST_SYMBOL);
            traders.list(FixLoad.SYMBOL);
            for (int i = 0; i < FIX_SESSIONS; i++)
            {
                fix.add(traders.addFixSession(traders.add("firm" + i, FixLoad.SYMBOL)));
            }
            final List<SignedHttp> signers = new ArrayList<>();
            for (int i = 0; i < REST_TRADERS; i++)
            {
                signers.add(new SignedHttp("", traders.addKey(traders.add("trader" + i, REST_SYMBOL))));
            }
            rest = new RestLoad(wires, venue.clientGateway(), signers, REST_SYMBOL);
            rest.openStreams(false);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(fix, wires);
    }
}
