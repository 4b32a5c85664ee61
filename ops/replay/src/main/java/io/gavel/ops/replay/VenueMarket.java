package io.gavel.ops.replay;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.Report;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The two participants of a replay at a venue: made and funded by the operator, each with an account and a connection
 * through the SDK.
 */
public final class VenueMarket implements ReplayMarket, AutoCloseable
{
    private record Participant(GavelClient client, long accountId)
    {
    }

    private final GavelClient operator;
    private final Members members;
    private final String symbol;
    private final TradeLog makerLog = new TradeLog();
    private final TradeLog sweeperLog = new TradeLog();
    private final Consumer<Throwable> errors;
    private final ReplayOperator replayOperator;
    private Participant maker;
    private Participant sweeper;

    private VenueMarket(
        final GavelClient operator, final Members members, final String symbol, final Consumer<Throwable> errors)
    {
        this.operator = operator;
        this.members = members;
        this.symbol = symbol;
        this.errors = errors;
        replayOperator = new ReplayOperator(operator.operator(), symbol);
    }

    /**
     * Makes, funds and connects the two participants. Their names are new ones, so that a venue may be replayed to
     * again.
     *
     * @param symbol of the instrument, which is there.
     * @param errors told what goes wrong in a client and no call can be told of.
     * @throws InterruptedException where the thread is interrupted.
     * @throws CommandFailure       where the venue refuses.
     */
    public static VenueMarket open(
        final GavelClient operator,
        final Members members,
        final String symbol,
        final ReplayAccounts needed,
        final Consumer<Throwable> errors) throws InterruptedException
    {
        final VenueMarket market = new VenueMarket(operator, members, symbol, errors);
        final String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        try
        {
            market.maker = market.participant("replay-maker-" + run, market.makerLog,
                needed.makerCashMinor(), needed.makerShares());
            market.sweeper = market.participant("replay-sweeper-" + run, market.sweeperLog,
                needed.sweeperCashMinor(), needed.sweeperShares());
            return market;
        }
        catch (final InterruptedException | RuntimeException e)
        {
            market.close();
            throw e;
        }
    }

    /** Trades that were reported to the first participant: fills while the replay runs. */
    public TradeLog makerLog()
    {
        return makerLog;
    }

    /** Trades that were reported to the second participant: fills while the replay runs. */
    public TradeLog sweeperLog()
    {
        return sweeperLog;
    }

    @Override
    public CompletableFuture<? extends Report> submit(final ReplayStep step)
    {
        if (step instanceof ReplayStep.OfOperator command)
        {
            // The answer to a query comes after the reports of the last sweep's trades.
            return sweeper.client().accounts().thenComposeAsync((accounts) -> replayOperator.submit(command));
        }
        if (step instanceof ReplayStep.Enter enter)
        {
            return maker.client().placeOrder(
                NewOrder.limit(
                    symbol, enter.side(), enter.shares(), RecordedMorning.MONEY.toDecimal(enter.priceMinor()))
                    .account(maker.accountId()).timeInForce(TimeInForce.GTC)
                    .clOrdId(ReplayStep.clOrdId(enter.reference())));
        }
        if (step instanceof ReplayStep.Reduce reduce)
        {
            return maker.client().replaceOrder(ReplaceOrder.ofClOrdId(ReplayStep.clOrdId(reduce.reference()))
                .symbol(symbol).price(RecordedMorning.MONEY.toDecimal(reduce.priceMinor()))
                .quantity(reduce.totalShares()));
        }
        if (step instanceof ReplayStep.Cancel cancel)
        {
            return maker.client().cancelOrderByClOrdId(ReplayStep.clOrdId(cancel.reference()));
        }
        final ReplayStep.Sweep sweep = (ReplayStep.Sweep)step;
        return sweeper.client().placeOrder(
            NewOrder.limit(symbol, sweep.side(), sweep.shares(), RecordedMorning.MONEY.toDecimal(sweep.priceMinor()))
                .account(sweeper.accountId()).timeInForce(TimeInForce.IOC)).thenApply(this::onSweep);
    }

    private ExecutionReport onSweep(final ExecutionReport answer)
    {
        replayOperator.onSweep(answer);
        return answer;
    }

    /** Logs both participants off. What they have at the venue stays. */
    @Override
    public void close()
    {
        if (maker != null)
        {
            maker.client().close();
        }
        if (sweeper != null)
        {
            sweeper.client().close();
        }
    }

    /**
     * Awaits an operator's command.
     *
     * @param what it does, for the error.
     * @throws InterruptedException where the thread is interrupted.
     * @throws CommandFailure       where the venue refused.
     */
    static AdminReport done(final String what, final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        final AdminReport report = VenueOptions.await(answer);
        if (report.isRejected())
        {
            throw new CommandFailure("cannot " + what + ": " + Rejections.sentence(report.rejectReason()));
        }
        return report;
    }

    private Participant participant(
        final String name, final TradeLog log, final long cashMinor, final long shares) throws InterruptedException
    {
        final char[] password = Secrets.random().toCharArray();
        final GavelOperator desk = operator.operator().because("replay");
        final int participantId = Math.toIntExact(
            done("add participant " + name, desk.addParticipant(name, password, Role.TRADER)).resultId());
        final long accountId = done("add an account for " + name, desk.addAccount(participantId)).resultId();
        final Listing instrument = operator.instrument(symbol);
        if (cashMinor > 0)
        {
            done("deposit money for " + name,
                desk.deposit(accountId, instrument.quote().symbol(), RecordedMorning.MONEY.toDecimal(cashMinor)));
        }
        if (shares > 0)
        {
            done("deposit shares for " + name,
                desk.deposit(accountId, instrument.base().symbol(), BigDecimal.valueOf(shares)));
        }
        final GavelClient client = GavelClient.connect(new GavelClient.Context()
            .members(members.toString()).participant(name).password(password)
            .executionListener((report) ->
            {
                replayOperator.onExecution(report);
                log.onExecution(report);
            })
            .connectionListener(log).errorHandler(errors)
            .connectTimeout(Duration.ofSeconds(20)));
        return new Participant(client, accountId);
    }
}
