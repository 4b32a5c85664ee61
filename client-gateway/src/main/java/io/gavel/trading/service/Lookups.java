package io.gavel.trading.service;

import io.gavel.cache.RecentMap;
import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.CorporateActionNotice;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeStanding;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.OpenOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.WorthUse;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.GivenIds;
import io.gavel.trading.records.LiveReader;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.Updates;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import static io.gavel.trading.link.VenueLink.rejected;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Answers what traders ask about their own accounts and orders. No call blocks. A read first asks the venue for its
 * newest event, and waits until the records have it: so it knows all that any gateway has answered before.
 */
public final class Lookups
{
    /** Begins the message of an {@code UNKNOWN_ORDER} where the records have lost old orders. A time follows. */
    public static final String ORDER_NOT_KEPT = "you have no such order, or it is not kept here as it ended before ";

    /** In place of an event: the venue's newest. */
    public static final long NOW = Long.MAX_VALUE;

    private static final int ACCOUNT_IDS_MAX = 131_072;
    private static final long HEALTH_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Map<Integer, Long> mainAccountIds = RecentMap.of(ACCOUNT_IDS_MAX);
    private final VenueLink link;
    private final Records records;
    private final Updates updates;
    private final long patienceNs;
    private final long startSeq;

    /** @param startSeq the venue's newest event when the gateway started. */
    public Lookups(final VenueLink link, final Subscriptions subscriptions, final long startSeq)
    {
        this.startSeq = startSeq;
        this.link = link;
        records = subscriptions.records;
        updates = subscriptions.updates;
        // It gives up before the request does, so that the asker hears that the records are behind.
        patienceNs = link.patience().toNanos() * 9 / 10;
    }

    /** A restore may have lost accounts, and their ids may be given out again. */
    public void forget()
    {
        mainAccountIds.clear();
    }

    /** The text for {@code PARTIES_REQUIRED}. It names the terms, if the venue tells them within two seconds. */
    public CompletableFuture<String> lackingTerms(final int participantId, final OrderParties given)
    {
        return link.onBehalfOf(participantId).directory().ownTerms().thenApply(terms -> terms.lackedBy(given))
            .orTimeout(2, TimeUnit.SECONDS)
            .exceptionally(failure -> "the request lacks a capacity or short code that the venue requires of you");
    }

    <T> CompletableFuture<T> refuseForTerms(final int participantId, final OrderParties given)
    {
        return lackingTerms(participantId, given).thenCompose(
            text -> CompletableFuture.failedFuture(new CommandRejectedException(text, RejectReason.PARTIES_REQUIRED)));
    }

    public boolean hasShards()
    {
        return link.hasShards();
    }

    /** The participant's oldest account: the one that is meant where none is named. */
    public CompletableFuture<Long> mainAccountId(final int participantId)
    {
        final Long known = mainAccountIds.get(participantId);
        return known != null ? completedFuture(known) : link.onBehalfOf(participantId).accounts().thenApply(all ->
        {
            if (all.isEmpty())
            {
                throw rejected(RejectReason.UNKNOWN_ACCOUNT);
            }
            mainAccountIds.put(participantId, all.get(0).accountId());
            return all.get(0).accountId();
        });
    }

    CompletableFuture<Long> accountId(final int participantId, final long accountId)
    {
        return accountId == 0 ? mainAccountId(participantId) : completedFuture(accountId);
    }

    /** An account with its balances; 0 for the main one. */
    public CompletableFuture<Account> account(final int participantId, final long accountId)
    {
        return link.ask(participantId, trader -> accountId(participantId, accountId).thenCompose(trader::account));
    }

    /** An account of which only the balance in an instrument's base asset is wanted. The others may be partial. */
    public CompletableFuture<Account> holding(final int participantId, final long accountId, final Listing instrument)
    {
        return link.ask(participantId, trader -> link.holderOf(trader, instrument).account(accountId));
    }

