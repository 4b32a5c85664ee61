package io.gavel.architecture;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Code sees one venue: it has no shard in any name that it uses, unless may-know-shards.txt gives a reason. */
class OneVenueTest
{
    private static final Path ROOT = Path.of("../..");
    private static final Set<String> EVIDENCE = Set.of("chaos-tests", "benchmarks", "libraries/test-support");
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern NOT_CODE =
        Pattern.compile("(?s)\"\"\".*?\"\"\"|'\\\\?.'|\"(?:[^\"\\\\]++|\\\\.)*+\"|/\\*.*?\\*/|//[^\n]*");
    // Constants in capitals pass, as every protocol has to translate the reasons for a rejection.
    private static final Pattern KNOWLEDGE = Pattern.compile("[sS]hard|\\bPlacement\\b");

    @Test
    void shouldKnowOfShardsOnlyWhereThatHasAReason() throws IOException
    {
        final List<String> allowed = Files.readAllLines(Path.of("src/test/resources/may-know-shards.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#")).flatMap(line -> Stream.of(line.split(" ")))
            .toList();
        final Set<String> knowing = knowingClasses();

        assertEquals(List.of(),
            knowing.stream().filter(type -> allowed.stream().noneMatch(name -> covers(name, type))).toList(),
            "these know of shards: ask a package that may, in the terms of one venue");
        assertEquals(List.of(),
            allowed.stream().filter(name -> knowing.stream().noneMatch(type -> covers(name, type))).toList(),
            "these know of shards no more: take them out of may-know-shards.txt");
    }

    private static boolean covers(final String name, final String type)
    {
        return name.equals(type) || name.equals(type.substring(0, type.lastIndexOf('.')));
    }

    private static Set<String> knowingClasses() throws IOException
    {
        final Set<String> types = new TreeSet<>();
        for (final String module : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))).results()
            .map(match -> match.group(1)).filter(name -> !EVIDENCE.contains(name)).toList())
        {
            final Path sources = ROOT.resolve(module).resolve("src/main/java/io/gavel");
            try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty())
            {
                for (final Path file : files.filter(Files::isRegularFile).toList())
                {
                    if (KNOWLEDGE.matcher(NOT_CODE.matcher(Files.readString(file)).replaceAll("")).find())
                    {
                        types.add(sources.relativize(file).toString().replace(".java", "").replace('/', '.'));
                    }
                }
            }
        }

        return types;
    }
}
