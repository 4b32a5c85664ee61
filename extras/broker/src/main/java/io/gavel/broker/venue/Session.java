package io.gavel.broker.venue;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Restore;
import io.gavel.broker.books.Routing;
import io.gavel.broker.books.BookedIds;
import io.gavel.client.Account;
import io.gavel.venue.Epochs;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * The broker's dealings with one venue, from a connect until the link breaks or another instance leads. The database is
 * the outbox: what is sent was read from it after a commit.
 */
final class Session implements AutoCloseable
{
    static final int REPORTS_MAX = 8192;
    private static final int WINDOW = 1024;
    // Without a gateway, the reports that a crash leaves unbooked must fit the 1,024 that the venue keeps.
    // With shards, orders and cancels must fit the 1,024 commands that may wait in the SDK for funds.
    static final int SMALL_WINDOW = 256;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CANCEL_AGAIN_NS = TimeUnit.SECONDS.toNanos(2);

    private final Dealer dealer;
    private final String venue;
    private final long term;
    private final Link link;
    private final ClientOrderIds ids;
    private final GatewayClient gateway;
    private final CatchUp catchUp;
    private final Map<Long, Long> cancelSentNs = new HashMap<>();
    // Invariant: each child of this venue up to this id has been answered, or sent over this link.
    private long sentChildId;

    private record Work(List<Executions.Outgoing> children, List<Long> cancels, int routed)
    {
    }

    Session(
        final Dealer dealer, final BrokerSettings.Venue venue, final long term, final Link link,
        final ClientOrderIds ids)
    {
        this.dealer = dealer;
        this.venue = venue.name();
        this.term = term;
        this.link = link;
        this.ids = ids;
        gateway = venue.gateway() == null ? null : new GatewayClient(venue.gateway(), Clock.systemUTC());
        catchUp = new CatchUp(dealer, this.venue, term, link, gateway);
    }

    void run()
    {
        final Outage outage = new Outage(dealer, venue, term, link);
        try
        {
            if (link.resume())
            {
                trade();
            }
            else
            {
                outage.trade();
            }
        }
        finally
        {
            outage.awaitFirstShard();
        }
    }

