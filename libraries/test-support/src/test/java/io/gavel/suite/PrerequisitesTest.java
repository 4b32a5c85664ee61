package io.gavel.suite;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest
{
    private static final String REASON = "nothing, this is PrerequisitesTest's example";

    @Test
    void shouldFailInCi()
    {
        final Error failure =
            assertThrows(AssertionFailedError.class, () -> Prerequisites.endTest(REASON, "CI", "true"));
        assertTrue(failure.getMessage().startsWith(REASON), failure.getMessage());
    }

    @Test
    void shouldSkipElsewhere()
    {
        assertThrows(TestAbortedException.class, () -> Prerequisites.endTest(REASON, "CI", null));
        assertThrows(TestAbortedException.class, () -> Prerequisites.endTest(REASON, "CI", "false"));
    }
}
