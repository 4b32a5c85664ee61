package io.gavel.client.session;

import io.gavel.client.GavelClient;
import io.gavel.client.Report;
import io.gavel.venue.OrderParties;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Puts the reports of a connection in order: each is let through once, none before the one that precedes it. Those that
 * come early, since others were lost on the way, are kept until the venue has sent the lost ones again.
 */
public final class ReportSequence
{
    /** What is early beyond this many is dropped; the venue sends it again. */
    public static final int HELD_MAX = 8192;

    /** What {@link #accept(long)} says about a report. */
    public enum Verdict
    {
        /** The next one. */
        NEXT,
        /** Seen before, or not of the sequence. */
        DUPLICATE,
        /** Some are missing before it. */
        EARLY
    }

    /** An early report, and the parties of its order. */
    public record Held(Report report, OrderParties parties)
    {
    }

    private final PriorityQueue<Held> held =
        new PriorityQueue<>(Comparator.comparingLong((each) -> each.report.reportSeq()));
    private long lastSeq;

    public ReportSequence(final long lastSeq)
    {
        this.lastSeq = lastSeq;
    }

    /** The last one let through. */
    public long lastSeq()
    {
        return lastSeq;
    }

    /** Whether it is known where to begin. */
    boolean isStarted()
    {
        return lastSeq != GavelClient.Context.FROM_NOW;
    }

    /** Those up to this one were let through, or will never be. */
    void startAfter(final long seq)
    {
        lastSeq = seq;
    }

    /** Those behind this one are void, held or let through. */
    void goBack(final long seq)
    {
        lastSeq = seq;
        held.clear();
    }

    /** Judges a report; {@code NEXT} counts it as let through. */
    public Verdict accept(final long reportSeq)
    {
        if (reportSeq <= 0)
        {
            return Verdict.DUPLICATE;
        }
        if (!isStarted())
        {
            lastSeq = reportSeq - 1;
        }
        if (reportSeq <= lastSeq)
        {
            return Verdict.DUPLICATE;
        }
        if (reportSeq > lastSeq + 1)
        {
            return Verdict.EARLY;
        }
        lastSeq = reportSeq;
        return Verdict.NEXT;
    }

    /** Whether a report is the next one, and none waits for it. */
    boolean isPlainlyNext(final long reportSeq)
    {
        return isStarted() && reportSeq == lastSeq + 1 && held.isEmpty();
    }

    /** Keeps an early report. */
    public void hold(final Report report, final OrderParties parties)
    {
        if (held.size() < HELD_MAX)
        {
            held.add(new Held(report, parties));
        }
    }

    /** Takes out the kept report that is next, and counts it as let through; null where it is not here. */
    public Held takeNext()
    {
        while (!held.isEmpty())
        {
            final Held first = held.peek();
            if (first.report.reportSeq() > lastSeq + 1)
            {
                return null;
            }
            held.remove();
            if (first.report.reportSeq() == lastSeq + 1)
            {
                lastSeq++;
                return first;
            }
        }
        return null;
    }
}
