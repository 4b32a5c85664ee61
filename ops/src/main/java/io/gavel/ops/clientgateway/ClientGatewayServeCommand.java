package io.gavel.ops.clientgateway;

import io.gavel.client.ConnectionListener;
import io.gavel.client.transport.Gateways;
import io.gavel.gateway.projection.Retention;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ServerOptions;
import io.gavel.ops.cli.StoreSizeConverter;
import io.gavel.ops.launcher.GroupOptions;
import io.gavel.ops.ledger.LedgerAccess;
import io.gavel.ops.ledger.ShardReportsOption;
import io.gavel.process.ShutdownHook;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.http.WebServer;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.records.Coverage;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs a client gateway in the foreground, until it is asked to end. */
@Command(name = "serve",
    description = "Run the client gateway, where traders with an API key place orders and read their accounts.")
public final class ClientGatewayServeCommand extends ServerCommand
{
    @Option(names = "--master-key-file", required = true, paramLabel = "FILE",
        description = "Its first line opens the secrets of API keys: 32 or more random characters, the same for all " +
            "gateways of a venue.")
    private Path masterKey;

    @Option(names = "--previous-master-key-file", paramLabel = "FILE",
        description = "During a rotation, the master key that is given up: it still opens secrets.")
    private Path previousMasterKey;

    @Option(names = "--accept-unopened-keys",
        description = "Start although the master key opens none of the venue's HMAC keys, as after it was lost.")
    private boolean acceptsUnopenedKeys;

    @Option(names = "--market-data", paramLabel = "URL",
        description = "The market data gateway, whose data and page are then served here too.")
    private URI marketData;

    @Option(names = "--shard-market-data", paramLabel = "ID=URL",
        description = "The market data gateway of a further shard. Repeat it for each; --market-data is shard 0's.")
    private Map<Integer, URI> shardMarketData = new TreeMap<>();

    @Option(names = "--records", paramLabel = "JDBC-URL",
        description = "A PostgreSQL database for orders and executions (default: a file in --data).")
    private String records;

    @Option(names = "--records-days", paramLabel = "N", description = "Days that an order is kept after its end; 0 " +
        "for ever. Without this and --records-size, new records keep 30 days and 16g, and older ones all.")
    private Integer recordsDays;

    @Option(names = "--records-size", paramLabel = "SIZE", converter = StoreSizeConverter.class,
        description = "What the records may take, such as 100g, or unlimited.")
    private Long recordsBytes;

    @Option(names = "--reports", paramLabel = "DIR|JDBC-URL", converter = LedgerAccess.Converter.class,
        description = "The reporter's directory or database, from which traders then get their own reports.")
    private LedgerAccess reports;

    @Mixin
    private ShardReportsOption shardReports;

    @Option(names = "--notifier", paramLabel = "FILE", description = "The notifier's settings, which the market " +
        "data gateways have too. Traders can then choose notifications, and set alerts with their API keys.")
    private Path notifier;

    @Option(names = "--replay-all",
        description = "Fill blank records with all events that the venue has, however long that takes (default: " +
        "begin with the newest snapshot where there are more than 64 MiB).")
    private boolean replaysAll;

    @Option(names = "--ipc-dir", paramLabel = "DIR", description = "gavel.aeron.dir of a node on this machine that " +
        "has gavel.ipc=true: orders use its shared memory while it leads.")
    private Path[] ipcDirectories = {};

    @Mixin
    private GroupOptions groups;

    @Option(names = "--groups-trust", paramLabel = "FILE",
        description = "The certificates of the gateways in --groups, as PEM (default: those that the JDK trusts).")
    private Path groupsTrust;

    @Mixin
    private ConsumerOption consumer;

    @Mixin
    private ServerOptions server;

    @Option(names = "--data", required = true, paramLabel = "DIR",
        description = "Directory of the gateway's journal and records.")
    private Path data;

    @Option(names = "--fix-port", paramLabel = "PORT", description = "Serve FIX on this port; 0 for any that is free.")
    private Integer fixPort;

    @Option(names = "--fix-dir", paramLabel = "DIR",
        description = "Directory of the messages that it has sent by FIX (default: fix in --data).")
    private Path fixDirectory;

    @Option(names = "--fix-days", paramLabel = "N", description = "Days that a FIX session can have a message " +
        "resent; 0 for ever. Without this and --fix-size, a new store keeps 30 days and 1g, and an older one all.")
    private Integer fixDays;

    @Option(names = "--fix-size", paramLabel = "SIZE", converter = StoreSizeConverter.class,
        description = "What the store of one FIX session may take, such as 500m, or unlimited.")
    private Long fixBytes;

    @Option(names = "--fix-test-venue",
        description = "Take FIX Logons with TestMessageIndicator (464) = Y. Their orders trade like any others.")
    private boolean isFixTestVenue;

    @Option(names = "--sdk-port", paramLabel = "PORT",
        description = "Serve the SDK over TLS on this port; 0 for any that is free. Needs a certificate.")
    private Integer sdkPort;

    @Option(names = "--patience", defaultValue = "10s", paramLabel = "DURATION",
        description = "How long a request waits for the venue (default: ${DEFAULT-VALUE}).")
    private Duration patience;

