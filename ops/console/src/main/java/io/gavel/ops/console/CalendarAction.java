package io.gavel.ops.console;

import io.gavel.client.TradingHours;
import io.gavel.http.ApiException;
import io.gavel.ops.action.CalendarChanges;
import io.gavel.ops.action.MarketChanges;
import io.gavel.schema.Role;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The form of a group's whole trading calendar. */
final class CalendarAction
{
    static final Action ACTION = new Action("calendar", "Set the calendar", Role.OPERATOR, List.of(
        Field.text("zone", "Time zone", "America/New_York"), Field.text("preOpen", "Pre-open from", "09:00"),
        Field.text("openingAuction", "Opening auction from", "09:25"),
        Field.text("continuous", "Continuous trading from", "09:30"),
        Field.text("closingAuction", "Closing auction from", "16:00"),
        Field.text("postClose", "Post-close from", "16:05"), Field.text("closed", "Closed from", "16:30"),
        Field.lines("weekdays", "Weekdays", "Monday Tuesday"), Field.lines("holidays", "Holidays", "2026-12-25"),
        Field.lines("halfDays", "Half days, with their closing auctions", "2026-11-27=13:00")), CalendarAction::plan);

    private CalendarAction()
    {
    }

    /** Opens the form with these hours in it. */
    static Cell button(final int groupId, final TradingHours hours)
    {
        final TradingHours.Times times = hours.times();
        return Cell.button(ACTION.title(), ACTION.name(), "group", groupId, "zone", hours.zone().getId(),
            "preOpen", times.preOpen(), "openingAuction", times.openingAuction(), "continuous", times.continuous(),
            "closingAuction", times.closingAuction(), "postClose", times.postClose(), "closed", times.closed(),
            "weekdays", words(hours.weekdays()), "holidays", words(hours.holidays()),
            "halfDays", words(hours.halfDays().entrySet()));
    }

    private static String words(final Collection<?> values)
    {
        return values.stream().map(Cell::words).collect(Collectors.joining(" "));
    }

    private static Action.Plan plan(final Call call)
    {
        final int group = (int)call.number("group", 0, MarketChanges.GROUP_MAX);
        final TradingHours hours = new TradingHours(
            parsed("zone", call.text("zone"), ZoneId::of, "the name of a time zone, such as America/New_York"),
            new TradingHours.Times(time(call, "preOpen"), time(call, "openingAuction"), time(call, "continuous"),
                time(call, "closingAuction"), time(call, "postClose"), time(call, "closed")),
            new HashSet<>(each(call, "weekdays", CalendarChanges::weekday, "a day such as Monday")),
            new TreeSet<>(each(call, "holidays", LocalDate::parse, "a date such as 2026-12-25")), halfDays(call));
        final long count = Call.await(call.client().tradingStates()).instruments().stream()
            .filter(state -> state.groupId() == group).count();
        return call.plan(CalendarChanges.set(group, hours), "group " + group, outcome -> outcome,
            "Instruments in it: " + count + ".", "Weekdays: " + words(hours.weekdays()) + ".");
    }

    private static SortedMap<LocalDate, LocalTime> halfDays(final Call call)
    {
        final SortedMap<LocalDate, LocalTime> days = new TreeMap<>();
        each(call, "halfDays", CalendarChanges::halfDay, "a date and a time such as 2026-11-27=13:00").forEach(day ->
            ApiException.check(days.put(day.getKey(), day.getValue()) == null,
            "the half day " + day.getKey() + " is there twice"));
        return days;
    }

    private static LocalTime time(final Call call, final String name)
    {
        return parsed(name, call.text(name), CalendarChanges::time, "a time such as 09:30");
    }

    private static <T> List<T> each(
        final Call call, final String name, final Function<String, T> parser, final String expected)
    {
        return call.words(name).stream().map(word -> parsed(name, word, parser, expected)).toList();
    }

    private static <T> T parsed(
        final String name, final String text, final Function<String, T> parser, final String expected)
    {
        try
        {
            return parser.apply(text);
        }
        catch (final DateTimeException | IllegalArgumentException e)
        {
            throw new IllegalArgumentException(name + " '" + text + "': expected " + expected, e);
        }
    }
}
