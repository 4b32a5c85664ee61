package io.gavel.chaos.drill;

import io.gavel.chaos.drill.catalog.DrillCatalog;
import io.gavel.suite.Selection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** One round of every drill of the catalog, each on a new venue. The property {@code tests.drills} names some. */
class EveryDrillTest
{
    // ElectionStatesTest runs it in the same tier.
    private static final String RUN_ELSEWHERE = "election-states";
    // Their many processes keep a small machine so busy that nodes with the usual timeouts would elect by themselves.
    private static final Set<String> WITH_PATIENT_NODES = Set.of("small-packets", "small-packets-wireguard",
        "replace-host", "resize", "region-loss", "shard-split", "shard-kill", "shard-restore", "restore-with-gateways",
        "funding", "shard-upgrade");

    static Stream<String> chosenDrills()
    {
        final String named = System.getProperty("tests.drills");
        final Set<String> passed = Selection.passed();
        return (named == null ? drillsOf(Selection.share()) : Stream.of(named.split(",")))
            .filter(name -> !passed.contains(name));
    }

    private static Stream<String> drillsOf(final String share)
    {
        final List<String> all =
            DrillCatalog.all().stream().map(Drill::name).filter(name -> !RUN_ELSEWHERE.equals(name)).toList();
        return IntStream.range(0, all.size()).filter(place -> Selection.isIn(share, place)).mapToObj(all::get);
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("chosenDrills")
    @Tag("long")
    @Tag(Selection.CHOOSES_ITS_CASES)
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @ExtendWith(Outcomes.class)
    void shouldPass(final String drill) throws InterruptedException
    {
        // No right gives a kernel the control groups of version 1, so this is skipped even with CI_PRIVILEGED.
        assumeTrue(!"slow-disk".equals(drill) || Files.isDirectory(Path.of("/sys/fs/cgroup/blkio")),
            "slow-disk needs the version 1 control group blkio");
        System.getProperties().putIfAbsent("gavel.hostile.messages", "32");
        if (WITH_PATIENT_NODES.contains(drill))
        {
            Drills.assertPassWithPatientNodes(drill);
        }
        else
        {
            Drills.assertPass(drill);
        }
    }

    @Test
    void shouldPutEachDrillOfTheCatalogIntoOneShare()
    {
        final List<String> shared = new ArrayList<>(List.of(RUN_ELSEWHERE));
        IntStream.rangeClosed(1, 8).forEach(share -> drillsOf(share + "/8").forEach(shared::add));

        assertEquals(DrillCatalog.all().stream().map(Drill::name).sorted().toList(), shared.stream().sorted().toList());
    }

    /** Maven tells nothing until the class has ended. So {@code ./gavel test} reads each drill's outcome from this. */
    static final class Outcomes implements TestWatcher
    {
        @Override
        public void testSuccessful(final ExtensionContext drill)
        {
            print(drill, "passed");
        }

        @Override
        public void testAborted(final ExtensionContext drill, final Throwable cause)
        {
            print(drill, "skipped");
        }

        @Override
        public void testFailed(final ExtensionContext drill, final Throwable cause)
        {
            System.out.println("drill: " + cause);
            print(drill, "FAILED");
        }

        private static void print(final ExtensionContext drill, final String outcome)
        {
            System.out.println("[DRILL] " + drill.getDisplayName() + " " + outcome);
        }
    }
}
