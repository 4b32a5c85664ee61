package io.gavel.ops.deploy;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.VenueFile;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import io.gavel.text.TextFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What Helm makes of the chart without a cluster. */
@Tag("slow")
class ChartTest
{
    static final Path CHART = Path.of("deploy/helm/gavel").toAbsolutePath();

    private static final String DATABASE = "jdbc:postgresql://database/gavel?user=gavel";
    private static final String[] EVERYTHING = { "market.file=assets: []", "market.passwords=traders",
        "secrets.postgres=pgpass", "reporter.database=" + DATABASE, "imagePullSecrets={registry}" };

    @TempDir
    private Path dir;

    @BeforeEach
    void requireHelm()
    {
        Prerequisites.requireProgram("helm", "kubernetes-helm of conda-forge");
    }

    @Test
    void shouldHaveOnlyCommandsAndSettingsThatGavelKnows() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render(EVERYTHING);
        final List<String> commands = new ArrayList<>();
        for (final JsonNode object : objects.values())
        {
            final String[] words = Output.JSON.convertValue(
                object.at("/spec/template/spec/containers/0").get("args"), String[].class);
            if (null != words && words.length > 0)
            {
                Run.parse(words);
                commands.add(words[0]);
            }
        }
        assertEquals(List.of("apply", "apply", "backup", "console", "client-gateway", "client-gateway", "gateway",
            "node", "reporter"), commands);

