package io.gavel.broker.venue;

import io.gavel.broker.Child;
import io.gavel.broker.books.Custody;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Routing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Deals with the shards that run while another is out of reach. The balances can't be compared then, nor actions put in
 * their order. So it trades only while the running shards have nothing to tell but reports, and else just cancels.
 * The next link gets again all reports that it leaves unbooked.
 */
final class Outage
{
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Dealer dealer;
    private final String venue;
    private final long term;
    private final Link link;
    // An unbooked child stays open in the books. To repeat its cancel would push out the reports that its shard keeps.
    private final Set<Long> canceled = ConcurrentHashMap.newKeySet();
    // Invariant: each child up to this id has been answered, or sent over this link, or waits for a silent shard.
    private long sentChildId;

    Outage(final Dealer dealer, final String venue, final long term, final Link link)
    {
        this.dealer = dealer;
        this.venue = venue;
        this.term = term;
        this.link = link;
    }

    /** Runs until a shard comes or goes. Only for a link that has given out no report yet. */
    void trade()
    {
        final Set<Integer> running = link.resumed();
        final Map<Integer, Omnibus> places = dealer.write(term, books -> new Custody(books, venue).places());
        boolean isTrading = running.stream().allMatch(id -> places.containsKey(id) && link.goesOnFrom(places.get(id)));
        while (leads() && link.connected().equals(running))
        {
            final List<Execution> reports = link.drain(Session.REPORTS_MAX);
            // The logs are read after the reports, so none of those can follow an action that is not seen.
            isTrading = isTrading &&
                (reports.isEmpty() || running.stream().noneMatch(id -> link.hasActionAfter(places.get(id))));
            announce(isTrading ? "orders go only to the other shards" : "only cancels go to the other shards");
            if (isTrading)
            {
                send(reports, places);
            }
            cancel(isTrading);
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    /** No new link can be made without shard 0, so this one carries the cancels until that is back. */
    void awaitFirstShard()
    {
        while (leads() && link.isSharded() && !link.connected().isEmpty() && !link.connected().contains(0))
        {
            announce("only cancels go to the other shards");
            cancel(false);
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    private void send(final List<Execution> reports, final Map<Integer, Omnibus> places)
    {
        final int room = Math.max(0, Session.SMALL_WINDOW - link.unanswered());
        for (final Executions.Outgoing outgoing : dealer.write(term, books ->
        {
            final Executions executions = new Executions(books, venue);
            executions.book(reports);
            new Routing(books, dealer::isTrading).alsoTo(venue, link::hasAllHomesOf).routeDue();
            return executions.working(sentChildId, room).stream().map(executions::outgoing).toList();
        }))
        {
            if (outgoing.child().state() == Child.State.UNKNOWN && outgoing.listing() != null &&
                link.hasAllHomesOf(outgoing.listing().venueBaseId()))
            {
                link.place(outgoing, places);
            }
            sentChildId = outgoing.child().childId();
        }
    }

    // Where no report is booked, any child may be open, and orders must still expire.
    private void cancel(final boolean isTrading)
    {
        final List<Executions.Outgoing> children = dealer.write(term, books ->
        {
            if (!isTrading)
            {
                new Routing(books, dealer::isTrading).routeDue();
            }
            final Executions executions = new Executions(books, venue);
            final Set<Long> canceling = new LinkedHashSet<>(executions.canceling(isTrading ? 0 : Long.MAX_VALUE));
            canceled.retainAll(canceling);
            return canceling.stream().filter(childId -> !canceled.contains(childId))
                .map(executions::child).map(executions::outgoing).toList();
        });
        for (final Executions.Outgoing outgoing : children)
        {
            final long childId = outgoing.child().childId();
            if (link.unanswered() < 2 * Session.SMALL_WINDOW && link.connected().contains(link.homeOf(outgoing)))
            {
                canceled.add(childId);
                link.cancelAtHome(outgoing, () -> canceled.remove(childId));
            }
        }
    }

    private void announce(final String what)
    {
        final String state = "a shard is out of reach: " + what;
        if (dealer.setObstacle(venue, state))
        {
            dealer.incident("at " + venue + ", " + state);
        }
    }

    private boolean leads()
    {
        return !Thread.currentThread().isInterrupted() && dealer.database.term() == term;
    }
}
