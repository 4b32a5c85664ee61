package io.gavel.engine.calendar;

import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.SetDayRollDecoder;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.schema.SnapshotDayRollDecoder;
import io.gavel.schema.SnapshotDayRollEncoder;

/**
 * The local time at which each day ends for instruments without a calendar. It comes once on each date: the first time
 * where clocks show it twice, and when they are moved where they skip it.
 */
public final class DayRoll
{
    /** As a second of the day: days do not roll. */
    public static final int NEVER = -1;

    /** The roll of a new venue. */
    public static final DayRoll MIDNIGHT_UTC = new DayRoll(0, "UTC", 1);

    private static final int DAY_SECONDS = 86_400;
    private static final long NS_PER_SECOND = 1_000_000_000L;

    private final int secondOfDay;
    private final String zone;
    private final long[] atUtcSeconds;
    private final int[] offsetSeconds;

    private DayRoll(final int secondOfDay, final String zone, final int transitions)
    {
        this.secondOfDay = secondOfDay;
        this.zone = zone;
        atUtcSeconds = new long[transitions];
        offsetSeconds = new int[transitions];
    }

    /** The roll that a whole command sets: null where it is no valid one. */
    public static DayRoll of(final SetDayRollDecoder command)
    {
        final SetDayRollDecoder.TransitionsDecoder rows = command.transitions();
        final DayRoll roll = new DayRoll(command.secondOfDay(), command.zone(), rows.count());
        for (int i = 0; rows.hasNext(); i++)
        {
            roll.atUtcSeconds[i] = rows.next().atUtcSecond();
            roll.offsetSeconds[i] = rows.offsetSecond();
        }
        return roll.isValid() && SymbolTable.isText(SymbolTable.PRINTABLE, command.buffer(),
            command.offset() + SetDayRollDecoder.zoneEncodingOffset(), SetDayRollDecoder.zoneLength()) ? roll : null;
    }

    /** The roll of a snapshot; an {@link InvariantViolation} says where it is no valid one. */
    public static DayRoll of(final SnapshotDayRollDecoder record)
    {
        final SnapshotDayRollDecoder.TransitionsDecoder rows = record.transitions();
        final DayRoll roll = new DayRoll(record.secondOfDay(), record.zone(), rows.count());
        for (int i = 0; rows.hasNext(); i++)
        {
            roll.atUtcSeconds[i] = rows.next().atUtcSecond();
            roll.offsetSeconds[i] = rows.offsetSecond();
        }
        if (!roll.isValid())
        {
            throw new InvariantViolation("snapshot: expected a valid roll of days, actual second " +
                roll.secondOfDay + " with " + rows.count() + " transitions");
        }
        return roll;
    }

    private boolean isValid()
    {
        boolean isValid = secondOfDay >= 0 && secondOfDay < DAY_SECONDS &&
            atUtcSeconds.length >= 1 && atUtcSeconds.length <= TradingCalendar.TRANSITIONS_MAX;
        for (int i = 0; i < atUtcSeconds.length; i++)
        {
            isValid &= (0 == i || atUtcSeconds[i] > atUtcSeconds[i - 1]) &&
                Math.abs((long)offsetSeconds[i]) <= TradingCalendar.OFFSET_SECONDS_MAX;
        }
        return isValid;
    }

    /** Writes all of a snapshot's record but the next time. */
    public SnapshotDayRollEncoder encode(final SnapshotDayRollEncoder record)
    {
        final SnapshotDayRollEncoder.TransitionsEncoder rows =
            record.secondOfDay(secondOfDay).zone(zone).transitionsCount(atUtcSeconds.length);
        for (int i = 0; i < atUtcSeconds.length; i++)
        {
            rows.next().atUtcSecond(atUtcSeconds[i]).offsetSecond(offsetSeconds[i]);
        }
        return record;
    }

    /** Writes the command that sets this roll. */
    public void encode(final SetDayRollEncoder command)
    {
        final SetDayRollEncoder.TransitionsEncoder rows =
            command.secondOfDay(secondOfDay).zone(zone).transitionsCount(atUtcSeconds.length);
        for (int i = 0; i < atUtcSeconds.length; i++)
        {
            rows.next().atUtcSecond(atUtcSeconds[i]).offsetSecond(offsetSeconds[i]);
        }
    }

    /** The first roll after a log time: a whole second; Long.MAX_VALUE where no long holds it. */
    public long nextNs(final long afterNs)
    {
        final UtcOffsets offsets = new UtcOffsets(atUtcSeconds, offsetSeconds);
        final long local = offsets.latestLocal(Math.floorDiv(afterNs, NS_PER_SECOND));
        final long second = offsets.firstInstant(local + DAY_SECONDS - Math.floorMod(local - secondOfDay, DAY_SECONDS));
        return second > Long.MAX_VALUE / NS_PER_SECOND ? Long.MAX_VALUE : second * NS_PER_SECOND;
    }

    public int secondOfDay()
    {
        return secondOfDay;
    }

    /** The IANA name, for people. */
    public String zone()
    {
        return zone;
    }
}
