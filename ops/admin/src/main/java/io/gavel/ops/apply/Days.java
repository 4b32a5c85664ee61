package io.gavel.ops.apply;

import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.TradingHours;
import io.gavel.ops.action.CalendarChanges;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;

import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The calendars of groups, and the time at which days roll. */
record Days(GavelClient client) implements Part
{
    private static final String OFF = "off";

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        plan.check(plan.file().root(), root -> planRoll(plan, root));
        plan.checkEach(Section.CALENDARS, entry ->
        {
            final int group = entry.whole("group", 0, MarketChanges.GROUP_MAX, 0);
            plan.once(entry, "the calendar of group " + group);
            final Optional<TradingHours> now = VenueOptions.await(client.tradingHours(group));
            if (now.isEmpty())
            {
                entry.required("zone");
            }
            final TradingHours hours = hours(entry, now.orElse(TradingHours.standard(ZoneId.of("UTC"))));
            if (!now.equals(Optional.of(hours)))
            {
                plan.add(Stage.DAYS, entry, "set the calendar of group " + group + ": " + hours.times().continuous() +
                    " to " + hours.times().closingAuction() + " " + hours.zone() + ", " + hours.holidays().size() +
                    " holidays, " + hours.halfDays().size() + " half days",
                    operator -> operator.day().setCalendar(group, hours));
            }
        });
    }

    private void planRoll(final Plan plan, final Entry root) throws InterruptedException
    {
        if (root.text(MarketFile.DAY_ROLL) == null)
        {
            return;
        }
        final Optional<DayRoll> roll = root.parse(MarketFile.DAY_ROLL, Days::roll,
            "a time and a zone such as 17:00 America/New_York, or " + OFF, null);
        if (!roll.equals(VenueOptions.await(client.dayRoll())))
        {
            plan.add(Stage.DAYS, root, roll.isEmpty() ? "stop rolling the days" : "roll the days at " + text(roll),
                operator -> roll.isEmpty() ? operator.day().stopRoll() : operator.day().setRoll(roll.get()));
        }
    }

    private static Optional<DayRoll> roll(final String text)
    {
        final String[] words = text.split("\\s+", 2);
        return OFF.equalsIgnoreCase(text) ? Optional.empty() :
            Optional.of(new DayRoll(CalendarChanges.time(words[0]), ZoneId.of(words.length == 1 ? "" : words[1])));
    }

    private static String text(final Optional<DayRoll> roll)
    {
        return roll.map(each -> each.time() + " " + each.zone()).orElse(OFF);
    }

    private static TradingHours hours(final Entry entry, final TradingHours now)
    {
        final TradingHours.Times times = now.times();
        final SortedMap<LocalDate, LocalTime> halfDays = new TreeMap<>();
        final Collection<Map.Entry<LocalDate, LocalTime>> pairs = entry.parseEach("halfDays", CalendarChanges::halfDay,
            "dates with times, as {2026-11-27: 13:00} or 2026-11-27=13:00", now.halfDays().entrySet());
        pairs.forEach(pair -> halfDays.put(pair.getKey(), pair.getValue()));
        if (halfDays.size() < pairs.size())
        {
            throw entry.mistake("halfDays", "halfDays has a date twice");
        }
        return new TradingHours(
            entry.parse("zone", ZoneId::of, "the name of a time zone, such as America/New_York", now.zone()),
            new TradingHours.Times(time(entry, "preOpen", times.preOpen()),
                time(entry, "openingAuction", times.openingAuction()), time(entry, "continuous", times.continuous()),
                time(entry, "closingAuction", times.closingAuction()), time(entry, "postClose", times.postClose()),
                time(entry, "closed", times.closed())),
            new HashSet<>(entry.parseEach("weekdays", CalendarChanges::weekday,
                "a day such as MONDAY", now.weekdays())),
            new TreeSet<>(entry.parseEach("holidays", LocalDate::parse, "a date such as 2026-12-25", now.holidays())),
            halfDays);
    }

    private static LocalTime time(final Entry entry, final String key, final LocalTime otherwise)
    {
        return entry.parse(key, CalendarChanges::time, "a time such as 09:30", otherwise);
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        export.put(MarketFile.DAY_ROLL, text(VenueOptions.await(client.dayRoll())));
        for (final InstrumentGroup group : VenueOptions.await(client.groups()))
        {
            VenueOptions.await(client.tradingHours(group.groupId())).ifPresent(hours ->
            {
                final TradingHours.Times times = hours.times();
                final Map<String, String> halfDays = new TreeMap<>();
                hours.halfDays().forEach((date, time) -> halfDays.put(date.toString(), time.toString()));
                export.add(Section.CALENDARS, group.groupId(), hours.zone().getId(), times.preOpen().toString(),
                    times.openingAuction().toString(), times.continuous().toString(), times.closingAuction().toString(),
                    times.postClose().toString(), times.closed().toString(), hours.weekdays(),
                    hours.holidays().stream().map(LocalDate::toString).toList(), halfDays);
            });
        }
    }
}
