package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.gateway.GatewayContext;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a machine's folder tells {@code up} to run.
 *
 * @param backups    the directories of the backups that seal its folder.
 * @param webServers the addresses of its client gateways and consoles, by the names of their processes.
 * @param metrics    where a monitor on another machine would read its processes other than nodes, as host:port.
 */
public record HostPlan(Path folder, int nodes, List<Path> backups, Map<String, URI> webServers, List<String> metrics)
{
    /** The traders of the market file that {@code init} writes for one machine. */
    public static final List<String> SAMPLE_TRADERS = List.of(VenueSecrets.TRADER, VenueSecrets.OTHER_TRADER);

    /** Of a venue's folder, and of the hosts' folders in it. A standby host serves nobody, and is left out. */
    public static List<HostPlan> in(final Path directory) throws IOException
    {
        final List<HostPlan> plans = new ArrayList<>();
        for (final VenueFolder machine : new VenueFolder(directory).machines())
        {
            if (!isStandby(machine))
            {
                plans.add(new HostPlan(machine.path(), machine.nodeFiles().size(), BackupSetup.backupsOf(machine),
                    webServers(machine), metrics(machine, machine)));
            }
        }
        return plans;
    }

    /** Where {@code init --backup} has written the key that opens the backups. */
    public static Path backupKeyIn(final Path directory)
    {
        return directory.resolve(BackupSetup.PRIVATE_KEY);
    }

    /** Where {@code init --hosts} has written the password of the logon for emergencies. */
    public static Path emergencyPasswordIn(final Path directory)
    {
        return new VenueFolder(directory).secrets().resolve(VenueSecrets.EMERGENCY + ".password");
    }

    static boolean isStandby(final VenueFolder machine) throws IOException
    {
        return machine.nodeFiles().stream()
            .anyMatch(file -> !NodeContext.load(file).concludeSettings().copiesFrom().nodes().isEmpty());
    }

    private static Map<String, URI> webServers(final VenueFolder machine) throws IOException
    {
        final Map<String, URI> servers = new LinkedHashMap<>();
        for (final FolderProcess process : machine.processes())
        {
            final boolean isWebServer = process.is(FolderProcess.CLIENT_GATEWAY) || process.is(FolderProcess.CONSOLE);
            if (isWebServer && process.url() != null)
            {
                servers.put(process.name(), process.url());
            }
        }
        return servers;
    }

    /** Of a machine's folder or one of its shards. It may still say loopback, so the host is the machine's node's. */
    static List<String> metrics(final VenueFolder machine, final VenueFolder part) throws IOException
    {
        if (!machine.exists() || machine.nodeFiles().isEmpty())
        {
            return List.of();
        }
        final String host = NodeContext.load(machine.nodeFiles().get(0)).concludeSettings().node().host();
        final List<String> targets = new ArrayList<>();
        for (final FolderProcess process : part.processes())
        {
            final String config = process.is(FolderProcess.GATEWAY) ? process.option("--config") : null;
            final String port = config == null ? process.option("--metrics-port") :
                TextFile.properties(part.path().resolve(config)).getProperty(GatewayContext.METRICS_PORT);
            if (port != null)
            {
                targets.add(host + ":" + port.strip());
            }
        }
        return targets;
    }

    /** The folder that {@code init} has written for the machine which monitors it; null where there is none. */
    public Path monitoring()
    {
        final Path beside = folder.resolveSibling(HostLists.MONITORING);

        return Files.exists(beside.resolve(HostLists.PROMETHEUS_FILE)) ? beside : null;
    }

    /** That of its folder, which for one of several hosts is the host's. */
    public String name()
    {
        return folder.getFileName().toString();
    }
}
