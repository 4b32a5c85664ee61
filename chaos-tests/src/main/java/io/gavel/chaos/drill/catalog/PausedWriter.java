package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Subprocess;
import org.awaitility.Awaitility;

import java.nio.file.Files;
import java.time.Duration;

/** Two client gateways share their records, and the one that writes them stands still. */
final class PausedWriter
{
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int FIX_TRADERS = 3;
    private static final int RATE_MAX = 30;

    private PausedWriter()
    {
    }

    static Drill drill()
    {
        return new Drill("paused-writer",
            "Freezes the client gateway that writes to a shared PostgreSQL. The other gateway takes over the " +
            "writing, and sends reports over FIX.",
            5, PausedWriter::run).venuePerRound(() -> new VenueContext().withGateway(false).withFix()).withDatabase()
            .clients(new Clients(0, FIX_TRADERS, RATE_MAX, Build.own()));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final LocalClientGateway traded = stage.venue().clientGateway();
        final LocalClientGateway other = stage.venue().addClientGateway("other-gateway", stage.load().operator());
        // The traders' gateway was there first, so it writes. Its own pause makes it the reader.
        pause(stage, traded, paused -> awaitLog(other, "this process writes now"));
        pause(stage, other, paused ->
        {
            paused.fault("SIGSTOP of the gateway that writes");
            paused.awaitNewAnswer();
            awaitLog(traded, "this process writes now");
        });
    }

    private static void pause(final DrillStage stage, final LocalClientGateway writer, final Drill.Round meanwhile)
        throws Exception
    {
        Subprocess.signal("STOP", writer.pid());
        try
        {
            meanwhile.run(stage);
        }
        finally
        {
            Subprocess.signal("CONT", writer.pid());
        }
        awaitLog(writer, "this one reads now");
        stage.mended("SIGCONT of the gateway that wrote: it reads");
        stage.load().awaitAnswersOfEach(20);
    }

    private static void awaitLog(final LocalClientGateway gateway, final String words)
    {
        Awaitility.await("'" + words + "' in " + gateway.log()).atMost(PATIENCE).dontCatchUncaughtExceptions()
            .until(() -> Files.readString(gateway.log()).contains(words));
    }
}
