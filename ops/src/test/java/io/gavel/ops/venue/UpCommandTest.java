package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.format.Resources;
import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.process.Jvm;
import io.gavel.venue.KnownMembers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class UpCommandTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    private Path home;
    private Process up;
    private Process standby;

    @AfterEach
    void end() throws InterruptedException
    {
        System.clearProperty("gavel.home");
        for (final Process each : Stream.of(up, standby).filter(Objects::nonNull).toList())
        {
            each.destroy();
            each.waitFor(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void shouldKeepATradeOverAnEndAndAStart() throws Exception
    {
        System.setProperty("gavel.home", home.toString());
        final Path folder = home.resolve("my venue");
        final Path logs = folder.resolve("logs");
        ok("init \"" + folder + "\" --nodes 1 --port " + FreePorts.blocks(2));
        up(folder);
        assertTrue(log().contains("The venue is open."), log());
        ok("order new AAPL sell 10 320.00 --participant bob");
        ok("order new AAPL buy 10 320.00");
        await().atMost(PATIENCE)
            .until(() -> Run.of("report", "statement").out().matches("(?s).* alice .* AAPL +10 .*"));
        // Three times the node's 256m, and its heap.
        assertTrue(Files.readString(folder.resolve("data/reporter.arguments")).contains("--space-min=2816m"));
        assertTrue(Files.readString(logs.resolve("node0.log")).contains("Z INFO node 0 leads"));
        await().atMost(PATIENCE)
            .until(() -> Files.readString(logs.resolve("gateway.log")).contains("Z INFO event feed: LIVE"));
        ok("fees set --maker 7 --taker 7 --auction 7 --why changed");
        assertTrue(ok("fix session list").contains("ALICE"));
        assertTrue(ok("apply \"" + folder.resolve(VenueFolder.MARKET) + "\" --dry-run").contains("1 change planned"));
        final Path copy = Files.copy(folder.resolve(VenueFile.NAME), home.resolve(VenueFile.NAME));
        assertTrue(Run.of("fix", "session", "list", "--venue", copy.toString()).out().contains("ALICE"));
        assertTrue(Run.of("up", folder.toString()).err().contains("is up already"));
        final List<ProcessHandle> children = up.children().toList();
        assertEquals(5, children.size());

        assertTrue(ok("down").contains("has stopped"));
        assertTrue(children.stream().noneMatch(ProcessHandle::isAlive));
        assertTrue(up.waitFor(1, TimeUnit.MINUTES));
        assertTrue(log().endsWith("stopped; the data stays in " + folder.resolve("data") + "\n"), log());
        assertFalse(Files.exists(VenuePointer.ofProject()));

        // Only the node is needed from here on. It starts as if this machine had lost the record of its first start.
        final Path processes = folder.resolve(VenueFolder.PROCESSES);
        Files.writeString(processes, Files.readString(processes).replaceFirst("(?s)  - name: gateway.*", "")
            .replaceFirst("heap: \\w+", "heap: 2222m"));
        Files.delete(folder.resolve("data/first-start.done"));
        up(folder);
        assertTrue(ok("account show").matches("(?s).*AAPL +10 .*"));
        assertTrue(ok("export").contains("maker: 7.00"));
        final ProcessHandle node = up.children().findFirst().orElseThrow();
        assertTrue(node.info().commandLine().orElseThrow().contains(" -Xmx2222m "));

        node.destroyForcibly();
        await().atMost(PATIENCE).until(() -> log().contains("node0 was killed by signal 9; starting it again"));
        await().atMost(PATIENCE).until(() -> Run.of("account", "show").status() == 0);
    }

    @Test
    void shouldAddShardsAtTheFirstStartAndAtALaterOne() throws Exception
    {
        System.setProperty("gavel.home", home.toString());
        final Path folder = home.resolve("my venue");
        ok("init \"" + folder + "\" --nodes 1 --shards 2 --port " + FreePorts.blocks(6));
        up(folder);
        assertTrue(log().contains("The venue is open."), log());
        assertFalse(Files.exists(new VenueFolder(folder).shard(1).firstPassword()));
        // A cluster's id is the millisecond of its first election, so the two must not start together.
        final Instant firstLeads = timeOf(new VenueFolder(folder), "node 0 leads");
        final Instant secondBegins = timeOf(new VenueFolder(folder).shard(1), "");
        assertTrue(firstLeads.isBefore(secondBegins), firstLeads + " is not before " + secondBegins);

        for (final VenueFolder part : List.of(new VenueFolder(folder), new VenueFolder(folder).shard(1)))
        {
            assertTrue(NodeStatus.json(VenueFile.read(part.venueFile()).gateway().resolve("/v1/notifier/openapi.json"))
                .isPresent());
        }
        assertTrue(Files.exists(folder.resolve("data/notifier.db")));

        // The market file lists it on shard 1, and alice's cash is on shard 0.
        assertTrue(ok("shard list").matches("(?s).*\\n *1 [^\\n]*BTC.*"), ok("shard list"));
        ok("order new BTC/USD sell 2 60000.0 --participant bob");
        ok("order new BTC/USD buy 2 60000.0");
        await().atMost(PATIENCE)
            .until(() -> Run.of("report", "statement").out().matches("(?s).* alice .* BTC +2\\.0+ .*"));
        up.destroy();
        assertTrue(up.waitFor(1, TimeUnit.MINUTES));

        ok("init \"" + folder + "\" --shards 3");
        for (final String part : List.of("", "shards/1", "shards/2"))
        {
            final Path processes = folder.resolve(part).resolve(VenueFolder.PROCESSES);
            Files.writeString(processes, Files.readString(processes).replaceFirst("(?s)  - name: gateway.*", ""));
        }
        up(folder);
        assertTrue(log().contains("added shard 2") && log().contains("The venue is open."), log());
        assertTrue(ok("account show").matches("(?s).*BTC +2\\.0+ .*"));
    }

    @Test
    void shouldCarryFundsAndAddAShardUnderTwoPersonControl() throws Exception
    {
        System.setProperty("gavel.home", home.toString());
        final Path folder = home.resolve("venue");
        ok("init \"" + folder + "\" --nodes 1 --shards 2 --port " + FreePorts.blocks(6));
        up(folder);
        final Path password = Files.writeString(home.resolve("password"), "a person's password");
        final String as = " --why test --password-file " + password + " --participant ";
        ok("participant add olga --role OPERATOR --new-password-file " + password);
        ok("participant add otto --role OPERATOR --new-password-file " + password);
        assertEquals(1, Run.of(Run.words("staff two-person on" + as + "olga")).status());
        ok("staff two-person on" + as + "otto");

        // BTC trades on shard 1, and alice's cash is on shard 0.
        ok("order new BTC/USD sell 2 60000.0 --participant bob");
        assertTrue(ok("order new BTC/USD buy 1 60000.0").contains("FILLED"));
        assertTrue(Run.of("shard", "reconcile").err().contains("only 'courier' may reconcile"));
        ok("shard reconcile --participant courier --connection 9 --password-file " +
            new VenueFolder(folder).shard(1).courierPassword());

        up.destroy();
        assertTrue(up.waitFor(1, TimeUnit.MINUTES));
        ok("init \"" + folder + "\" --shards 3");
        up(folder);
        final String proposal = log().replaceFirst("(?s).*(proposal confirm \\d+).*", "$1");
        final VenueFile third = VenueFile.read(new VenueFolder(folder).shard(2).venueFile());
        final String operatorPassword = VenueFile.read(folder.resolve(VenueFile.NAME)).passwords().get("operator");
        final GavelClient.Context forger = FirstStart.operator(third, operatorPassword.toCharArray());
        assertThrows(LogonRefusedException.class, () -> GavelClient.connect(forger).close());
        // The first operator has proposed it, and is no person. So olga's word makes a new proposal.
        final String next = Run.of(Run.words(proposal + as + "olga")).err();
        ok(next.replaceFirst("(?s).*(proposal confirm \\d+).*", "$1") + as + "otto");
        up.destroy();
        assertTrue(up.waitFor(1, TimeUnit.MINUTES));
        up(folder);

        assertTrue(log().contains("added shard 2") && log().contains("The venue is open."), log());
        assertTrue(ok("order new BTC/USD buy 1 60000.0").contains("FILLED"));
        GavelClient.connect(forger).close();
        assertFalse(Files.exists(new VenueFolder(folder).shard(2).fillPassword()));
    }

    @Test
    void shouldPromoteAllShardsOfAStandbyRegionAndTradeThere() throws Exception
    {
        final Path folder = home.resolve("venue");
        final String venue = " --venue \"" + folder + "\"";
        ok("init \"" + folder + "\" --hosts 127.0.0.2 --standby 127.0.0.1 --shards 2 --no-backup --port " +
            FreePorts.blocks(6));
        for (final String part : List.of("127.0.0.1", "127.0.0.2", "127.0.0.1/shards/1", "127.0.0.2/shards/1"))
        {
            final Path processes = folder.resolve(part).resolve(VenueFolder.PROCESSES);
            Files.writeString(processes,
                Files.readString(processes).replaceFirst("(?s)  - name: gateway.*?(?=  - name: courier|\\z)", ""));
        }
        standby = start(folder.resolve("127.0.0.1"), "standby.log");
        up(folder.resolve("127.0.0.2"));
        addSampleTraders(folder);
        ok("order new BTC/USD sell 3 60000.0 --participant bob" + venue);
        ok("order new BTC/USD buy 1 60000.0" + venue);
        for (final String part : List.of("127.0.0.1", "127.0.0.1/shards/1"))
        {
            final NodeContext copy =
                NodeContext.load(folder.resolve(part).resolve("node0.properties")).concludeSettings();
            final long committed = VenueStatus.askOnly(copy.copiesFrom()).highest(NodeStatus::commitPosition);
            await().atMost(PATIENCE).until(() -> KnownMembers.page(copy.node())
                .filter(page -> Long.parseLong(page.getProperty("logPosition")) >= committed).isPresent());
        }
        assertTrue(Run.of(Run.words("promote --yes" + venue)).err().contains("has a leader"));
        up.destroy();
        assertTrue(up.waitFor(1, TimeUnit.MINUTES));

        final String promoted = ok("promote --yes" + venue);
        System.out.println(promoted);
        final String reconcile = promoted.replaceFirst("(?s).*until you run ./gavel (shard [^\n]*).*", "$1");
        assertTrue(ok(reconcile + venue).contains("reconciled shards 0, 1"));
        assertTrue(Run.of(Run.words("order new BTC/USD sell 1 61000.0 --participant bob" + venue)).toString()
            .contains("MARKET_KILLED"));
        assertTrue(ok("lost --repeat --no-source --why checked" + venue).contains("nothing to repeat"));
        assertEquals("opened shards 0, 1", ok("open --why checked" + venue).strip());

        // It needs cash from shard 0, and so the new region's courier.
        await().atMost(PATIENCE).until(() -> Run.of(Run.words("status" + venue)).out().contains("shard 1") &&
            !Run.of(Run.words("status" + venue)).out().contains("No courier runs"));
        ok("shard fund 2 9999999 USD --from 1 --to 0" + venue);
        assertTrue(ok("order new BTC/USD buy 2 60000.0" + venue).contains("FILLED"));
        assertTrue(ok("account show" + venue).matches("(?s).*BTC +3\\.0+ .*"));
    }

    /** Those that a venue on one machine begins with. */
    private static void addSampleTraders(final Path folder) throws IOException
    {
        final Path market = Files.writeString(folder.resolve(VenueFolder.MARKET),
            Resources.text(NewVenue.class, VenueFolder.MARKET).replaceFirst("(?s)fixSessions:.*", "")
            .replace("BTC, decimals: 8}", "BTC, decimals: 8, shard: 1}"));
        ok("apply \"" + market + "\" --venue \"" + folder + "\"");
        for (final String name : List.of("bob", "alice"))
        {
            VenueFile.putPassword(folder.resolve(VenueFile.NAME), name,
                Secrets.fromFile(folder.resolve("secrets/" + name + ".password")), true);
        }
    }

    private Process start(final Path folder, final String log) throws IOException
    {
        return new Jvm(Gavel.class, "-Dgavel.home=" + home).cached().process("up", folder, "--for", "10m")
            .without(name -> name.startsWith("GAVEL_")).environment(Map.of("XDG_CONFIG_HOME", home.toString()))
            .log(home.resolve(log)).start().process();
    }

    private void up(final Path folder) throws IOException
    {
        Files.deleteIfExists(home.resolve("up.log"));
        up = start(folder, "up.log");
        await().atMost(PATIENCE).until(() -> !up.isAlive() || log().contains("It ends by itself"));
        assertTrue(up.isAlive(), log());
    }

    private static Instant timeOf(final VenueFolder shard, final String message) throws IOException
    {
        final String line = Files.readAllLines(shard.log("node0")).stream()
            .filter(each -> each.contains("Z INFO " + message)).findFirst().orElseThrow();
        return Instant.parse(line.substring(0, line.indexOf(' ')));
    }

    private String log() throws IOException
    {
        return Files.readString(home.resolve("up.log"));
    }

    private static String ok(final String line)
    {
        final Run run = Run.of(Run.words(line));
        assertEquals(0, run.status(), run.err());
        return run.out();
    }
}
