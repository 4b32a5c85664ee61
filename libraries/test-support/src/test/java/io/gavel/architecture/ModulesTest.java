package io.gavel.architecture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Holds the arrows between the modules' main code, as their poms declare them. */
class ModulesTest
{
    private static final Path ROOT = Path.of("../..");
    private static final String MAIN = "/project/dependencies/dependency[not(scope = 'test')]";
    private static final Set<String> EVIDENCE = Set.of("chaos-tests", "benchmarks", "libraries/test-support");

    private static final Pattern SYSTEM_TIME = Pattern.compile(
        "System(\\.|::)currentTimeMillis|(Instant|Date|Time)(\\.now\\((Zone\\w+\\.\\w+|zone\\(\\))?\\)|::now)");
    // One compares with the times of files, and the other is a broker's client.
    private static final Set<String> MAY_ASK_THE_SYSTEM = Set.of("SessionRegistry.java", "FixClient.java");

    private static final String CORE_MODULES = "/project/modules/module";
    private static final String OPTIONAL_PARTS = "/project/profiles/profile[id = 'optional-parts']";
    private static final String MODULES = CORE_MODULES + " | " + OPTIONAL_PARTS + "/modules/module";

    // A module may also use what these may use.
    private static final Map<String, Set<String>> ARROWS = Map.ofEntries(
        Map.entry("schema", Set.of()),
        Map.entry("server-support", Set.of("schema")),
        Map.entry("engine", Set.of("schema")),
        Map.entry("cluster-node", Set.of("engine", "server-support")),
        Map.entry("client-sdk", Set.of("schema")),
        Map.entry("event-stream", Set.of("server-support")),
        Map.entry("notifier", Set.of("server-support")),
        Map.entry("itch", Set.of("schema")),
        Map.entry("market-data-gateway", Set.of("event-stream", "itch", "notifier")),
        Map.entry("client-gateway", Set.of("client-sdk", "event-stream", "notifier")),
        Map.entry("reporter", Set.of("client-sdk", "event-stream")),
        Map.entry("sandbox", Set.of("cluster-node", "market-data-gateway", "client-gateway", "reporter")),
        Map.entry("broker", Set.of("client-sdk", "itch", "notifier")),
        Map.entry("admin", Set.of("cluster-node", "market-data-gateway", "client-gateway")),
        Map.entry("supervisor", Set.of("admin")),
        Map.entry("migration", Set.of("admin")),
        Map.entry("ops", Set.of("supervisor", "migration")),
        Map.entry("reports", Set.of("admin", "reporter")),
        Map.entry("console", Set.of("reports")),
        // The command match holds the engine against test-support's naive one.
        Map.entry("replay", Set.of("supervisor", "sandbox", "test-support")),
        Map.entry("demo", Set.of("console", "replay", "broker")));

    @Test
    void shouldDependOnlyAlongTheArrows() throws Exception
    {
        final List<String> modules = texts(ROOT, MODULES);
        assertTrue(modules.contains("client-gateway"), modules::toString);
        for (final String folder : modules.stream().filter(each -> !EVIDENCE.contains(each)).toList())
        {
            final String module = Path.of(folder).getFileName().toString();
            assertTrue(ARROWS.containsKey(module), module + " has no place among the arrows");
            final List<String> used = texts(ROOT.resolve(folder), MAIN + "[groupId = 'io.gavel']/artifactId");
            used.removeAll(allowed(module).toList());
            assertEquals(List.of(), used, module + " must not depend on these");
        }
    }