        for (final Map.Entry<String, JsonNode> file : objects.get("ConfigMap v-files").path("data").properties())
        {
            Files.writeString(dir.resolve(file.getKey()), file.getValue().asString());
        }
        GatewayContext.load(dir.resolve("gateway.properties"));
        assertEquals(DATABASE, VenueFile.read(dir.resolve("venue.properties")).reports());
        TextFile.properties(dir.resolve("node.properties")).stringPropertyNames()
            .forEach(key -> assertNotNull(NodeSetting.byKey(key), key));
    }

    @Test
    void shouldGiveEachPodOnlyTheSecretsOfItsProcess() throws IOException, InterruptedException
    {
        final Map<String, String> secrets = new TreeMap<>();
        for (final JsonNode object : render(EVERYTHING).values())
        {
            final JsonNode pod = object.at("/spec/template/spec");
            if (!pod.isMissingNode())
            {
                final TreeSet<String> given = new TreeSet<>(pod.findValuesAsString("secretName"));
                Stream.of("secret", "secretKeyRef").flatMap(kind -> pod.findValues(kind).stream())
                    .forEach(source -> given.addAll(source.findValuesAsString("key")));
                secrets.put(pod.at("/containers/0/name").asString(), String.join(" ", given));
            }
        }

        assertEquals(Map.of(
            "node", "follower.key follower.key.previous node.key node.key.accepted operator.verifier",
            "market-data", "follower.key",
            "client-gateway", "gateway.password master.key master.key.previous pgpass v-gateway-tls",
            "console", "ca.crt follower.key pgpass v-console-tls",
            "reporter", "follower.key pgpass",
            "backup", "operator.password",
            "cli", "ca.crt operator.password pgpass",
            "setup", "gateway.password operator.password",
            "market", "operator.password traders",
            "secrets", ""), secrets);
    }

    @Test
    void shouldServeAndWatchClientGatewaysOnlyByTls() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("shards=1");

        assertFalse(objects.toString().contains("--plain-too"));
        assertTrue(objects.get("ConfigMap v-files").path("data").path(VenueFile.NAME).asString()
            .contains("gavel.client.gateway.url=https://"));
    }

    @Test
    void shouldTellTheNodesOfEachKindOfProcess() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("clientGateways.tlsSecret=own", "clientGateways.url=https://x/");

        for (final String each : List.of("client-gateway", "market-data", "console", "reporter", "backup"))
        {
            final int port = objects.get("Service v-" + each + "-health").at("/spec/ports/0/port").asInt();
            assertTrue(objects.get("StatefulSet v-node").toString().contains(each + "=v-" + each + "-health:" + port));
        }
        assertTrue(objects.get("ConfigMap v-files").toString().contains("gavel.client.gateway.url=https://x/"));
    }

    @Test
    void shouldGiveEachShardItsOwnNodesAndFollowers() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("shards=2", "reporter.database=" + DATABASE,
            "reporter.shardDatabases.1=" + DATABASE + "1", "nodes.shardHeld.1=[2]");

        final JsonNode files = objects.get("ConfigMap v-files").path("data");
        final VenueFile venue =
            VenueFile.read(Files.writeString(dir.resolve(VenueFile.NAME), files.path(VenueFile.NAME).asString()));
        final String members = venue.shards().get(1).members();
        assertTrue(members.startsWith("v-shard1-node-0.v-shard1-node:9000,"), members);
        assertEquals(Map.of(1, DATABASE + "1"), venue.shardReports());
        assertEquals(
            List.of("", "2"), List.of(files.path("held-nodes").asString(), files.path("shard1-held-nodes").asString()));
        for (final String kind : List.of("node", "market-data"))
        {
            final JsonNode set = objects.get("StatefulSet v-shard1-" + kind);
            assertTrue(files.path(set.at("/spec/template/spec/volumes").findValuesAsString("key").get(0)).asString()
                .contains(members), kind);
            assertEquals(set.at("/spec/selector/matchLabels/app.kubernetes.io~1component"),
                objects.get("NetworkPolicy v-shard1-" + kind)
                .at("/spec/podSelector/matchLabels/app.kubernetes.io~1component"));
        }
        assertTrue(arguments(objects, "shard1-reporter").containsAll(List.of(members, DATABASE + "1")));
        assertTrue(arguments(objects, "gateway-odd")
            .containsAll(List.of("1=" + venue.shards().get(1).gateway(), "1=" + DATABASE + "1")));
        assertEquals("courier", arguments(objects, "courier").get(0));
        assertFalse(objects.get("StatefulSet v-courier").get("spec").has("volumeClaimTemplates"));
        assertTrue(objects.get("Service v-gateway").findValuesAsString("port").contains("8444"));
        assertTrue(objects.get("NetworkPolicy v-every-pod").toString().contains("shard1-node"));
        final Matcher add = Pattern.compile("gavel (shard add [^\\\\]*)").matcher(objects.toString());
        assertTrue(add.find() && add.group(1).startsWith("shard add " + members));
        Run.parse(add.group(1).split(" "));
    }

    @Test
    void shouldGiveTheCouriersTheirOwnLogonInsteadOfTheOperators() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("shards=2", "couriers.secret=of-couriers");

        final String couriers = objects.get("StatefulSet v-courier").toString();
        assertEquals(List.of("courier", "--participant", "courier", "--password-file", "/etc/courier/password"),
            arguments(objects, "courier").subList(0, 5));
        assertTrue(couriers.contains("of-couriers") && !couriers.contains("operator.password"), couriers);
    }

    @Test
    void shouldGiveTheNotifierToBothGatewaysAndTheConsole() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects =
            render("notifier.secret=mail", "marketData.alertsDatabase=" + DATABASE, "secrets.postgres=pgpass");
        final String file = "/etc/notifier/notifier.properties";
        final Path gateway = Files.writeString(dir.resolve("gateway.properties"),
            objects.get("ConfigMap v-files").at("/data/gateway.properties").asString());

        GatewayContext.load(gateway);
        assertEquals(file, TextFile.properties(gateway).get(GatewayContext.NOTIFIER));
        assertEquals(DATABASE, TextFile.properties(gateway).get("gavel.gateway.alerts.url"));
        Stream.of("gateway-odd", "console").forEach(name -> assertTrue(arguments(objects, name).contains(file), name));
        assertEquals(Stream.of("console", "gateway-even", "gateway-odd", "market-data")
            .map(name -> "StatefulSet v-" + name).toList(),
            objects.keySet().stream().filter(
            name -> objects.get(name).findValuesAsString("secretName").containsAll(List.of("mail", "pgpass")))
            .toList());
    }

    @Test
    void shouldGiveTheConsoleAloneItsSecret() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("console.secret=staff",
            "console.args={--sso=/etc/console/sso.properties,--own-password-file=/etc/console/console.password}");

        assertTrue(arguments(objects, "console").contains("--sso=/etc/console/sso.properties"));
        assertTrue(objects.get("StatefulSet v-console").findValuesAsString("mountPath").contains("/etc/console"));
        assertEquals(List.of("StatefulSet v-console"), objects.keySet().stream()
            .filter(name -> objects.get(name).findValuesAsString("secretName").contains("staff")).toList());
    }

    /** Of a StatefulSet's command, which must know them. */
    private static List<String> arguments(final Map<String, JsonNode> objects, final String name)
    {
        final String[] words = Output.JSON.convertValue(
            objects.get("StatefulSet v-" + name).at("/spec/template/spec/containers/0/args"), String[].class);
        Run.parse(words);
        return List.of(words);
    }

    @Test
    void shouldSayNothingOfShardsWithoutThem() throws IOException, InterruptedException
    {
        final String all = render(EVERYTHING).toString();

        assertFalse(all.contains("shard") || all.contains("courier"));
    }

    @Test
    void shouldRefuseShardsThatShareADatabase() throws IOException, InterruptedException
    {
        final String database = "reporter.database=" + DATABASE;

        assertTrue(template("shards=2", database).output().contains("needs a database if one has"));
        assertTrue(template("shards=2", database, "reporter.shardDatabases.1=" + DATABASE).output()
            .contains("shards 0 and 1 can't share"));
    }

    @Test
    void shouldMakeNoSecretsWhereAllAreNamed() throws IOException, InterruptedException
    {
        final String all =
            render("secrets.existing=mine", "clientGateways.tlsSecret=public", "clientGateways.url=https://api.test/",
            "console.tlsSecret=staff").toString();

        Stream.of("v-secrets", "-tls\"", "Role").forEach(word -> assertFalse(all.contains(word), word));
        Stream.of("\"mine\"", "\"public\"", "\"staff\"").forEach(word -> assertTrue(all.contains(word), word));
    }

    @Test
    void shouldHaveTheAlertRulesOfEveryOtherDeployment() throws IOException, InterruptedException
    {
        final Object rules = new Yaml().load(Files.readString(Path.of("deploy/monitoring/alerts.yml")));

        assertEquals(Output.JSON.valueToTree(rules),
            render("monitoring.enabled=true").get("PrometheusRule v").get("spec"));
    }

    @Test
    void shouldLeaveTheNumberOfMarketDataGatewaysToTheAutoscaler() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("marketData.autoscaling.enabled=true");

        assertFalse(objects.get("StatefulSet v-market-data").get("spec").has("replicas"));
        final String metric =
            objects.get("HorizontalPodAutoscaler v-market-data").at("/spec/metrics/0/pods/metric/name").asString();
        assertTrue(Files.readString(Path.of("../docs/reference/metrics.md")).contains("`" + metric + "`"), metric);
    }

    @Test
    void shouldLetAnUpgradeBeginWithTheNodes() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("nodes.image=gavel:new");

        assertEquals(List.of("gavel:new"), objects.get("StatefulSet v-node").findValuesAsString("image"));
        assertEquals(List.of("gavel:test"), objects.get("StatefulSet v-reporter").findValuesAsString("image"));
    }

    @ParameterizedTest
    @CsvSource({ "ClusterIP, '', ClientIP", "NodePort, '', ClientIP", "LoadBalancer, '', None",
        "LoadBalancer, ClientIP, ClientIP", "ClusterIP, None, None" })
    void shouldAskALoadBalancerForAffinityOnlyIfTold(final String type, final String given, final String expected)
        throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("clientGateways.service.type=" + type,
            "console.service.type=" + type + (given.isEmpty() ? "" : ",clientGateways.sessionAffinity=" + given));

        assertEquals(expected, objects.remove("Service v-gateway").at("/spec/sessionAffinity").asString());
        assertFalse(objects.toString().contains("sessionAffinity"));
    }

    @Test
    void shouldHandTheRightToRaisePrioritiesOnlyToNodesAndOnlyIfTold() throws IOException, InterruptedException
    {
        assertFalse(render().toString().contains("SYS_NICE"));

        final Map<String, JsonNode> objects = render("nodes.realTime=true");
        final JsonNode node = objects.remove("StatefulSet v-node").at("/spec/template/spec/containers/0");

        assertEquals("SYS_NICE", node.at("/securityContext/capabilities/add/0").asString());
        assertEquals("setpriv-nice", node.at("/command/0").asString());
        assertFalse(objects.toString().contains("SYS_NICE"));
    }

    @Test
    void shouldServeFixAtEveryGatewayOfAGroupWithoutASharedVolume() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render();
        final JsonNode set = objects.get("StatefulSet v-gateway-odd");

        assertEquals(set.at("/spec/selector/matchLabels"), objects.get("Service v-fix-odd").at("/spec/selector"));
        assertTrue(arguments(objects, "gateway-odd").contains("--fix-port"));
        assertEquals(List.of(), set.findValuesAsString("claimName"));
    }

    @Test
    void shouldKeepServersOnDifferentMachinesThatHaveNoZones() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> objects = render("shards=2");
        objects.keySet().removeIf(name -> !name.startsWith("StatefulSet"));

        objects.forEach((name, set) ->
        {
            final JsonNode term = set.findPath("podAffinityTerm");
            assertEquals("kubernetes.io/hostname", term.path("topologyKey").asString(), name);
            assertEquals(set.at("/spec/selector"), term.get("labelSelector"), name);
            assertEquals(name.endsWith("node"), set.toString().contains("requiredDuringScheduling"), name);
        });
    }

    @Test
    void shouldStartANodeOnItsIpv4AddressWhicheverComesFirst() throws IOException, InterruptedException
    {
        final Map<String, JsonNode> chart = render();
        for (final String file : List.of("node.properties", "gavel.follower.key", "verifier", "held-nodes"))
        {
            Files.createFile(dir.resolve(file));
        }

        final JsonNode nodes =
            Output.JSON.valueToTree(List.of(chart.get("Service v-node"), chart.get("StatefulSet v-node")));
        assertEquals("[\"IPv4\"]", nodes.findPath("ipFamilies").toString());
        assertEquals("status.podIPs", nodes.findPath("fieldPath").asString());
        for (final String addresses : List.of("10.1.2.3", "10.1.2.3,fd00::3", "fd00::3,10.1.2.3"))
        {
            assertEquals(new Subprocess.Result(0, "node --config /tmp/node.properties"), start(nodes, addresses));
            assertEquals(addresses.startsWith("fd00") ? "true" : null,
                TextFile.properties(dir.resolve("written")).get("gavel.status.all.addresses"));
        }
        assertTrue(start(nodes, "fd00::3,10.1.2.33").output().startsWith("waiting until"));
        assertEquals(new Subprocess.Result(2, "a node needs an IPv4 address, and this pod has only fd00::3"),
            start(nodes, "fd00::3"));
    }

    /** Runs a node's script, whose name is 10.1.2.3, until it would wait or start the node. */
    private Subprocess.Result start(final JsonNode nodes, final String addresses)
        throws IOException, InterruptedException
    {
        final String script = "getent() { echo 10.1.2.3 STREAM; }; sleep() { exit 1; }\n" +
            nodes.findPath("command").get(2).asString()
            .replace("/etc/gavel", ".").replace(">/tmp/node.properties", ">written").replace("exec gavel", "echo");
        return new Subprocess("bash", "-ec", script, "bash", "node", "--config", "/tmp/node.properties")
            .environment(Map.of("POD_IPS", addresses)).directory(dir).call(Containers.TIMEOUT);
    }

    @Test
    void shouldAdmitNobodyByAnEmptyListOfPeers() throws IOException, InterruptedException
    {
        final JsonNode policy = render("networkPolicy.staff=[]").get("NetworkPolicy v-console").get("spec");

        assertEquals("[\"Ingress\"]", policy.get("policyTypes").toString());
        assertTrue(policy.path("ingress").isEmpty(), policy.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "image= | image",
        "node.count=3 | node",
        "nodes.replicas=5 | replicas",
        "nodes.count=2 | count",
        "shards=17 | shards",
        "notifier.secret=mail,marketData.replicas=2 | set marketData.alertsDatabase",
        "nodes.heap=4Gi | heap",
        "backup.shm=64Mi | shm",
        "nodes.settings.gavel\\.members=a:9000 | gavel.members",
        "reporter.database=" + DATABASE + "&password=x | database",
        "marketData.autoscaling.minReplicas=9 | above maxReplicas",
        "clientGateways.groups=[{\"name\":\"a\",\"serves\":\"all\",\"replicas\":14}] | replicas",
        "clientGateways.groups=[{\"name\":\"a\",\"serves\":\"1\",\"replicas\":1}," +
            "{\"name\":\"a\",\"serves\":\"2\",\"replicas\":1}] | twice" })
    void shouldRefuseAWrongValue(final String value, final String reason) throws IOException, InterruptedException
    {
        final Subprocess.Result result = template(value);

        assertTrue(0 != result.status() && result.output().replaceFirst("(?s).*?Error:", "").contains(reason),
            result.output());
    }

    /** By kind and name. */
    private Map<String, JsonNode> render(final String... values) throws IOException, InterruptedException
    {
        final Subprocess.Result result = template(values);
        assertEquals(0, result.status(), result.output());
        final Map<String, JsonNode> objects = new TreeMap<>();
        try (Stream<Path> files = Files.list(dir.resolve("gavel/templates")))
        {
            for (final Path file : files.toList())
            {
                for (final Object document : new Yaml().loadAll(Files.readString(file)))
                {
                    final JsonNode object = Output.JSON.valueToTree(document);
                    objects.put(object.path("kind").asString() + " " + object.at("/metadata/name").asString(), object);
                }
            }
        }
        return objects;
    }

    private Subprocess.Result template(final String... values) throws IOException, InterruptedException
    {
        final Subprocess helm = new Subprocess("helm", "template", "v", CHART.toString(),
            "--output-dir", dir.toString(), "--values", Containers.resource("values.yaml").toString());
        Stream.of(values)
            .forEach(value -> helm.arguments(List.of(value.contains("=[") ? "--set-json" : "--set", value)));
        return helm.call(Containers.TIMEOUT);
    }
}
