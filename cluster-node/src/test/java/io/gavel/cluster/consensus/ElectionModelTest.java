package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.suite.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Has Spin search all states of the election's model. */
@Tag("slow")
class ElectionModelTest
{
    private static final Path MODEL = Path.of("src/main/java/io/gavel/cluster/consensus/election.pml");
    private static final Pattern RULE = Pattern.compile("#define (\\w+) +\\d+  /\\*");
    private static final Pattern LOSS = Pattern.compile("assertion violated (isKept|.*\\.log)");
    private static final String ALL_RULES = "0";

    private static final Size KILLS = new Size(3, 3, 0, 0, false);
    private static final Size POWER_CUT = new Size(2, 2, 1, 0, false);
    private static final Size MANY_KILLS = new Size(4, 3, 0, 0, false);
    private static final Size LOST_TERMS = new Size(3, 3, 1, 0, false, true);
    private static final Size LOST_DISK = new Size(2, 2, 0, 1, false);
    private static final Size RESIZED = new Size(2, 3, 0, 0, true);

    @TempDir
    private Path dir;

    record Size(int terms, int entries, int powerCuts, int lostDisks, boolean isResized, boolean losesTerms)
    {
        Size(final int terms, final int entries, final int powerCuts, final int lostDisks, final boolean isResized)
        {
            this(terms, entries, powerCuts, lostDisks, isResized, false);
        }
    }

    static Stream<Size> smallSizes()
    {
        return Stream.of(KILLS, POWER_CUT, LOST_DISK, RESIZED);
    }

    static Stream<Size> largeSizes()
    {
        return Stream.of(MANY_KILLS, new Size(3, 3, 1, 0, false), LOST_TERMS, new Size(2, 2, 2, 0, false),
            new Size(2, 3, 0, 1, false), new Size(2, 2, 1, 1, false));
    }

    static Stream<String> rules() throws IOException
    {
        return RULE.matcher(Files.readString(MODEL)).results().map((rule) -> rule.group(1));
    }

    @ParameterizedTest
    @MethodSource("smallSizes")
    void shouldHaveOneLeaderATermAndLoseNothingWithoutAnEpoch(final Size size) throws Exception
    {
        final String report = search(size, ALL_RULES);

        assertTrue(report.contains("errors: 0"), report);
        assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("largeSizes")
    void shouldDoSoWithMoreTermsEntriesAndFaults(final Size size) throws Exception
    {
        shouldHaveOneLeaderATermAndLoseNothingWithoutAnEpoch(size);
    }

    @Test
    void shouldFindFigure8OfTheRaftPaperWithoutItsRule() throws Exception
    {
        shouldFindALossWithoutAnyOneRule("STORED_TERM");
    }

    @Test
    void shouldFindALossIfABlankNodeFollowsAnyLeaderInOffice() throws Exception
    {
        shouldFindALossWithoutAnyOneRule("CONFIRMED_LEADER");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("rules")
    void shouldFindALossWithoutAnyOneRule(final String rule) throws Exception
    {
        final String report = search(sizeThatNeeds(rule), rule);

        assertTrue(LOSS.matcher(report).find(), report);
    }

    private static Size sizeThatNeeds(final String rule)
    {
        return switch (rule)
        {
            case "STORED_TERM" -> new Size(3, 2, 0, 0, false);
            case "DOUBT_DOES_NOT_VOTE", "DOUBT_DOES_NOT_LEAD", "PROMISE_SPREADS" -> POWER_CUT;
            case "SAME_BEGINNING" -> MANY_KILLS;
            case "COMMIT_OF_OWN_TERM", "LOG_BEFORE_TERM" -> new Size(2, 3, 1, 0, false);
            case "TERM_BEFORE_COPY" -> LOST_TERMS;
            case "BLANK_IS_IN_DOUBT", "LOST_VOTES_NEED_ALL", "CONFIRMED_LEADER" -> LOST_DISK;
            case "LOG_FLOOR" -> RESIZED;
            default -> KILLS;
        };
    }

    private String search(final Size size, final String without) throws Exception
    {
        Prerequisites.requireProgram("spin", "spin");
        Prerequisites.requireProgram("cc", "gcc");
        final boolean isSmall = smallSizes().anyMatch(size::equals);
        Files.copy(MODEL, dir.resolve("election.pml"));
        run("spin", "-DTERMS=" + size.terms, "-DENTRIES=" + size.entries, "-DPOWER_CUTS=" + size.powerCuts,
            "-DLOST_DISKS=" + size.lostDisks, "-DRESIZED=" + (size.isResized ? 1 : 0), "-DWITHOUT=" + without,
            "-DLOST_TERMS=" + (size.losesTerms ? 1 : 0), "-DSNAPSHOTS=" + (isSmall ? 1 : 0), "-a", "election.pml");
        run("cc", "-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOBOUNDCHECK", "-DMEMLIM=8192", "-o", "pan", "pan.c");
        return run(dir.resolve("pan").toString(), "-n", "-w25");
    }

    private String run(final String... command) throws Exception
    {
        final Path output = dir.resolve("output");
        final Process process = new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true)
            .redirectOutput(output.toFile()).start();
        try
        {
            assertEquals(0, process.waitFor(), Files.readString(output));
            return Files.readString(output);
        }
        finally
        {
            process.destroyForcibly();
        }
    }
}
