package io.gavel.client;

import java.time.LocalTime;
import java.time.ZoneId;

/**
 * When each day ends for instruments without a calendar.
 *
 * @param time local, to the second.
 * @param zone by whose clock.
 */
public record DayRoll(LocalTime time, ZoneId zone)
{
    /** Midnight UTC, as in a new venue. */
    public static final DayRoll DEFAULT = new DayRoll(LocalTime.MIDNIGHT, ZoneId.of("UTC"));

    /** Throws {@link IllegalArgumentException} where one is missing, or the time is no whole second. */
    public DayRoll
    {
        AdminChecks.check(time != null && time.getNano() == 0, "time " + time + ": expected one such as 17:00");
        AdminChecks.zone(zone);
    }
}
