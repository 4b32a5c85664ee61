package io.gavel.cluster.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ClassPatchTest
{
    private static final String NAME = "io/aeron/cluster/Election";
    private static final String MISFIT = "a change to Aeron does not fit: ";

    private final ClassPatch election = new ClassPatch(NAME, 2_858_924_998L);

    @Test
    void shouldRefuseAnotherVersionOfTheClass()
    {
        assertTrue(failureOf(new ClassPatch(NAME, 1)).startsWith("expected the consensus module of Aeron 1.51.0"));
    }

    @Test
    void shouldRefuseAChangeOfAMethodThatIsGone()
    {
        election.atStart("gone", (code) -> {});

        assertEquals(MISFIT + "expected 1 of AT_START in " + NAME + ".gone, found 0", failureOf(election));
    }

    @Test
    void shouldRefuseAChangeOfACallThatIsGone()
    {
        election.afterCall("canvass", "gone", (code) -> {});

        assertEquals(MISFIT + "expected 1 of AFTER_CALL gone in " + NAME + ".canvass, found 0", failureOf(election));
    }

    @Test
    void shouldRefuseAChangeThatFindsMorePlacesThanItWasWrittenFor()
    {
        election.afterCall("candidateBallot", "state", (code) -> {}).times(2);

        assertTrue(failureOf(election).endsWith(".candidateBallot, found 3"));
    }

    @Test
    void shouldRefuseAChangeThatReadsAFieldThatIsGone()
    {
        election.atStart("canvass", (code) -> code.fields("gone"));

        assertEquals(MISFIT + NAME + " has no gone", failureOf(election));
    }

    @Test
    void shouldRefuseAChangeThatReadsAVariableThatIsGone()
    {
        election.atStart("canvass", (code) -> code.load("gone"));

        assertEquals(MISFIT + NAME + " has no canvass(J)I gone", failureOf(election));
    }

    private static String failureOf(final ClassPatch patch)
    {
        return assertThrows(IllegalStateException.class, patch::apply).getMessage();
    }
}
