package io.gavel.broker.venue;

import io.gavel.broker.books.AssetChanges;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.CorporateActions;
import io.gavel.broker.books.Custody;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Listings;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.BookedIds;
import io.gavel.broker.books.VenueAction;
import io.gavel.broker.books.VenueAsset;
import io.gavel.broker.books.VenueEvents;
import io.gavel.client.Account;
import io.gavel.client.CorporateActionNotice;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Books what no report tells: a venue's assets and instruments, its corporate actions, and the transfers that explain
 * the account's balances. The gateway is read on a thread of its own, and reports and cancels wait for it a
 * second at most.
 */
final class CatchUp implements AutoCloseable
{
    private static final String MISMATCH = "its balances differ from the ledger's";
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long BRIEF_MS = 1000;
    private static final long SHARDS_PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int LOOKS_MAX = 4;

    private final Dealer dealer;
    private final String venue;
    private final long term;
    private final Link link;
    private final GatewayClient gateway;
    private final ExecutorService reader =
        Executors.newSingleThreadExecutor(task -> new Thread(task, "broker-gateway"));
    // By shard. The last one is the place among the gateway's transfers.
    private NavigableMap<Integer, Omnibus> places;
    private List<VenueAsset> assets = List.of();
    private Map<Long, BigDecimal> difference = Map.of();
    // By symbol, as the staff were last told.
    private Map<String, BigDecimal> debts = Map.of();
    // The transfers that are being read, and the difference that they are to explain.
    private CompletableFuture<GatewayClient.Movements> reading;
    private Map<Long, BigDecimal> toExplain;
    private List<Long> movedBeforeRead;
    private boolean isGatewayFailing;
    private boolean hasAgreed;
    private long differsSinceNs = System.nanoTime();
    private long dueNs = System.nanoTime();

    /**
     * The venue at one moment.
     *
     * @param log      each shard's actions from the last one that is booked on. The list has every report before them.
     * @param isSteady whether the account shows all of those actions in full, and no other.
     */
    private record Look(
        Account account, List<Execution> reports, Map<Integer, List<CorporateActionNotice>> log, boolean isSteady)
    {
    }

    private record Booked(NavigableMap<Integer, Omnibus> places, Map<Long, BigDecimal> difference)
    {
    }

    /** The gateway is null where the settings name none. */
    CatchUp(final Dealer dealer, final String venue, final long term, final Link link, final GatewayClient gateway)
    {
        this.dealer = dealer;
        this.venue = venue;
        this.term = term;
        this.link = link;
        this.gateway = gateway;
    }

    /** Whether a report shows that there is an action to book, or must not be booked ahead of one. */
    static boolean mayFollowAction(final Execution report)
    {
        return report.type() == ExecType.TRADE_CANCEL || report.type() == ExecType.TRADE_CORRECT ||
            CancelReason.CORPORATE_ACTION.name().equals(report.reason()) ||
            RejectReason.CORPORATE_ACTION_MISSED.name().equals(report.reason());
    }

    /**
     * The books' places by shard. Books that are opened now take up the venue's recent actions, as other venues may
     * have yet to make those.
     */
    Map<Integer, Omnibus> open(
        final NavigableMap<Integer, Epochs> epochs, final Map<Integer, Long> eventSeqs, final Account account)
    {
        final Map<Integer, Omnibus> stored = write(books -> new Custody(books, venue).places());
        if (!stored.isEmpty())
        {
            return stored;
        }
        // Another venue's recent action may be one that this venue made as long again before.
        final Instant since = dealer.settings.clock().instant().minus(CorporateActions.WINDOW.multipliedBy(2));
        final Map<Integer, Long> actionIds = new HashMap<>();
        eventSeqs.forEach((shardId, eventSeq) -> actionIds.put(shardId,
            lastActionId(shardId, each -> each.beginSeq() <= eventSeq && time(each).isBefore(since))));
        final List<Listings.Described> instruments = link.instruments();
        final List<VenueAsset> all = link.assets();
        return write(books ->
        {
            final Custody custody = new Custody(books, venue);
            final Omnibus first = custody.open(epochs.get(0), eventSeqs.get(0), account, all, actionIds.get(0));
            epochs.tailMap(1).forEach((shardId, own) -> custody.store(first.onShard(shardId, own,
                own.id(eventSeqs.getOrDefault(shardId, 0L)), actionIds.getOrDefault(shardId, Omnibus.NO_LOG))));
            // The broker is ready from this commit on, so it must know the instruments too.
            books.listings.list(venue, instruments);
            return custody.places();
        });
    }

