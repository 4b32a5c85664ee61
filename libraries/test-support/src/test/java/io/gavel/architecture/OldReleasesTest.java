package io.gavel.architecture;

import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Outside the engine, code takes the last release's rules for granted, and asks for newer ones by their feature. */
class OldReleasesTest
{
    private static final Path ROOT = Path.of("../..");

    // The engine and its evidence, the activation, and what reads stored data.
    private static final Pattern MAY_ASK = Pattern.compile(
        "^(engine|schema|chaos-tests|benchmarks|ops/migration)/|/(upgrade|storage|backup)/|" +
        "/(NodeUpgrade|FundingFigures|GavelNode|NodeStats|NodeBuild|RecordsWriter)\\.java");

    private static final Pattern QUESTION = Pattern.compile(Stream.of(Feature.values())
        .filter(feature -> feature.isIn(Feature.LAST_RELEASED)).map(Feature::name)
        .collect(Collectors.joining("|", "\\bFeature\\.(", ")\\b")) + "|\\bBehaviour\\.[A-Z]+(ST|ND|TH)\\b(?<!NEWEST)" +
        "|[bB]ehaviour(Version)?(\\(\\))? [<>]=? ([A-Z]{2}|\\d)|[<>]=? Feature\\.");

    @Test
    void shouldNotAskWhetherAVenueHasWhatTheLastReleaseHad() throws IOException
    {
        final List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT))
        {
            for (final Path file : files.filter(each -> each.toString().contains("/src/main/java/")).toList())
            {
                if (Files.isRegularFile(file) && !MAY_ASK.matcher(ROOT.relativize(file).toString()).find())
                {
                    QUESTION.matcher(Files.readString(file)).results()
                        .forEach(each -> found.add(file.getFileName() + ": " + each.group()));
                }
            }
        }

        assertEquals(List.of(), found, "ask by Feature.isIn, and only for what is newer than the last release");
    }
}
