package io.gavel.reporter.ledger;

import io.gavel.events.TypedEvents;
import io.gavel.schema.CalendarSetDecoder;
import io.gavel.schema.DayRollSetDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.InstrumentSetDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SetCalendarDecoder;
import io.gavel.schema.SnapshotDayRollDecoder;
import io.gavel.schema.SnapshotGroupDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.schema.SnapshotTradingDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Knows where the venue's dates change: at its roll. A venue whose instruments all have calendars has no reason to set
 * one, so there the calendars' midnight takes the place of midnight UTC. For one thread.
 */
final class DayEnds
{
    private final Map<Integer, Roll> midnightsByGroupId = new HashMap<>();
    // Both count only the instruments that are listed.
    private final Map<Integer, Integer> groupIdsByInstrumentId = new HashMap<>();
    private final Map<Integer, Integer> sizesByGroupId = new HashMap<>();
    private Roll roll = Roll.MIDNIGHT_UTC;

    /** Adds the handlers of what it has to know. */
    TypedEvents listen(final TypedEvents events)
    {
        return events
            .on(new DayRollSetDecoder(), set -> roll = Roll.of(set.zone(), set.secondOfDay()))
            .on(new SnapshotDayRollDecoder(), held -> roll = Roll.of(held.zone(), held.secondOfDay()))
            .on(new CalendarSetDecoder(), set -> onCalendar(set.groupId(), set.zone()))
            .on(new SnapshotGroupDecoder(), this::onGroup)
            .on(new InstrumentAddedDecoder(), added -> list(added.instrumentId(), 0))
            .on(new SnapshotInstrumentDecoder(), this::onInstrument)
            .on(new InstrumentSetDecoder(), set -> move(set.instrumentId(), set.groupId()))
            .on(new SnapshotTradingDecoder(),
                held -> held.instruments().forEach(row -> move(row.instrumentId(), row.groupId())))
            .on(new InstrumentDelistedDecoder(), delisted -> delist(delisted.instrumentId()));
    }

    Roll roll()
    {
        final List<Roll> midnights = sizesByGroupId.keySet().stream()
            .map(groupId -> midnightsByGroupId.getOrDefault(groupId, Roll.MIDNIGHT_UTC)).distinct().toList();
        return Roll.MIDNIGHT_UTC.equals(roll) && 1 == midnights.size() ? midnights.get(0) : roll;
    }

    /** That of the venue's own roll. Without one, days end at midnight anyway. */
    Optional<ZoneId> zone()
    {
        return Roll.MIDNIGHT_UTC.equals(roll) ? Optional.empty() : Optional.of(roll.zone());
    }

    /** Whether the venue's roll at this time comes before its calendars' midnight, as it does west of Greenwich. */
    boolean rollsEarly(final long timeNs)
    {
        return roll().date(timeNs).isBefore(roll.date(timeNs));
    }

    private void onGroup(final SnapshotGroupDecoder group)
    {
        final int groupId = group.groupId();
        final UnsafeBuffer command = new UnsafeBuffer();
        if (group.calendarLength() > 0)
        {
            group.wrapCalendar(command);
            onCalendar(groupId,
                new SetCalendarDecoder().wrapAndApplyHeader(command, 0, new MessageHeaderDecoder()).zone());
        }
    }

    private void onCalendar(final int groupId, final String zone)
    {
        try
        {
            midnightsByGroupId.put(groupId, new Roll(ZoneId.of(zone).normalized(), LocalTime.MIDNIGHT));
        }
        catch (final DateTimeException e)
        {
            // The engine takes any name. One that is no zone gives no midnight, so the roll holds.
            midnightsByGroupId.remove(groupId);
        }
    }

    private void onInstrument(final SnapshotInstrumentDecoder held)
    {
        if (1 != held.delisted())
        {
            list(held.instrumentId(), 0);
        }
    }

    private void move(final int instrumentId, final int groupId)
    {
        if (groupIdsByInstrumentId.containsKey(instrumentId))
        {
            list(instrumentId, groupId);
        }
    }

    private void list(final int instrumentId, final int groupId)
    {
        delist(instrumentId);
        groupIdsByInstrumentId.put(instrumentId, groupId);
        sizesByGroupId.merge(groupId, 1, Integer::sum);
    }

    private void delist(final int instrumentId)
    {
        sizesByGroupId.computeIfPresent(groupIdsByInstrumentId.remove(instrumentId),
            (groupId, size) -> 1 == size ? null : size - 1);
    }
}
