package io.gavel.engine.participant;

import io.gavel.engine.rule.Limits;
import org.agrona.collections.MutableLong;

/**
 * One of a participant's command sequences, whichever session carries it at the time.
 *
 * @param handle          one number for the participant's index and the connection.
 * @param disconnectTimer runs while no session owns it; when it is over, the connection's orders are cancelled.
 * @param deadMansTimer   runs until the session renews it; when it is over, the connection's orders are cancelled.
 */
public record Connection(
    int handle, int participantId, OutcomeWindow outcomes, ReportWindow reports, ConnectionTimer disconnectTimer,
    ConnectionTimer deadMansTimer, MutableLong owner)
{
    /** No session owns the connection. */
    public static final long NO_SESSION = Long.MIN_VALUE;

    /** The outcomes and reports that a narrow connection keeps. */
    public static final int NARROW_WINDOW = 4;

    private static final int ID_BITS = Integer.numberOfTrailingZeros(Limits.CONNECTIONS_PER_PARTICIPANT_MAX);

    Connection(final int handle, final int participantId)
    {
        this(handle, participantId, new OutcomeWindow(), new ReportWindow(participantId, connectionId(handle)),
            new ConnectionTimer(), new ConnectionTimer(), new MutableLong(NO_SESSION));
    }

    public static int handle(final int participantIndex, final int connectionId)
    {
        return participantIndex * Limits.CONNECTIONS_PER_PARTICIPANT_MAX + connectionId;
    }

    public static int participantIndex(final int handle)
    {
        return handle >> ID_BITS;
    }

    /** Which of its participant's a connection is: below {@link Limits#CONNECTIONS_PER_PARTICIPANT_MAX}. */
    public static int connectionId(final int handle)
    {
        return handle & Limits.CONNECTIONS_PER_PARTICIPANT_MAX - 1;
    }

    public int connectionId()
    {
        return connectionId(handle);
    }

    /** The session that resumed last, and alone may send commands: {@link #NO_SESSION} where it is closed. */
    public long ownerSessionId()
    {
        return owner.get();
    }

    public boolean isNarrow()
    {
        return NARROW_WINDOW == outcomes.capacityMax();
    }

    /** Gives up the memory of its windows, or takes it again. Its sequences go on, so no command is executed twice. */
    public void narrow(final boolean isNarrow)
    {
        if (isNarrow != isNarrow())
        {
            outcomes.keepAtMost(isNarrow ? NARROW_WINDOW : Limits.COMMAND_WINDOW);
            reports.keepAtMost(isNarrow ? NARROW_WINDOW : Limits.REPORT_WINDOW);
        }
    }

    /** Puts back what a snapshot has, before outcomes and reports are added: the sequences before the first of each. */
    public void restore(final long outcomesBefore, final long reportsBefore, final long ownerSessionId)
    {
        outcomes.restore(outcomesBefore);
        reports.restore(reportsBefore);
        owner.set(ownerSessionId);
    }
}