    /** Where the books go on in the log of a venue that was restored. It gives the lost actions' ids out again. */
    Omnibus setBack(final Omnibus resumed, final Epochs epochs, final long keptId)
    {
        return resumed.afterAction(
            Math.min(resumed.actionId(), lastActionId(resumed.shardId(),
            each -> BookedIds.of(resumed.shardId(), epochs.id(each.beginSeq())) <= keptId)));
    }

    /** The first run of a session, with other work before and after it in the same transaction. */
    void recover(
        final NavigableMap<Integer, Omnibus> from, final List<Execution> missed, final Consumer<Books> before,
        final Consumer<Books> after)
    {
        places = from;
        run(missed, before, after);
    }

    Map<Integer, Omnibus> places()
    {
        return places;
    }

    boolean followsLog()
    {
        return places.get(0).followsLog();
    }

    boolean isDue()
    {
        return dealer.takeRefresh(venue) || link.hasNewPlacement() || System.nanoTime() - dueNs >= 0 ||
            reading != null && reading.isDone();
    }

    /** Books all that the venue has done up to now. The reports are those that were taken from the link already. */
    void run(final List<Execution> taken)
    {
        run(taken, null, null);
    }

    /** Books the reports up to now, and tells whether the account then equals the ledger. */
    boolean agrees()
    {
        final Link.Snapshot snapshot = link.snapshot();
        difference = write(books ->
        {
            new Executions(books, venue).book(snapshot.reports());
            return new Custody(books, venue).difference(snapshot.account());
        });
        if (!difference.isEmpty())
        {
            dueNs = System.nanoTime();
        }
        return difference.isEmpty();
    }

    /**
     * Why no new order may be sent, or null. Without a log, a difference may be a split that the customers lack. With
     * one, orders wait only while a new session reads the transfers that tell how much the account has.
     */
    String obstacle()
    {
        if (seeksPlace() && !hasAgreed && !isGatewayFailing)
        {
            return "it reads its gateway's transfers";
        }
        if (difference.isEmpty() || followsLog() && (hasAgreed || isGatewayFailing))
        {
            return null;
        }
        return isGatewayFailing ? MISMATCH + ", and its gateway can't tell why" : MISMATCH;
    }

    @Override
    public void close()
    {
        reader.shutdownNow();
    }

    // Each thing is asked for after all that may refer to it: transfers, reports, actions, instruments, assets.
    private void run(final List<Execution> taken, final Consumer<Books> before, final Consumer<Books> after)
    {
        link.notePlacement();
        final Map<Integer, List<CorporateActionNotice>> log = readLog();
        if (followsLog() && gateway != null && !isGatewayFailing && log.keySet().stream().anyMatch(
            shardId -> log.get(shardId).stream().anyMatch(each -> each.actionId() > places.get(shardId).actionId())))
        {
            readBriefly();
        }
        final GatewayClient.Movements read = takeRead();
        final Map<Integer, Long> eventSeqs = link.eventSeqs();
        final Look look = look(taken, log);
        final List<Listings.Described> instruments = link.instruments();
        final List<VenueAsset> newAssets = link.assets();
        final long seenSeq = (newAssets.equals(assets) ? eventSeqs : link.eventSeqs()).get(0);
        final Map<Integer, Epochs> epochs = link.epochs();

        final GatewayClient.Movements moved = read == null ? GatewayClient.Movements.NONE : read;
        final List<VenueAction> actions = new ArrayList<>(followsLog() ? List.of() : moved.actions());
        look.log.forEach((shardId, own) -> own.stream().filter(each -> places.get(shardId).followsLog())
            .forEach(each -> actions.add(action(each, shardId, epochs.get(shardId)))));
        final List<Long> eventIds =
            eventSeqs.keySet().stream().map(id -> BookedIds.of(id, epochs.get(id).id(eventSeqs.get(id)))).toList();
        final Map<Long, String> unbookable = new HashMap<>();
        final Booked booked = writeAround(unbookable, books ->
        {
            if (before != null)
            {
                before.accept(books);
            }
            if (!newAssets.equals(assets))
            {
                new AssetChanges(books).follow(venue, newAssets, epochs.get(0).id(seenSeq));
            }
            books.listings.list(venue, instruments);
            new VenueEvents(books, venue, look.reports, moved.transfers()).book(actions, unbookable);
            if (after != null)
            {
                after.accept(books);
            }
            return settle(books, look, read, eventIds, epochs.get(BookedIds.MERGED));
        });
        noteDebts(look.account);
        places = booked.places;
        assets = newAssets;
        differsSinceNs =
            difference.equals(booked.difference) && !difference.isEmpty() ? differsSinceNs : System.nanoTime();
        difference = booked.difference;
        hasAgreed |= difference.isEmpty() && !seeksPlace();
        dueNs = System.nanoTime() + INTERVAL_NS;
        // After a read that explained nothing, the next one waits for its turn.
        final boolean wasInVain = toExplain != null && reading == null && moved.transfers().isEmpty();
        toExplain = reading == null ? null : toExplain;
        if ((!difference.isEmpty() || seeksPlace()) && reading == null && !wasInVain)
        {
            startReading(epochs, difference);
        }
    }

