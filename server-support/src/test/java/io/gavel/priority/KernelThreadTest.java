package io.gavel.priority;

import io.gavel.priority.KernelThread.Times;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.time.Duration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class KernelThreadTest
{
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one that spins on a core of its own, 99, 0, 0, true",
        "one that spins on a busy machine, 20, 79, 1, true",
        "one that fills a core between short naps, 95, 0, 500, true",
        "one that mostly waits for a core, 10, 85, 40, false",
        "one that has nothing to do, 0, 0, 0, false"})
    void shouldTellAThreadThatSpinsFromOneThatIsStarved(
        final String thread, final long runNs, final long waitNs, final long sleeps, final boolean hasSpun)
    {
        assertEquals(hasSpun, new Times(runNs, waitNs, sleeps).hasSpun(100), thread);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldCountAThreadsSleeps() throws IOException
    {
        final KernelThread self = KernelThread.current();
        assumeTrue(self.times().isPresent(), "the kernel does not count a thread's time");
        final Times before = self.times().orElseThrow();

        await().pollInSameThread().pollInterval(Duration.ofMillis(1))
            .until(() -> self.times().orElseThrow().since(before).sleeps() >= 10);
    }
}
