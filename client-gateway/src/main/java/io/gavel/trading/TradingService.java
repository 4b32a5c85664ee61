package io.gavel.trading;

import io.gavel.client.Account;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.Report;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.gateway.history.DayEnd;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.Updates;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.Trading;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The service with the methods of all its parts, for programs that were written before it had parts.
 *
 * @deprecated call {@link #trading()}, {@link #lookups()}, {@link #listings()} or {@link #subscriptions()}.
 */
@Deprecated
public final class TradingService extends io.gavel.trading.service.TradingService implements AutoCloseable
{
    public static final long FROM_NOW = Subscriptions.FROM_NOW;
    public static final String FIRST_ANSWER_NOT_KEPT = Trading.FIRST_ANSWER_NOT_KEPT;
    public static final String ORDER_NOT_KEPT = Lookups.ORDER_NOT_KEPT;

    private final VenueSession session;
    private final VenueLink link;

    TradingService(final io.gavel.trading.service.TradingService parts, final VenueSession session)
    {
        super(parts.trading(), parts.lookups(), parts.subscriptions(), parts.listings(), parts.keys());
        this.session = session;
        link = session.link();
    }

    public Epochs epochs()
    {
        return subscriptions().epochs();
    }

    public long accessChanges(final int participantId)
    {
        return subscriptions().accessChanges(participantId);
    }

    public List<Listing> everListed()
    {
        return listings().everListed();
    }

    public int[] idsOf(final Listing instrument)
    {
        return listings().idsOf(instrument);
    }

    public List<TradingState> delisted(final TradingStates listed)
    {
        return listings().delisted(listed);
    }

    public List<Listing> instruments()
    {
        return listings().instruments();
    }

    public Listing instrument(final String symbol)
    {
        return listings().instrument(symbol);
    }

    public CompletableFuture<TradingStates> tradingStates()
    {
        return listings().tradingStates();
    }

    public CompletableFuture<List<InstrumentGroup>> groups()
    {
        return listings().groups();
    }

    public CompletableFuture<Optional<TradingHours>> tradingHours(final int groupId)
    {
        return listings().tradingHours(groupId);
    }

    public CompletableFuture<DayEnd> dayEnd(final int groupId)
    {
        return listings().dayEnd(groupId);
    }

    public CompletableFuture<Long> mainAccountId(final int participantId)
    {
        return lookups().mainAccountId(participantId);
    }

    public CompletableFuture<Account> account(final int participantId, final long accountId)
    {
        return lookups().account(participantId, accountId);
    }

    public CompletableFuture<List<FeeRates>> fees(final int participantId)
    {
        return lookups().fees(participantId);
    }

    public CompletableFuture<List<Asset>> assets()
    {
        return listings().assets();
    }

    public CompletableFuture<List<Account>> accounts(final int participantId)
    {
        return lookups().accounts(participantId);
    }

    public void check(final OrderRequest request)
    {
        trading().check(request);
    }

    public boolean knowsConditions()
    {
        return lookups().knowsConditions();
    }

    public Clock clock()
    {
        return trading().clock();
    }

    public Clock marketClock()
    {
        return listings().clock();
    }

    public Duration patience()
    {
        return trading().patience();
    }

    public Instant deadline()
    {
        return trading().deadline();
    }

    public Instant deadline(final Instant own)
    {
        return trading().deadline(own);
    }

    public Turns turns()
    {
        return new Turns(trading().turns());
    }

    public CompletableFuture<ExecutionReport> place(final int participantId, final OrderRequest request)
    {
        return placed(participantId, request).thenApply(Placed::acceptance);
    }

    public CompletableFuture<List<Execution>> placeAndFollow(final int participantId, final OrderRequest request)
    {
        return trading().placeAndFollow(participantId, request);
    }

    public CompletableFuture<Placed> placed(final int participantId, final OrderRequest request)
    {
        return trading().place(participantId, request).thenApply(now -> new Placed(now.acceptance(), now.isRepeat()));
    }

    public <T extends Report> CompletableFuture<T> delivered(final T answer)
    {
        return link.delivered(answer);
    }

    public CompletableFuture<List<Execution>> outcome(final int participantId, final ExecutionReport answer)
    {
        return trading().outcome(participantId, answer);
    }

    public CompletableFuture<Execution> cancel(final int participantId, final OrderId id)
    {
        return trading().cancel(participantId, id.current());
    }

    public CompletableFuture<Execution> cancel(final int participantId, final OrderId id, final Instant deadline)
    {
        return trading().cancel(participantId, id.current(), deadline);
    }

    public CompletableFuture<Execution> change(final int participantId, final OrderId id, final OrderChange change)
    {
        return trading().change(participantId, id.current(), change.current());
    }

    public CompletableFuture<Execution> change(final int participantId, final OrderId id, final OrderChange change,
        final Instant deadline, final Convention... conventions)
    {
        return trading().change(
            participantId, id.current(), change.current(), deadline, Convention.current(conventions));
    }

    public CompletableFuture<List<OrderRecord>> cancelAll(
        final int participantId, final long accountId, final String symbol)
    {
        return trading().cancelAll(participantId, accountId, symbol);
    }

    public CompletableFuture<List<OrderRecord>> cancelAll(
        final int participantId, final long accountId, final String symbol, final Instant deadline)
    {
        return trading().cancelAll(participantId, accountId, symbol, deadline);
    }

    public CompletableFuture<OrderRecord> order(final int participantId, final OrderId id)
    {
        return lookups().order(participantId, id.current());
    }

    public CompletableFuture<BigDecimal> transfer(final int participantId, final long fromAccountId,
        final long toAccountId, final String symbol, final BigDecimal amount, final long requestKey)
    {
        return trading().transfer(participantId, fromAccountId, toAccountId, symbol, amount, requestKey);
    }

    public CompletableFuture<?> killSwitch(final int participantId, final long accountId, final boolean isEngaged)
    {
        return trading().killSwitch(participantId, accountId, isEngaged);
    }

    public CompletableFuture<Identity> identity(final int participantId)
    {
        return lookups().identity(participantId);
    }

    public CompletableFuture<Identity> identityNow(final int participantId)
    {
        return lookups().identityNow(participantId);
    }

    public CompletableFuture<Long> deadMansTimer(final int participantId, final Duration timeout)
    {
        return trading().deadMansTimer(participantId, timeout);
    }

    public <T> CompletableFuture<T> read(final int participantId, final Function<RecordsReader, T> question)
    {
        return lookups().read(participantId, question);
    }

    public <T> CompletableFuture<T> read(final Function<RecordsReader, T> question)
    {
        return lookups().read(question);
    }

    public CompletableFuture<Long> eventSeq()
    {
        return subscriptions().eventSeq();
    }

    public CompletableFuture<Long> keptAfter(final int participantId, final long afterSeq)
    {
        return subscriptions().keptAfter(participantId, afterSeq);
    }

    public long recordsEventSeq()
    {
        return lookups().recordsEventSeq();
    }

    public CompletableFuture<Updates.Subscription> follow(
        final int participantId, final long afterSeq, final AccountListener listener)
    {
        return subscriptions().follow(participantId, afterSeq, listener);
    }

    public <T> CompletableFuture<T> command(
        final int participantId, final Instant deadline, final Function<GavelClient, CompletableFuture<T>> command)
    {
        return link.send(participantId, deadline, command);
    }

    public <T> CompletableFuture<T> command(
        final int participantId, final Function<GavelClient, CompletableFuture<T>> command)
    {
        return link.send(participantId, deadline(), command);
    }

    @Override
    public void close()
    {
        session.close();
    }
}
