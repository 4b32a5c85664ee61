package io.gavel.ops.sandbox;

import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.process.Jvm;
import io.gavel.reference.FlowCommand;
import io.gavel.trading.NodeClients;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Timeout(600)
class SandboxProcessTest
{
    @TempDir
    private Path home;
    @TempDir
    private Path temporary;

    private Process process;

    @AfterEach
    void end() throws InterruptedException
    {
        System.clearProperty("gavel.home");
        if (process != null)
        {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldRunTheDocumentsDayAsPrintedAndLeaveNothingAfterASignal() throws IOException, InterruptedException
    {
        final String page = Files.readString(Path.of("../docs/trading/sandbox-command.md"));
        final String script = page.split("```js\n")[1].split("```")[0];
        Files.createSymbolicLink(home.resolve("node_modules"), NodeClients.install().resolve("node_modules"));
        Files.writeString(home.resolve("day.mjs"), script);
        start(page.split("\n    ./gavel sandbox ")[1].split("\n")[0].split(" "));
        final Path access = home.resolve(".gavel/demo.json");
        await().atMost(Duration.ofMinutes(3)).until(() -> Files.exists(access) || !process.isAlive());
        assertTrue(process.isAlive(), read("err"));

        final Process node = new ProcessBuilder("node", "day.mjs").directory(home.toFile())
            .redirectErrorStream(true).redirectOutput(home.resolve("node").toFile()).start();

        assertEquals(0, node.waitFor(), read("node"));
        assertLinesMatch(List.of("opening filled 10 at 3.*", "halted failed: .*Market is closed.*",
            "lost failed: .*-1007.*", "lost filled 10 at 3.*", "closing filled 10 at 3.*"),
            read("node").lines().toList());
        Files.delete(home.resolve("node_modules"));
        assertTrue(script.lines().count() <= 30);

        process.destroy();
        process.waitFor();
        assertFalse(Files.exists(access));
        assertNothingLeft();
    }

    @Test
    void shouldReplayAFlowAndEndByItself() throws IOException, InterruptedException
    {
        Files.writeString(home.resolve("flow.csv"),
            FlowCommand.HEADER + "\n1,NEW,X,a,BUY,5,1,GTC\n2,NEW,X,b,SELL,5,1,GTC\n");

        start("--replay", "flow.csv", "--speed", "1000", "--for", "1s", "--json");

        assertEquals(0, process.waitFor(), read("err"));
        final JsonNode status = Output.JSON.readTree(read("out"));
        assertTrue(status.get("replayOver").asBoolean(), status::toString);
        assertFalse(Files.exists(home.resolve(".gavel/demo.json")));
        assertNothingLeft();
    }

    @Test
    void shouldGiveARunningDemoItsFileBack() throws IOException
    {
        try (ServerSocket demo = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            new DemoAccess("http://127.0.0.1:" + demo.getLocalPort(), "key", "secret", "", "")
                .write(home.resolve(".gavel/demo.json"));
            final String before = read(".gavel/demo.json");

            System.setProperty("gavel.home", home.toString());
            final Run run = Run.of("sandbox", "--rate", "0", "--for", "1ms");
            assertEquals(0, run.status(), run.err());
            assertEquals(before, read(".gavel/demo.json"));
        }
    }

    @Test
    void shouldNameTheMistakeOfAMarketFile() throws IOException, InterruptedException
    {
        Files.writeString(home.resolve("market.yaml"), "instruments:\n  - {symbol: AAPL, quote: EUR}\n");

        start("market.yaml");

        assertEquals(2, process.waitFor());
        assertLinesMatch(List.of("gavel sandbox: market.yaml.*2.*EUR.*"), read("err").lines().toList());
        assertNothingLeft();
    }

    private void start(final String... options) throws IOException
    {
        process = new Jvm(Gavel.class, "-Xmx256m", "-Djava.io.tmpdir=" + temporary).cached().process("sandbox")
            .arguments(List.of(options)).directory(home).output(home.resolve("out"), home.resolve("err"))
            .start().process();
    }

    private String read(final String file) throws IOException
    {
        return Files.readString(home.resolve(file));
    }

    private void assertNothingLeft() throws IOException
    {
        try (Stream<Path> files = Files.list(temporary))
        {
            assertEquals(List.of(), files.toList());
        }
    }
}
