package io.gavel.architecture;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Refuses new cycles among the packages of a module's main code; Maven refuses those among modules. The older cycles
 * are in {@code known-cycles.txt}, each by the arrow that would have to go.
 */
class PackageCyclesTest
{
    private static final Path ROOT = Path.of("../..");
    private static final Path KNOWN = Path.of("src/test/resources/known-cycles.txt");
    // The shaded jars have no sources.
    private static final Pattern MODULE = Pattern.compile("<module>(?!libraries/shaded<)(.*)</module>");
    private static final Pattern CLASS = Pattern.compile("io\\.gavel(?:\\.[a-z]\\w*)*\\.[A-Z]\\w*");

    /** One package's use of another. */
    private record Arrow(String from, String to)
    {
        @Override
        public String toString()
        {
            return from + " -> " + to;
        }
    }

    @Test
    void shouldHaveNoCycleButTheKnownOnes() throws IOException
    {
        final List<String> known =
            Files.readAllLines(KNOWN).stream().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        final Set<String> mended = new TreeSet<>(known);
        final List<String> modules =
            MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))).results().map(each -> each.group(1)).toList();
        assertTrue(modules.contains("ops/console"), modules::toString);
        for (final String module : modules)
        {
            final Set<Arrow> arrows = arrows(ROOT.resolve(module).resolve("src/main/java"));
            inCycles(arrows).forEach(mended::remove);
            arrows.removeIf(arrow -> known.contains(arrow.toString()));
            assertEquals(List.of(), inCycles(arrows), "these form a new cycle in " + module);
        }
        assertEquals(Set.of(), mended, "these lie in no cycle any more: take them out of " + KNOWN);
    }

    @Test
    void shouldFindACycleOverSeveralPackages()
    {
        assertEquals(List.of("a -> b", "b -> c", "c -> a"), inCycles(
            Set.of(new Arrow("a", "b"), new Arrow("b", "c"), new Arrow("c", "a"), new Arrow("c", "d"))));
    }

    private static Set<Arrow> arrows(final Path sources) throws IOException
    {
        final Map<String, Path> files = new HashMap<>();
        try (Stream<Path> all = Files.walk(sources))
        {
            all.filter(file -> file.toString().endsWith(".java")).forEach(file ->
                files.put(sources.relativize(file).toString().replace(".java", "").replace('/', '.'), file));
        }
        final Set<Arrow> arrows = new HashSet<>();
        for (final Map.Entry<String, Path> file : files.entrySet())
        {
            final String code = Files.readString(file.getValue()).replaceAll("(?m)^\\s*(//|/?\\*).*", "");
            CLASS.matcher(code).results().map(MatchResult::group).filter(files::containsKey)
                .map(used -> new Arrow(packageOf(file.getKey()), packageOf(used)))
                .filter(arrow -> !arrow.from.equals(arrow.to)).forEach(arrows::add);
        }
        return arrows;
    }

    private static String packageOf(final String className)
    {
        return className.substring(0, className.lastIndexOf('.'));
    }

    private static List<String> inCycles(final Set<Arrow> arrows)
    {
        final Map<String, List<String>> uses = new HashMap<>();
        arrows.forEach(arrow -> uses.computeIfAbsent(arrow.from, from -> new ArrayList<>()).add(arrow.to));
        return arrows.stream().filter(arrow -> reachedFrom(arrow.to, uses).contains(arrow.from))
            .map(Arrow::toString).sorted().toList();
    }

    private static Set<String> reachedFrom(final String start, final Map<String, List<String>> uses)
    {
        final Set<String> reached = new HashSet<>();
        final Deque<String> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty())
        {
            uses.getOrDefault(next.pop(), List.of()).stream().filter(reached::add).forEach(next::push);
        }
        return reached;
    }
}
