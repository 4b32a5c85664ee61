package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.gavel.cluster.retention.ArchivePurge;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.cluster.storage.StorageException;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.NamedConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Tells the nodes how far a backup is, and keeps its directory within its limits. */
final class BackupRetention implements Agent
{
    // The archive may be amid a change of its catalog, or of the very recording.
    private static final int FAILURES_TOLERATED = 4;
    private static final long ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    // A node that came late has to learn the origin itself.
    private static final long ORIGIN_PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final BackupContext context;
    private final Aeron aeron;
    private final NodeFormat format;
    private final Supplier<BackupStatus> status;
    private final ArchivePurge purge;
    private final NamedConsumer consumer;
    private long askNs = System.nanoTime();
    private long emptyNs = System.nanoTime();
    private int failures;
    private volatile long snapshotsFrom;
    private volatile String problem = "";

    BackupRetention(
        final BackupContext context, final NodeFormat format, final Aeron aeron, final Supplier<BackupStatus> status)
    {
        this.context = context;
        this.aeron = aeron;
        this.format = format;
        this.status = status;
        purge = new ArchivePurge(context.dir().toPath(), context.retention(), () -> aeron, context.out()::println);
        consumer = null == context.consumer() ? null :
            new NamedConsumer(aeron, context.members(), context.credentials(), this::place);
    }

    // A place of 0 holds all that the nodes have.
    private ConsumerPlace place()
    {
        final BackupStatus now = status.get();
        return new ConsumerPlace(context.consumer(), now.eventPosition(), now.logPosition());
    }

    @Override
    public void onStart()
    {
        if (null != consumer)
        {
            consumer.start();
        }
    }

    @Override
    public int doWork()
    {
        try
        {
            if (format.isOriginOpen())
            {
                learnOrigin();
            }
            if (isOn())
            {
                final BackupStatus now = status.get();
                snapshotsFrom = Math.max(snapshotsFrom, purge.run(now.logPosition(), now.eventPosition()));
            }
            failures = 0;
            problem = "";
        }
        catch (final IOException | StorageException | AeronException e)
        {
            problem = ++failures > FAILURES_TOLERATED ? "nothing is deleted: " + e.getMessage() : "";
        }
        return 0;
    }

    private void learnOrigin()
    {
        final BackupStatus now = status.get();
        if (null == consumer ? askForOrigin() : consumer.isNewVenue())
        {
            format.markNewVenue();
        }
        else if (now.eventsNode() < 0 || now.eventPosition() <= 0)
        {
            emptyNs = System.nanoTime();
        }
        else if (System.nanoTime() - emptyNs > ORIGIN_PATIENCE_NS)
        {
            format.closeOrigin();
        }
    }

    // A named one learns it with each report. One that deletes nothing must know too: a restore passes it on.
    private boolean askForOrigin()
    {
        final BackupStatus now = status.get();
        if (now.eventsNode() < 0 || System.nanoTime() - askNs < 0)
        {
            return false;
        }
        askNs = System.nanoTime() + ASK_INTERVAL_NS;
        try (AeronArchive archive = AeronArchive.connect(ConsumerCalls.context(aeron,
            context.members().nodes().get(now.eventsNode()), context.host(), context.credentials(), TIMEOUT_NS)))
        {
            return ConsumerCalls.list(archive).isNewVenue();
        }
    }

    boolean isOn()
    {
        return context.retention().isOn(format.isNewVenue());
    }

    /** Log position before which the snapshots are deleted. */
    long snapshotsFrom()
    {
        return snapshotsFrom;
    }

    /** Why something that should go stays; empty where all is well. */
    String problem()
    {
        return problem;
    }

    @Override
    public String roleName()
    {
        return "backup-retention";
    }

    @Override
    public void onClose()
    {
        CloseHelper.close(consumer);
        try
        {
            // A short backup may end before its first turn to ask.
            askNs = System.nanoTime();
            if (format.isOriginOpen())
            {
                learnOrigin();
            }
        }
        catch (final AeronException e)
        {
            context.out().println("the backup has not learnt whether its venue deletes by itself: " + e.getMessage());
        }
    }
}
