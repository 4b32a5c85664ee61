package io.gavel.trading.service;

import io.gavel.client.InstrumentGroup;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.records.DayStarts;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A log time at or before which the running day of client order ids began. No event tells when a calendar begins that
 * day, so its midnight stands in. For any thread.
 */
final class DayBegin
{
    // The shards' clocks differ a little.
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile boolean hasCalendars = true;
    private volatile long calendarsNs;

    /** A group that is open has begun its date. The calendar that is farthest east may have begun it first. */
    void onGroups(final List<InstrumentGroup> all)
    {
        final List<InstrumentGroup> groups = all.stream().filter(group -> !group.zone().isEmpty()).toList();
        hasCalendars = !groups.isEmpty();
        groups.stream().filter(DayBegin::isOpen).map(InstrumentGroup::tradingDate).max(LocalDate::compareTo)
            .map(date -> groups.stream().mapToLong(group -> date.atStartOfDay(ZoneId.of(group.zone())).toEpochSecond())
                .min().orElseThrow())
            .ifPresent(second -> calendarsNs = Math.max(calendarsNs, TimeUnit.SECONDS.toNanos(second)));
    }

    private static boolean isOpen(final InstrumentGroup group)
    {
        return group.tradingDate() != null && group.phase() != TradingPhase.CLOSED &&
            group.phase() != TradingPhase.POST_CLOSE;
    }

    /** Beside calendars, a roll frees the ids only on some days. */
    long ns(final DayStarts starts)
    {
        return Math.max(0, Math.max(starts.closedNs(), hasCalendars ? calendarsNs : starts.rolledNs()) - MARGIN_NS);
    }
}
