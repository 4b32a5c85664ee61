package io.gavel.ops.deploy;

import io.gavel.ops.Run;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.gavel.ops.deploy.Containers.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Gives a host's files to wg-quick and nft, in namespaces that end with the test. */
@Tag("slow")
class HostNetworkTest
{
    private static final List<String> ALONE =
        List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");

    @TempDir
    private Path dir;

    @BeforeEach
    void requireNamespaces() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("ip", "iproute2");
        Prerequisites.requireRight(
            0 == new Subprocess("true").behind(ALONE).call(TIMEOUT).status(), "test hosts need root");
    }

    @Test
    void shouldHaveTheOtherTunnelsWhileANameIsUnknownAndItsOwnOnceItResolves() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("wg-quick", "wireguard-tools");
        Prerequisites.requireProgram("wireguard-go", "wireguard-go");
        Prerequisites.requireRight(Files.exists(Path.of("/dev/net/tun")), "tunnels need /dev/net/tun");
        final Run init = Run.of("init", dir.resolve("venue").toString(), "--hosts=gone,b,10.5.0.3", "--no-backup");
        assertEquals(0, init.status(), init.err());

        assertPasses("tunnels.sh");
    }

    @Test
    void shouldCheckTheWayBackToASenderWhereEveryKernelAllowsIt() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("nft", "nftables");

        assertPasses("firewall.sh", Path.of("deploy/firewall/gavel.nft").toAbsolutePath());
    }

    private void assertPasses(final String script, final Path... arguments) throws IOException, InterruptedException
    {
        final Subprocess.Result result = new Subprocess("bash", Containers.resource(script).toString())
            .arguments(List.of(arguments)).behind(ALONE).directory(dir).call(TIMEOUT);
        assertEquals(0, result.status(), result.output());
    }
}
