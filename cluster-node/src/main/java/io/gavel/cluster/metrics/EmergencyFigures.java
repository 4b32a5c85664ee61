package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.StaffLogons;

import java.util.concurrent.TimeUnit;

/**
 * Whether an emergency logon is in use, or a safeguard of staff logons was loosened. The service's thread notes that,
 * and any reads it.
 */
public final class EmergencyFigures
{
    // No command ends the alert, as whoever has raised it could send that too.
    private static final long ALERT_NS = TimeUnit.HOURS.toNanos(1);

    private volatile long alertUntilNs;
    private volatile long loosenedUntilNs;

    public void look(final Venue venue)
    {
        final StaffLogons staff = venue.participants().staff();
        if (0 != staff.loosenedNs)
        {
            loosenedUntilNs = staff.loosenedNs + ALERT_NS;
        }
        if (0 != staff.emergencyNs)
        {
            boolean isOpen = false;
            for (int i = 0; i < venue.sessions().count(); i++)
            {
                isOpen |= staff.isEmergency(venue.sessions().at(i).participantId());
            }
            alertUntilNs = isOpen ? Long.MAX_VALUE : staff.emergencyNs + ALERT_NS;
        }
    }

    /** Whether one has a session, or had one in the hour before this time of the venue. */
    public boolean isInUse(final long nowNs)
    {
        return nowNs < alertUntilNs;
    }

    /** Whether there was a reset, an exemption or the end of a demand in the hour before this time of the venue. */
    public boolean wasLoosened(final long nowNs)
    {
        return nowNs < loosenedUntilNs;
    }
}
