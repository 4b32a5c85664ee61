package io.gavel.benchmarks.recovery;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.Report;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Role;
import io.gavel.schema.TimeInForce;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Makes the state of an {@link OpenOrderFlow} in a venue, through the SDK, with as many commands under way as it lets.
 */
final class VenueFill
{
    private static final int QUEUE = 4_096;
    private static final Duration STALL = Duration.ofSeconds(60);
    private static final long POLL_MS = 2;
    private static final int TICK_DIGITS = 2;
    private static final BigDecimal DEPOSIT = BigDecimal.valueOf(OpenOrderFlow.DEPOSIT_MINOR, 4);

    private final AtomicLong answered = new AtomicLong();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final LocalVenue venue;
    private final OpenOrderFlow flow;
    private final Progress progress;
    private long listing;
    private long sent;

    /** A fill. */
    VenueFill(final LocalVenue venue, final OpenOrderFlow flow, final Progress progress)
    {
        this.venue = venue;
        this.flow = flow;
        this.progress = progress;
    }

    /** Commands that were sent, all of which were answered: from 0. */
    long commands()
    {
        return listing + sent;
    }

    /**
     * Instruments, participants, and accounts with money and shares.
     *
     * @throws CommandFailure where the venue refuses something, or does not answer.
     */
    void members(final GavelClient operator) throws InterruptedException
    {
        final GavelOperator desk = operator.operator().because("benchmark");
        for (int i = 0; i < flow.instruments(); i++)
        {
            Shares.list(desk, OpenOrderFlow.symbol(i), BigDecimal.valueOf(OpenOrderFlow.TICK_MINOR, 4));
            // The currency, the share, the instrument.
            listing += 3;
        }
        for (int i = 0; i < flow.participants(); i++)
        {
            count(desk.addParticipant(OpenOrderFlow.participantName(i), password(i), Role.TRADER), hasId(i + 1));
        }
        awaitAnswers("listing");
        for (int account = 0; account < flow.accounts(); account++)
        {
            // The operator's one connection keeps the order, so the ids are known before the answers come.
            count(desk.addAccount(flow.owner(account) + 1), hasId(account + 1));
            count(desk.deposit(account + 1, Shares.CURRENCY, DEPOSIT), any -> true);
            count(desk.deposit(account + 1,
                OpenOrderFlow.symbol(flow.held(account)), BigDecimal.valueOf(OpenOrderFlow.DEPOSIT_SHARES)),
                any -> true);
            progress.onProgress("opening accounts", account, flow.accounts());
        }
        awaitAnswers("opening accounts");
    }

    /**
     * Orders that stay open.
     *
     * @param end the one behind the last.
     * @throws CommandFailure where the venue refuses one, or does not answer.
     */
    void orders(final int first, final int end) throws InterruptedException
    {
        final List<GavelClient> brokers = new ArrayList<>();
        try
        {
            for (int i = 0; i < flow.participants(); i++)
            {
                brokers.add(connect(venue, OpenOrderFlow.participantName(i), password(i)));
            }
            for (int order = first; order < end; order++)
            {
                final int account = flow.account(order);
                count(brokers.get(flow.owner(account)).placeOrder(NewOrder.limit(
                    OpenOrderFlow.symbol(flow.instrument(order)), flow.side(order), flow.lots(order),
                    BigDecimal.valueOf(flow.priceTicks(order), TICK_DIGITS))
                    .account(account + 1).clOrdId(Long.toString(order + 1L)).timeInForce(TimeInForce.GTC)),
                    any -> true);
                progress.onProgress("entering orders", order, end);
            }
            awaitAnswers("entering orders");
        }
        finally
        {
            brokers.forEach(GavelClient::close);
        }
    }

    static GavelClient connect(final LocalVenue venue, final String name, final char[] password)
    {
        return GavelClient.connect(new GavelClient.Context().members(venue.members().toString())
            .participant(name).password(password).queueCapacity(QUEUE)
            .connectTimeout(Duration.ofSeconds(30)).backPressureTimeout(Duration.ofSeconds(60)));
    }

    /** A participant's secret: the same each time: the venue is of this machine and this run. */
    static char[] password(final int participant)
    {
        return ("benchmark-secret-" + participant).toCharArray();
    }

    private <R extends Report> void count(final CompletableFuture<R> future, final Predicate<R> isExpected)
    {
        sent++;
        future.whenComplete((report, error) ->
        {
            if (null != error)
            {
                failure.compareAndSet(null, error.getMessage());
            }
            else if (report.isRejected() || !isExpected.test(report))
            {
                failure.compareAndSet(null, report.toString());
            }
            answered.incrementAndGet();
        });
    }

    private static Predicate<AdminReport> hasId(final long id)
    {
        return report -> report.resultId() == id;
    }

    private void awaitAnswers(final String step) throws InterruptedException
    {
        long last = answered.get();
        final Patience patience = new Patience(STALL, POLL_MS);
        while (answered.get() < sent && null == failure.get())
        {
            if (answered.get() != last)
            {
                last = answered.get();
                patience.renew();
            }
            else if (patience.isOver())
            {
                throw new CommandFailure(step + ": " + (sent - last) + " commands have no answer for 60 s");
            }
            patience.pause();
        }
        if (null != failure.get())
        {
            throw new CommandFailure(step + ": " + failure.get());
        }
    }
}
