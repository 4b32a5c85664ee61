package io.gavel.ops;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/** Reads the commands and settings of the deployment files, without the programs that run them. */
class DeploymentFilesTest
{
    private static final String COMPOSE = "docker/compose.yaml";
    private static final String PAGE = "../../docs/operating/deploy.md";
    private static final String CONTAINERS_PAGE = "../../docs/operating/containers.md";
    private static final String KUBERNETES_PAGE = "../../docs/operating/kubernetes.md";
    private static final String SYSTEMD_PAGE = "../../docs/operating/systemd.md";

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = { "node", "gateway", "client-gateway", "console", "backup", "reporter", "courier" })
    @Tag("optional")
    void shouldTakeTheCommandOfAUnit(final String unit) throws IOException
    {
        String command = find("systemd/gavel-" + unit + ".service", "^ExecStart=/usr/bin/gavel (.*)").get(0);
        for (final String variable : find("etc/environment", "^(\\w+=.*)"))
        {
            final String[] parts = variable.split("=", 2);
            command = command.replace("$" + parts[0], parts[1]);
        }
        assertParses(command);
    }

    @Test
    void shouldExplainEachAlertInTheManual() throws IOException
    {
        assertEquals(alertsIn(Path.of("deploy/monitoring/alerts.yml"), "alert: (\\w+)"),
            alertsIn(Path.of("../docs/operating/alerts.md"), "`(Gavel\\w+)`"));
    }

    private static Set<String> alertsIn(final Path file, final String pattern) throws IOException
    {
        return Pattern.compile(pattern).matcher(Files.readString(file)).results().map(found -> found.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    @Tag("optional")
    void shouldTakeTheCommandsOfTheContainersAndOfThePage() throws IOException
    {
        find(COMPOSE, "command: (?:>-\\s+)?(.*(?:\\n +--.*)*)").forEach(this::assertParses);
        for (final String page : List.of(PAGE, CONTAINERS_PAGE, KUBERNETES_PAGE, SYSTEMD_PAGE))
        {
            find(page, "^ {3}.* (?:gavel|--rm cli) ([a-z][^<>|;\\n]*)").forEach(this::assertParses);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "etc/node.properties; (?s)(.+); " + SYSTEMD_PAGE + "; status on port (\\d+)",
        COMPOSE + "; node:\\s+content: .+((?:\\n {6}.*)+); " + COMPOSE + "; HOSTNAME:(\\d+)/health" })
    void shouldConfigureANodeWithItsStatusWhereItIsAskedFor(
        final String file, final String settings, final String askingFile, final String port) throws IOException
    {
        final NodeContext context = NodeContext.load(extract(file, settings))
            .set(NodeSetting.NODE_ID, "0")
            .set(NodeSetting.DATA_DIR, dir.resolve("data").toString())
            .set(NodeSetting.DATA_SPACE_MIN, "0")
            .set(NodeSetting.FOLLOWER_KEY, "5a".repeat(32))
            .set(NodeSetting.OPERATOR_VERIFIER,
                ScramSha256.verifier("secret".toCharArray(), new byte[ScramSha256.SALT_LENGTH], 4096).format())
            .conclude();

        assertEquals(List.of(Integer.toString(context.node().statusPort())), find(askingFile, port));
    }

    @Test
    void shouldKnowEveryOtherKey() throws IOException
    {
        GatewayContext.load(Path.of("deploy/etc/gateway.properties"));
        GatewayContext.load(extract(COMPOSE, "gateway:\\s+content: .+((?:\\n {6}.*)+)"));
        for (final Path file : List.of(
            Path.of("deploy/etc/venue.properties"), extract(COMPOSE, "venue:\\s+content: .+((?:\\n {6}.*)+)")))
        {
            assertNotNull(VenueFile.read(file).gateway());
            assertNotNull(VenueFile.read(file).clientGateway());
            assertNotNull(VenueFile.read(file).reports());
        }
        for (final String file : List.of(COMPOSE, PAGE))
        {
            find(file, "(?:-D|`|\\\\n)(gavel\\.[a-z.]+)").forEach(key -> assertNotNull(NodeSetting.byKey(key), key));
        }
    }

    @Test
    void shouldGiveBothGatewaysAndTheConsoleOneNotifierThatEachMayWrite() throws IOException
    {
        final String file = find("etc/gateway.properties", "^gavel.gateway.notifier=(.*)").get(0);
        assertEquals(List.of(file, file), find("etc/environment", "^(?:CLIENT_GATEWAY|CONSOLE)_.* --notifier (\\S+)"));
        final Path database =
            Path.of(NotifierSettings.read(Path.of(file.replace("/etc/gavel", "deploy/etc"))).database());
        for (final String unit : List.of("gateway", "client-gateway", "console"))
        {
            find("systemd/gavel-" + unit + ".service",
                "^StateDirectory=.*(" + Path.of("/var/lib").relativize(database.getParent()) + ")");
        }

        assertEquals("/notifier/notifier.db",
            NotifierSettings.read(extract(COMPOSE, "notifier.properties:\\s+content: .+((?:\\n {6}.*)+)")).database());
        for (final String use : List.of("notifier[ =]/notifier.properties", "notifier.properties]", ":/notifier\\b"))
        {
            assertEquals(3, find(COMPOSE, "(" + use + ")").size(), use);
        }
    }

    @Test
    void shouldStartEveryUnitAfterTheTunnels() throws IOException
    {
        find("systemd/every-unit.conf", "^After=.*(wg-quick@gavel0.service)");
    }

    private void assertParses(final String command)
    {
        assertDoesNotThrow(() -> Run.parse(command.split("\\s+")), command);
    }

    private Path extract(final String file, final String regex) throws IOException
    {
        return Files.write(dir.resolve("extracted.properties"), find(file, regex));
    }

    private static List<String> find(final String file, final String regex) throws IOException
    {
        final String text = Files.readString(Path.of("deploy", file)).replace("\\\n", " ");
        final List<String> found =
            Pattern.compile(regex, Pattern.MULTILINE).matcher(text).results().map(match -> match.group(1)).toList();
        assertFalse(found.isEmpty(), file + " has no " + regex);
        return found;
    }
}
