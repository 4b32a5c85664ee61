package io.gavel.ops.doctor;

import io.gavel.client.GavelClient;
import io.gavel.client.StaffDesk;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.action.KeyChanges;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.process.Jvm;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A venue of {@code init} and {@code up} is mended by what {@code doctor --go-live} prints. */
@Tag("slow")
class GoLiveTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Path MONITORING = Path.of("deploy", "monitoring");
    private static final String PASSWORD = "a-password-of-the-test";

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path home;
    private Path folder;
    private Path host;
    private int port;
    private String prometheusOption = "";

    @AfterEach
    void kill()
    {
        final List<ProcessHandle> all = processes.stream()
            .flatMap(each -> Stream.concat(Stream.of(each.toHandle()), each.descendants())).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        await().atMost(PATIENCE).until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void shouldPassNothingThatItCannotSee() throws IOException
    {
        init("--hosts 127.0.0.1,127.0.0.2,127.0.0.3 --no-backup");

        final Run run = run("doctor --go-live --json");

        assertEquals(1, run.status());
        assertFalse(run.json().findValuesAsString("level").contains("OK"), run::toString);
        assertTrue(finding("machines").path("seen").asString().contains("not on three or more machines"));
        assertTrue(finding("backup").path("mend").asString().contains("./gavel init " + folder + " --backup"));
    }

    @Test
    void shouldLeadFromANewVenueToOneThatLacksOnlyMachines() throws Exception
    {
        Prerequisites.requireProgram("prometheus", "prometheus");
        Prerequisites.requireProgram("prometheus-alertmanager", "prometheus-alertmanager");
        init("--hosts 127.0.0.1 --backup " + home.resolve("backup"));
        up();
        await().atMost(PATIENCE).untilAsserted(() -> assertEquals(List.of("machines", "backup's key", "rehearsal",
            "alerts", "second factors", "two people"), misses()));

        rehearse();
        assertFalse(Files.exists(host.resolve("secrets/operator.password")) ||
            Files.exists(host.resolve("secrets/sealed.password")));
        takeOutASampleTrader();
        reachTheGatewayByTls();
        watch();
        setUpStaff();

        await().atMost(PATIENCE).untilAsserted(() -> assertEquals(List.of("machines"), misses()));
    }

    @ParameterizedTest
    @CsvSource({"10.77.0.1, true", "192.168.1.1, true", "100.100.0.1, true", "192.0.2.1, false", "100.128.0.1, false"})
    void shouldTellAPrivateAddressFromAPublicOne(final String address, final boolean isPrivate)
    {
        assertEquals(isPrivate, GoLiveNodes.isPrivate(InetAddress.ofLiteral(address)));
    }

    private void rehearse() throws IOException
    {
        final Path key = Files.move(folder.resolve("backup.key"), home.resolve("safe.key"));
        assertTrue(misses().contains("backup's key"));
        Files.move(folder.resolve("secrets/sealed.password"), home.resolve("sealed.password"));
        final String[] rehearsal = {"recover", "--rehearse", "--from=" + home.resolve("backup/127.0.0.1"),
            "--key=" + key, "--to=" + home.resolve("scratch")};
        assertTrue(Run.of(rehearsal).err().contains("the backup still runs"));
        assertTrue(misses().contains("rehearsal"));

        final Path pause = Files.createFile(host.resolve("data/backup.down"));
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            final Run run = Run.of(rehearsal);
            assertEquals(0, run.status(), run::toString);
        });
        Files.delete(pause);
        assertFalse(Files.exists(home.resolve("scratch")));
    }

    private void takeOutASampleTrader() throws IOException
    {
        ok("apply " + folder.resolve("market.yaml"));
        ok("apply " + Files.writeString(folder.resolve("sample.yaml"), "participants: [{name: alice}]\n" +
            "accounts: [{name: alice}]\nopeningBalances: [{account: alice, asset: USD, amount: 5}]"));
        assertTrue(misses().contains("sample traders"));
        follow("sample traders");
    }

    private void reachTheGatewayByTls() throws IOException, InterruptedException
    {
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            final String status = ok("status");
            assertTrue(status.contains("READY at https://") && !status.contains("does not answer"), status);
        });
        ok("key new --for house");
        assertTrue(KeyChanges.sealingKey(VenueFile.read(host.resolve(VenueFile.NAME))).isPresent());
    }

    private void watch() throws IOException
    {
        final int web = FreePorts.blocks(1);
        final int receiver = FreePorts.blocks(1);
        Files.copy(MONITORING.resolve("alerts.yml"), home.resolve("alerts.yml"));
        final Path config = Files.writeString(home.resolve("prometheus.yml"),
            Files.readString(folder.resolve("monitoring/prometheus.yml")).replace("5s", "1s")
            .replace("localhost:9093", "127.0.0.1:" + receiver));
        start("prometheus", "--config.file=" + config, "--web.listen-address=127.0.0.1:" + web,
            "--storage.tsdb.path=" + home.resolve("series"));
        prometheusOption = " --prometheus http://127.0.0.1:" + web;

        final Process silent = startAlertmanager(receiver, Files.readString(MONITORING.resolve("alertmanager.yml")));
        await().atMost(PATIENCE).untilAsserted(() ->
            assertEquals("Alertmanager's receiver staff sends to nobody", finding("alerts").path("seen").asString()));
        silent.destroyForcibly().onExit().join();
        startAlertmanager(receiver, Files.readString(MONITORING.resolve("alertmanager.yml")) +
            "    webhook_configs: [{url: 'http://127.0.0.1:" + (receiver + 1) + "/'}]\n");
    }

    private Process startAlertmanager(final int web, final String config) throws IOException
    {
        return start("prometheus-alertmanager", "--web.listen-address=127.0.0.1:" + web, "--cluster.listen-address=",
            "--config.file=" + Files.writeString(home.resolve("alertmanager.yml"), config),
            "--storage.path=" + home.resolve("silences"));
    }

    /** The test stands in for the console, where people would add their factors. */
    private void setUpStaff() throws IOException
    {
        final Path file = Files.writeString(home.resolve("password"), PASSWORD);
        final List<String> people = List.of("olga", "otto", "oona");
        people.forEach(name -> ok("participant add " + name + " --role OPERATOR --new-password-file " + file));
        assertTrue(run("staff list --participant olga --password-file " + file).err().contains("refused the logon"));
        assertTrue(finding("second factors").path("mend").asString().startsWith("1. Have olga, otto, oona log on"));

        try (GavelClient console = GavelClient.connect(new GavelClient.Context()
            .members("127.0.0.1:" + (port + 10)).participant("console").connectionId(5)
            .password(Secrets.fromFile(host.resolve("secrets/console.password")))))
        {
            final StaffDesk desk = console.operator().because("test").staff();
            people.forEach(name -> desk.setFactor(desk.find(name).join().orElseThrow().participantId(), 0, 7).join());
            for (final String name : people.subList(0, 2))
            {
                final String pass = "the-temporary-pass-of-" + name;
                desk.grantPass(desk.find(name).join().orElseThrow(), pass.toCharArray(), PATIENCE).join();
                Files.writeString(file, pass);
                run("staff two-person on --why test --participant " + name + " --password-file " + file);
            }
        }
    }

    private void follow(final String check)
    {
        commandsOf(check).forEach(this::ok);
    }

    private List<String> commandsOf(final String check)
    {
        return finding(check).path("mend").asString().lines().filter(line -> line.contains("./gavel "))
            .map(line -> line.replaceFirst(".*\\./gavel ", "")).toList();
    }

    private JsonNode finding(final String check)
    {
        return findings().filter(each -> check.equals(each.path("check").asString())).findAny().orElseThrow();
    }

    private List<String> misses()
    {
        return findings().filter(each -> !"OK".equals(each.path("level").asString()))
            .map(each -> each.path("check").asString()).toList();
    }

    private Stream<JsonNode> findings()
    {
        return UncheckedIo.call(() -> run("doctor --go-live --json" + prometheusOption).json())
            .findParents("check").stream();
    }

    private void init(final String options)
    {
        folder = home.resolve("venue");
        host = folder.resolve("127.0.0.1");
        port = FreePorts.blocks(2);
        final Run run = Run.of(Run.words("init " + folder + " --port " + port + " " + options));
        assertTrue(run.out().contains("./gavel doctor --go-live --venue " + folder), run::toString);
    }

    private void up() throws IOException
    {
        final Path log = home.resolve("up.log");
        final Process up = new Jvm(Gavel.class, "-Dgavel.home=" + home).cached().process("up", host, "--for", "10m")
            .without(name -> name.startsWith("GAVEL_")).environment(Map.of("XDG_CONFIG_HOME", home.toString()))
            .log(log).start().process();
        processes.add(up);
        await().atMost(PATIENCE).until(() -> !up.isAlive() || Files.readString(log).contains("It ends by itself"));
        assertTrue(Files.readString(log).contains("The venue is open."), Files.readString(log));
    }

    private Process start(final String... command) throws IOException
    {
        final Process process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(home.resolve(command[0] + ".log").toFile()).start();
        processes.add(process);
        return process;
    }

    private String ok(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), () -> line + ": " + run);
        return run.out();
    }

    private Run run(final String line)
    {
        return Run.of(Run.words(line + " --venue " + folder));
    }
}
