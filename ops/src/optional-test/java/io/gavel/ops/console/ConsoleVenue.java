package io.gavel.ops.console;

import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.Reports;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** A venue in this JVM with a console, the operator olga and the risk officer rita. */
final class ConsoleVenue implements AutoCloseable
{
    static final String PASSWORD = "secret";

    final TradedVenue venue;
    final Console console;
    // Null on a node.
    private final SandboxCore core;
    private final String members;

    private ConsoleVenue(final SandboxCore core) throws IOException
    {
        this.core = core;
        venue = core == null ? new TradedVenue() : new TradedVenue(core);
        members = core == null ? venue.cluster().membersText() : TestCluster.freeMembers(1).toString();
        TradedVenue.done(venue.operator().addParticipant("olga", PASSWORD.toCharArray(), Role.OPERATOR));
        TradedVenue.done(venue.operator().addParticipant("rita", PASSWORD.toCharArray(), Role.RISK_OFFICER));
        console = new Console(settings(13));
    }

    static ConsoleVenue onANode() throws IOException
    {
        return new ConsoleVenue(null);
    }

    /** It has no status port and no snapshots, so the console shows its one node as down. */
    static ConsoleVenue onASandbox() throws IOException
    {
        return new ConsoleVenue(new SandboxCore());
    }

    /** Of a console that has a connection and a directory to itself. */
    Console.Settings settings(final int connectionId)
    {
        final Console.Settings settings = new Console.Settings();
        settings.venue = new VenueFile(members, URI.create(venue.url()), null, Map.of(), null);
        settings.directory = venue.directory().resolve("console-" + connectionId);
        settings.reports = Reports.at(reporterDirectory().toString());
        settings.follower = TestCluster.FOLLOWER;
        settings.connectionId = connectionId;
        settings.logonTimeout = Duration.ofSeconds(60);
        settings.requestsPerSecond = 0;
        if (core != null)
        {
            settings.logons = () -> core.context(VenueFile.OPERATOR);
            settings.events = reader -> new SandboxEvents(core.sandbox());
        }
        return settings;
    }

    /** The same of a console that finds the client gateway, and a backup in {@link #reportBackup}. */
    Console.Settings wholeSettings(final int connectionId)
    {
        final Console.Settings settings = settings(connectionId);
        settings.venue = new VenueFile(members, URI.create(venue.url()), URI.create(venue.url()), Map.of(), null);
        settings.backup = venue.directory().toUri();
        return settings;
    }

    /** Writes what a backup would. A time in the future keeps it from falling silent. */
    void reportBackup(final Instant time, final String state, final int stalledSeconds) throws IOException
    {
        Secrets.write(venue.directory().resolve("backup.json"), Output.object().put("time", time.toString())
            .put("state", state).put("stalledSeconds", stalledSeconds).put("followedNode", 0).toString());
    }

    /** Of a sandbox: starts the reporter whose ledger the console reads. The caller closes it. */
    Reporter reporter() throws IOException
    {
        return Reporter.launch(new Reporter.Context().directory(reporterDirectory()).source(core.events()));
    }

    private Path reporterDirectory()
    {
        return venue.directory().resolve("reporter");
    }

    static String name(final TradedVenue.Trader trader)
    {
        return Call.await(trader.sdk().self()).name();
    }

    /** A limit order for AAPL. */
    static ExecutionReport place(
        final TradedVenue.Trader trader, final String clOrdId, final Side side, final int shares, final String price)
    {
        return Call.await(trader.sdk().placeOrder(NewOrder.limit("AAPL", side, BigDecimal.valueOf(shares),
            new BigDecimal(price)).account(trader.accountId()).clOrdId(clOrdId)));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(console, venue);
    }
}
