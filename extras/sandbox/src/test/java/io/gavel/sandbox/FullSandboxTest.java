package io.gavel.sandbox;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class FullSandboxTest
{
    @Test
    void shouldRefuseOrdersBeforeASmallHeapIsFull(@TempDir final Path temporary)
        throws IOException, InterruptedException
    {
        fill(temporary, "-Xmx168m", false);
    }

    @Test
    @Tag("long")
    void shouldRefuseOrdersBeforeTheCommandsHeapIsFull(@TempDir final Path temporary)
        throws IOException, InterruptedException
    {
        fill(temporary, "-Xmx232m", true);
    }

    private static void fill(final Path temporary, final String heap, final boolean hasGateways)
        throws IOException, InterruptedException
    {
        final Subprocess.Result result = new Jvm(FullSandboxTest.class, heap, "-Xmn24m", "-XX:+ExitOnOutOfMemoryError",
            "-Djava.io.tmpdir=" + temporary).process(hasGateways).call(Duration.ofMinutes(5));
        assertEquals(0, result.status(), result.output());
        assertTrue(result.output().contains("refused: ORDERS_FULL"), result.output());
    }

    /** Rests orders until the venue refuses one. */
    public static void main(final String[] arguments)
    {
        try (Sandbox sandbox = Sandbox.start();
            SandboxGateways gateways = Boolean.parseBoolean(arguments[0]) ? SandboxGateways.start(sandbox) : null)
        {
            sandbox.list(Market.of("AAPL"));
            final Trader alice = sandbox.trader("alice");
            if (null != gateways)
            {
                gateways.access("alice");
            }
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
