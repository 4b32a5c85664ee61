package io.gavel.sandbox;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class FullSandboxTest
{
    @Test
    void shouldRefuseOrdersBeforeTheCommandsHeapIsFull(@TempDir final Path temporary)
        throws IOException, InterruptedException
    {
        final Path out = temporary.resolve("out");
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(argument -> argument.startsWith("--")).forEach(command::add);
        command.addAll(List.of("-Xmx232m", "-Xmn24m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + temporary,
            "-cp", System.getProperty("java.class.path"), FullSandboxTest.class.getName()));
        final Process process =
            new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(out.toFile()).start();
        try
        {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES));
            assertEquals(0, process.exitValue(), Files.readString(out));
            assertTrue(Files.readString(out).contains("refused: ORDERS_FULL"), Files.readString(out));
        }
        finally
        {
            process.destroyForcibly().waitFor();
        }
    }

    /** Rests orders until the venue refuses one. */
    public static void main(final String[] arguments)
    {
        try (Sandbox sandbox = Sandbox.start(); SandboxGateways gateways = SandboxGateways.start(sandbox))
        {
            sandbox.list(Market.of("AAPL"));
            final Trader alice = sandbox.trader("alice");
            gateways.access("alice");
            final GavelClient client = GavelClient.connect(alice.context());
            CompletableFuture<ExecutionReport> last = null;
            do
            {
                for (int i = 0; i < 1_000; i++)
                {
                    last = client.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1").account(alice.accountId()));
                }
                sandbox.clock().catchUp();
            }
            while (!last.join().isRejected());
            System.out.println("refused: " + last.join().rejectReason());
        }
    }
}
