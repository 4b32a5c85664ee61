package io.gavel.gateway.feed;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.PurgedEventsException;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Finds nodes to follow. Has a thread of its own, as talking to an archive blocks, and the feed's thread may not. */
final class SourceSelector implements Runnable, AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(SourceSelector.class.getName());
    private static final long IDLE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RETRY_MIN_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long AVOID_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long EXHAUSTED_NS = TimeUnit.SECONDS.toNanos(2);

    /** The next feed or search begins at this node, modulo their number: by chance in a process, and then in turn. */
    static final AtomicInteger NEXT_FIRST_NODE = new AtomicInteger(ThreadLocalRandom.current().nextInt());

    private final KnownMembers knownMembers;
    // Only this thread changes it.
    private volatile Members members;
    // The search for a node begins here.
    private volatile int firstNode;
    private final FeedPace pace;
    private final FeedCounters counters;
    private final ReplayConnector connector;
    private final AtomicReference<ReplaySource> ready = new AtomicReference<>();
    private final Queue<ReplaySource> released = new ConcurrentLinkedQueue<>();
    private final String[] lastComplaint;
    private final long[] avoidUntilNs;
    private final long[] askAgainNs;
    private final Thread thread;
    private volatile boolean running = true;
    private volatile boolean isExhausted;
    private volatile NodeProgress lastHeard = NodeProgress.NONE;
    // Nodes that lacked the feed's last event, a bit each: they are not followed.
    private final AtomicLong others = new AtomicLong();
    // Those of them whose word does not count yet: a restore may be the reason, or that they have not caught up.
    private final AtomicLong unexplained = new AtomicLong();
    private final AtomicReference<LostEvents> lost = new AtomicReference<>();
    private final AtomicReference<PurgedEventsException> purged = new AtomicReference<>();
    private final long[] firstPositions;
    private Checkpoint toldPurged;
    private volatile Wish wish;
    // How often the feed has gone back. What a node said of a place before that says nothing of the place now.
    private int timesBack;

    /**
     * A node to follow.
     *
     * @param followed nodes that are followed already, a bit each.
     * @param leftNode that was left a moment ago, or -1.
     * @param missing  what to do where the events of before are missing; null for nothing.
     */
    private record Wish(long followed, int leftNode, EventFeed.Missing missing, long sinceNs)
    {
    }

    /** What came of trying a node. */
    private enum Attempt
    {
        FOLLOWED, ANSWERED, BEHIND, PURGED, UNREACHABLE
    }

    SourceSelector(final EventFeed.Context context, final FeedCounters counters)
    {
        this.members = context.members();
        this.knownMembers =
            new KnownMembers(members, (node, page) -> lastHeard = NodeProgress.of(node.nodeId(), page));
        this.counters = counters;
        this.pace = context.pace();
        this.connector =
            new ReplayConnector(context.aeron(), context.credentials(), context.messageTimeoutNs(), () -> running);
        this.firstNode = Math.floorMod(NEXT_FIRST_NODE.getAndIncrement(), members.nodes().size());
        // As many as the sets of nodes have bits, for the members may become more.
        final int size = Long.SIZE;
        this.lastComplaint = new String[size];
        this.firstPositions = new long[size];
        this.avoidUntilNs = new long[size];
        Arrays.fill(avoidUntilNs, System.nanoTime());
        this.askAgainNs = avoidUntilNs.clone();
        this.thread = Threads.daemons("event-feed-selector").newThread(VitalThreads.loop(this));
    }

    /** The members as the venue has them now. */
    Members members()
    {
        return members;
    }

    void start()
    {
        thread.start();
    }

    /** Feed thread: asks for one more source in place of what was asked before; it comes by {@link #poll()}. */
    void wish(final long followed, final int leftNode, final EventFeed.Missing missing)
    {
        isExhausted = false;
        wish = new Wish(followed, leftNode, missing, System.nanoTime());
        LockSupport.unpark(thread);
    }

    /** What the node that was last asked for the members has said of its events, unless it is refused. */
    NodeProgress lastHeard()
    {
        final NodeProgress heard = lastHeard;
        return 0 == (others.get() & 1L << heard.nodeId()) ? heard : NodeProgress.NONE;
    }

    /** Feed thread: has the next searches begin at a node. */
    void prefer(final int nodeId)
    {
        firstNode = nodeId;
    }

    /** Feed thread: a source that was asked for, or null while there is none. */
    ReplaySource poll()
    {
        return null == ready.getPlain() ? null : ready.getAndSet(null);
    }

    /** Feed thread: a source that is used no more. */
    void release(final ReplaySource source)
    {
        released.add(source);
        LockSupport.unpark(thread);
    }

    /** True where every node was tried for the open wish, and none could be followed. */
    boolean isExhausted()
    {
        return isExhausted;
    }

    /** Any thread: does not follow a node that lacks the feed's last event, until it turns out to have it. */
    synchronized void refuse(final int nodeId)
    {
        unexplained.updateAndGet(before -> before | 1L << nodeId);
        others.updateAndGet(before -> before | 1L << nodeId);
    }

    /** Feed thread: what a node says that a restore has lost, once; else null. */
    LostEvents pollLost()
    {
        return lost.getAndSet(null);
    }

    /** Feed thread: that the next events are purged, once; else null. */
    PurgedEventsException pollPurged()
    {
        return purged.getAndSet(null);
    }

    /** True where a majority of the nodes has caught up, lacks the feed's last event, and tells of no restore. */
    synchronized boolean isContradicted()
    {
        return Long.bitCount(others.get() & ~unexplained.get()) > members.nodes().size() / 2;
    }

    /** Feed thread: lets the feed go back. All nodes may then be followed again, as what was before is forgotten. */
    synchronized void goBack(final Runnable begin)
    {
        others.set(0);
        unexplained.set(0);
        timesBack++;
        begin.run();
    }

    private synchronized int timesBack()
    {
        return timesBack;
    }

    private synchronized void refuseUnlessGoneBack(final int nodeId, final int timesBackBefore)
    {
        if (timesBackBefore == timesBack)
        {
            refuse(nodeId);
        }
    }

    @Override
    public void run()
    {
        Wish known = null;
        boolean isFulfilled = true;
        long retryNs = RETRY_MIN_NS;
        while (running)
        {
            closeReleased();
            if (!members.equals(knownMembers.get()))
            {
                others.set(0);
                unexplained.set(0);
                members = knownMembers.get();
                LOGGER.log(Level.INFO, "event feed: the members are now " + members);
            }
            final Wish wanted = wish;
            if (wanted != known)
            {
                known = wanted;
                isFulfilled = false;
                retryNs = RETRY_MIN_NS;
                if (wanted.leftNode() >= 0)
                {
                    avoidUntilNs[wanted.leftNode()] = wanted.sinceNs() + AVOID_NS;
                }
            }
            explainOthers();
            if (isFulfilled)
            {
                park(IDLE_PARK_NS);
            }
            else if (tryNodes(wanted))
            {
                isFulfilled = true;
            }
            else
            {
                park(retryNs / 2 + ThreadLocalRandom.current().nextLong(retryNs / 2));
                retryNs = Math.min(RETRY_MAX_NS, retryNs * 2);
            }
        }
        closeReleased();
        CloseHelper.quietClose(ready.getAndSet(null));
    }

    /** Finds out why nodes lacked the feed's last event. One that has not caught up is asked again later. */
    private void explainOthers()
    {
        for (final Members.Node node : members.nodes())
        {
            final int nodeId = node.nodeId();
            if (0 != (unexplained.get() & 1L << nodeId) && System.nanoTime() - askAgainNs[nodeId] >= 0 &&
                null == lost.get())
            {
                explain(node);
            }
        }
    }

    private void explain(final Members.Node node)
    {
        final int nodeId = node.nodeId();
        try
        {
            final Checkpoint last = counters.reached;
            final NodeHistory.Finding finding = NodeHistory.compare(connector, node, last);
            switch (finding.verdict())
            {
                case RESTORED -> lost.set(finding.lost());
                case DIFFERS -> countAsOther(nodeId);
                case AGREES -> admit(nodeId);
                default -> askLater(nodeId, "node " + nodeId + " lacks events of this feed, but has not caught up");
            }
        }
        catch (final TimeoutException e)
        {
            // Asking on would hold up the search for other nodes. If it comes back as it was, it is refused again.
            admit(nodeId);
            complain(nodeId, "node " + nodeId + " does not say why it lacks events: " + firstSentence(e));
        }
        catch (final SourceUnavailableException | RuntimeException e)
        {
            askLater(nodeId, "node " + nodeId + " does not say why it lacks events: " + e);
        }
    }

    private void countAsOther(final int nodeId)
    {
        final long bit = 1L << nodeId;
        if (0 != (unexplained.getAndUpdate(before -> before & ~bit) & bit) && counters.isProven)
        {
            counters.mismatches.incrementAndGet();
            LOGGER.log(Level.ERROR, "event feed: EVENT STREAMS DIFFER: node " + nodeId + " is not followed any more");
        }
    }

    private void askLater(final int nodeId, final String complaint)
    {
        askAgainNs[nodeId] = System.nanoTime() + ASK_AGAIN_NS;
        complain(nodeId, complaint);
    }

    private synchronized void admit(final int nodeId)
    {
        others.updateAndGet(before -> before & ~(1L << nodeId));
        unexplained.updateAndGet(before -> before & ~(1L << nodeId));
    }

    /**
     * Tries the nodes in order. One that died a moment ago would cost a timeout, so it is tried only where no other
     * one answers; where one answers that it is not as far yet, it is soon asked again.
     */
    private boolean tryNodes(final Wish wanted)
    {
        final Checkpoint place = counters.reached;
        final Attempt[] attempts = new Attempt[members.nodes().size()];
        // A blank follower that takes a snapshot loses nothing by it.
        final boolean isBlank = 0 == place.eventSeq() && null != wanted.missing() && !wanted.missing().isSkipped();
        final int first = firstNode;
        boolean isAnyAnswered = false;
        for (int pass = 0; pass < 2 && (!isAnyAnswered || isPurged(attempts)); pass++)
        {
            for (int i = 0; i < attempts.length && wish == wanted && running; i++)
            {
                final int nodeId = (first + i) % attempts.length;
                if (null == attempts[nodeId] && 0 == ((wanted.followed() | others.get()) & 1L << nodeId) &&
                    (1 == pass || System.nanoTime() - avoidUntilNs[nodeId] >= 0))
                {
                    attempts[nodeId] = tryNode(wanted, nodeId, isBlank);
                    if (Attempt.FOLLOWED == attempts[nodeId])
                    {
                        return true;
                    }
                    isAnyAnswered |= Attempt.UNREACHABLE != attempts[nodeId];
                }
            }
        }
        if (wish == wanted && running && 0 == wanted.followed() && isPurged(attempts) &&
            goOnAfterPurge(wanted, place, attempts))
        {
            return true;
        }
        if (wish == wanted)
        {
            isExhausted = !isAnyAnswered || System.nanoTime() - wanted.sinceNs() > EXHAUSTED_NS;
        }
        return false;
    }

    /** Whether a node has purged the events, and none that answers may have them. */
    private static boolean isPurged(final Attempt[] attempts)
    {
        final List<Attempt> all = Arrays.asList(attempts);
        return all.contains(Attempt.PURGED) && !all.contains(Attempt.ANSWERED);
    }

    // Each node purges for itself, so the one that has the most is taken.
    private boolean goOnAfterPurge(final Wish wanted, final Checkpoint place, final Attempt[] attempts)
    {
        final List<Integer> nodes = IntStream.range(0, attempts.length).filter(id -> Attempt.PURGED == attempts[id])
            .boxed().sorted(Comparator.comparingLong(id -> firstPositions[id])).toList();
        // A node that is behind has no say: it may make the events again from its log.
        final boolean isGone = nodes.size() > attempts.length / 2;
        if (null != wanted.missing())
        {
            // Nodes that are out of reach may have the events.
            return (isGone || 0 == place.eventSeq()) &&
                nodes.stream().anyMatch(id -> Attempt.FOLLOWED == tryNode(wanted, id, true));
        }
        if (isGone && !place.equals(toldPurged))
        {
            toldPurged = place;
            purged.set(new PurgedEventsException(place, firstPositions[nodes.get(0)]));
        }
        return false;
    }

    private Attempt tryNode(final Wish wanted, final int nodeId, final boolean isLastResort)
    {
        final int timesBackBefore = timesBack();
        try
        {
            final boolean isAnyWelcome =
                0 == wanted.followed() && System.nanoTime() - wanted.sinceNs() > EXHAUSTED_NS;
            final ReplaySource source = connector.open(
                members.nodes().get(nodeId), counters.reached, 0 == wanted.followed(), isAnyWelcome, wanted.missing(),
                isLastResort, pace);
            if (null == source)
            {
                return Attempt.UNREACHABLE;
            }
            lastComplaint[nodeId] = null;
            CloseHelper.quietClose(ready.getAndSet(source));
            return Attempt.FOLLOWED;
        }
        catch (final LostEventsException e)
        {
            lost.set(e.lost());
            return Attempt.FOLLOWED;
        }
        catch (final SourceUnavailableException e)
        {
            complain(nodeId, e.getMessage());
            if (e.isMismatch())
            {
                refuseUnlessGoneBack(nodeId, timesBackBefore);
            }
            firstPositions[nodeId] = e.firstPosition();
            return e.firstPosition() < 0 ? Attempt.ANSWERED :
                SourceUnavailableException.NOTHING == e.firstPosition() ? Attempt.BEHIND : Attempt.PURGED;
        }
        catch (final RuntimeException e)
        {
            avoidUntilNs[nodeId] = System.nanoTime() + AVOID_NS;
            complain(nodeId, "node " + nodeId + " cannot be reached at " +
                members.nodes().get(nodeId).archiveEndpoint() + ": " + firstSentence(e));
            return Attempt.UNREACHABLE;
        }
    }

    /** Says what is wrong with a node, once. */
    private void complain(final int nodeId, final String complaint)
    {
        if (running && !complaint.equals(lastComplaint[nodeId]))
        {
            lastComplaint[nodeId] = complaint;
            LOGGER.log(Level.WARNING, "event feed: " + complaint + "; trying on");
        }
    }

    private static String firstSentence(final RuntimeException e)
    {
        final String message = String.valueOf(e instanceof AeronException ? e.getMessage() : e);
        final int end = message.indexOf(" publication=");
        return end < 0 ? message : message.substring(0, end);
    }

    private void closeReleased()
    {
        ReplaySource source;
        while (null != (source = released.poll()))
        {
            source.close();
        }
    }

    private void park(final long ns)
    {
        if (running)
        {
            LockSupport.parkNanos(ns);
        }
    }

    /** Ends the thread and everything that it opened. */
    @Override
    public void close()
    {
        running = false;
        // An interrupt within a call of the Aeron client would end that client, which others use too.
        LockSupport.unpark(thread);
        Threads.await(() -> thread.join(TimeUnit.SECONDS.toMillis(10)));
    }
}
