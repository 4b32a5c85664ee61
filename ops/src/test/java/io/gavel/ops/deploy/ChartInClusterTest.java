package io.gavel.ops.deploy;

import io.gavel.ops.deploy.Containers.Container;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.gavel.ops.deploy.Containers.TIMEOUT;
import static io.gavel.ops.deploy.ControlPlane.CORE;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Helm installs the chart at a real API server, whose controllers make the pods. {@link Kubelet} runs those. */
@Tag("long")
class ChartInClusterTest
{
    private static final String GATEWAY = "https://venue-gateway:8091";

    @TempDir
    private Path dir;
    private ControlPlane api;
    private Kubelet kubelet;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldTradeAfterAnInstallAndKeepSecretsAndNodesOverUpgrades() throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("helm", "kubernetes-helm of conda-forge");
        Prerequisites.requireProgram("kube-apiserver", "kubernetes-server of conda-forge");
        Prerequisites.requireProgram("kubectl", "kubernetes-client of conda-forge");
        Prerequisites.requireProgram("etcd", "etcd of conda-forge");
        Containers.require();
        try (ControlPlane plane = new ControlPlane(dir.resolve("api"));
            Containers containers = new Containers(dir.resolve("containers")))
        {
            api = plane;
            api.start();
            try (Kubelet machine = new Kubelet(api, containers))
            {
                kubelet = machine;
                installAndUpgrade();
                rebuildANode();
                assertEquals(List.of(), kubelet.faults());
                refuseWhatWouldBreakTheVenue();
            }
            catch (final AssertionError | IOException | RuntimeException e)
            {
                throw new AssertionError(e + "\n" + kubelet.faults() + containers.logs(), e);
            }
        }
    }

    private void installAndUpgrade() throws IOException, InterruptedException
    {
        assertSucceeds(helm("install", "--wait", "--wait-for-jobs"));
        final JsonNode secrets = secret("secrets");
        assertTrue(secrets.has("node.key"));
        final JsonNode certificate = secret("gateway-tls");
        final JsonNode market = uid("/apis/batch/v1/namespaces/exchange/jobs/venue-market");
        // The two traders are in different groups, so one order is forwarded.
        trade("first");
        assertTrue(cli().run("curl", "-fsS", "--cacert", "/tmp/ca.crt", "https://venue-console.exchange.svc:8070/")
            .contains("<html"));
        cli().run("gavel", "fix", "session", "add", "ALICE", "--for", "alice");
        awaitHealth();

        final JsonNode node = uid(CORE + "/pods/venue-node-0");
        final JsonNode gateway = uid(CORE + "/pods/venue-gateway-even-0");
        assertSucceeds(helm("upgrade", "--wait", "--wait-for-jobs", "--set", "image=gavel:newer",
            "--set", "marketData.autoscaling.enabled=true", "--set", "nodes.held={0}"));
        assertEquals(secrets, secret("secrets"));
        assertEquals(certificate.path("ca.crt"), secret("gateway-tls").path("ca.crt"));
        assertNotEquals(certificate.path("tls.crt"), secret("gateway-tls").path("tls.crt"));
        assertEquals(market, uid("/apis/batch/v1/namespaces/exchange/jobs/venue-market"));
        assertEquals(node, uid(CORE + "/pods/venue-node-0"));
        assertNotEquals(gateway, uid(CORE + "/pods/venue-gateway-even-0"));
    }

    /** Its new pod has another address. */
    private void rebuildANode() throws IOException, InterruptedException
    {
        api.call("DELETE", CORE + "/pods/venue-node-0", "");
        await().atMost(TIMEOUT).ignoreExceptions()
            .until(() -> kubelet.container("venue-node-0").main().logged().contains("nodes.held"));
        asOperator("venue-node-0", "rebuild-node --config /tmp/node.properties");
        assertSucceeds(api.tool("helm", "upgrade", "venue", ChartTest.CHART.toString(), "--reuse-values",
            "--set-json", "nodes.held=[]").call(TIMEOUT));
        awaitHealth();
        trade("second");
        assertTrue(cli().run("gavel", "hash").contains("all nodes agree"));
    }

    private void refuseWhatWouldBreakTheVenue() throws IOException, InterruptedException
    {
        assertRefused("has 3 nodes", helm("upgrade", "--set", "nodes.count=5"));
        // Tools that apply what helm template prints can't look the venue up.
        final String rendered =
            helm("template", "--set", "nodes.count=5", "--show-only", "templates/nodes.yaml").output();
        assertRefused("updates to statefulset spec", api.tool("kubectl", "apply", "--server-side", "--force-conflicts",
            "--dry-run=server", "-f", Files.writeString(dir.resolve("five.yaml"),
            rendered.substring(rendered.indexOf("---"))).toString()).call(TIMEOUT));

        final JsonNode secrets = secret("secrets");
        assertSucceeds(api.tool("helm", "uninstall", "venue").call(TIMEOUT));
        await().atMost(TIMEOUT).until(() -> api.get(CORE + "/pods").path("items").findValuesAsString("phase"),
            phases -> !phases.contains("Running"));
        assertEquals(secrets, secret("secrets"));
        assertRefused("has 3 nodes", helm("install", "--set", "nodes.count=1"));
        api.call("DELETE", CORE + "/secrets/venue-secrets", "");
        assertRefused("venue-secrets is missing", helm("install"));
    }

    private void trade(final String id) throws IOException, InterruptedException
    {
        cli().run("bash", "-c", "base64 -d <<<$1 >/tmp/ca.crt", "bash",
            secret("gateway-tls").path("ca.crt").asString());
        cli().trade(GATEWAY, id, "--cacert", "/tmp/ca.crt");
    }

    private void asOperator(final String pod, final String command) throws IOException, InterruptedException
    {
        kubelet.container(pod).run("bash", "-c", "echo $1 | gavel " + command + " --password-file /dev/stdin", "bash",
            cli().run("printenv", "GAVEL_PASSWORD"));
    }

    private void awaitHealth()
    {
        await().atMost(TIMEOUT).untilAsserted(() ->
        {
            final String status = cli().run("gavel", "status");
            assertTrue(status.contains("is healthy"), status);
        });
    }

    private Container cli()
    {
        return kubelet.container("venue-cli");
    }

    private JsonNode secret(final String name) throws IOException, InterruptedException
    {
        return api.get(CORE + "/secrets/venue-" + name).required("data");
    }

    private JsonNode uid(final String path) throws IOException, InterruptedException
    {
        return api.get(path).requiredAt("/metadata/uid");
    }

    private Subprocess.Result helm(final String verb, final String... options) throws IOException, InterruptedException
    {
        return api.tool("helm", verb, "venue", ChartTest.CHART.toString(), "--timeout", TIMEOUT.toSeconds() + "s",
            "--values", Containers.resource("values.yaml").toString(),
            "--set-file", "market.file=" + Containers.resource("market.yaml"))
            .arguments(List.of(options)).call(TIMEOUT.multipliedBy(2));
    }

    private static void assertSucceeds(final Subprocess.Result result)
    {
        assertEquals(0, result.status(), result.output());
    }

    private static void assertRefused(final String reason, final Subprocess.Result result)
    {
        assertTrue(0 != result.status() && result.output().contains(reason), result.output());
    }
}
