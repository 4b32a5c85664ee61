package io.gavel.benchmarks.light;

import io.gavel.process.Subprocess;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Lets a process go before all ordinary ones, by Linux's {@code chrt}. That needs the right {@code CAP_SYS_NICE}. */
final class RealTime
{
    private static final String PRIORITY = "20";
    private static final Duration BOUND = Duration.ofMinutes(1);

    private RealTime()
    {
    }

    /**
     * Gives priority to all threads of a process, and so to those that they start.
     *
     * @return why that failed; empty where it succeeded.
     */
    static Optional<String> grant(final long pid) throws InterruptedException
    {
        try
        {
            final Subprocess.Result result =
                new Subprocess("chrt", "-a", "-f", "-p", PRIORITY, Long.toString(pid)).call(BOUND);
            return 0 == result.status() ? Optional.empty() : Optional.of(result.output());
        }
        catch (final IOException e)
        {
            return Optional.of(e.getMessage());
        }
    }
}
