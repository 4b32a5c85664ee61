package io.gavel.gateway.alerts;

import io.gavel.database.DatabaseException;
import io.gavel.format.SyncedFiles;
import io.gavel.http.ApiException;
import io.gavel.http.ShardIds;
import io.gavel.notifier.AlertCall;
import io.gavel.notifier.Outbox;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Hands the triggers of a directory to the notifier, each once, and brings back how their webhooks have answered. It
 * has a thread of its own, so that no trade waits for the notifier's database.
 */
final class TriggerRelay implements AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(TriggerRelay.class.getName());
    private static final int AT_ONCE = 1_000;
    private static final long REST_MS = 10;
    private static final long RETRY_MS = 500;
    private static final long BUSY_POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long IDLE_POLL_NS = TimeUnit.SECONDS.toNanos(1);

    private final AlertDesk desk;
    private final Outbox outbox;
    private final String source;
    private final Thread thread = Threads.daemons("alerts-relay").newThread(VitalThreads.loop(this::run));
    private volatile boolean isClosed;
    private long loadedId;
    // Their calls may never have reached this notifier. It leaves out those that it has.
    private List<Long> pendingIds;
    // -1 until the database has said where it is.
    private long cursor = -1;

    TriggerRelay(final AlertDesk desk, final Outbox outbox, final Path directory) throws IOException
    {
        this.desk = desk;
        this.outbox = outbox;
        source = source(directory);
    }

    /** The name of a directory's cursor at the notifier. */
    static String source(final Path directory) throws IOException
    {
        final Path file = directory.resolve("alerts.source");
        if (Files.notExists(file))
        {
            SyncedFiles.replace(file, UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
        }
        return "alerts:" + Files.readString(file, StandardCharsets.ISO_8859_1).replaceAll("[^\\w-]", "");
    }

    /** Begins once the triggers are loaded, with the newest id and the ids of those whose webhooks are pending. */
    void start(final long newestId, final List<Long> pending)
    {
        loadedId = newestId;
        pendingIds = pending;
        thread.start();
    }

    /** Any thread: there is a new trigger. */
    void wake()
    {
        LockSupport.unpark(thread);
    }

    private void run()
    {
        while (!isClosed && !desk.isClosed())
        {
            try
            {
                final int work = handOver() + bringBack();
                // The rest lets triggers share a commit.
                Threads.await(() -> Thread.sleep(REST_MS));
                if (0 == work)
                {
                    LockSupport.parkNanos(desk.hasPending() ? BUSY_POLL_NS : IDLE_POLL_NS);
                }
            }
            catch (final RuntimeException e)
            {
                // The notifier tells of its database, and the desk is busy or closed.
                final boolean isKnown = e instanceof DatabaseException || e.getCause() instanceof ApiException;
                LOGGER.log(isKnown ? Level.DEBUG : Level.ERROR, "alerts: triggers wait for the notifier", e);
                Threads.await(() -> Thread.sleep(RETRY_MS));
            }
        }
    }

    private int handOver()
    {
        if (cursor < 0)
        {
            // A new notifier is told nothing old. A cursor that is ahead belongs to a newer copy of the directory.
            final long stored = outbox.begin(source, loadedId);
            cursor = stored <= loadedId || !outbox.post(source, stored, loadedId, List.of()) ? stored : loadedId;
        }
        if (!pendingIds.isEmpty())
        {
            final List<Long> some = pendingIds.subList(0, Math.min(AT_ONCE, pendingIds.size()));
            post(cursor, List.of(), desk.triggers(List.copyOf(some)).join());
            some.clear();
            return 1;
        }

        final long newestId = desk.newestTriggerId();
        if (newestId <= cursor)
        {
            return 0;
        }
        final long from =
            Math.max(cursor, Math.max(newestId - AlertStore.TRIGGERS_MAX, newestId - newestId % ShardIds.PER_SHARD));
        if (from > cursor && ShardIds.shardOf(cursor) == ShardIds.shardOf(from))
        {
            LOGGER.log(Level.ERROR, "alerts: the notifier was away for too long, and is not told of triggers " +
                (cursor + 1) + " to " + from);
        }
        final long to = Math.min(newestId, from + AT_ONCE);
        final List<Trigger> triggers = desk.triggers(LongStream.rangeClosed(from + 1, to).boxed().toList()).join();
        post(to, triggers, triggers);
        return 1;
    }

    private void post(final long to, final List<Trigger> noticed, final List<Trigger> called)
    {
        // It has moved where a commit was made whose answer got lost.
        cursor = outbox.post(source, cursor, to, TriggerNotices.notices(noticed), TriggerNotices.calls(called)) ? to :
            outbox.begin(source, cursor);
    }

    private int bringBack()
    {
        final long newestId = desk.newestTriggerId();
        final long firstId = newestId - newestId % ShardIds.PER_SHARD + 1;
        final List<AlertCall.Outcome> outcomes = firstId > newestId ? List.of() :
            outbox.store().run(sql -> outbox.outcomes(sql, firstId, newestId, AT_ONCE));
        if (!outcomes.isEmpty())
        {
            desk.onOutcomes(outcomes).join();
            outbox.store().transact(sql ->
            {
                outbox.acknowledge(sql, outcomes);
                return null;
            });
        }
        return outcomes.size();
    }

    @Override
    public void close()
    {
        isClosed = true;
        wake();
        Threads.await(() -> thread.join(2 * RETRY_MS));
    }
}
