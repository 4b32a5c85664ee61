package io.gavel.venue;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import io.gavel.threads.VitalThreads;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells every node, on a thread of its own, how far a consumer has stored what it read. The nodes keep what follows,
 * also after this is closed, until an operator forgets the name or the nodes' bounds are reached.
 */
public final class NamedConsumer implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(NamedConsumer.class.getName());
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final Aeron aeron;
    private final KnownMembers knownMembers;
    private Members members = Members.NONE;
    private final ArchiveCredentials credentials;
    private final Supplier<ConsumerPlace> stored;
    private AeronArchive[] archives = {};
    private String[] refusals;
    private final Thread thread = new Thread(VitalThreads.loop(this::run), "named-consumer");
    private boolean hasPlace;
    private volatile boolean isRunning = true;
    private volatile boolean isNewVenue;
    private volatile BooleanSupplier isDiskLow = () -> false;

    /**
     * A consumer that has told nothing yet.
     *
     * @param aeron  owned by the caller, and closed after this.
     * @param stored what would survive the death of this process. It is asked on the consumer's thread, and gives null
     *               while there is nothing to tell.
     */
    public NamedConsumer(final Aeron aeron, final Members members, final ArchiveCredentials credentials,
        final Supplier<ConsumerPlace> stored)
    {
        this.aeron = aeron;
        knownMembers = new KnownMembers(members);
        this.credentials = credentials;
        this.stored = stored;
        thread.setDaemon(true);
    }

    /**
     * Starts a consumer of events alone.
     *
     * @param stored the position that it would go on from; negative while that is not known.
     * @return null where the name is.
     */
    public static NamedConsumer ofEvents(final Aeron aeron, final Members members, final ArchiveCredentials credentials,
        final String name, final LongSupplier stored)
    {
        return null == name ? null : new NamedConsumer(aeron, members, credentials, () ->
        {
            final long position = stored.getAsLong();
            return position < 0 ? null : new ConsumerPlace(name, position, ConsumerPlace.NO_LOG);
        }).start();
    }

    /** Also tells the nodes while its disk is nearly full, so that the venue's status warns of that. */
    public void watchDisk(final BooleanSupplier isLow)
    {
        isDiskLow = isLow;
    }

    /** Begins to tell. */
    public NamedConsumer start()
    {
        thread.start();
        return this;
    }

    /** Whether a node has said that a release with retention began the venue. */
    public boolean isNewVenue()
    {
        return isNewVenue;
    }

    private void run()
    {
        while (isRunning && !aeron.isClosed())
        {
            if (!members.equals(knownMembers.get()))
            {
                CloseHelper.quietCloseAll(archives);
                members = knownMembers.get();
                archives = new AeronArchive[members.nodes().size()];
                refusals = new String[archives.length];
            }
            members.nodes().forEach(this::tell);
            if (isRunning)
            {
                LockSupport.parkNanos(hasPlace ? INTERVAL_NS : INTERVAL_NS / 20);
            }
        }
        // The last place, for those that are connected.
        members.nodes().stream().filter((node) -> null != archives[node.nodeId()] && !aeron.isClosed())
            .forEach(this::tell);
        CloseHelper.quietCloseAll(archives);
    }

    private void tell(final Members.Node node)
    {
        final int id = node.nodeId();
        try
        {
            final ConsumerPlace place = isRunning || null != archives[id] ? stored.get() : null;
            hasPlace |= null != place;
            if (null != place && null == archives[id])
            {
                archives[id] = ConsumerCalls.connect(ConsumerCalls.context(
                    aeron, node, new Members(List.of(node)).localAddress(), credentials, TIMEOUT_NS), () -> isRunning);
            }
            if (null != place && null != archives[id])
            {
                isNewVenue |= ConsumerCalls.report(archives[id], place).isNewVenue();
                if (isDiskLow.getAsBoolean())
                {
                    ConsumerCalls.reportLowDisk(archives[id], place.name());
                }
                refusals[id] = null;
            }
        }
        catch (final IOException | RuntimeException e)
        {
            // Also where the place could not be had, so that it is not asked for in a hurry.
            hasPlace = true;
            if (!isRefusal(e))
            {
                CloseHelper.quietClose(archives[id]);
                archives[id] = null;
            }
            complain(id, e);
        }
    }

    private static boolean isRefusal(final Exception e)
    {
        return e instanceof ArchiveException refusal && ArchiveException.UNAUTHORISED_ACTION == refusal.errorCode();
    }

    // Whoever follows a node tells already that it can't be reached.
    private void complain(final int nodeId, final Exception e)
    {
        final boolean isAway = !isRefusal(e) && (e instanceof AeronException || e instanceof IOException);
        final String why = isRefusal(e) ? e.getMessage() : e.toString();
        if (!why.equals(refusals[nodeId]))
        {
            refusals[nodeId] = why;
            LOGGER.log(isAway ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                "node " + nodeId + " does not learn how far this consumer is, or that its disk is low: " + why);
        }
    }

    @Override
    public void close()
    {
        isRunning = false;
        // An interrupt within a call of the Aeron client would end that client, which others use too.
        LockSupport.unpark(thread);
        try
        {
            thread.join(TimeUnit.SECONDS.toMillis(10));
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
    }
}
