package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.gateway.page.Oathtool;
import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.process.Jvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.Message;
import tools.jackson.databind.JsonNode;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A drill: a venue's one machine is lost, and the venue comes back from its backup and the key alone. */
@Tag("long")
class LostMachineTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String PASSWORD = "a-password-of-the-drill";

    private final HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
        .cookieHandler(new CookieManager()).build();

    @TempDir
    private Path home;
    private Path folder;
    private Path backup;
    private Process up;
    private int port;
    private String token = "";

    @AfterEach
    void kill()
    {
        if (up != null)
        {
            final List<ProcessHandle> all = Stream.concat(Stream.of(up.toHandle()), up.descendants()).toList();
            all.forEach(ProcessHandle::destroyForcibly);
            await().atMost(PATIENCE).until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "1, 2"})
    void shouldComeBackClosedAndGoOnWithItsSessionsAndFactors(final int nodes, final int shards) throws Exception
    {
        start(nodes, shards);
        final String app = enrol();
        final JsonNode key = Output.JSON.readTree(ok("key new --for alice --json"));
        final SignedHttp thief =
            new SignedHttp("http://127.0.0.1:" + (port + 1), key.path("apiKey").asString(),
                key.path("secret").asString());
        try (FixPeer bob = new FixPeer(port + 3, "BOB", PASSWORD))
        {
            bob.logOn();
            bob.send("D", "11=s1|21=1|55=AAPL|54=2|38=10|40=2|44=320.00|59=1|60=now");
            bob.await(message -> "8".equals(FixPeer.type(message)));
            ok("order new AAPL buy 1 320.00");
            bob.await(message -> message.getOptionalString(14).filter("1"::equals).isPresent());

            loseTheMachine(key.path("apiKey").asString(), bob);
            recover(shards);

            assertTrue(run("order new AAPL buy 2 320.00").toString().contains("MARKET_KILLED"));
            await().atMost(PATIENCE).until(() -> thief.send("GET", "/v1/accounts", "", "").isOk());
            assertEquals(List.of("REVOKED_KEY", "HALT"),
                Output.JSON.readTree(ok("lost --repeat --json --why drill")).findValuesAsString("kind"));
            ok("open --why drill");

            await().atMost(PATIENCE).until(() -> thief.send("GET", "/v1/accounts", "", "").status() == 401);
            assertTrue(run("order new BTC/USD sell 1 60000.0 --participant bob").toString().contains("HALTED"));
            bob.logOn();
            assertTrue(ok("order new AAPL buy 2 320.00").contains("FILLED"));
            final Message fill = bob.await(message -> message.getOptionalString(14).filter("3"::equals).isPresent());
            assertEquals("s1", fill.getString(11));
        }

        assertTrue(logOn().path("needsFactor").asBoolean());
        post("factors/prove", Map.of("code", Oathtool.code(app, Instant.now().plusSeconds(30))));
        assertTrue(get("views/audit?text=Revoke").toString().contains("Lost in the restore"));
        await().atMost(PATIENCE)
            .until(() -> run("report statement").out().matches("(?s).* alice +- +CLOSING +AAPL +- +3 .*"));
        awaitSealed();
    }

    private void start(final int nodes, final int shards) throws IOException
    {
        folder = home.resolve("venue");
        backup = home.resolve("backup");
        port = FreePorts.blocks(6);
        final Run init = Run.of("init", folder.toString(), "--nodes=" + nodes, "--shards=" + shards, "--port=" + port,
            "--backup=" + backup);
        assertEquals(0, init.status(), init::toString);
        Files.move(folder.resolve("backup.key"), home.resolve("safe.key"));

        Secrets.write(home.resolve("password"), PASSWORD);
        Secrets.write(folder.resolve("secrets/console.password"), PASSWORD);
        Secrets.write(folder.resolve("secrets/factor.key"), Secrets.random() + Secrets.random());
        new VenueFolder(folder).changeProcesses(each -> !each.is(FolderProcess.CONSOLE) ? each : each.with(
            List.of("--own-password-file=secrets/console.password", "--factor-key-file=secrets/factor.key")));
        up();
        assertTrue(log().contains("The venue is open."), log());

        final String password = " --new-password-file " + home.resolve("password");
        ok("participant add console --role MARKET_DATA_READER" + password);
        ok("staff logon console CONSOLE --why drill");
        ok("participant add olga --role OPERATOR" + password);
        ok("fix session add BOB --for bob" + password);
    }

    /** The copy of the log stops before the last actions, so only the audit trail's copy knows them. */
    private void loseTheMachine(final String keyId, final FixPeer bob) throws Exception
    {
        awaitSealed();
        Files.createFile(folder.resolve("data/backup.down"));
        await().atMost(PATIENCE).until(() -> log().contains("backup stays down"));

        ok("key revoke " + keyId);
        ok("halt BTC/USD --why news");
        for (final String text : List.of("Revoke", "news"))
        {
            await().atMost(PATIENCE).until(() -> !get("views/audit?text=" + text).at("/panels/0/rows").isEmpty());
        }
        assertEquals(List.of(), new FolderBackup(folder, backup, System::nanoTime, Runnable::run).round());
        // The session's numbers move on beyond its copy.
        bob.send("1", "112=late");
        bob.await(message -> "0".equals(FixPeer.type(message)));

        kill();
        Directories.delete(folder);
    }

    private void recover(final int shards) throws IOException
    {
        folder = home.resolve("new");
        final Run recovered =
            Run.of("recover", "--from=" + backup, "--key=" + home.resolve("safe.key"), "--to=" + folder);
        assertTrue(recovered.out().contains("with console, ledger"), recovered::toString);

        up();
        assertTrue(log().contains("The venue is closed after a restore"), log());
        assertFalse(log().contains("PROBLEM"), log());
        if (shards > 1)
        {
            ok("shard reconcile");
        }
        await().atMost(PATIENCE).until(() -> run("status").out().contains("until an operator opens it"));
    }

    /** Waits until the backup's process has, from now on, caught up and sealed all without a problem. */
    private void awaitSealed()
    {
        final Instant now = Instant.now();
        final List<Path> reports = Stream.of(backup, backup.resolve("shard1")).filter(Files::exists)
            .map(dir -> dir.resolve("backup.json")).toList();
        await().atMost(PATIENCE).ignoreException(FileNotFoundException.class).untilAsserted(() ->
        {
            for (final Path report : reports)
            {
                final JsonNode copy = newerThan(now.plusSeconds(1), report);
                assertEquals(0, copy.path("lagBytes").asLong() + copy.path("eventLagBytes").asLong(), copy::toString);
            }
            assertEquals("[]", newerThan(now, backup.resolve("sealed/state.json")).path("problems").toString());
        });
    }

    private static JsonNode newerThan(final Instant time, final Path file) throws IOException
    {
        final JsonNode document = Output.JSON.readTree(file.toFile());
        assertTrue(Instant.parse(document.path("time").asString()).isAfter(time), document::toString);
        return document;
    }

    /** Gives the secret of olga's new app. */
    private String enrol() throws Exception
    {
        // The console has to log on itself first.
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            logOn();
            post("factors/offer", Map.of());
        });
        final JsonNode offer = post("factors/offer", Map.of());
        final String secret = offer.at("/app/secret").asString();
        post("factors/add", Map.of(
            "label", "Phone", "challenge", offer.get("challenge"), "code", Oathtool.code(secret, Instant.now())));
        return secret;
    }

    private JsonNode logOn() throws Exception
    {
        final JsonNode answer = post("logon", Map.of("name", "olga", "password", PASSWORD));
        token = answer.path("token").asString();
        return answer;
    }

    private JsonNode get(final String path) throws Exception
    {
        return send(path, HttpRequest.newBuilder());
    }

    private JsonNode post(final String path, final Object body) throws Exception
    {
        return send(path, HttpRequest.newBuilder().header("Content-Type", "application/json")
            .header("X-CSRF-Token", token)
            .POST(HttpRequest.BodyPublishers.ofString(Output.JSON.writeValueAsString(body))));
    }

    private JsonNode send(final String path, final HttpRequest.Builder request) throws Exception
    {
        final HttpResponse<String> answer = browser.send(
            request.uri(URI.create("http://127.0.0.1:" + (port + 4) + "/api/" + path)).timeout(PATIENCE).build(),
            HttpResponse.BodyHandlers.ofString());
        assertEquals(200, answer.statusCode(), path + ": " + answer.body());
        return Output.JSON.readTree(answer.body());
    }

    private void up() throws IOException
    {
        Files.deleteIfExists(home.resolve("up.log"));
        up = new Jvm(Gavel.class, "-Dgavel.home=" + home).cached().process("up", folder, "--for", "20m")
            .without(name -> name.startsWith("GAVEL_")).environment(Map.of("XDG_CONFIG_HOME", home.toString()))
            .log(home.resolve("up.log")).start().process();
        await().atMost(PATIENCE).until(() -> !up.isAlive() || log().contains("It ends by itself"));
        assertTrue(up.isAlive(), log());
    }

    private String log() throws IOException
    {
        return Files.readString(home.resolve("up.log"));
    }

    private Run run(final String line)
    {
        return Run.of(Run.words(line + " --venue " + folder));
    }

    private String ok(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }
}
