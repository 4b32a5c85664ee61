package io.gavel.trading.service;

import io.gavel.client.InstrumentGroup;
import io.gavel.trading.records.DayStarts;

import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A log time at or before which the running days of all instruments began, and so their client order ids. No event
 * tells when a calendar begins a day, so its midnight stands in. For any thread.
 */
final class DayBegin
{
    // The shards' clocks differ a little.
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile boolean hasCalendars = true;
    private volatile long calendarsNs;

    /** Each calendar has begun its date, or an earlier one that has ended since. */
    void onGroups(final List<InstrumentGroup> all)
    {
        final List<InstrumentGroup> groups = all.stream().filter(group -> !group.zone().isEmpty()).toList();
        hasCalendars = !groups.isEmpty();
        calendarsNs = TimeUnit.SECONDS.toNanos(groups.stream().filter(group -> group.tradingDate() != null)
            .mapToLong(group -> group.tradingDate().atStartOfDay(ZoneId.of(group.zone())).toEpochSecond())
            .min().orElse(0));
    }

    long ns(final DayStarts starts)
    {
        // A roll that is over a day before the calendars' dates has been turned off.
        final boolean rolls = starts.rolledNs() > calendarsNs - TimeUnit.DAYS.toNanos(1);
        final long besideCalendarsNs = rolls ? Math.min(calendarsNs, starts.rolledNs()) : calendarsNs;
        final long beganNs = hasCalendars ? besideCalendarsNs : starts.rolledNs();

        return Math.max(0, Math.max(starts.closedNs(), beganNs) - MARGIN_NS);
    }
}