    /** The accounts with their balances, by ascending id. */
    public CompletableFuture<List<Account>> accounts(final int participantId)
    {
        final GavelClient trader = link.onBehalfOf(participantId);
        return link.ask(participantId, GavelClient::accounts).thenCompose(summaries ->
        {
            // One after the other, so that a trader with many leaves room for the questions of others.
            final List<Account> accounts = new ArrayList<>();
            CompletableFuture<?> last = completedFuture(null);
            for (final AccountSummary summary : summaries)
            {
                last = last.thenCompose(before -> trader.account(summary.accountId())).thenAccept(accounts::add);
            }
            return last.thenApply(all -> accounts);
        });
    }

    /** As {@link VenueLink#corporateActions}. They include every change of symbol, whichever shard has the asset. */
    public CompletableFuture<List<CorporateActionNotice>> corporateActions(final long afterActionId)
    {
        return link.corporateActions(afterActionId);
    }

    /** As the venue has them now. The records don't know where a trailing stop has moved. */
    public CompletableFuture<List<OpenOrder>> openOrdersAtVenue(final int participantId, final long accountId)
    {
        return link.onBehalfOf(participantId).openOrders(accountId);
    }

    /** The venue's id of the participant's open order that has a client's id now. */
    public CompletableFuture<Optional<Long>> openOrderId(final int participantId, final String clOrdId)
    {
        return link.ask(participantId, trader -> trader.orderByClOrdId(clOrdId))
            .thenApply(order -> Optional.of(order.orderId()))
            .exceptionallyCompose(failure ->
                Futures.cause(failure) instanceof QueryRejectedException e && RejectReason.UNKNOWN_ORDER == e.reason() ?
                completedFuture(Optional.empty()) : CompletableFuture.failedFuture(failure));
    }

    /** What the participant pays, by fee class. */
    public CompletableFuture<List<FeeRates>> fees(final int participantId)
    {
        return link.onBehalfOf(participantId).fees();
    }

    /** The participant's fee tier and volume; empty where the venue has no tiers. */
    public CompletableFuture<Optional<FeeStanding>> feeStanding(final int participantId)
    {
        return link.onBehalfOf(participantId).feeStanding();
    }

    /** The worth limits of the participant and its accounts. */
    public CompletableFuture<List<WorthUse>> worthLimits(final int participantId)
    {
        return link.ask(participantId, trader -> trader.worthLimits(participantId));
    }

    /** Who the participant is, and whether a kill switch stops him. */
    public CompletableFuture<Identity> identity(final int participantId)
    {
        return link.ask(participantId, GavelClient::self);
    }

    /** Whether a kill switch stops him on any shard. */
    public CompletableFuture<Boolean> isKilled(final int participantId)
    {
        return link.ask(participantId, GavelClient::isKilled);
    }

    /** Whether a restore has lost a participant for good. */
    public CompletableFuture<Boolean> isLost(final int participantId)
    {
        return link.hasLost(participantId);
    }

    /** The same without waiting for commands that are under way. */
    public CompletableFuture<Identity> identityNow(final int participantId)
    {
        return link.onBehalfOf(participantId).self();
    }

    /** How an order stands, open or closed. It fails with {@code UNKNOWN_ORDER} where the participant has none such. */
    public CompletableFuture<OrderRecord> order(final int participantId, final OrderId id)
    {
        return attributedOrder(participantId, id).thenApply(Attributed::order);
    }

    public CompletableFuture<Attributed> attributedOrder(final int participantId, final OrderId id)
    {
        final Supplier<Optional<Attributed>> absence = link.absence(null);

        return read(participantId, reader -> id.findIn(reader, participantId).or(absence)
            .orElseThrow(() -> reader.completeFrom()
            .map(time -> new CommandRejectedException(ORDER_NOT_KEPT + time, RejectReason.UNKNOWN_ORDER))
            .orElseGet(() -> rejected(RejectReason.UNKNOWN_ORDER))));
    }

    /** As {@link VenueLink#absence}. */
    public Supplier<Optional<OrderRecord>> absence(final String symbol)
    {
        return link.absence(symbol);
    }

    /** Asks the rows in memory, once they have an event. Where the answer is empty, the records have to be asked. */
    <T> CompletableFuture<Optional<T>> readLive(final long eventSeq, final Function<LiveReader, Optional<T>> question)
    {
        return updates.read(link.epochs().current(), eventSeq, patienceNs, link::knownInstrument, question);
    }

