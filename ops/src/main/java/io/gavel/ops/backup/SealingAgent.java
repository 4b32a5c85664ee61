package io.gavel.ops.backup;

import io.gavel.ops.venue.FolderBackup;
import io.gavel.threads.Daemons;
import io.gavel.threads.VitalThreads;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs the rounds of a {@link FolderBackup} on a thread of its own, as a large ledger takes long. */
final class SealingAgent implements AutoCloseable
{
    private static final long PAUSE_SECONDS = 5;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(Daemons.named("seal"));
    private volatile List<String> problems = List.of();

    SealingAgent(final FolderBackup backup, final Consumer<String> warnings)
    {
        VitalThreads.repeat(thread, () ->
        {
            final List<String> found = backup.round();
            found.stream().filter(each -> !problems.contains(each) && !thread.isShutdown()).forEach(warnings);
            problems = found;
        }, 0, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    /** What the last round could not copy. */
    List<String> problems()
    {
        return problems;
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