    @Test
    void shouldBuildTheCoreWithoutAnOptionalModule() throws Exception
    {
        final List<String> core = texts(ROOT, CORE_MODULES);
        assertTrue(core.containsAll(List.of(
            "schema", "engine", "cluster-node", "client-sdk", "market-data-gateway", "ops", "chaos-tests")),
            core::toString);
        final List<String> names = core.stream().map(folder -> Path.of(folder).getFileName().toString()).toList();
        for (final String folder : core)
        {
            final List<String> used =
                texts(ROOT.resolve(folder), "/project/dependencies/dependency[groupId = 'io.gavel']/artifactId");
            used.removeAll(names);
            assertEquals(List.of(), used, folder + " may name these only in its profile optional-parts");
            assertEquals(List.of(), texts(ROOT.resolve(folder),
                OPTIONAL_PARTS + "/dependencies/dependency[not(scope = 'runtime' or scope = 'test')]/artifactId"),
                folder + " must not compile its main code against these");
        }
    }

    @Test
    void shouldSplitNoPackageOverModules() throws Exception
    {
        final Map<String, Set<String>> modulesByPackage = new TreeMap<>();
        for (final String module : texts(ROOT, MODULES))
        {
            for (final String name : packages(module))
            {
                modulesByPackage.computeIfAbsent(name, none -> new TreeSet<>()).add(module);
            }
        }
        modulesByPackage.values().removeIf(modules -> modules.size() == 1);
        assertEquals(Map.of(), modulesByPackage, "these packages lie in several modules: give each to one");
    }

    @Test
    void shouldBringAFollowerNeitherNettyNorChronicle() throws Exception
    {
        for (final String module : Stream.concat(Stream.of("event-stream"), allowed("event-stream")).toList())
        {
            final String passedOn = "event-stream".equals(module) ? MAIN : MAIN + "[not(optional = 'true')]";
            assertEquals(List.of(), texts(folderOf(module),
                passedOn + "[groupId = 'io.netty' or groupId = 'net.openhft']/artifactId"), module);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-gateway", "market-data-gateway"})
    void shouldTakeTheTimeFromAClockThatIsHandedIn(final String gateway) throws IOException
    {
        try (Stream<Path> files = Files.walk(ROOT.resolve(gateway).resolve("src/main/java")))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                assertTrue(MAY_ASK_THE_SYSTEM.contains(file.getFileName().toString()) ||
                    !SYSTEM_TIME.matcher(Files.readString(file)).find(), file + " asks the system for the time");
            }
        }
    }

    /** Optional ways into the client gateway need no modules of their own, as only one class knows them. */
    @ParameterizedTest
    @ValueSource(strings = {"fix", "binance", "alpaca"})
    void shouldLetOnlyTheClientGatewayItselfKnowAnOptionalProtocol(final String protocol) throws IOException
    {
        final Path sources = ROOT.resolve("client-gateway/src/main/java/io/gavel/trading");
        final List<Path> users = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                final boolean isOutside = !file.startsWith(sources.resolve(protocol));
                if (isOutside && Files.readString(file).contains("io.gavel.trading." + protocol + "."))
                {
                    users.add(sources.relativize(file));
                }
            }
        }

        assertEquals(List.of(Path.of("ClientGateway.java")), users);
    }

    private static Path folderOf(final String module) throws Exception
    {
        return texts(ROOT, MODULES).stream().map(ROOT::resolve)
            .filter(folder -> folder.endsWith(module)).findFirst().orElseThrow();
    }

    /** The packages of a module's main code, without their common beginning. */
    private static List<String> packages(final String module) throws IOException
    {
        final Path sources = ROOT.resolve(module).resolve("src/main/java/io/gavel");
        try (Stream<Path> files = Files.walk(sources))
        {
            return files.filter(Files::isRegularFile)
                .map(file -> sources.relativize(file.getParent()).toString().replace('/', '.')).toList();
        }
    }

    private static Stream<String> allowed(final String module)
    {
        return ARROWS.getOrDefault(module, Set.of()).stream()
            .flatMap(next -> Stream.concat(Stream.of(next), allowed(next)));
    }

    private static List<String> texts(final Path module, final String path) throws Exception
    {
        final NodeList nodes = (NodeList)XPathFactory.newInstance().newXPath().evaluate(path,
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(module.resolve("pom.xml").toFile()),
            XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> nodes.item(i).getTextContent())
            .collect(Collectors.toList());
    }
}