    /** Has {@link #trails} know the orders that a participant places from now on. */
    public void keepTrails(final int participantId)
    {
        updates.serveTrails(participantId);
    }

    /**
     * The executions of each of some orders and of its exit, oldest first, and from memory. An order that is not there
     * has no entry, and has to be looked up in the records.
     *
     * @param untilSeq the last event that counts; {@link #NOW} for the venue's newest.
     */
    public CompletableFuture<Map<Long, List<Execution>>> trails(
        final int participantId, final Collection<Long> orderIds, final long untilSeq)
    {
        final Function<LiveReader, Optional<Map<Long, List<Execution>>>> question = reader ->
        {
            final Map<Long, List<Execution>> found = new HashMap<>();
            orderIds.forEach(id -> reader.trail(participantId, id).ifPresent(trail -> found.put(id, trail)));
            return Optional.of(found);
        };
        return (NOW == untilSeq ? link.newestSeq(participantId) : completedFuture(untilSeq))
            .thenCompose(eventSeq -> readLive(eventSeq, question)).thenApply(found -> found.orElse(Map.of()));
    }

    CompletableFuture<Attributed> execution(final int participantId, final ExecutionReport report)
    {
        return records.askBehind(report.eventSeq(), patienceNs,
            reader -> reader.firstAfter(participantId, report.orderId(), report.eventSeq() - 1).orElseThrow());
    }

    /**
     * Asks the records, once they have all that the venue has done or this gateway has taken before the call. A
     * participant's questions are answered in turn, so that long lists of his hold up nobody else.
     */
    public <T> CompletableFuture<T> read(final int participantId, final Function<RecordsReader, T> question)
    {
        return link.newestSeq(participantId)
            .thenCompose(eventSeq -> records.askBehind(participantId, eventSeq, patienceNs, question));
    }

    /** The same out of turn: for the answer to a command, and for what takes no time. */
    public <T> CompletableFuture<T> readAtOnce(final int participantId, final Function<RecordsReader, T> question)
    {
        return link.newestSeq().thenCompose(eventSeq -> records.askOwn(participantId, eventSeq, patienceNs, question));
    }

    /** The same for a question about anybody. It waits until all participants' rows are committed. */
    public <T> CompletableFuture<T> read(final Function<RecordsReader, T> question)
    {
        return link.newestSeq().thenCompose(eventSeq -> records.askBehind(eventSeq, patienceNs, question));
    }

    public GivenIds givenIds()
    {
        return records.givenIds();
    }

    /** Keeps a client's ids for as long as the records have their order, and for a day at least. */
    public CompletableFuture<Void> keep(final GivenIds.Entry entry)
    {
        return givenIds().add(entry, trimGivenIds());
    }

    /** The same as {@link GivenIds#addAlias} does it. */
    public CompletableFuture<Void> keepAlias(final GivenIds.Entry entry)
    {
        return givenIds().addAlias(entry, trimGivenIds());
    }

    /** Gives the time, in milliseconds since 1970. */
    private long trimGivenIds()
    {
        final long nowMs = link.clock().millis();
        givenIds().trim(nowMs, keys -> keys.isEmpty() ? completedFuture(keys) :
            read(reader -> keys.stream().filter(key -> key.orderIn(reader).isEmpty()).toList()));
        return nowMs;
    }

    /** Whether this gateway records a participant. It can answer nothing about the orders of others. */
    public boolean serves(final int participantId)
    {
        return records.coverage().participants().has(participantId);
    }

    /** As {@link Records#stall()}. Reads fail meanwhile, so a cancel must not look its order up. */
    public Optional<OutOfReachException> stall()
    {
        return records.stall();
    }

    /**
     * Completes once the records have an event. After they have first caught up it waits only for a moment, so that an
     * operator can be told how far behind they are.
     */
    public CompletableFuture<?> recordsNear(final long eventSeq)
    {
        final boolean haveCaughtUp = records.eventSeq() >= startSeq;
        return haveCaughtUp && stall().isEmpty() ? records.ask(eventSeq, HEALTH_WAIT_NS, reader -> true) :
            records.askBehind(eventSeq, patienceNs, reader -> true);
    }

    /** The newest event that the records have. */
    public long recordsEventSeq()
    {
        return records.eventSeq();
    }
}
