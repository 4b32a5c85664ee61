package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.schema.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** LEIs, required terms and parties by the command line, the market file and the console. */
class PartiesInToolsTest
{
    private static final String LEI = "529900T8BM49AURSDO55";

    @TempDir
    Path directory;

    private final String members = TestCluster.freeMembers(1).toString();
    private Sandbox sandbox = Sandbox.start();

    @BeforeEach
    void start() throws IOException
    {
        Files.writeString(directory.resolve("password"), Sandbox.PASSWORD);
        sandbox.list(Market.of("AAPL"));
        sandbox.trader("bob");
    }

    @AfterEach
    void end()
    {
        sandbox.close();
    }

    @Test
    void shouldRequireSendAndShowTheTerms() throws IOException
    {
        assertTrue(run("participant lei bob 529900T8BM49AURSDO56 --why x").err().contains("check digits"));
        assertTrue(run("participant require bob algorithmic --why x").err().contains("expected any of"));
        done("participant require bob capacity,client --why x");
        assertTrue(run("order new AAPL sell 1 400 --capacity agency").err().contains("requires of you: client"));
        assertEquals(2, run("order new AAPL sell 1 400 --client Smith").status());
        final String id = done("order new AAPL sell --algorithmic 1 400 --capacity agency --client firm:17 " +
            "--short-sale short --json").json().path("orderId").asString();
        assertEquals("AGENCY", done("order replace " + id + " --client 18 --algorithmic=false --json").json()
            .at("/parties/capacity").asString());
        assertEquals("{'capacity':'AGENCY','client':'18','algorithmic':false,'shortSale':'SHORT'}",
            done("order list --json").json().findPath("parties").toString().replace('"', '\''));

        try (Console console = console())
        {
            final Visitor olga = new Visitor(console).logOn("olga");
            final String life = olga.get("/api/views/orders?id=" + id).body();
            assertTrue(life.matches(".*Accepted.*client=firm:17.*Replaced.*client=18.*"), life);
            olga.carryOut("lei", Map.of("participant", "bob", "lei", LEI), "its form");
            olga.carryOut("required-terms", Map.of("participant", "bob", "terms", "Decision maker"), "a rule");
            assertTrue(olga.get("/api/views/participants?participant=bob").body().contains(LEI));
            final String audit = olga.get("/api/views/audit").body();
            assertTrue(audit.contains("participant=bob, lei=none, requiredTerms=capacity client"), audit);
        }
        assertTrue(done("participant terms").out().contains(LEI + "  decision-maker"));
    }

    @Test
    void shouldApplyOnceKeepWhatIsLeftOutAndExport() throws IOException
    {
        final String terms = "lei: " + LEI.toLowerCase(Locale.ROOT) + ", requiredTerms: [executor, decisionMaker]";
        done(applying("participants: [{name: cy, " + terms + "}]"));
        done(applying("participants: [{name: cy}]"));
        final String exported = done("export").out();
        assertTrue(exported.contains(LEI) && exported.contains("decision-maker executor"), exported);
        assertFalse(done(applying(exported) + " --dry-run").out().contains("cy"));

        assertTrue(run(applying("participants: [{name: cy, requiredTerms: side}]")).err().contains("line 1: terms"));
        done(applying("participants: [{name: cy, lei: none, requiredTerms: []}]"));
        assertEquals(0, done("participant terms --json").json().path("participants").size());
    }

    private Console console() throws IOException
    {
        ShardedVenue.done(
            sandbox.operator().addParticipant("olga", ConsoleVenue.PASSWORD.toCharArray(), Role.OPERATOR));
        final Console.Settings settings = new Console.Settings();
        settings.venue = new VenueFile(members, null, null, Map.of(), null);
        settings.directory = directory.resolve("console");
        settings.logonTimeout = Duration.ofSeconds(60);
        settings.requestsPerSecond = 0;
        settings.logons = () -> sandbox.context("operator");
        settings.events = reader -> new SandboxEvents(sandbox);
        return new Console(settings);
    }

    private String applying(final String yaml) throws IOException
    {
        return "apply " + Files.writeString(directory.resolve("market.yaml"), yaml) + " --why x";
    }

    private Run run(final String line)
    {
        final String who = line.startsWith("order") ? "bob" : "operator";
        return Run.connected(given -> GavelClient.connect(sandbox.context(who).connectionId(5)), Run.words(line +
            " --participant " + who + " --members " + members + " --password-file " + directory.resolve("password")));
    }

    private Run done(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), line + ": " + run.err());
        return run;
    }
}
