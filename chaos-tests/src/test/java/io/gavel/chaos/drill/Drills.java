package io.gavel.chaos.drill;

import io.gavel.chaos.drill.catalog.DrillCatalog;
import io.gavel.ops.venue.VenueContext;
import io.gavel.suite.Prerequisites;

import java.util.List;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Runs drills in a test. How long a failover takes is for {@code ./gavel drill}, on a machine that does nothing else:
 * here no time is held against a bound.
 */
final class Drills
{
    static final long SEED = Long.getLong("gavel.drill.seed", 20200130L);
    private static final int BOUND_FACTOR = Integer.MAX_VALUE;

    private Drills()
    {
    }

    /** Runs one round of each, and then executes the logs again. */
    static void assertPass(final String... names) throws InterruptedException
    {
        assertPass(UnaryOperator.identity(), names);
    }

    /** The same with nodes that wait longer for each other, so that tests beside this one cause no elections. */
    static void assertPassWithPatientNodes(final String... names) throws InterruptedException
    {
        assertPass(Drills::withPatientNodes, names);
    }

    static VenueContext withPatientNodes(final VenueContext venue)
    {
        return venue.nodeProperty("gavel.leader.heartbeat.timeout", "2s")
            .nodeProperty("gavel.election.timeout", "500ms").nodeProperty("gavel.startup.canvass.timeout", "4s");
    }

    static DrillSettings oneRound(final long seed)
    {
        return new DrillSettings(1, null, seed, false, BOUND_FACTOR, line -> System.out.println("drill: " + line));
    }

    private static void assertPass(final UnaryOperator<VenueContext> venues, final String... names)
        throws InterruptedException
    {
        System.out.println("drill: -Dgavel.drill.seed=" + SEED);
        try (DrillRun run = new DrillRun(oneRound(SEED), venues))
        {
            for (final String name : names)
            {
                final Drill drill =
                    DrillCatalog.named(name).orElseThrow(() -> new AssertionError(name + " is no drill"));
                final DrillResult result = run.run(drill);
                Prerequisites.requireRight(result.skipped() == null, name + " can't run: " + result.skipped());
                assertEquals(List.of(), result.failures(),
                    () -> "run it again by: ./gavel drill " + name + " --seed " + SEED);
            }
            run.end();
            assertFalse(run.audits().isEmpty(), "no venue was started");
            run.audits().forEach(audit -> assertEquals(List.of(), audit.violations().sentences(), audit::text));
        }
    }
}
