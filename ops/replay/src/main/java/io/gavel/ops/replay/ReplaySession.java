package io.gavel.ops.replay;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.UnknownSymbolException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.watch.StateHash;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * One replay at a venue, from the listing of the instrument to the comparison.
 *
 * @param leaderKill to do in the middle, or null.
 */
record ReplaySession(
    Place place, RecordedMorning morning, String symbol, Consumer<String> progress, LeaderKill leaderKill)
{
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);
    private static final long PROGRESS_NS = 1_000_000_000L;

    /** Where the replay goes. */
    record Place(GavelClient operator, Members members, URI gateway)
    {
    }

    /**
     * Replays and compares.
     *
     * @throws InterruptedException where the thread is interrupted.
     * @throws IOException          where a killed node can't be started again.
     * @throws CommandFailure       where the venue refuses to begin, or does not answer.
     */
    ReplayResult play() throws InterruptedException, IOException
    {
        list();
        try (VenueMarket market = VenueMarket.open(place.operator(), place.members(), symbol,
            ReplayAccounts.of(morning.steps()), (error) -> progress.accept("client: " + Errors.describe(error))))
        {
            progress.accept("replaying " + morning.steps().size() + " commands of " + morning.symbol());
            final ReplayRun.Outcome outcome = new ReplayRun(market, ANSWER_TIMEOUT, progressListener(market))
                .play(morning.steps());
            if (leaderKill != null)
            {
                leaderKill.restartKilled();
            }
            final ReplayResult result = compare(market, outcome);
            if (!morning.endsTrading() && 0 == morning.book().restingCount())
            {
                // A whole day ends halted, and the next replay may use the symbol again.
                new ReplayRun(market, ANSWER_TIMEOUT, (given) -> {})
                    .play(List.of(new ReplayStep.Halt(), new ReplayStep.Resume(false)));
            }
            return result;
        }
    }

    private void list() throws InterruptedException
    {
        final BigDecimal tickSize = RecordedMorning.MONEY.toDecimal(morning.tickSizeMinor());
        final Listing instrument = listed();
        if (instrument == null)
        {
            Shares.clash(place.operator(), symbol).ifPresent(clash ->
            {
                throw new CommandFailure(clash + ": replay it under another symbol, by --as");
            });
            Shares.list(place.operator().operator().because("replay"), symbol, tickSize);
            return;
        }
        if (tickSize.remainder(instrument.tick()).signum() != 0 || BigDecimal.ONE.compareTo(instrument.lot()) != 0)
        {
            throw new CommandFailure(symbol + " is listed with ticks of " + instrument.tick().toPlainString() +
                " and lots of " + instrument.lot().toPlainString() + ", but the file needs ticks of " +
                tickSize.toPlainString() + " and lots of 1: replay it under another symbol, by --as");
        }
        GatewayStatus.awaitEvent(place.gateway(), 0, SETTLE_TIMEOUT);
        final GatewayBook book = GatewayBook.read(place.gateway(), symbol, Map.of());
        final int orders = book.bids().size() + book.asks().size();
        if (orders > 0)
        {
            throw new CommandFailure("the book of " + symbol + " has " + orders + " orders, and a replay begins with " +
                "an empty one: cancel them, or replay it under another symbol, by --as");
        }
    }

    private Listing listed()
    {
        try
        {
            return place.operator().instrument(symbol);
        }
        catch (final UnknownSymbolException e)
        {
            return null;
        }
    }

    private ReplayRun.ProgressListener progressListener(final VenueMarket market)
    {
        final int commands = morning.steps().size();
        final long[] nextNs = {System.nanoTime() + PROGRESS_NS};
        return (given) ->
        {
            if (leaderKill != null)
            {
                leaderKill.onProgress(given);
            }
            if (System.nanoTime() - nextNs[0] > 0)
            {
                nextNs[0] = System.nanoTime() + PROGRESS_NS;
                progress.accept(given + " of " + commands + " commands, " + market.makerLog().trades().size() + " of " +
                    morning.trades().size() + " executions");
            }
        };
    }

    private ReplayResult compare(final VenueMarket market, final ReplayRun.Outcome outcome) throws InterruptedException
    {
        final long recordedShares =
            morning.trades().stream().mapToLong(RecordedExecution::shares).sum();
        final boolean isComplete =
            market.makerLog().awaitAgreement(market.sweeperLog(), recordedShares, SETTLE_TIMEOUT);
        final AdminReport hashed =
            VenueMarket.done("hash the state", place.operator().operator().because("replay").hashState());
        GatewayStatus.awaitEvent(place.gateway(), hashed.eventSeq(), SETTLE_TIMEOUT);
        final GatewayBook book = GatewayBook.read(place.gateway(), symbol, outcome.referenceByOrderId());
        final StateHash hashes = StateHash.await(place.members(), hashed, ANSWER_TIMEOUT);

        ReplayComparison comparison = ReplayComparison.of(morning, market.makerLog().trades(), book);
        if (!isComplete)
        {
            comparison = comparison.with("the reports to the two participants do not add up to the recorded shares");
        }
        if (market.makerLog().lostReports() > 0)
        {
            comparison = comparison.with(market.makerLog().lostReports() + " reports were lost");
        }
        if (!outcome.refusals().isEmpty())
        {
            comparison = comparison.with(outcome.refusals().size() + " commands were refused, the first " +
                outcome.refusals().get(0));
        }
        if (!hashes.isMajorityEqual())
        {
            comparison = comparison.with(hashes.line());
        }
        final OptionalInt killedNode = leaderKill == null ? OptionalInt.empty() : leaderKill.killedNode();
        return new ReplayResult(morning, symbol, outcome, comparison, hashes, killedNode);
    }
}
