package io.gavel.broker.venue;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.RefusedException;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Custody;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Routing;
import io.gavel.broker.books.Symbols;
import io.gavel.client.Account;
import io.gavel.venue.Epochs;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * The broker's dealings with one venue, from a connect until the link breaks or another instance leads. The database is
 * the outbox: what is sent was read from it after a commit.
 */
final class Session
{
    private static final String MISMATCH = "its balances differ from the ledger's";
    private static final int REPORTS_MAX = 8192;
    private static final int WINDOW = 1024;
    // Without a gateway, the reports that a crash leaves unbooked must fit the 1,024 that the venue keeps.
    private static final int SMALL_WINDOW = 256;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long CANCEL_AGAIN_NS = TimeUnit.SECONDS.toNanos(2);
    private static final Duration DATABASE_PAUSE = Duration.ofMillis(50);

    private final Dealer dealer;
    private final String venue;
    private final long term;
    private final Link link;
    private final ClientOrderIds ids;
    private final GatewayClient gateway;
    private final int window;
    private final Map<Long, Long> cancelSentNs = new HashMap<>();
    // Invariant: each child of this venue up to this id has been answered, or sent over this link.
    private long sentChildId;
    private long checkAtNs = System.nanoTime();
    private String mismatch;

    private record Outgoing(Child child, Order parent)
    {
    }

    private record Work(List<Outgoing> children, List<Long> cancels, int routed)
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
        window = gateway == null ? SMALL_WINDOW : WINDOW;
    }

    void run()
    {
        recover();
        while (!Thread.currentThread().isInterrupted() && dealer.database.term() == term)
        {
            final boolean isConnected = link.isConnected();
            if (isConnected && System.nanoTime() - checkAtNs >= 0)
            {
                mismatch = checkBalances();
                checkAtNs = System.nanoTime() + CHECK_NS;
            }
            if (!step(isConnected ? mismatch : "it is out of reach"))
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    /**
     * Books what has happened since the last session. The venue has fenced that one, so a child without a report was
     * never executed, and may be sent. Where reports are lost, the trades come from the gateway, and a child that the
     * venue does not have open has ended. It is not sent again, as nobody knows whether it was sent before.
     */
    private void recover()
    {
        final Epochs epochs = link.epochs();
        final Account account = link.account();
        final long eventSeq = link.eventSeq();
        final List<Instrument> instruments = link.instruments();
        final Omnibus before = write(books ->
        {
            final Omnibus omnibus = new Custody(books, venue).open(epochs, eventSeq, account);
            // A foreign venue fails here, before its instruments are stored.
            omnibus.resumedIn(epochs, eventSeq, account.accountId());
            books.list(venue, instruments);
            return omnibus;
        });
        final boolean isRestored = before.epoch() != epochs.current();
        final Omnibus from = before.resumedIn(epochs, eventSeq, account.accountId());
        final boolean hasGap = link.mayHaveGapAfter(from.execId());
        if (hasGap && gateway == null)
        {
            throw new IllegalStateException("it no longer keeps all the reports that were missed: name its gateway");
        }

        final Set<Long> open = link.openChildren();
        final List<Execution> missed = hasGap ? gateway.executions(from, epochs, ids) : List.of();
        link.epochs();
        final List<Execution> reports = link.drain(Integer.MAX_VALUE);
        write(books ->
        {
            new Custody(books, venue).resume(from);
            final Executions executions = new Executions(books, venue);
            executions.book(missed);
            executions.book(reports);
            if (hasGap || isRestored)
            {
                executions.endAllBut(open);
            }
            return executions.endedAmong(open);
        }).forEach(link::cancel);
    }

    /**
     * Books reports, routes orders, and sends what is stored. Returns whether more may be waiting.
     *
     * @param obstacle why no new order may be sent, or null.
     */
    private boolean step(final String obstacle)
    {
        final List<Execution> reports = link.drain(REPORTS_MAX);
        final boolean hasOpened = dealer.setObstacle(venue, obstacle) && obstacle == null;
        final int room = obstacle == null ? Math.max(0, window - link.unanswered()) : 0;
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
            final List<Outgoing> children = executions.working(sentChildId, room).stream()
                .map(child -> new Outgoing(child, executions.parent(child))).toList();
            return new Work(children, executions.canceling(sentChildId), routed);
        });

        // The venue takes an order that counts old shares, so the last look for a split is right before the sending.
        if (!work.children.isEmpty() && !compare().isEmpty())
        {
            checkAtNs = System.nanoTime();
            return true;
        }
        for (final Outgoing outgoing : work.children)
        {
            if (outgoing.child.state() == Child.State.UNKNOWN)
            {
                link.place(outgoing.child, outgoing.parent);
            }
            sentChildId = outgoing.child.childId();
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
            if (link.isConnected() && link.unanswered() < 2 * window &&
                cancelSentNs.putIfAbsent(childId, nowNs) == null)
            {
                link.cancel(childId);
            }
        }
    }

    /**
     * No report tells of deposits, splits and dividends, but the balances do. Nothing is sent while they differ, as the
     * customers' positions may be those from before a split.
     *
     * @return why they still differ, or null.
     */
    private String checkBalances()
    {
        final List<Instrument> instruments = link.instruments();
        write(books ->
        {
            books.list(venue, instruments);
            return null;
        });
        final Map<String, BigDecimal> first = compare();
        if (first.isEmpty())
        {
            return null;
        }
        dealer.setObstacle(venue, MISMATCH);
        final Epochs epochs = link.epochs();
        final Omnibus omnibus = write(books -> new Custody(books, venue).omnibus());
        final List<Custody.Transfer> transfers;
        try
        {
            transfers = gateway == null ? List.of() : gateway.transfers(omnibus, epochs);
        }
        catch (final IllegalStateException e)
        {
            // Reports and cancels must go on.
            final String why = MISMATCH + ", and its gateway can't tell why";
            if (!why.equals(mismatch))
            {
                dealer.incident("no order goes to " + venue + ": " + why + ": " + e.getMessage());
            }
            return why;
        }
        final long execId = epochs.id(link.eventSeq());
        link.epochs();
        // This books the trades that came before the transfers. A difference that a late report caused is gone now.
        final boolean isSteady = compare().equals(first);
        write(books ->
        {
            final Custody custody = new Custody(books, venue);
            custody.book(transfers);
            if (transfers.isEmpty() && isSteady)
            {
                custody.adopt(first, execId);
            }
            return null;
        });
        return compare().isEmpty() ? null : MISMATCH;
    }

    private Map<String, BigDecimal> compare()
    {
        final Link.Snapshot snapshot = link.snapshot();
        return write(books ->
        {
            new Executions(books, venue).book(snapshot.reports());
            new Symbols(books, venue).follow(snapshot.account());
            return new Custody(books, venue).difference(snapshot.account());
        });
    }

    /** Commits work as the leader. It is tried until the database answers, so it must do no harm when done twice. */
    private <T> T write(final Function<Books, T> work)
    {
        while (true)
        {
            try
            {
                return dealer.database.writeAsLeader(term, sql -> work.apply(new Books(sql, dealer.settings))).join();
            }
            catch (final CompletionException e)
            {
                if (!(e.getCause() instanceof RefusedException refusal) ||
                    refusal.code() != RefusedException.Code.UNAVAILABLE || dealer.database.term() != term ||
                    Thread.currentThread().isInterrupted())
                {
                    throw e;
                }
                Dealer.pause(DATABASE_PAUSE);
            }
        }
    }
}
