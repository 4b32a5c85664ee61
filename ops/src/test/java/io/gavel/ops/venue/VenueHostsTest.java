package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VenueHostsTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldLeaveNoHostThePasswordsOfPeopleOrTheAuthoritysKey() throws IOException
    {
        init("--hosts=a,b,c", "--no-backup", "--standby=d", "--wireguard");
        new VenueFolder(dir.resolve("a")).forgetFirstStart();
        final List<String> secrets =
            Stream.concat(VenueFile.read(dir.resolve(VenueFile.NAME)).passwords().values().stream(),
            Stream.of(Files.readAllLines(dir.resolve("authority/authority.key")).get(2), privateKey(dir),
            Files.readString(dir.resolve("secrets/sealed.password")))).toList();

        assertEquals(4, secrets.size());
        for (final String host : List.of("a", "b", "c", "d"))
        {
            try (Stream<Path> files = Files.walk(dir.resolve(host)))
            {
                for (final Path file : files.filter(Files::isRegularFile).toList())
                {
                    assertTrue(secrets.stream().noneMatch(Files.readString(file)::contains), file::toString);
                }
            }
        }
    }

    @Test
    void shouldWriteANewHostLikeTheOthersAndShutTheOldOneOut() throws IOException
    {
        init("--hosts=a,b,c", "--no-backup", "--standby=d", "--wireguard=10.9.8.0/24", "--orders-per-day=1e8");
        final Members before = node("a", 0).members();
        final Members standby = node("a", 0).standby();
        final String oldKey = Tunnels.publicKey(privateKey(dir.resolve("b")));
        assertEquals("10.9.8.1:9000,10.9.8.2:9000,10.9.8.3:9000", before.toString());
        assertTrue(Files.readString(dir.resolve("d/gavel0.conf")).contains(oldKey));

        final VenueHosts hosts = new VenueHosts(dir);
        final Members after = Members.parse(before.toString().replace("10.9.8.2", hosts.addressOf("e")));
        hosts.add("e", after.nodes().get(1), after, before);
        hosts.connect();
        assertEquals(before, node("e", 1).copiesFrom());
        assertEquals(node("a", 0).followerKeys().current(), node("e", 1).followerKeys().current());
        assertEquals(-1, Files.mismatch(dir.resolve("a/secrets/master.key"), dir.resolve("e/secrets/master.key")));
        assertEquals(Files.readString(dir.resolve("b/processes.yaml")).replace("--host b", "--host e")
            .replace("10.9.8.2", hosts.addressOf("e")).replace("--connection 1", "--connection 4")
            .lines().sorted().toList(),
            Files.readAllLines(dir.resolve("e/processes.yaml")).stream().sorted().toList());

        assertTrue(hosts.setMembers(after, standby, true));
        assertEquals("10.9.8.2", new VenueHosts(dir).addressOf("b"));
        assertEquals(List.of(after, after, after), List.of(node("c", 2).members(), node("d", 0).copiesFrom(),
            GatewayContext.load(dir.resolve("a/gateway.properties")).conclude().members()));
        assertEquals(after.toString(), VenueFile.read(dir.resolve(VenueFile.NAME)).members());
        assertEquals(List.of(Members.NONE, standby), List.of(node("e", 1).copiesFrom(), node("e", 1).standby()));
        assertFalse(new VenueFolder(dir.resolve("b")).exists());
        assertEquals(List.of("https://c:8070/", "https://d:8070/", "https://e:8070/"),
            Files.readAllLines(dir.resolve("a/consoles.txt")).subList(1, 4));
        assertFalse(Files.readString(dir.resolve("d/gavel0.conf")).contains(oldKey));
        assertTrue(Files.readString(dir.resolve("d/gavel0.conf"))
            .contains(Tunnels.publicKey(privateKey(dir.resolve("e")))));
    }

    @Test
    void shouldGiveAHostThatIsReplacedUnderItsNameAnotherKey() throws IOException
    {
        init("--hosts=a,b,c", "--no-backup", "--wireguard");
        final Members members = node("a", 0).members();
        final String oldKey = privateKey(dir.resolve("a"));

        final VenueHosts hosts = new VenueHosts(dir);
        hosts.add("a", members.nodes().get(0), members, members);
        hosts.connect();

        assertNotEquals(oldKey, privateKey(dir.resolve("a")));
        assertFalse(Files.exists(dir.resolve("a/secrets/operator.password")) ||
            Files.exists(dir.resolve("a/market.yaml")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "e"})
    @Tag("slow")
    void shouldGiveANewHostTheSettingsOfTheHostThatItReplaces(final String host, @TempDir final Path backup)
        throws IOException
    {
        init("--hosts=a,b,c", "--backup=" + backup, "--private-network");
        final Path old = dir.resolve("b");
        final String edited = Files.readString(old.resolve("processes.yaml"))
            .replace("heap: 2g", "heap: 7g\n    # Mine.\n    javaOptions: -Dmine=1")
            .replace("--data data/console", "--data data/console --alerts secrets/alerts.url")
            .replace("--metrics-host b", "--metrics-host=b");
        Files.writeString(old.resolve("processes.yaml"), edited);
        Files.writeString(old.resolve("secrets/alerts.url"), "mine");
        VenueFolder.rewrite(old.resolve("node1.properties"), Map.of("gavel.durability", "page-cache"));
        VenueFolder.rewrite(old.resolve("gateway.properties"),
            Map.of(GatewayContext.METRICS_HOST, "b", "gavel.gateway.limit.requests", "9"));

        final List<String> notes = replaceB(host);

        final Path added = dir.resolve(host);
        assertEquals(edited.replace("--host b", "--host " + host).replace("-host=b", "-host=" + host)
            .replace("-host', 'b'", "-host', '" + host + "'")
            .replace("--connection 1", "--connection 3").replace(backup + "/b", backup + "/" + host),
            Files.readString(added.resolve("processes.yaml")));
        assertEquals("mine", Files.readString(added.resolve("secrets/alerts.url")));
        assertEquals("page-cache", TextFile.properties(added.resolve("node1.properties")).get("gavel.durability"));
        assertEquals(node("a", 0).members(), node(host, 1).copiesFrom());
        final Properties gateway = TextFile.properties(added.resolve("gateway.properties"));
        assertEquals(List.of(host, "9", node(host, 1).members().toString()), Stream.of(GatewayContext.METRICS_HOST,
            "gavel.gateway.limit.requests", GatewayContext.MEMBERS).map(gateway::get).toList());
        assertEquals(1, notes.size(), notes::toString);
    }

    @Test
    void shouldNameTheSettingsThatMayNotSuitTheNewHost() throws IOException
    {
        init("--hosts=a,b,c", "--no-backup", "--private-network");
        final Path file = dir.resolve("b/processes.yaml");
        Files.writeString(file, Files.readString(file)
            .replace("--metrics-host b --metrics-port 9106", "--metrics-host 10.1.1.2 --metrics-port 9106")
            .replace("--data data/console", "--data /srv/console --alerts http://b:9093") +
            "  - {name: quotes, heap: 1g, command: maker AAPL}\n");

        final String notes = String.join("\n", replaceB("e"));

        for (final String named : List.of("10.1.1.2", "/srv/console", "http://b:9093", "quotes"))
        {
            assertTrue(notes.contains(named), notes);
            assertTrue(Files.readString(dir.resolve("e/processes.yaml")).contains(named), named);
        }
    }

    private List<String> replaceB(final String host) throws IOException
    {
        final Members before = node("a", 0).members();
        final Members after = Members.parse(before.toString().replace("b:", host + ":"));
        final List<String> notes = new ArrayList<>();
        new VenueHosts(dir).replace(host, after.nodes().get(1), after, before, notes::add);
        return notes;
    }

    @Test
    void shouldKeepTheTunnelsByWhichAnOldRegionLearnsOfAPromotion() throws IOException
    {
        init("--hosts=a", "--no-backup", "--standby=d", "--wireguard");
        final Members promoted = node("d", 0).members();

        assertFalse(new VenueHosts(dir).setMembers(promoted, Members.NONE, false));
        assertFalse(new VenueHosts(dir).setMembers(promoted, Members.NONE, true));

        assertTrue(Files.readString(dir.resolve("d/gavel0.conf")).contains("Endpoint = a:"));
        assertTrue(Files.readString(dir.resolve(VenueFile.NAME)).contains("gavel.trust=certificates.pem"));
        assertEquals("http://d:8091/", VenueFile.read(dir.resolve(VenueFile.NAME)).clientGateway().toString());
    }

    @Test
    void shouldMakeTheFolderOfOneMachineThatOfTheFirstHost() throws Exception
    {
        init("--groups=2");
        final VenueFolder folder = new VenueFolder(dir);

        new VenueHosts(dir).leaveLoopback("a", node(".", 0).members());

        assertEquals(List.of(dir.resolve("node0.properties")), folder.nodeFiles());
        assertEquals(List.of("client-gateway", "client-gateway1"), folder.processes().stream()
            .filter(process -> "a".equals(process.option("--host"))).map(FolderProcess::name).toList());
        assertTrue(new FolderCertificates(dir).servers().get(0).certificate().getSubjectAlternativeNames()
            .contains(List.of(2, "a")));
        final VenueFile venue = VenueFile.read(folder.venueFile());
        assertEquals(
            List.of("a", "a"), List.of(venue.clientGateway().getHost(), venue.otherGroups().get(0).getHost()));
        assertTrue(Files.readString(dir.resolve("gateway-groups.txt")).contains("1/2 https://a:"));
        assertTrue(Files.readString(dir.resolve("notifier.properties")).contains("public.url=https://a:"));
        assertFalse(Files.readString(dir.resolve(VenueFolder.PROCESSES)).contains("--plain-too"));
        assertTrue(Files.exists(folder.reloadRequest()));
    }

    @Test
    void shouldComputeThePublicKeyOfRfc7748()
    {
        assertEquals(base64("8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a"),
            Tunnels.publicKey(base64("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a")));
    }

    @Test
    void shouldRewriteOnlyTheKeysOfAFileAsPeopleSaveIt() throws IOException
    {
        final Path file = Files.writeString(dir.resolve("node.properties"),
            "\uFEFF# mine\r\n  gavel.members = a:9000,\\\r\n  b:9000\r\n" +
            "gavel.members.previous=x\r\ngavel.standby:s\r\nk=v");

        VenueFolder.rewrite(file, Map.of("gavel.members", "c:9000", "gavel.standby", ""));

        assertEquals(
            List.of("# mine", "gavel.members.previous=x", "k=v", "gavel.members=c:9000"), Files.readAllLines(file));
    }

    private void init(final String... options)
    {
        final Run run =
            Run.of(Stream.concat(Stream.of("init", dir.toString()), Stream.of(options)).toArray(String[]::new));
        assertEquals(0, run.status(), run.err());
    }

    private NodeContext node(final String host, final int id)
    {
        return NodeContext.load(dir.resolve(host).resolve("node" + id + ".properties")).concludeSettings();
    }

    private static String privateKey(final Path folder) throws IOException
    {
        return Files.readString(folder.resolve(Tunnels.FILE_NAME)).split("PrivateKey = ")[1].substring(0, 44);
    }

    private static String base64(final String hex)
    {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