    // The ledger follows the account's balances, which don't show what the firm owes.
    private void noteDebts(final Account account)
    {
        final Map<String, BigDecimal> now = new TreeMap<>();
        account.balances().stream().filter(each -> each.debt().signum() > 0)
            .forEach(each -> now.merge(each.asset().symbol(), each.debt(), BigDecimal::add));
        now.forEach((asset, debt) ->
        {
            if (debt.compareTo(debts.getOrDefault(asset, BigDecimal.ZERO)) > 0)
            {
                dealer.incident("the firm owes " + debt.stripTrailingZeros().toPlainString() + " " + asset + " at " +
                    venue + ", which the ledger does not show. The venue takes it from the next deposits");
            }
        });
        debts = now;
    }

    private Booked settle(final Books books, final Look look, final GatewayClient.Movements read,
        final List<Long> eventIds, final Epochs merged)
    {
        final Custody custody = new Custody(books, venue);
        if (look.isSteady && read != null && read.transfers().isEmpty() &&
            custody.difference(look.account).equals(toExplain) && !toExplain.isEmpty() && hasGatewayHadTime())
        {
            final Map<Integer, Omnibus> now = custody.places();
            eventIds.stream().filter(id -> id > now.get(BookedIds.shardOf(id)).transferId()).findFirst()
                .ifPresent(id -> custody.suspend(toExplain, id));
        }
        final Map<Long, BigDecimal> left = custody.difference(look.account);
        if (look.isSteady && left.isEmpty())
        {
            // The books begin to follow a log where all that came before is booked.
            if (!followsLog() && reading == null)
            {
                custody.setActionId(
                    look.log.get(0).stream().mapToLong(CorporateActionNotice::actionId).max().orElse(0));
            }
            // They agree, and have taken no move since the read. So they have just the transfers up to its newest.
            if (seeksPlace() && followsLog() && read != null && transferIds(custody.places()).equals(movedBeforeRead))
            {
                custody.store(places.get(0).onShard(BookedIds.MERGED, merged, read.newestId(), 0));
            }
            new CorporateActions(books).noteOverdue(venue);
        }
        return new Booked(custody.places(), left);
    }

    // A gateway answers without a shard that is slow, or that it has not reached yet. So one read proves nothing there.
    private boolean hasGatewayHadTime()
    {
        return gateway == null || !link.isSharded() || System.nanoTime() - differsSinceNs >= SHARDS_PATIENCE_NS;
    }

    // The shards don't tell a trader where the one sequence stands, so new books learn that from the gateway.
    private boolean seeksPlace()
    {
        return gateway != null && link.isSharded() && !places.get(BookedIds.MERGED).followsLog();
    }

