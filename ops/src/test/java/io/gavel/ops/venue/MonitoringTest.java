package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.released.Calls;
import io.gavel.released.ReleasedList;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.suite.Prerequisites;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One server of each kind, as Prometheus and a supervisor see it. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringTest
{
    private static final Path FILES = Path.of("deploy/monitoring").toAbsolutePath();
    private static final Pattern NAME = Pattern.compile("\\b(gavel|jvm|process)_[a-z_]+");
    private static final Pattern TYPE = Pattern.compile("# TYPE (gavel_\\w+) (\\w+)");
    private static final Pattern SERIES = Pattern.compile("(?m)^(gavel_\\w+)\\{(.*)}");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Map<String, Integer> PORTS = new TreeMap<>();
    private static final Map<String, String> OF_SHARDS = new TreeMap<>();

    @TempDir
    private static Path dir;
    private static JvmVenue venue;
    private static URI gateway;
    private static URI clientGateway;
    private static int consolePort;

    @BeforeAll
    static void start() throws Exception
    {
        final int base = FreePorts.blocks(1);
        List.of("gateway", "client-gateway", "drop-copy", "backup", "console", "reporter")
            .forEach(process -> PORTS.put(process, base + PORTS.size()));
        // Nobody listens there, so the feed is stale, and has its metrics.
        final Path feeds = Files.writeString(dir.resolve("feeds.properties"),
            "away.kind=kraken\naway.symbols=*\naway.url=ws://127.0.0.1:" + (base + PORTS.size() + 2));
        venue = new JvmVenue(1);
        gateway = venue.startGateway(Map.of(
            GatewayContext.METRICS_PORT, PORTS.get("gateway").toString(), GatewayContext.FEEDS, feeds.toString()));
        final int trading = FreePorts.blocks(1);
        clientGateway = venue.startClientGateway(trading, trading + 1, trading + 2, PORTS.get("client-gateway"));
        PORTS.put("node", venue.members().nodes().get(0).statusPort());
        venue.serve("drop-copy", "serve", metrics("drop-copy"));
        venue.serve("backup", "--any-node", "--dir=" + dir.resolve("backup"), metrics("backup"));
        venue.serve("reporter", "--data=" + dir.resolve("reporter"), metrics("reporter"));
        consolePort = base + PORTS.size();
        venue.serve("console", "--port=" + consolePort, "--data=" + dir.resolve("console"), metrics("console"));
        PORTS.keySet().forEach(process -> awaitProbe(process, "ready", 200));
        // It has no broker, so it waits, and is not ready.
        PORTS.put("kafka-export", consolePort + 1);
        venue.serve("kafka-export", "--bootstrap=127.0.0.1:" + (consolePort + 2), metrics("kafka-export"));
        awaitProbe("kafka-export", "ready", 503);
        PORTS.put("broker", FreePorts.blocks(1));
        serveBroker(PORTS.get("broker") + 1);
        awaitProbe("broker", "live", 200);
        scrapeShards();
        // This one is there only while a consumer is.
        soon().until(() -> get(PORTS.get("node"), "/metrics").body().contains("gavel_consumer_lag_bytes{"));
    }

    // The venue of the other tests has no shards, and so none of these metrics and commands.
    private static void scrapeShards() throws Exception
    {
        try (JvmVenue first = new JvmVenue(1); JvmVenue second = new JvmVenue(1))
        {
            scrapeSharedAlerts(first);
            final Run added = Run.of("shard", "add", second.members().toString(), "--venue=" + first.venueFile());
            assertEquals(0, added.status(), added::toString);
            final int port = FreePorts.blocks(1);
            first.serve("courier", "--metrics-port=" + port);
            soon().until(() -> get(port, "/health/ready").statusCode() == 200);
            OF_SHARDS.put("courier", get(port, "/metrics").body());
            OF_SHARDS.put(
                "node", soon().until(() -> get(first.members().nodes().get(0).statusPort(), "/metrics").body(),
                page -> page.contains("gavel_shard_copies{")));
            Calls.assertReleasedAnswers("sharded-venue", Map.of("cluster", second.members().toString(),
                "operator", "--venue \"" + first.venueFile() + "\"",
                "passwordFile", Files.writeString(dir.resolve("password"), Secrets.random()).toString()));
        }
    }

    // Nobody listens where it looks for PostgreSQL, but it has the metrics of shared alerts.
    private static void scrapeSharedAlerts(final JvmVenue other) throws Exception
    {
        final int port = FreePorts.blocks(1);
        final String database = "jdbc:postgresql://127.0.0.1:" + (port + 1) + "/gavel";
        other.startGateway(Map.of(GatewayContext.METRICS_PORT, "" + port, GatewayContext.ALERTS_URL, database,
            GatewayContext.NOTIFIER,
            Files.writeString(dir.resolve("shared-notifier.properties"), "database=" + database).toString()));
        OF_SHARDS.put("gateway", get(port, "/metrics").body());
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(venue);
    }

    @Test
    void shouldCountWhatIsTraded() throws Exception
    {
        try (GavelClient client = venue.connectOperator())
        {
            final GavelOperator desk = client.operator().because("test");
            Shares.list(desk, "ACME", BigDecimal.ONE);
            place(desk, Side.SELL, "ACME", 5);
            place(desk, Side.BUY, Shares.CURRENCY, 2, 1_000);
            soon().untilAsserted(() ->
            {
                VenueOptions.await(client.self());
                final JsonNode status = Output.JSON.readTree(get(PORTS.get("node"), "/status").body());
                assertEquals(List.of(3, 1, 1),
                    Stream.of("orders", "trades", "rejects").map(name -> status.path(name).asInt()).toList());
                assertTrue(status.at("/answerUs/p50").asLong() > 0);
                assertTrue(value("node", "gavel_command_stage_seconds.*\"50\".*execute") > 0);
                assertEquals(status.path("eventSeq").asLong(), value("gateway", "gavel_feed_event_seq"));
            });
        }
        assertEquals(2, value("node", "gavel_engine_commands_total.*new_order.*accepted"));
        assertEquals(1, value("node", "gavel_engine_rejects_total.*insufficient"));
        assertEquals(1, value("node", "gavel_engine_table_rows.*orders_of_a_participant"));
        assertTrue(value("node", "gavel_archive_written_bytes_total") > 0);
    }

    @Test
    void shouldCountClients() throws Exception
    {
        final WebSocket socket = HTTP.newWebSocketBuilder().buildAsync(
            URI.create("ws://" + gateway.getAuthority() + "/v1/stream"), new WebSocket.Listener()
            {
            }).join();
        get(clientGateway.getPort(), "/v1/orders");

        soon().untilAsserted(() ->
        {
            assertTrue(value("gateway", "gavel_stream_clients\\{") > 0);
            assertTrue(value("gateway", "gavel_stream_frames_total") > 0);
            assertTrue(value("client-gateway", "gavel_http_connections") > 0);
            assertEquals(1, value("client-gateway", "gavel_http_responses_total.*4xx"));
            assertEquals(0, value("client-gateway", "gavel_fix_sessions"));
        });
        socket.abort();
    }

    @Test
    void shouldServeTheNamesOfRulesDashboardAndDocument() throws Exception
    {
        final Set<String> served = names(String.join("", OF_SHARDS.values()));
        for (final int port : PORTS.values())
        {
            served.addAll(names(get(port, "/metrics").body()));
        }
        final Path document = Path.of("../docs/operating/monitor.md");
        for (final Path file : List.of(FILES.resolve("alerts.yml"), FILES.resolve("dashboard.json"), document))
        {
            final Set<String> named = names(Files.readString(file));
            assertTrue(named.removeAll(served), file::toString);
            assertEquals(Set.of(), named, "named by " + file + ", and not served");
        }
    }

    @Test
    @Tag("docs")
    void shouldHaveEveryServedMetricInTheReference() throws Exception
    {
        MetricsPage.check(scrapes());
    }

    private static Map<String, String> scrapes() throws Exception
    {
        final Map<String, String> scrapes = new TreeMap<>();
        for (final Map.Entry<String, Integer> process : PORTS.entrySet())
        {
            scrapes.put(process.getKey(), get(process.getValue(), "/metrics").body());
        }
        OF_SHARDS.forEach((process, page) -> scrapes.merge(process, page, String::concat));
        return scrapes;
    }

    @Test
    void shouldPassPromtool() throws Exception
    {
        Prerequisites.requireProgram("promtool", "prometheus");
        promtool("", "check", "config", "prometheus.yml");
        promtool("", "test", "rules", "alerts-test.yml");
        for (final String page : OF_SHARDS.values())
        {
            promtool(page, "check", "metrics");
        }
        for (final int port : PORTS.values())
        {
            promtool(get(port, "/metrics").body(), "check", "metrics");
        }
    }

    @Test
    void shouldGivePrometheusAnAnswerToEachQueryOfTheDashboard() throws Exception
    {
        Prerequisites.requireProgram("prometheus", "prometheus");
        final int port = FreePorts.blocks(1);
        Files.copy(FILES.resolve("alerts.yml"), dir.resolve("alerts.yml"));
        final Path config = Files.writeString(dir.resolve("prometheus.yml"),
            Files.readString(FILES.resolve("prometheus.yml")).replace("5s", "1s").replaceAll("alerting: .*", "")
                .replaceAll("targets: .*",
                "targets: " + PORTS.values().stream().map(target -> "'127.0.0.1:" + target + "'").toList()));
        final Process prometheus = new ProcessBuilder("prometheus", "--config.file=" + config,
            "--storage.tsdb.path=" + dir.resolve("series"), "--web.listen-address=127.0.0.1:" + port)
            .redirectErrorStream(true).redirectOutput(dir.resolve("prometheus.log").toFile()).start();
        try
        {
            assertEachQueryIsAnswered(port);
        }
        finally
        {
            prometheus.destroyForcibly().waitFor();
        }
    }

    private static void assertEachQueryIsAnswered(final int port) throws IOException
    {
        // Until then it listens, but answers in plain text.
        soon().until(() -> get(port, "/-/ready").statusCode() == 200);
        soon().untilAsserted(() ->
            assertEquals(PORTS.keySet(), Set.copyOf(query(port, "gavel_ready").findValuesAsString("process"))));
        for (final String panel :
            Output.JSON.readTree(FILES.resolve("dashboard.json").toFile()).findValuesAsString("expr"))
        {
            final String expression = panel.replace("$venue", "main").replace("$__rate_interval", "1m");
            soon().alias(expression).until(() -> !query(port, expression).isEmpty());
        }
        soon().untilAsserted(() -> assertEquals(Set.of("ok"),
            Set.copyOf(Output.JSON.readTree(get(port, "/api/v1/rules").body()).findValuesAsString("health"))));
    }

    @Test
    @Tag("released")
    void shouldKeepEveryReleasedMetricAndLabel() throws Exception
    {
        final ReleasedList list = new ReleasedList("metrics");
        scrapes().forEach((process, page) ->
        {
            TYPE.matcher(page).results().forEach(type -> list.add(process + " " + type.group(1), type.group(2)));
            SERIES.matcher(page).results().forEach(series -> LABEL.matcher(series.group(2)).results()
                .forEach(label -> list.add(process + " " + series.group(1) + " by " + label.group(1))));
        });
        list.check();
    }

    /** Runs late, because it trades and the other tests count. */
    @Test
    @Tag("released")
    @Order(Integer.MAX_VALUE - 1)
    void shouldKeepEveryReleasedFieldOfCommandsAndRoutes() throws Exception
    {
        try (GavelClient client = venue.connectOperator())
        {
            Shares.addAsset(client.operator(), Shares.CURRENCY, 4);
        }
        final String password = "\"" + Files.writeString(dir.resolve("password"), Secrets.random()) + "\"";
        final String operator = "--venue \"" + venue.venueFile() + "\"";
        final Path marketFile = Files.writeString(dir.resolve("market.yaml"), "assets: [{symbol: SEK, decimals: 2}]");
        final Map<String, String> given = new TreeMap<>(Map.of(
            "passwordFile", password,
            "reports", dir.resolve("reporter").toString(), "marketFile", marketFile.toString(),
            "operator", operator, "operatorPassword", TestCluster.OPERATOR_PASSWORD,
            "tom", operator + " --participant Tom --password-file " + password,
            "market", "http://" + gateway.getAuthority(), "console", "http://127.0.0.1:" + consolePort));
        given.put("custodyFile", Files.writeString(dir.resolve("custody.csv"),
            "reference,asset,amount\nwire-1,EUR,1000\nwire-2,EUR,-200\n").toString());
        List.of("node", "backup").forEach(process -> given.put(process, "http://127.0.0.1:" + PORTS.get(process)));
        List.of("trading", "binance", "alpaca").forEach(api -> given.put(api, clientGateway.toString()));
        Calls.assertReleasedAnswers("running-venue", given);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldBeLiveButNotReadyWithoutTheVenue()
    {
        awaitProbe("node", "leader", 200);
        venue.cluster().stop(0);

        for (final String process : List.of("client-gateway", "gateway", "drop-copy", "reporter"))
        {
            awaitProbe(process, "ready", 503);
            awaitProbe(process, "live", 200);
        }
    }

    private static void place(final GavelOperator desk, final Side side, final String asset, final int... quantities)
        throws InterruptedException
    {
        final char[] password = Secrets.random().toCharArray();
        final long accountId = VenueOptions.done(
            desk.addAccount((int)VenueOptions.done(desk.addParticipant(side.name(), password, Role.TRADER))));
        VenueOptions.done(desk.deposit(accountId, asset, BigDecimal.TEN));
        try (GavelClient trader = GavelClient.connect(new GavelClient.Context()
            .members(venue.members().toString()).participant(side.name()).password(password).connectTimeout(BOUND)))
        {
            for (final int quantity : quantities)
            {
                trader.placeOrder(NewOrder.limit("ACME", side, quantity, BigDecimal.ONE).account(accountId)).join();
            }
        }
    }

    // Nobody listens where it looks for its venue, so the other tests count none of its commands.
    private static void serveBroker(final int port) throws IOException
    {
        Files.writeString(dir.resolve("secret"), Secrets.random() + Secrets.random());
        Files.writeString(dir.resolve("broker-notifier.properties"), "database=broker-notifier.db");
        final Path config = Files.writeString(dir.resolve("broker.properties"), """
            port=%d
            staff.secret.file=secret
            notifier=broker-notifier.properties
            venues=HOME
            HOME.members=127.0.0.1:%d
            HOME.participant=broker
            HOME.password.file=secret
            HOME.account=1
            HOME.market.data=http://127.0.0.1:%2$d
            """.formatted(port, FreePorts.blocks(1)));
        venue.run("broker", "serve", "--config=" + config, metrics("broker"));
    }

    private static String metrics(final String process)
    {
        return "--metrics-port=" + PORTS.get(process);
    }

    private static void promtool(final String input, final String... arguments) throws Exception
    {
        final Process process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList())
            .directory(FILES.toFile()).redirectErrorStream(true)
            .redirectInput(Files.writeString(dir.resolve("input"), input).toFile()).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    private static JsonNode query(final int port, final String expression) throws Exception
    {
        return Output.JSON.readTree(get(port, "/api/v1/query?query=" +
            URLEncoder.encode(expression, StandardCharsets.UTF_8)).body()).at("/data/result");
    }

    /** The sum of the series whose lines begin as a pattern says. */
    private static double value(final String process, final String series) throws Exception
    {
        return get(PORTS.get(process), "/metrics").body().lines().filter(line -> line.matches(series + ".*"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    private static Set<String> names(final String text)
    {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    private static void awaitProbe(final String process, final String probe, final int status)
    {
        soon().alias(process + " " + probe)
            .until(() -> get(PORTS.get(process), "/health/" + probe).statusCode() == status);
    }

    private static HttpResponse<String> get(final int port, final String path) throws Exception
    {
        return HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(BOUND).build(),
            HttpResponse.BodyHandlers.ofString());
    }

    private static ConditionFactory soon()
    {
        return Awaitility.await().atMost(BOUND).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(250))
            .ignoreExceptionsInstanceOf(IOException.class);
    }
}
