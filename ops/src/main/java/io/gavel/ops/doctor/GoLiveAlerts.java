package io.gavel.ops.doctor;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.HostPlan;
import io.gavel.ops.watch.Sample;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows an alert's way: Prometheus reads every process, has the rules, and tells an Alertmanager with a receiver.
 *
 * @param prometheus null where none was named.
 */
record GoLiveAlerts(URI prometheus, Sample venue, List<HostPlan> hosts)
{
    private static final String CHECK = "alerts";
    private static final String FILES = "ops/deploy/monitoring";
    private static final String ALERTMANAGER_MEND = "run Alertmanager (Debian: prometheus-alertmanager), and name it " +
        "under alerting in prometheus.yml, as in " + FILES + "/prometheus.yml";
    private static final String METRICS_MEND = "On each host, let Prometheus reach the metrics: change 127.0.0.1 to " +
        "the host's own address behind each --metrics-host in processes.yaml, and behind gavel.gateway.metrics.host " +
        "in gateway.properties. Then run touch data/processes.reload data/gateway.restart in that host's folder.";

    Finding finding() throws InterruptedException
    {
        final Path written = hosts.isEmpty() ? null : hosts.getFirst().monitoring();
        if (prometheus == null)
        {
            return Finding.unseen(CHECK, "no Prometheus was named", written != null ? String.join("\n",
                "1. Copy " + written + " to a machine that is none of the hosts. If it has gavel0.conf, start those " +
                "tunnels there.",
                "2. Add alerts.yml and alertmanager.yml from " + FILES + " of Gavel's own folder.",
                "3. Put your mail server, pager or webhook into alertmanager.yml.",
                "4. Run Prometheus and Alertmanager there (Debian: prometheus, prometheus-alertmanager).",
                "5. Give this command --prometheus http://HOST:9090") : String.join("\n",
                "1. Gavel's own folder has prometheus.yml, alerts.yml and alertmanager.yml in " + FILES +
                ". Copy them to a machine that is none of the hosts.",
                "2. Put these targets into prometheus.yml: " + String.join(", ", targets()),
                "3. Put your mail server, pager or webhook into alertmanager.yml.",
                "4. Run Prometheus and Alertmanager there (Debian: prometheus, prometheus-alertmanager).",
                "5. " + METRICS_MEND,
                "6. Give this command --prometheus http://HOST:9090"));
        }
        final Optional<JsonNode> rules = ask(prometheus, "api/v1/rules");
        if (rules.isEmpty())
        {
            return Finding.unseen(CHECK, "no Prometheus answers at " + prometheus, "start it, or correct --prometheus");
        }
        if (!rules.get().findValuesAsString("name").contains("GavelNoLeader"))
        {
            return problem("Prometheus lacks Gavel's rules",
                "name a copy of " + FILES + "/alerts.yml under rule_files in prometheus.yml, and restart Prometheus");
        }
        final List<String> unread = unreadTargets();
        if (!unread.isEmpty())
        {
            return problem("Prometheus does not read " + String.join(", ", unread), String.join("\n",
                "1. Start those processes, if they are down.",
                "2. Add each that is missing to the targets of the job gavel in prometheus.yml, under a label venue, " +
                "and restart Prometheus.",
                "3. If it serves its metrics on 127.0.0.1: " + METRICS_MEND));
        }
        return alertmanager();
    }

    private List<String> targets()
    {
        final Stream<String> nodes = venue.clusters().stream()
            .flatMap(cluster -> cluster.status().members().nodes().stream())
            .map(node -> node.host() + ":" + node.statusPort());

        return Stream.concat(nodes, hosts.stream().flatMap(host -> host.metrics().stream())).toList();
    }

    private List<String> unreadTargets() throws InterruptedException
    {
        final String query = URLEncoder.encode("up{job=\"gavel\",venue!=\"\"} == 1", StandardCharsets.UTF_8);
        final List<InetSocketAddress> read = ask(prometheus, "api/v1/query?query=" + query).stream()
            .flatMap(answer -> answer.findValuesAsString("instance").stream())
            .filter(instance -> instance.matches(".+:\\d{1,5}")).map(GoLiveAlerts::address).toList();

        return targets().stream().filter(target -> !read.contains(address(target))).toList();
    }

    // One machine may be named by its name here, and by its address there.
    private static InetSocketAddress address(final String target)
    {
        final int colon = target.lastIndexOf(':');

        return new InetSocketAddress(target.substring(0, colon), Integer.parseInt(target.substring(colon + 1)));
    }

    private Finding alertmanager() throws InterruptedException
    {
        final Optional<URI> named = ask(prometheus, "api/v1/alertmanagers")
            .map(answer -> answer.at("/data/activeAlertmanagers/0/url").stringValue(null)).map(this::seenFromHere);
        if (named.isEmpty())
        {
            return problem("Prometheus tells no Alertmanager of its alerts", ALERTMANAGER_MEND);
        }
        final Optional<JsonNode> status = ask(named.get(), "api/v2/status");
        if (status.isEmpty())
        {
            return Finding.unseen(CHECK, "no Alertmanager answers at " + named.get(), ALERTMANAGER_MEND);
        }

        final JsonNode config = Output.JSON.valueToTree(
            new Yaml(new SafeConstructor(new LoaderOptions())).load(status.get().at("/config/original").asString("")));
        final String name = config.at("/route/receiver").asString("");
        for (final JsonNode receiver : config.path("receivers"))
        {
            final boolean sends = receiver.properties().stream().anyMatch(field -> field.getKey().endsWith("_configs"));
            if (sends && name.equals(receiver.path("name").asString("")))
            {
                return Finding.ok(CHECK, "Prometheus reads " + targets().size() + " processes, and its alerts go to " +
                    "the receiver " + name);
            }
        }
        return problem("Alertmanager's receiver " + name + " sends to nobody",
            "give it email_configs or webhook_configs in alertmanager.yml, and restart Alertmanager");
    }

    /** The root of an Alertmanager. Prometheus gives the address for alerts, and its loopback is its own machine. */
    private URI seenFromHere(final String url)
    {
        final String root = url.replaceFirst("api/v\\d/alerts$", "");

        return URI.create(root.replaceFirst("//(localhost|127\\.0\\.0\\.1):", "//" + prometheus.getHost() + ":"));
    }

    private static Optional<JsonNode> ask(final URI root, final String path) throws InterruptedException
    {
        return NodeStatus.json(URI.create(root.toString().replaceFirst("/*$", "/") + path));
    }

    private static Finding problem(final String seen, final String mend)
    {
        return new Finding(CHECK, Finding.Level.PROBLEM, seen, mend);
    }
}
