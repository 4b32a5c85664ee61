package io.gavel.trading.alpaca;

import io.gavel.candle.DayEnd;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.service.Listings;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import static io.gavel.http.ApiException.check;
import static io.gavel.trading.alpaca.AlpacaJson.object;

/**
 * The endpoints {@code /v2/clock} and {@code /v2/calendar}. Alpaca has one calendar, the stock market's.
 *
 * @param isOpen whether there is continuous trading now.
 * @param hours  null where the venue trades around the clock.
 * @param dayEnd when its dates change.
 */
record MarketCalendar(boolean isOpen, TradingHours hours, DayEnd dayEnd)
{
    private static final int YEARS_MAX = 10;
    private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter SESSION_MINUTE = DateTimeFormatter.ofPattern("HHmm");

    private record Day(LocalDate date, LocalTime sessionOpen, LocalTime open, LocalTime close, LocalTime sessionClose)
    {
    }

    /** That of the group of the first stock; that of group 0 where there are only pairs. */
    static CompletableFuture<MarketCalendar> of(final Listings listings)
    {
        return listings.tradingStates().thenCompose(states ->
        {
            final int groupId = groupId(states);
            return listings.groups().thenCompose(groups ->
            {
                final boolean isOpen = !states.isMarketHalted() && groups.stream()
                    .noneMatch(group -> groupId == group.groupId() && TradingPhase.CONTINUOUS != group.phase());
                return listings.tradingHours(groupId).thenCombine(listings.dayEnd(groupId),
                    (hours, dayEnd) -> new MarketCalendar(isOpen, hours.orElse(null), dayEnd));
            });
        });
    }

    /** When the dates of that group change. */
    static CompletableFuture<DayEnd> dayEnd(final Listings listings)
    {
        return listings.tradingStates().thenCompose(states -> listings.dayEnd(groupId(states)));
    }

    private static int groupId(final TradingStates states)
    {
        return states.instruments().stream().filter(each -> !Assets.isPair(each.instrument()))
            .findFirst().map(TradingState::groupId).orElse(0);
    }

    ObjectNode clock(final Instant time)
    {
        return object().put("timestamp", text(time)).put("is_open", isOpen)
            .put("next_open", next(time, this::open)).put("next_close", next(time, this::close));
    }

    List<ObjectNode> days(final Parameters url, final Instant now)
    {
        // Trades settle at once, so both kinds of date are the same.
        url.choice("date_type", "trading", "settlement");
        final LocalDate today = dayEnd.date(now);
        final LocalDate start = url.date("start", url.date("end", today).minusYears(1));
        final LocalDate end = url.date("end", (start.isAfter(today) ? start : today).plusYears(1));
        check(!end.isAfter(start.plusYears(YEARS_MAX)), "expected at most " + YEARS_MAX + " years from start to end");
        return daysFrom(start).takeWhile(day -> !day.date().isAfter(end)).map(day -> object()
            .put("date", day.date().toString()).put("settlement_date", day.date().toString())
            .put("open", MINUTE.format(day.open())).put("close", MINUTE.format(day.close()))
            .put("session_open", SESSION_MINUTE.format(day.sessionOpen()))
            .put("session_close", SESSION_MINUTE.format(day.sessionClose()))).toList();
    }

    private Instant open(final Day day)
    {
        return null == hours ? dayEnd.start(day.date()) : DayEnd.reached(day.date().atTime(day.open()), hours.zone());
    }

    private Instant close(final Day day)
    {
        return null == hours ? dayEnd.end(day.date()).minus(Duration.ofMinutes(1)) :
            DayEnd.reached(day.date().atTime(day.close()), hours.zone());
    }

    private String next(final Instant now, final Function<Day, Instant> moment)
    {
        return text(daysFrom(dayEnd.date(now)).map(moment).filter(now::isBefore).findFirst().orElseThrow());
    }

    private String text(final Instant time)
    {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(dayEnd.zone()));
    }

    private Stream<Day> daysFrom(final LocalDate start)
    {
        final Stream<LocalDate> dates = Stream.iterate(start, date -> date.plusDays(1));
        if (null == hours)
        {
            return dates.map(date -> new Day(date, LocalTime.MIDNIGHT, LocalTime.MIDNIGHT, LAST_MINUTE, LAST_MINUTE));
        }
        final TradingHours.Times times = hours.times();
        return dates.filter(date -> hours.weekdays().contains(date.getDayOfWeek()) && !hours.holidays().contains(date))
            .map(date ->
            {
                final LocalTime close = hours.halfDays().getOrDefault(date, times.closingAuction());
                return new Day(date, times.preOpen(), times.continuous(), close,
                    close.plus(Duration.between(times.closingAuction(), times.postClose())));
            });
    }
}
