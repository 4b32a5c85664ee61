package io.gavel.client;

import static io.gavel.client.transport.Message.message;

import io.gavel.schema.*;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.venue.Listing;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/** What an operator may do about the trading day. Fails as {@link GavelOperator} does. */
public final class DayDesk
{
    /** For every group. */
    public static final int EVERY_GROUP = -1;

    private static final Listing THE_MARKET = null;
    private static final int NEVER = -1;

    private final GavelOperator operator;

    DayDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /**
     * Sets the trading calendar of a group. The offsets of the zone from UTC for the next 20 years go with it, so that
     * the venue needs no time zone data of its own: set it again where the zone's rules change.
     *
     * @param groupId 0 to 255.
     * @param hours   of the group.
     */
    public CompletableFuture<AdminReport> setCalendar(final int groupId, final TradingHours hours)
    {
        AdminChecks.group(groupId, 0);
        final TradingHours.Times times = hours.times();
        final SetCalendarEncoder command = message(new SetCalendarEncoder())
            .groupId(groupId).preOpenSecond(times.preOpen().toSecondOfDay())
            .openingAuctionSecond(times.openingAuction().toSecondOfDay())
            .continuousSecond(times.continuous().toSecondOfDay())
            .closingAuctionSecond(times.closingAuction().toSecondOfDay())
            .postCloseSecond(times.postClose().toSecondOfDay()).closedSecond(times.closed().toSecondOfDay())
            .weekdays((short)hours.weekdayBits()).zone(hours.zone().getId()).why(operator.why());
        final List<TradingHours.Transition> transitions = hours.transitions(Instant.now());
        final SetCalendarEncoder.TransitionsEncoder rows = command.transitionsCount(transitions.size());
        transitions.forEach((each) -> rows.next().atUtcSecond(each.atUtcSecond()).offsetSecond(each.offsetSecond()));
        encodeDays(hours, command);
        return operator.submit(command);
    }

    private static void encodeDays(final TradingHours hours, final SetCalendarEncoder command)
    {
        final SortedSet<LocalDate> days = hours.specialDays();
        final SetCalendarEncoder.DaysEncoder rows = command.daysCount(days.size());
        for (final LocalDate date : days)
        {
            final LocalTime closingAuction = hours.halfDays().get(date);
            rows.next()
                .date(Math.toIntExact(date.toEpochDay()))
                .closingAuctionSecond(closingAuction == null ? 0 : closingAuction.toSecondOfDay())
                .kind(closingAuction == null ? DayKind.HOLIDAY : DayKind.HALF_DAY);
        }
    }

    /**
     * Ends the day of the instruments without a calendar at this time of each day: their orders for the day expire,
     * and their figures and daily limits begin anew. The zone's offsets go with it as with a calendar.
     */
    public CompletableFuture<AdminReport> setRoll(final DayRoll roll)
    {
        return roll(roll.time().toSecondOfDay(), roll.zone().getId(),
            TradingHours.transitions(roll.zone(), Instant.now()));
    }

    /** Days no longer roll by themselves. */
    public CompletableFuture<AdminReport> stopRoll()
    {
        return roll(NEVER, "", List.of());
    }

    private CompletableFuture<AdminReport> roll(
        final int secondOfDay, final String zone, final List<TradingHours.Transition> transitions)
    {
        final SetDayRollEncoder command =
            message(new SetDayRollEncoder()).secondOfDay(secondOfDay).zone(zone).why(operator.why());
        final SetDayRollEncoder.TransitionsEncoder rows = command.transitionsCount(transitions.size());
        transitions.forEach((each) -> rows.next().atUtcSecond(each.atUtcSecond()).offsetSecond(each.offsetSecond()));
        return operator.submit(command);
    }

    /**
     * Puts a group into a phase now; the next change of its calendar still comes.
     *
     * @param groupId 0 to 255, or {@link #EVERY_GROUP}.
     * @param phase   any but {@code HALTED} and {@code VOLATILITY_AUCTION}.
     */
    public CompletableFuture<AdminReport> setPhase(final int groupId, final TradingPhase phase)
    {
        AdminChecks.group(groupId, EVERY_GROUP);
        AdminChecks.check(phase != null && phase != TradingPhase.NULL_VAL && phase != TradingPhase.HALTED &&
            phase != TradingPhase.VOLATILITY_AUCTION, "phase " + phase + ": expected CLOSED, PRE_OPEN, " +
            "OPENING_AUCTION, CONTINUOUS, CLOSING_AUCTION or POST_CLOSE");
        return operator.submit(message(new SetPhaseEncoder()).groupId(groupId).phase(phase).why(operator.why()));
    }

    /**
     * Halts an instrument: nothing trades, and only cancels are taken, until {@link #resumeTrading(String, Duration)}.
     */
    public CompletableFuture<AdminReport> halt(final String symbol)
    {
        return halt(operator.instrument(symbol));
    }

    /** Halts every instrument until {@link #resumeMarket(Duration)}. */
    public CompletableFuture<AdminReport> haltMarket()
    {
        return halt(THE_MARKET);
    }

    private CompletableFuture<AdminReport> halt(final Listing instrument)
    {
        return operator.submit(operator.core().about(instrument, message(new HaltEncoder()))
            .instrumentId(instrument == THE_MARKET ? 0 : instrument.instrumentId()).why(operator.why())
            .stopKey(instrument == THE_MARKET ? operator.route().newStopKey() : 0));
    }

    /**
     * Ends the halt of an instrument.
     *
     * @param auction how long an auction lasts before continuous trading; zero for none.
     */
    public CompletableFuture<AdminReport> resumeTrading(final String symbol, final Duration auction)
    {
        return resume(operator.instrument(symbol), auction);
    }

    /** Ends the halt of the market, by an auction of this length before continuous trading; zero for none. */
    public CompletableFuture<AdminReport> resumeMarket(final Duration auction)
    {
        return resume(THE_MARKET, auction);
    }

    private CompletableFuture<AdminReport> resume(final Listing instrument, final Duration auction)
    {
        AdminChecks.check(auction != null && !auction.isNegative() && auction.compareTo(Duration.ofDays(1)) <= 0,
            "auction " + auction + ": expected zero to a day");
        return operator.submit(operator.core().about(instrument, message(new ResumeTradingEncoder()))
            .auctionNs(auction.toNanos()).instrumentId(instrument == THE_MARKET ? 0 : instrument.instrumentId())
            .why(operator.why()).stopKey(
            instrument == THE_MARKET ? operator.route().newStopKey() : 0));
    }
}