    private static List<Long> transferIds(final Map<Integer, Omnibus> places)
    {
        return places.values().stream().map(Omnibus::transferId).toList();
    }

    private Map<Integer, List<CorporateActionNotice>> readLog()
    {
        final Map<Integer, List<CorporateActionNotice>> log = new TreeMap<>();
        places.headMap(BookedIds.MERGED)
            .forEach((shardId, place) -> log.put(shardId, link.actionsAfter(shardId, place.actionId() - 1)));
        return log;
    }

    // The log is read before and after the account. Where it is the same, the account shows just those actions.
    private Look look(final List<Execution> taken, final Map<Integer, List<CorporateActionNotice>> first)
    {
        final List<Execution> reports = new ArrayList<>(taken);
        Map<Integer, List<CorporateActionNotice>> log = first;
        for (int looks = 1; true; looks++)
        {
            final Link.Snapshot snapshot = link.snapshot();
            reports.addAll(snapshot.reports());
            final Map<Integer, List<CorporateActionNotice>> again = readLog();
            if (again.equals(log) || looks == LOOKS_MAX)
            {
                return new Look(snapshot.account(), reports, log,
                    again.equals(log) &&
                    log.values().stream().flatMap(List::stream).allMatch(each -> each.endSeq() != 0));
            }
            log = again;
        }
    }

    // A customer who sells his new shares at once needs the omnibus account to have them too.
    private void readBriefly()
    {
        startReading(link.epochs(), null);
        reading.handle((read, failure) -> null).completeOnTimeout(null, BRIEF_MS, TimeUnit.MILLISECONDS).join();
    }

    private void startReading(final Map<Integer, Epochs> epochs, final Map<Long, BigDecimal> unexplained)
    {
        final Omnibus from = places.lastEntry().getValue();
        movedBeforeRead = transferIds(places);
        toExplain = unexplained;
        reading = gateway == null ? CompletableFuture.completedFuture(GatewayClient.Movements.NONE) :
            CompletableFuture.supplyAsync(() -> gateway.transfers(from, epochs.get(from.shardId())), reader);
    }

    /** Null unless a read of the transfers has just succeeded. */
    private GatewayClient.Movements takeRead()
    {
        if (reading == null || !reading.isDone())
        {
            return null;
        }
        try
        {
            final GatewayClient.Movements read = reading.join();
            isGatewayFailing = false;
            return read;
        }
        catch (final CompletionException e)
        {
            if (!isGatewayFailing)
            {
                dealer.incident((followsLog() ? "at " : "no order goes to ") + venue + ": " + MISMATCH +
                    ", and its gateway can't tell why: " + e.getCause().getMessage());
            }
            isGatewayFailing = true;
            return null;
        }
        finally
        {
            reading = null;
        }
    }

    /** Commits work. Where it fails at an action, it is done again with that action noted as unbookable. */
    private <T> T writeAround(final Map<Long, String> unbookable, final Function<Books, T> work)
    {
        while (true)
        {
            try
            {
                return write(work);
            }
            catch (final CompletionException e)
            {
                if (!(e.getCause() instanceof VenueAction.Unbookable failure))
                {
                    throw e;
                }
                unbookable.put(failure.beginId, failure.getMessage());
            }
        }
    }

    private <T> T write(final Function<Books, T> work)
    {
        return dealer.write(term, work);
    }

    private long lastActionId(final int shardId, final Predicate<CorporateActionNotice> isOld)
    {
        return link.actionsAfter(shardId, 0).stream().filter(isOld).mapToLong(CorporateActionNotice::actionId).max()
            .orElse(0);
    }

    private static VenueAction action(final CorporateActionNotice notice, final int shardId, final Epochs epochs)
    {
        return new VenueAction(notice.actionId(), BookedIds.of(shardId, epochs.id(notice.beginSeq())), time(notice),
            new VenueAsset.Name(notice.assetId(), notice.symbol()), notice.newShares(), notice.oldShares(),
            notice.cash(), new VenueAsset.Name(notice.cashAssetId(), "number " + notice.cashAssetId()));
    }

    private static Instant time(final CorporateActionNotice notice)
    {
        return Instant.EPOCH.plusNanos(notice.timeNs());
    }
}