    private void trade()
    {
        recover();
        long connectedNs = System.nanoTime();
        while (!Thread.currentThread().isInterrupted() && dealer.database.term() == term)
        {
            final boolean isConnected = link.isConnected();
            connectedNs = isConnected ? System.nanoTime() : connectedNs;
            if (link.isSharded() && System.nanoTime() - connectedNs > TimeUnit.SECONDS.toNanos(Link.PATIENCE_SECONDS))
            {
                return;
            }
            if (isConnected && catchUp.isDue())
            {
                catchUp.run(List.of());
            }
            if (!step(isConnected))
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    @Override
    public void close()
    {
        catchUp.close();
    }

    /**
     * Books what has happened since the last session. The venue has fenced that one, so a child without a report was
     * never executed, and may be sent. Where reports are lost, the trades come from the gateway, and a child that the
     * venue does not have open has ended. It is not sent again, as nobody knows whether it was sent before.
     */
    private void recover()
    {
        final NavigableMap<Integer, Epochs> epochs = link.epochs();
        final Account account = link.account();
        final Map<Integer, Long> eventSeqs = link.eventSeqs();
        final Map<Integer, Omnibus> stored = catchUp.open(epochs, eventSeqs, account);
        final NavigableMap<Integer, Omnibus> from = new TreeMap<>();
        final Map<Integer, Long> keptIds = new HashMap<>();
        for (final int shardId : epochs.keySet())
        {
            final Epochs own = epochs.get(shardId);
            // No trader is told how long the one sequence is.
            final long eventSeq = eventSeqs.getOrDefault(shardId, BookedIds.end(0) / 2);
            final Omnibus before = stored.containsKey(shardId) ? stored.get(shardId) : added(from.get(0), shardId, own);
            // A foreign venue fails here, before anything of it is stored.
            final Omnibus resumed = before.resumedIn(own, eventSeq, account.accountId());
            final long keptId = before.keptId(own, eventSeq);
            keptIds.put(shardId, keptId);
            if (shardId == BookedIds.MERGED)
            {
                // Books that go on without a gateway lose their place among its transfers.
                from.put(shardId, gateway == null ? resumed.afterAction(Omnibus.NO_LOG) : resumed);
            }
            else
            {
                from.put(shardId, before.epoch() == own.current() ? resumed : catchUp.setBack(resumed, own, keptId));
            }
        }
        if (!from.keySet().containsAll(stored.keySet()))
        {
            throw new IllegalStateException("the books have a shard that the venue lacks: it is an older copy");
        }

        final List<Omnibus> shards = List.copyOf(from.headMap(BookedIds.MERGED).values());
        final List<Omnibus> gaps = shards.stream().filter(place -> link.mayHaveGapAfter(place.execId())).toList();
        final boolean isRestored =
            shards.stream().anyMatch(place -> stored.getOrDefault(place.shardId(), place).epoch() != place.epoch());
        if (!gaps.isEmpty() && gateway == null)
        {
            throw new IllegalStateException("it no longer keeps all the reports that were missed: name its gateway");
        }
        final Set<Long> open = link.openChildren();
        final List<Execution> missed = gaps.stream().flatMap(place -> (link.isSharded() ?
            Gap.fill(place, link, gateway, ids, dealer.database) : gateway.executions(place, epochs.get(0), ids))
            .stream()).toList();

        // All in one transaction: once the position has moved on, no later session would see the gap.
        catchUp.recover(from, missed,
            books -> from.forEach((shardId, place) -> new Restore(books, place).resume(keptIds.get(shardId))),
            books ->
            {
                if (!gaps.isEmpty() || isRestored)
                {
                    new Executions(books, venue).endAllBut(open);
                }
            });
        write(books -> new Executions(books, venue).endedAmong(open)).forEach(link::cancel);
    }

    // All events of a new shard are news. The one sequence goes on from the events that shard 0 had before it.
    private static Omnibus added(final Omnibus first, final int shardId, final Epochs epochs)
    {
        return shardId != BookedIds.MERGED ? first.onShard(shardId, epochs, 0, 0) :
            first.onShard(shardId, epochs, first.transferId(), first.followsLog() ? 0 : Omnibus.NO_LOG);
    }

    /** Books reports, routes orders, and sends what is stored. Returns whether more may be waiting. */
    private boolean step(final boolean isConnected)
    {
        final List<Execution> drained = link.drain(REPORTS_MAX);
        // The other shards go on while one is away. Their reports then wait for it, or come again over the next link.
        final boolean mayFollowAction =
            (isConnected || link.isSharded()) && drained.stream().anyMatch(CatchUp::mayFollowAction);
        if (mayFollowAction)
        {
            catchUp.run(drained);
        }
        final List<Execution> reports = mayFollowAction ? List.of() : drained;
        final String obstacle = isConnected ? catchUp.obstacle() : "it is out of reach";
        final boolean hasOpened = dealer.setObstacle(venue, obstacle) && obstacle == null;
        final int room = obstacle == null ? Math.max(0, window() - link.unanswered()) : 0;
        final Work work = write(books ->
        {
            final Executions executions = new Executions(books, venue);
            executions.book(reports);
            final Routing routing = new Routing(books, dealer::isTrading);
            if (hasOpened)
            {
                routing.wakeWaiting();
            }
            // While stored children fill the window, no more are made.
            final boolean isBehind = obstacle == null && executions.working(sentChildId, room).size() == room;
            final int routed = isBehind ? 0 : routing.routeDue();
            final List<Executions.Outgoing> children =
                executions.working(sentChildId, room).stream().map(executions::outgoing).toList();
            return new Work(children, executions.canceling(sentChildId), routed);
        });

        // A venue without a log takes an order that counts old shares, so the last look for a split is right here.
        if (!work.children.isEmpty() && !catchUp.followsLog() && !catchUp.agrees())
        {
            return true;
        }
        for (final Executions.Outgoing outgoing : work.children)
        {
            if (outgoing.child().state() == Child.State.UNKNOWN)
            {
                link.place(outgoing, catchUp.places());
            }
            sentChildId = outgoing.child().childId();
        }
        cancel(work.cancels);
        if (work.routed > 0)
        {
            dealer.wake();
        }
        final boolean hasMoreToSend = room > 0 && work.children.size() == room;
        return hasMoreToSend || reports.size() == REPORTS_MAX || work.routed == Routing.BATCH;
    }

    // A cancel never overtakes its order. It is repeated while the child is open, as the venue may reject it.
    private void cancel(final List<Long> childIds)
    {
        final long nowNs = System.nanoTime();
        cancelSentNs.values().removeIf(sentNs -> nowNs - sentNs > CANCEL_AGAIN_NS);
        for (final long childId : childIds)
        {
            if (link.isConnected() && link.unanswered() < 2 * window() &&
                cancelSentNs.putIfAbsent(childId, nowNs) == null)
            {
                link.cancel(childId);
            }
        }
    }

    private int window()
    {
        return gateway == null || link.isSharded() ? SMALL_WINDOW : WINDOW;
    }

    private <T> T write(final Function<Books, T> work)
    {
        return dealer.write(term, work);
    }
}
