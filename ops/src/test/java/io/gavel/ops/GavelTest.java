package io.gavel.ops;

import io.gavel.ops.cli.Output;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Arguments, errors and the forms of output, without a venue. */
class GavelTest
{
    @TempDir
    private Path temporary;

    @BeforeEach
    void beInAProjectWithoutADemo()
    {
        System.setProperty("gavel.home", temporary.toString());
    }

    @AfterEach
    void leave()
    {
        System.clearProperty("gavel.home");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "",
        "nonsense",
        "--nonsense",
        "status --nonsense",
        "status extra",
        "status",
        "status --venue /no/such/file",
        "status --venue /",
        "order new AAPL buy 1.5 320.14",
        "order new AAPL buy 10 NaN",
        "book AAPL --gateway http://^/",
        "status --members nonsense",
        "status --members 127.0.0.1:80",
        "status --members 127.0.0.1:9000,127.0.0.1:9001",
        "status --members 127.0.0.1:9000 --venue /no/such/file",
        "demo --for nonsense",
        "demo --for 0s",
        "demo --symbols 0",
        "demo --symbols 11",
        "demo --rate 0",
        "demo --seed nonsense",
        "sandbox /no/such/file",
        "sandbox --speed -1",
        "sandbox --rate 20001",
        "sandbox --port 65536",
        "sandbox --at 1970-01-01T00:00:00Z",
        "sandbox --stock AAPL",
        "sandbox --replay /no/such/file",
        "sandbox --replay /no/such/file --rate 1",
        "node",
        "node --config /no/such/file",
        "gateway",
        "gateway --config /no/such/file",
        "fix",
        "fix logon",
        "fix logon --to 127.0.0.1:9878",
        "fix order AAPL hold 1",
        "fix send nonsense",
        "fix session list",
        "key",
        "key new --members 127.0.0.1:9000",
        "key new --rights all",
        "key new --url ftp://127.0.0.1/",
        "key new --ed25519 no-such.pem",
        "key revoke",
        "kafka-export",
        "kafka-export --members 127.0.0.1:9000 --bootstrap 127.0.0.1",
        "kafka-export --members 127.0.0.1:9000 --bootstrap 127.0.0.1:9092 --prefix a/b",
        "kafka-export --members 127.0.0.1:9000 --bootstrap 127.0.0.1:9092 --partitions 0",
        "kafka-export --members 127.0.0.1:9000 --bootstrap 127.0.0.1:9092 --skip-after -1",
        "drop-copy",
        "drop-copy serve --members nonsense",
        "drop-copy serve --members 127.0.0.1:9000 --port 65536",
        "drop-copy serve --members 127.0.0.1:9000 --readers 0",
        "drop-copy read",
        "drop-copy read --url http://127.0.0.1:9000/",
        "drop-copy read --url ws://127.0.0.1:9000/v1/drop-copy --from 0",
        "drop-copy read --url ws://127.0.0.1:9000/v1/drop-copy --from first",
        "drop-copy read --url ws://127.0.0.1:9000/v1/drop-copy --of -1",
        "order",
        "order new",
        "order new AAPL buy",
        "order new AAPL hold 100 320.14",
        "order new AAPL buy many 320.14",
        "order new AAPL buy 100 cheap",
        "order new AAPL buy 100 320.14 --tif NEVER",
        "order new AAPL buy 100 320.14 --members 127.0.0.1:9000",
        "order new AAPL buy 100 320.14 --members 127.0.0.1:9000 --participant alice",
        "order new AAPL buy 100 320.14 --members 127.0.0.1:9000 --participant alice --password-file /no/such/file",
        "order new AAPL buy 100 320.14 --members 127.0.0.1:9000 --participant alice --connection 16",
        "order cancel",
        "order cancel 1 --cl-ord-id 2",
        "order cancel nonsense",
        "order replace 1",
        "order replace",
        "account",
        "account add",
        "account deposit 1 100",
        "account deposit 1 0 USD --members 127.0.0.1:9000",
        "account deposit 1 nonsense USD",
        "participant add",
        "participant add bob --role NOBODY",
        "instrument add",
        "instrument add AAPL --tick little",
        "instrument add AAPL --lot few",
        "book",
        "book AAPL --depth 0",
        "book AAPL --depth 1001",
        "book AAPL --depth 101 --live",
        "book AAPL --for 1s",
        "book AAPL --members 127.0.0.1:9000",
        "book AAPL --members 127.0.0.1:9000 --gateway nonsense",
        "snapshot --timeout soon",
        "hash",
        "credential",
        "credential operator --new-password-file /no/such/file",
        "completion extra",
        "phase set 256 CLOSED --why x",
        "phase set 0 HALTED --why x",
        "phase set 0 CLOSED",
        "halt --why x",
        "halt AAPL --market --why x",
        "halt AAPL",
        "resume AAPL --auction soon --why x",
        "limit set",
        "limit set market 0 MAX_ORDER_LOTS 1 --why x",
        "limit set account x MAX_ORDER_LOTS 1 --why x",
        "limit set account 1 MAX_ORDER_LOTS --why x",
        "limit set account 1 MAX_ORDER_LOTS 1.5 --why x",
        "limit set account 1 MAX_ORDER_LOTS -1 --why x",
        "limit set account 1 MAX_ORDER_NOTIONAL 0.00001 --why x",
        "limit set account 1 ORDER_RATE 10 --why x",
        "limit set account 1 RESTRICTED 1 --why x",
        "limit list",
        "kill --why x",
        "kill market 1 --why x",
        "kill account --why x",
        "kill account bob --why x",
        "kill world --why x",
        "release market",
        "bust x --why x",
        "bust 1",
        "correct 1 --price 1 --quantity 1 --why x",
        "calendar",
        "calendar set 0 --why x",
        "calendar set 0 /no/such/file --why x",
        "calendar set 0 --defaults --zone Nowhere --why x",
        "calendar set x --defaults --why x",
        "collar set AAPL --static 10000 --why x",
        "collar set AAPL --dynamic 100 --why x",
        "collar set AAPL --pause 1m --why x",
        "fees set --maker 1 --taker 1 --why x",
        "fees set --maker 0.001 --taker 1 --auction 1 --why x",
        "fees set --maker 1 --taker 1001 --auction 1 --why x",
        "instrument set AAPL --why x",
        "instrument set AAPL --group 256 --why x",
        "account status 1 SLEEPING --why x",
        "account deposit 1 1 USD --key 0 --members 127.0.0.1:9000",
        "account transfer 1 2 0 USD --why x",
        "account add --for bob --status CLOSED",
        "participant add bob --role DROP_COPY_READER",
        "participant add bob --of alice",
        "order mass-cancel --side both",
        "order cancel-all",
        "order new AAPL buy 100 320.14 --post-only MAYBE",
    })
    void shouldRefuseAWrongArgumentInOneLineWithStatusTwo(final String arguments)
    {
        final Run run = Run.of(arguments.isEmpty() ? new String[0] : arguments.split(" "));
        assertEquals(2, run.status(), run.err());
        assertEquals("", run.out());
        assertEquals(1, run.err().lines().count(), run.err());
        assertTrue(run.err().startsWith("gavel"), run.err());
    }

    @Test
    void shouldNotNameJavaWhereANumberIsNone()
    {
        for (final String price : new String[]{ "NaN", "", "x" })
        {
            final Run run = Run.of("order", "new", "AAPL", "buy", "10", price);
            assertTrue(run.err().contains("'" + price + "' is no number: write it as 320.14"), run.err());
        }
        assertFalse(Run.of("order", "cancel", "abc").err().contains("long"));
    }

    @Test
    void shouldNameTheFileThatIsNoText() throws Exception
    {
        final Path binary = Files.write(temporary.resolve("binary"), new byte[]{ (byte)0xff, (byte)0xfe, 0 });
        final Run run = Run.of("status", "--venue", binary.toString());
        assertEquals(2, run.status());
        assertTrue(run.err().contains(binary + ": it is no text in UTF-8"), run.err());
        Files.createDirectories(temporary.resolve(".gavel/venue.properties"));
        final Run pointed = Run.of("status");
        assertEquals(2, pointed.status());
        assertTrue(pointed.err().contains("venue.properties cannot be read"), pointed.err());
    }

    @Test
    void shouldNameEveryCommandInOneLineEach()
    {
        final Run run = Run.of("--help");
        assertEquals(0, run.status());
        final CommandLine gavel = Gavel.commandLine(Run.nowhere(), Run.nowhere());
        assertFalse(gavel.getSubcommands().isEmpty());
        for (final String name : gavel.getSubcommands().keySet())
        {
            assertEquals(1,
                run.out().lines().filter(line -> line.matches(" +" + name + "  +\\S.*")).count(), name);
        }
        assertTrue(run.out().lines().allMatch(line -> line.length() <= 120), run.out());
    }

    @Test
    void shouldGiveEveryCommandHelpAndJson()
    {
        checkOptions(Gavel.commandLine(Run.nowhere(), Run.nowhere()));
    }

    private static void checkOptions(final CommandLine command)
    {
        for (final CommandLine each : command.getSubcommands().values())
        {
            final String name = each.getCommandSpec().qualifiedName();
            assertTrue(each.getCommandSpec().optionsMap().containsKey("--help"), name);
            if (each.getSubcommands().isEmpty())
            {
                assertTrue(each.getCommandSpec().optionsMap().containsKey("--json"), name);
            }
            checkOptions(each);
        }
    }

    @Test
    @Tag("optional")
    void shouldEndTheHelpOfEveryCommandWithExamplesThatAreUnderstood()
    {
        checkExamples(Gavel.commandLine(Run.nowhere(), Run.nowhere()));
    }

    private static void checkExamples(final CommandLine command)
    {
        for (final CommandLine each : command.getSubcommands().values())
        {
            if (each.getCommandSpec().usageMessage().hidden())
            {
                continue;
            }
            final String name = each.getCommandSpec().qualifiedName(" ");
            final List<String> examples = each.getUsageMessage().lines().map(String::strip)
                .dropWhile(line -> !"Examples:".equals(line)).skip(1).toList();
            assertFalse(examples.isEmpty(), name);
            for (final String example : examples)
            {
                assertTrue(example.startsWith("./" + name), name + ": " + example);
                final String call = example.substring("./gavel ".length()).replace("VERSION", "2");
                assertDoesNotThrow(() -> Run.parse(Run.words(call)), example);
            }
            checkExamples(each);
        }
    }

    @ParameterizedTest
    @CsvSource({"statuss, status", "order lst, list", "participant ad bob, add", "status --jsn, --json",
        "stauts, status", "stop, down", "order nwe, new", "status --vneue=x, --venue", "help stauts, status",
        "help order lsit, list", "order help, --help"})
    void shouldNameWhatWasProbablyMeant(final String typed, final String meant)
    {
        final Run run = Run.of(typed.split(" "));
        assertEquals(2, run.status());
        assertTrue(run.err().contains(": did you mean " + meant + "? (see "), run.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "order shred", "status --stupendous", "status extra", "order cancel abc",
        "account deposit 1 much USD", "account deposit 99999999999999999999 1 USD", "phase set 0 NOON --why x"})
    void shouldNeitherGuessWildlyNorCountArguments(final String typed)
    {
        final Run run = Run.of(typed.split(" "));
        assertEquals(2, run.status());
        assertFalse(run.err().contains("did you mean") || run.err().contains("index"), run.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "order", "order new"})
    void shouldTakeHelpAsAWord(final String command)
    {
        final Run run = Run.of(Run.words("help " + command));
        assertEquals(0, run.status(), run.err());
        assertEquals(Run.of(Run.words(command + " --help")).out(), run.out());
    }

    @Test
    void shouldPrintAVerifierThatThePasswordPasses() throws Exception
    {
        final Path file = Files.writeString(temporary.resolve("password"), "correct horse\nbattery\n");
        final Run run = Run.of("credential", "operator", "--new-password-file", file.toString(), "--json");
        assertEquals(0, run.status(), run.err());
        assertEquals(1, run.out().lines().count());
        final JsonNode document = Output.JSON.readTree(run.out());
        assertEquals("operator", document.path("name").asString());
        final ScramSha256.Verifier verifier = ScramSha256.Verifier.parse(document.path("verifier").asString());
        final String first = ScramSha256.clientFirst("operator", "abc");
        final String challenge = ScramSha256.serverFirst("abc", "def", verifier.salt(), verifier.iterations());
        assertTrue(ScramSha256.verify(verifier.storedKey(), first, challenge,
            ScramSha256.clientFinal("correct horse".toCharArray(), first, challenge)));
        assertFalse(ScramSha256.verify(verifier.storedKey(), first, challenge,
            ScramSha256.clientFinal("battery".toCharArray(), first, challenge)));
    }

    @Test
    void shouldShowNodesThatDoNotAnswerAndFail() throws Exception
    {
        final Run run = Run.of(
            "status", "--json", "--members", "127.0.0.1:1024", "--gateway", "http://127.0.0.1:1034/");
        assertEquals(1, run.status());
        assertEquals("gavel status: no node leads, and there is no answer from node 0 (127.0.0.1:1024)",
            run.err().strip());
        final JsonNode document = Output.JSON.readTree(run.out());
        assertTrue(document.path("leader").isNull());
        assertFalse(document.path("nodes").path(0).path("reachable").asBoolean(true));
        assertEquals("UNREACHABLE", document.path("gateway").path("state").asString());
    }

    @Test
    void shouldShowTheGatewayOfEachGroup() throws Exception
    {
        final String venue = Files.writeString(temporary.resolve("venue.properties"), """
            gavel.members=127.0.0.1:1024
            gavel.client.gateway.url=http://127.0.0.1:1034/
            gavel.client.gateway.other.urls=http://127.0.0.1:1035/
            """).toString();
        final String text = Run.of("status", "--venue", venue).out();
        assertTrue(text.contains("client gateway UNAVAILABLE at http://127.0.0.1:1035"), text);
        final JsonNode document = Output.JSON.readTree(Run.of("status", "--json", "--venue", venue).out());
        assertEquals("UNAVAILABLE", document.at("/otherClientGateways/0/state").asString(), document::toString);
    }

    @Test
    void shouldSayThatTheDemoIsGoneWhosePointerWasLeft() throws Exception
    {
        Files.createDirectories(temporary.resolve(".gavel"));
        Files.writeString(temporary.resolve(".gavel/venue.properties"), "gavel.venue=/no/such/venue.properties\n");
        final Run run = Run.of("status");
        assertEquals(2, run.status());
        assertEquals(1, run.err().lines().count());
        assertTrue(run.err().contains("is gone: start one by ./gavel demo"), run.err());
    }

    @Test
    void shouldFailInOneLineWhereTheGatewayDoesNotAnswer()
    {
        final Run run = Run.of(
            "book", "AAPL", "--members", "127.0.0.1:1024", "--gateway", "http://127.0.0.1:1034/");
        assertEquals(1, run.status());
        assertEquals("", run.out());
        assertEquals("gavel book: no answer from the gateway at http://127.0.0.1:1034/: start it, or name it by " +
            "--gateway", run.err().strip());
    }
}
