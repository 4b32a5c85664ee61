package io.gavel.ops.status;

import io.gavel.ops.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LiveScreenTest
{
    @Test
    void shouldWrapSentencesCutTablesAndLeaveOutWhatHasNoRoom()
    {
        assertEquals(List.of("Start node", " 1.", "", "NODE  ROLE"),
            LiveScreen.fit("Start node 1.\n\nNODE  ROLE  TERM\n   0  LEADER", 10, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status --watch", "top"})
    void shouldSayWhatIsSafeWhereNoNodeAnswers(final String command)
    {
        final Run run = Run.of(Run.words(command + " --members 127.0.0.1:1024 --every 10ms --for 50ms"));

        assertEquals(0, run.status(), run.err());
        assertTrue(run.out().matches("(?s).*CRITICAL: No node answers.*Next: .*UNREACHABLE.*"), run.out());
        assertFalse(run.out().contains("\033"));
    }
}
