package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.logon.FollowerKeys;
import io.gavel.gateway.GatewayContext;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.trading.groups.Group;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class InitCommandTest
{
    @TempDir
    private Path folder;

    @Test
    void shouldWriteOntoAnEmptyDiskThatHasAnotherForTheData(@TempDir final Path disk) throws IOException
    {
        Files.createDirectory(folder.resolve("lost+found"));
        Files.createSymbolicLink(folder.resolve("data"), disk);

        final Run run = Run.of("init", folder.toString(), "--nodes=1");

        assertEquals(0, run.status(), run.err());
        assertTrue(Files.isSymbolicLink(folder.resolve("data")));
    }

    @Test
    @Tag("slow")
    void shouldGiveEachMachineAGatewayOfEachGroupThatTheDayNeeds() throws IOException
    {
        final Path all = folder.resolve("venue");
        final int groups = Run.of("plan", "--orders-per-day=1e9", "--json").json().path("gatewayGroups").asInt();

        assertEquals(
            0, Run.of("init", all.toString(), "--hosts=a,b,c", "--no-backup", "--orders-per-day=1e9").status());

        final Path own = all.resolve("b");
        final List<FolderProcess> gateways = FolderProcess.read(own.resolve(VenueFolder.PROCESSES)).stream()
            .filter(each -> each.is(FolderProcess.CLIENT_GATEWAY)).toList();
        assertTrue(groups > 1 && groups == gateways.size(), gateways::toString);
        final GroupsFile file = new GroupsFile(own.resolve(gateways.get(0).option("--groups")), "http", any -> {});
        for (int id = 0; id < groups; id++)
        {
            final FolderProcess gateway = gateways.get(id);
            final Group group = file.of(groups + id).orElseThrow();
            assertEquals(ParticipantSet.parse(gateway.option("--serves")), group.participants());
            assertEquals(3, group.addressesFor(id).size());
            assertTrue(group.addressesFor(id).contains(URI.create("https://" + gateway.address("--port"))));
            assertEquals("secrets/" + gateway.option("--participant") + ".password", gateway.option("--password-file"));
            assertTrue(Files.exists(own.resolve(gateway.option("--password-file"))));
        }
        assertEquals(groups - 1, VenueFile.read(own.resolve(VenueFile.NAME)).otherGroups().size());
        for (final String option : List.of("--port", "--fix-port", "--metrics-port", "--data", "--participant"))
        {
            assertEquals(groups, gateways.stream().map(each -> each.option(option)).distinct().count(), option);
        }
    }

    @Test
    @Tag("slow")
    void shouldWriteAFolderForEachMachine() throws IOException
    {
        final List<String> hosts = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");
        final Run run = Run.of("init", folder.toString(), "--hosts", String.join(",", hosts), "--no-backup",
            "--orders-per-day", "1e9", "--users", "10000", "--keep", "30d");
        assertEquals(0, run.status(), run.err());

        for (int id = 0; id < hosts.size(); id++)
        {
            final Path machine = folder.resolve(hosts.get(id));
            assertEquals(hosts.get(id),
                NodeContext.load(machine.resolve("node" + id + ".properties")).concludeSettings().node().host());
            GatewayContext.load(machine.resolve("gateway.properties"));
            for (final FolderProcess process : FolderProcess.read(machine.resolve(VenueFolder.PROCESSES)))
            {
                Run.parse(process.command().toArray(String[]::new));
            }
            assertEquals("3328m", FolderProcess.read(machine.resolve(VenueFolder.PROCESSES)).get(0).heap());
            assertFalse(Files.exists(machine.resolve(VenueFolder.MARKET)));
            assertEquals(-1, Files.mismatch(
                machine.resolve("secrets/master.key"), folder.resolve(hosts.get(0)).resolve("secrets/master.key")));
            assertEquals(1, Files.readAllLines(machine.resolve(VenueFolder.CERTIFICATES)).stream()
                .filter(line -> line.contains("BEGIN CERTIFICATE")).count());
        }
        try (Stream<Path> files = Files.walk(folder))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                assertTrue(Secrets.isPrivate(file) ||
                    file.getFileName().toString().matches(".*\\.(ya?ml|pem|txt)|gateway.properties"), file.toString());
            }
        }
        assertTrue(Run.of("up", folder.toString()).err().contains("name one machine's folder"));
        assertTrue(Run.of("init", folder.resolve(hosts.get(0)).toString()).err().contains("is a venue already"));
    }

    @Test
    void shouldWriteHostsThatAreSafeWithoutAFlag(@TempDir final Path backup) throws IOException
    {
        final Run run = Run.of("init", folder.toString(), "--hosts=a,b,c", "--backup=" + backup);
        assertEquals(0, run.status(), run.err());
        assertTrue(run.out().contains("a:9878 b:9878 c:9878"), run.out());

        final VenueFolder host = new VenueFolder(folder.resolve("b"));
        assertEquals("10.77.0.2", settings("b/node1.properties").node().host());
        assertTrue(host.processes().stream().filter(each -> each.url() != null).noneMatch(FolderProcess::servesPlain));
        assertEquals(List.of("https://a:8070/", "https://c:8070/"),
            Files.readAllLines(folder.resolve("b/consoles.txt")).subList(1, 3));
        assertFalse(Files.readString(folder.resolve(VenueFolder.MARKET)).contains("amount"));
        assertEquals(Set.of(VenueFile.OPERATOR), VenueFile.read(folder.resolve(VenueFile.NAME)).passwords().keySet());
        assertEquals(18, Files.readString(folder.resolve("monitoring/prometheus.yml")).split("10.77.0.").length - 1);
        assertTrue(Files.readString(folder.resolve("monitoring/gavel0.conf")).contains("Address = 10.77.0.253/24"));
    }

    @Test
    void shouldRefuseAMarketThatWouldLeavePasswordsOnAHost() throws IOException
    {
        Run.of("init", folder.toString(), "--hosts=127.0.0.1", "--no-backup");
        final Path host = folder.resolve("127.0.0.1");
        Files.writeString(host.resolve(VenueFolder.MARKET), "participants: [{name: olga, role: OPERATOR}]");

        final Run run = Run.of("up", host.toString(), "--for=1s");

        assertTrue(run.err().contains("would leave the passwords of its participants on this host"), run::toString);
        assertFalse(Files.exists(host.resolve("secrets/olga.password")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "--hosts a,b; expected 1, 3, 5 or 7", "--hosts a,b,A; twice", "--hosts a:9000; without a port",
        "--hosts ../a; name or IPv4 address", "--hosts a --nodes 3; leave out --nodes", "--nodes 0; expected 1, 3",
        "--standby a; together with --hosts", "--hosts a --standby b,c; expected 1, 3 or 5",
        "--hosts a --standby a; twice",
        "--hosts a --wireguard 10.0.0.0/8; such as 10.77.0.0/24", "--hosts authority; name or IPv4 address",
        "--shards 17; expected 1 to 16", "--shards 2 --shard-hosts a; on several machines",
        "--hosts a --shards 3 --shard-hosts b; which is 2 times",
        "--hosts a --shards 2 --shard-hosts b,c; 1, 3, 5 or 7",
        "--hosts a --no-backup --standby b --shards 2 --shard-hosts b; standby region",
        "--hosts a,b,c; give --backup DIR", "--hosts a --no-backup --backup /elsewhere; not both",
        "--hosts a --private-network --wireguard; not both", "--private-network; together with --hosts",
        "--port 65530; expected 1024 to 65496" })
    void shouldWriteNothingWhereAnOptionIsWrong(final String options, final String cause)
    {
        final Run run = Run.of(Run.words("init \"" + folder.resolve("venue") + "\" " + options));
        assertEquals(2, run.status());
        assertTrue(run.err().contains(cause), run.err());
        assertFalse(Files.exists(folder.resolve("venue")));
    }

    @Test
    @Tag("slow")
    void shouldGiveAllNodesOneRandomFollowerKeyThatCanBeChanged() throws IOException
    {
        assertEquals(
            0, Run.of("init", folder.toString(), "--hosts=127.0.0.1,127.0.0.2,127.0.0.3", "--no-backup").status());
        final Path first = folder.resolve("127.0.0.1/node0.properties");
        final FollowerKeys keys = NodeContext.load(first).concludeSettings().followerKeys();
        assertTrue(keys.isRandom());
        assertEquals(keys.current(), printedKey(folder.resolve("127.0.0.2/node1.properties")));

        final String line = Run.of("credential", "follower", "--new").out();
        Files.writeString(first, Files.readString(first).replace("follower.key=", "follower.key.previous=") + line);

        assertEquals(line.strip(), "gavel.follower.key=" + printedKey(first));
        assertFalse(NodeContext.load(first).concludeSettings().toString().contains("follower.key"));
    }

    @Test
    @Tag("optional")
    void shouldPassTheNotifierOnOnlyWhereAllMachinesCanShareIt() throws IOException
    {
        Run.of("init", folder.resolve("one").toString(), "--nodes", "1", "--port",
            Integer.toString(FreePorts.blocks(10)));
        final VenueFolder one = new VenueFolder(folder.resolve("one"));
        final Path file = one.path().resolve(FolderNotifier.FILE_NAME);
        assertEquals(one.data().resolve("notifier.db").toString(), NotifierSettings.read(file).database());
        assertEquals(List.of("client-gateway", "console"), givenNotifier(one));
        Files.delete(file);
        assertEquals(List.of(), givenNotifier(one));

        Run.of("init", folder.resolve("three").toString(), "--hosts=a,b,c", "--no-backup");
        final VenueFolder host = new VenueFolder(folder.resolve("three/b"));
        final Path shared = host.path().resolve(FolderNotifier.FILE_NAME);
        final String written = Files.readString(shared);
        final List<String> advice = new ArrayList<>();
        assertNull(FolderNotifier.usable(host, advice::add));
        Files.writeString(shared, written + "database=notifier.db");
        assertNull(FolderNotifier.usable(host, advice::add));
        Files.writeString(shared, written.replace("#database", "database"));
        assertTrue(NotifierSettings.read(FolderNotifier.usable(host, advice::add)).isPostgres());
        assertEquals(2, advice.stream().filter(line -> line.contains("PostgreSQL")).count());
    }

    private static List<String> givenNotifier(final VenueFolder venue) throws IOException
    {
        final List<String> names = new ArrayList<>();
        try (FolderVenue processes = new FolderVenue(venue, Assertions::fail))
        {
            for (final FolderProcess service : processes.services())
            {
                final List<String> arguments = Files.readAllLines(processes.process(service).config());
                Run.parse(arguments.toArray(String[]::new));
                arguments.stream().filter(word -> word.startsWith("--notifier="))
                    .forEach(word -> names.add(service.name()));
            }
        }
        return names;
    }

    @Test
    @Tag("slow")
    void shouldGiveAServiceTheFollowerKeyThatTheNodesHaveAtItsStart() throws IOException
    {
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(10)));
        final Path node = folder.resolve("node0.properties");
        try (FolderVenue venue = new FolderVenue(new VenueFolder(folder), System.out::println))
        {
            final ChildProcess service = venue.process(venue.services().get(0));
            Files.writeString(node, Files.readString(node).replace("follower.key=", "follower.key.previous=") +
                Run.of("credential", "follower", "--new").out());
            final String key = printedKey(node);
            assertEquals(key, service.environment().get("GAVEL_FOLLOWER_KEY"));

            Files.writeString(node, "a file that is being edited");
            assertEquals(key, service.environment().get("GAVEL_FOLLOWER_KEY"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gavel.operator.verifier= | #                         | it has no gavel.operator.verifier, so it is no node's
        gavel.operator.verifier= | gavel.operator.verifier=x | gavel.operator.verifier: expected a verifier
        gavel.follower.key=      | gavel.follower.key=x      | gavel.follower.key: expected 64 hexadecimal digits
        """)
    @Tag("slow")
    void shouldNameTheOneFaultOfAFileThatGivesNoFollowerKey(final String line, final String wrong, final String fault)
        throws IOException
    {
        final Path node = folder.resolve("node0.properties");
        final String[] command = {"credential", "follower", "--config", node.toString()};
        assertTrue(Run.of(command).err().contains("--config " + node + ": no such file"), Run.of(command).err());

        Run.of("init", folder.toString(), "--nodes", "1");
        Files.writeString(node, Files.readString(node).replace(line, wrong));

        final Run run = Run.of(command);
        assertEquals(2, run.status());
        assertTrue(run.err().contains("--config " + node + ": " + fault), run.err());
    }

    private static String printedKey(final Path config)
    {
        return Run.of("credential", "follower", "--config", config.toString()).out().strip().split("=")[1];
    }

    @Test
    void shouldLeaveAFolderAloneThatHasFiles() throws IOException
    {
        final Path file = Files.writeString(folder.resolve("notes"), "mine");
        assertEquals(2, Run.of("init", folder.toString()).status());
        assertEquals("mine", Files.readString(file));
    }

    @Test
    @Tag("optional")
    void shouldGiveShardsMachinesOfTheirOwnAndFollowThemOnTheFirstOnes() throws IOException
    {
        assertEquals(0, Run.of("init", folder.toString(), "--hosts=a,b,c", "--no-backup").status());
        final Path operators = folder.resolve(VenueFile.NAME);
        VenueFolder.rewrite(operators, Map.of("gavel.operator.password", "changed-since-then"));

        final Run run = Run.of("init", folder.toString(), "--shards=3", "--shard-hosts=d,e,f", "--shard-hosts=b");

        assertEquals(0, run.status(), run.err());
        assertEquals(
            "10.77.0.4:10110,10.77.0.5:10110,10.77.0.6:10110", VenueFile.read(operators).shards().get(1).members());
        assertEquals(
            List.of("1 gateway", "1 reporter", "1 courier", "2 node0", "2 gateway", "2 reporter"), shardProcesses("b"));
        assertEquals(List.of("1 node1"), shardProcesses("e"));
        assertTrue(Files.readString(folder.resolve("a/gavel0.conf")).contains("Endpoint = e:51820"));
        assertEquals(List.of(true, false), Stream.of("a", "b")
            .map(host -> Files.exists(new VenueFolder(folder.resolve(host)).shard(2).firstPassword())).toList());
        final Path node = folder.resolve("e/shards/1/node1.properties");
        final ScramSha256.Verifier verifier = NodeContext.load(node).concludeSettings().operatorVerifier();
        assertEquals(verifier.format(),
            ScramSha256.verifier("changed-since-then".toCharArray(), verifier.salt(), verifier.iterations()).format());
        assertEquals(printedKey(folder.resolve("a/node0.properties")), printedKey(node));
        assertTrue(Run.of("init", folder.toString(), "--shards=3").err().contains("more than the 3"));

        // A machine that joins shard 0 follows the other shards too, and one that leaves it keeps its tunnels for them.
        final VenueHosts hosts = new VenueHosts(folder);
        final Members next = Members.parse("10.77.0.1:9000," + hosts.addressOf("g") + ":9000,10.77.0.3:9000");
        hosts.add("g", next.nodes().get(1), next, Members.parse(VenueFile.read(operators).members()));
        assertFalse(hosts.setMembers(next, Members.NONE, true));
        assertEquals(List.of("1 gateway", "1 reporter", "1 courier", "2 gateway", "2 reporter"), shardProcesses("g"));
        assertEquals(2, VenueFile.read(operators).shards().size());
    }

    @Test
    @Tag("optional")
    void shouldGiveEachShardStandbyNodesOnTheStandbyMachines() throws IOException
    {
        assertEquals(0, Run.of("init", folder.toString(), "--hosts=x,y,z", "--standby=a,b,c", "--shards=2",
            "--no-backup", "--private-network").status());
        final Run run = Run.of("init", folder.toString(), "--shards=3", "--shard-hosts=w");

        assertEquals(0, run.status(), run.err());
        assertEquals(
            "x:10110,y:10110,z:10110", VenueFile.read(folder.resolve(VenueFile.NAME)).shards().get(1).members());
        assertEquals("a:10110,b:10110,c:10110", settings("y/shards/1/node1.properties").standby().toString());
        assertEquals("a:10210,b:10210,c:10210", settings("w/shards/2/node0.properties").standby().toString());
        assertEquals("w:10210", settings("c/shards/2/node2.properties").copiesFrom().toString());
        assertEquals(List.of("1 node0", "1 gateway", "1 reporter", "1 courier", "2 node0", "2 gateway", "2 reporter"),
            shardProcesses("a"));

        // A new machine of the first region follows the shards' members, and not their standby nodes.
        final Members next = Members.parse("x:9000,g:9000,z:9000");
        new VenueHosts(folder).add("g", next.nodes().get(1), next, Members.parse("x:9000,y:9000,z:9000"));
        assertEquals("w:10210", VenueFile.read(new VenueFolder(folder.resolve("g")).shard(2).venueFile()).members());
        assertTrue(Run.of("init", folder.toString(), "--shards=4").err().contains("no member yet"));
    }

    private NodeContext settings(final String file)
    {
        return NodeContext.load(folder.resolve(file)).concludeSettings();
    }

    private List<String> shardProcesses(final String host) throws IOException
    {
        final List<String> names = new ArrayList<>();
        for (final Map.Entry<Integer, VenueFolder> shard : new VenueFolder(folder.resolve(host)).shards().entrySet())
        {
            for (final FolderProcess process : shard.getValue().processes())
            {
                Run.parse(process.command().toArray(String[]::new));
                names.add(shard.getKey() + " " + process.name());
            }
        }
        return names;
    }
}
