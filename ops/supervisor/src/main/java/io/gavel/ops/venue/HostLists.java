package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.format.Directories;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the files that list the processes of all hosts: for the consoles, and for Prometheus. */
final class HostLists
{
    /** In the operator's folder: that of the machine which monitors the hosts. */
    static final String MONITORING = "monitoring";
    static final String PROMETHEUS_FILE = "prometheus.yml";
    /** In each host's folder. */
    static final String CONSOLES = "consoles.txt";

    private static final String PROMETHEUS = """
        # ./gavel writes this file anew when the hosts change.
        global: {scrape_interval: 5s, evaluation_interval: 5s}
        rule_files: [alerts.yml]
        alerting: {alertmanagers: [{static_configs: [{targets: ["localhost:9093"]}]}]}
        scrape_configs:
          - job_name: gavel
            static_configs:
        """;

    private HostLists()
    {
    }

    static void write(final Path operators) throws IOException
    {
        final List<VenueFolder> hosts = new VenueFolder(operators).machines();
        for (final VenueFolder host : hosts)
        {
            if (!consolesOf(host).isEmpty())
            {
                Files.writeString(host.path().resolve(CONSOLES), consolesBeside(host, hosts));
            }
        }
        if (Files.isDirectory(operators.resolve(MONITORING)))
        {
            Files.writeString(operators.resolve(MONITORING).resolve(PROMETHEUS_FILE), prometheus(operators));
        }
    }

    private static String consolesBeside(final VenueFolder own, final List<VenueFolder> hosts) throws IOException
    {
        final StringBuilder text = new StringBuilder("# The consoles with which this one shares second factors.\n");
        for (final VenueFolder host : hosts)
        {
            if (!host.equals(own))
            {
                consolesOf(host).forEach(console -> text.append(console.url()).append('\n'));
            }
        }
        return text.toString();
    }

    private static List<FolderProcess> consolesOf(final VenueFolder host) throws IOException
    {
        return host.processes().stream().filter(each -> CONSOLES.equals(each.option("--factor-peers"))).toList();
    }

    private static String prometheus(final Path operators) throws IOException
    {
        final Map<String, List<String>> targets = new TreeMap<>();
        for (final HostPlan host : HostPlan.in(operators))
        {
            addTargets(targets, "main", new VenueFolder(host.folder()), host.metrics());
        }
        for (final Path folder : Directories.entries(operators))
        {
            for (final Map.Entry<Integer, VenueFolder> shard : new VenueFolder(folder).shards().entrySet())
            {
                if (!HostPlan.isStandby(shard.getValue()))
                {
                    addTargets(targets, "main/shard" + shard.getKey(), shard.getValue(),
                        HostPlan.metrics(new VenueFolder(folder), shard.getValue()));
                }
            }
        }
        return targets.entrySet().stream().map(each -> "      - labels: {venue: " + each.getKey() + "}\n" +
            "        targets: [\"" + String.join("\", \"", each.getValue()) + "\"]\n")
            .collect(Collectors.joining("", PROMETHEUS, ""));
    }

    private static void addTargets(final Map<String, List<String>> targets, final String label,
        final VenueFolder folder, final List<String> others) throws IOException
    {
        final List<String> list = targets.computeIfAbsent(label, first -> new ArrayList<>());
        for (final Path file : folder.nodeFiles())
        {
            final Members.Node node = NodeContext.load(file).concludeSettings().node();
            list.add(node.host() + ":" + node.statusPort());
        }
        list.addAll(others);
    }
}
