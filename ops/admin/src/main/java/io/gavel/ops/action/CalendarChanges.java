package io.gavel.ops.action;

import io.gavel.client.TradingHours;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Sets trading calendars, and reads their parts as people write them. */
public final class CalendarChanges
{
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("H:mm[:ss]", Locale.ROOT)
        .withResolverStyle(ResolverStyle.STRICT);

    private CalendarChanges()
    {
    }

    public static Change set(final int groupId, final TradingHours hours)
    {
        final String words = "by the clock of " + hours.zone().getId() + ", " + hours.times().continuous() + " to " +
            hours.times().closingAuction() + ", with " + hours.holidays().size() + " holidays and " +
            hours.halfDays().size() + " half days";
        return Change.of("Group " + groupId + " will trade " + words + ".",
            List.of("This replaces its whole calendar. Outside these hours, its instruments don't trade."),
            operator -> operator.day().setCalendar(groupId, hours),
            new Change.Outcome(Output.object().put("groupId", groupId).put("zone", hours.zone().getId())
            .put("holidays", hours.holidays().size()).put("halfDays", hours.halfDays().size()),
            "group " + groupId + " trades " + words));
    }

    /** Sets the usual times and weekdays. Holidays and half days stay, and so does the zone if it is null. */
    public static Change setUsualHours(final int groupId, final ZoneId zone)
    {
        return new Change("Group " + groupId + " will trade from 09:30 to 16:00, Monday to Friday" +
            (zone == null ? "." : ", by the clock of " + zone.getId() + "."),
            List.of("Its holidays and half days stay. Outside these hours, its instruments don't trade."), actor ->
        {
            final TradingHours usual = TradingHours.standard(ZoneId.of("America/New_York"));
            final TradingHours now = VenueOptions.await(actor.client().tradingHours(groupId)).orElse(usual);
            return set(groupId, new TradingHours(Objects.requireNonNullElse(zone, now.zone()), usual.times(),
                usual.weekdays(), now.holidays(), now.halfDays())).step().run(actor);
        });
    }

    /** Reads 9:30 or 09:30:00. */
    public static LocalTime time(final String text)
    {
        return LocalTime.parse(text, TIME);
    }

    /** Reads MONDAY, in whatever case. */
    public static DayOfWeek weekday(final String text)
    {
        return DayOfWeek.valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Reads 2026-11-27=13:00. */
    public static Map.Entry<LocalDate, LocalTime> halfDay(final String text)
    {
        final String[] pair = text.split("=", 2);
        return Map.entry(LocalDate.parse(pair[0]), time(pair.length == 1 ? "" : pair[1]));
    }
}
