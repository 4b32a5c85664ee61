package io.gavel.chaos.drill;

import io.gavel.chaos.drill.catalog.DrillCatalog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * One round of drills of many kinds; {@code ./gavel drill all} runs them all. How long a failover takes is for that
 * command, on a machine that does nothing else: here no time is held against a bound.
 */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DrillsTest
{
    private static final long SEED = Long.getLong("gavel.drill.seed", 20200130L);
    private static final int BOUND_FACTOR = Integer.MAX_VALUE;
    private static final Set<String> DRILLS = Set.of("leader-kill", "gateway-kill",
        "broker-kill", "flipped-byte-in-log", "partition-leader", "full-disk-leader", "clock-jump-leader",
        "returning-leader");

    private final DrillRun run = new DrillRun(
        new DrillSettings(1, null, SEED, false, BOUND_FACTOR, line -> System.out.println("drill: " + line)));

    @AfterEach
    void end()
    {
        run.close();
    }

    @TestFactory
    Stream<DynamicTest> shouldLoseAndDoubleNothing()
    {
        return tests(DRILLS);
    }

    @TestFactory
    Stream<DynamicTest> shouldLoseAndDoubleNothingBehindAClientGateway()
    {
        return tests(Set.of("client-gateway-kill", "fix-gateway-kill", "outside-broker"));
    }

    @TestFactory
    Stream<DynamicTest> shouldRestore()
    {
        return tests(Set.of("restore-with-gateways"));
    }

    @TestFactory
    Stream<DynamicTest> shouldSurviveHostileBytes()
    {
        System.getProperties().putIfAbsent("gavel.hostile.messages", "32");
        return tests(Set.of("hostile-bytes"));
    }

    @TestFactory
    Stream<DynamicTest> shouldComeBackFromPowerCuts()
    {
        return tests(Set.of("power-cut"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldSnapshotAndBackUpUnderLoad()
    {
        return tests(Set.of("snapshot-under-load", "backup-restore"));
    }

    /** CI runs this drill by build-tools/next-schemas, to a build with other messages. */
    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldUpgrade()
    {
        return tests(Set.of("rolling-upgrade"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldReplaceAWriterAndRejoinBesideFeeds()
    {
        return tests(Set.of("paused-writer", "many-feeds"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldLeaveTheSameReports()
    {
        return tests(Set.of("reporter-kill"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldRunUnattended()
    {
        return tests(Set.of("unattended"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldExportEachEventOnce()
    {
        return tests(Set.of("kafka-export"));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldGiveEachItchReceiverTheBooks()
    {
        return tests(Set.of("itch-feed"));
    }

    private Stream<DynamicTest> tests(final Set<String> names)
    {
        System.out.println("drill: -Dgavel.drill.seed=" + SEED);
        names.forEach(name -> assertTrue(DrillCatalog.named(name).isPresent(), name + " is no drill"));
        final Stream<DynamicTest> drills = DrillCatalog.all().stream()
            .filter((drill) -> names.contains(drill.name())).map(this::test);
        return Stream.concat(drills, Stream.of(DynamicTest.dynamicTest("the logs executed again", () ->
        {
            run.end();
            assertTrue(run.audits().size() > 0, "no venue was started");
            run.audits().forEach(audit ->
            {
                assertEquals(List.of(), audit.faults(), audit::text);
            });
        })));
    }

    private DynamicTest test(final Drill drill)
    {
        return DynamicTest.dynamicTest(drill.name(), () ->
        {
            final DrillResult result = run.run(drill);
            assumeTrue(result.skipped() == null, () -> drill.name() + " was skipped: " + result.skipped());
            assertEquals(List.of(), result.failures(), () -> "run it again by: ./gavel drill " + drill.name() +
                " --seed " + SEED);
        });
    }
}