    @Option(names = "--drain", defaultValue = "2s", paramLabel = "DURATION", description = "After SIGTERM, how long " +
        "requests may take to end, and FIX sessions to log out (default: ${DEFAULT-VALUE}).")
    private Duration drain;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final BlockingQueue<RuntimeException> failures = new ArrayBlockingQueue<>(1);
        try (ClientGateway gateway = ClientGateway.launch(settings(failures)))
        {
            ShutdownHook.add("client-gateway", () ->
            {
                try (gateway)
                {
                    gateway.drain(drain);
                }
            });
            gateway.refusal().thenAccept(failures::offer);
            metrics.serveDuring("client-gateway", gateway, output, () ->
            {
                output.print(Output.object().put("url", gateway.url()).put("fixPort", gateway.fixPort())
                    .put("sdkPort", gateway.sdkPort()),
                    (sdkPort == null ? "" : "SDK on port " + gateway.sdkPort() + System.lineSeparator()) +
                    (fixPort == null ? "" : "FIX on port " + gateway.fixPort() + System.lineSeparator()) +
                    "client gateway listening on " + gateway.url());
                final RuntimeException failure = failures.poll(lifeMs(), TimeUnit.MILLISECONDS);
                if (failure != null)
                {
                    throw failure;
                }
            });
        }
        catch (final IOException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
        catch (final GatewayConfigurationException e)
        {
            throw output.wrongArgument(e.getMessage());
        }
        return 0;
    }

    private ClientGateway.Settings settings(final BlockingQueue<RuntimeException> failures) throws IOException
    {
        final Retention kept = StoreSizeConverter.retention("--records-days", recordsDays, recordsBytes, output);
        if (records != null && (!records.startsWith("jdbc:postgresql://") || records.contains("password=")))
        {
            throw output.wrongArgument(
                "--records: expected jdbc:postgresql://host/database?user=name, with the password in ~/.pgpass");
        }
        checkMarketData(output);
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.masterKey = readMasterKey(masterKey, "--master-key-file", output);
        if (previousMasterKey != null)
        {
            settings.masterKey =
                settings.masterKey.after(readMasterKey(previousMasterKey, "--previous-master-key-file", output));
        }
        settings.acceptsUnopenedKeys = acceptsUnopenedKeys;
        settings.logon = venue.serverContext(output).connectTimeout(Duration.ofSeconds(60))
            .ipcDirectories(ipcDirectories)
            .connectionListener(new ConnectionListener()
            {
                @Override
                public void onFenced()
                {
                    failures.offer(new CommandFailure("another session has taken the participant's connection over: " +
                        "give each gateway one of its own by --connection"));
                }

                @Override
                public void onEnded(final Throwable cause)
                {
                    failures.offer(
                        new CommandFailure("the session with the venue has ended: " + Errors.describe(cause), cause));
                }
            });
        settings.directory = data;
        settings.marketData = marketData;
        settings.shardMarketData = shardMarketData;
        settings.recordsUrl = records;
        settings.recordsDays = kept.days();
        settings.recordsBytes = kept.bytes();
        settings.consumer = consumer.name();
        settings.replaysAll = replaysAll;
        final LedgerAccess ofVenue = shardReports.join(reports, LedgerAccess::withShards, Map.of(), output);
        settings.reports = ofVenue == null ? null : ofVenue.traderReports();
        settings.payments = ofVenue == null ? null : ofVenue.payments();
        settings.patience = patience;
        settings.notifier = notifier == null ? null : NotifierSettings.read(notifier);
        server.applyTo(settings, data, output);
        applyGroups(settings);
        if (sdkPort != null)
        {
            output.checkRange("--sdk-port", sdkPort, 0, 65_535);
            output.refuseIf(settings.tls == null,
                "expected --sdk-port together with --tls-certificate or --tls-self-signed");
            settings.sdkPort = sdkPort;
        }
        output.refuseIf(isFixTestVenue && fixPort == null, "expected --fix-test-venue together with --fix-port");
        if (fixPort != null)
        {
            output.checkRange("--fix-port", fixPort, 0, 65_535);
            settings.fix = server.fix(settings);
            settings.fix.port = fixPort;
            settings.fix.isForTests = isFixTestVenue;
            settings.fix.directory = fixDirectory;
            settings.fix.retention = StoreSizeConverter.retention("--fix-days", fixDays, fixBytes, output);
        }
        else if (fixDirectory != null || fixDays != null || fixBytes != null)
        {
            final String option = fixDirectory != null ? "--fix-dir" : fixDays != null ? "--fix-days" : "--fix-size";
            throw output.wrongArgument("expected " + option + " together with --fix-port");
        }
        return settings;
    }

    private void checkMarketData(final Output output)
    {
        output.checkValue("--market-data", marketData, marketData == null || isHttp(marketData), "http://host:port/");
        shardMarketData.forEach((id, url) ->
        {
            if (marketData == null || id < 1 || id >= ShardMap.SHARDS_MAX || !isHttp(url))
            {
                throw output.wrongArgument("--shard-market-data " + id + "=" + url + ": expected a shard from 1 to " +
                    (ShardMap.SHARDS_MAX - 1) + " and http://host:port/, together with --market-data for shard 0");
            }
        });
    }

    private static boolean isHttp(final URI url)
    {
        return url.getHost() != null && url.toString().matches("https?://.*");
    }

    private void applyGroups(final ClientGateway.Settings settings) throws IOException
    {
        output.refuseIf(groupsTrust != null && groups.file() == null, "expected --groups-trust together with --groups");
        final Coverage coverage = groups.coverage(output);
        settings.serves = coverage.participants();
        settings.forgetsOthers = coverage.forgetsOthers();
        settings.groups = groups.file();
        settings.groupsTrust =
            groupsTrust == null ? null : output.checked("--groups-trust", () -> Gateways.trusting(groupsTrust));
        groups.read(output, file -> WebServer.groupsOf(settings));
    }

    static MasterKey readMasterKey(final Path file, final String option, final Output output)
    {
        return output.checked(option + " " + file, () -> MasterKey.ofLine(Secrets.asWritten(file)));
    }
}
