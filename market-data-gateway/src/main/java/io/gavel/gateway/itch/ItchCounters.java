package io.gavel.gateway.itch;

import io.gavel.monitoring.Meters;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** What a publisher has done. Any thread may read it. */
final class ItchCounters
{
    /** What became of a request for a retransmission or a snapshot. */
    enum Outcome
    {
        SERVED, NOT_PERMITTED, MALFORMED, OVER_LIMIT, UNAVAILABLE, ABORTED
    }

    final AtomicLong messages = new AtomicLong();
    final AtomicLong packets = new AtomicLong();
    final AtomicLong omitted = new AtomicLong();
    final AtomicLong sendFailures = new AtomicLong();
    final AtomicLong nextSequence = new AtomicLong();
    final AtomicLong eventSeq = new AtomicLong();
    final AtomicLong unsentBytes = new AtomicLong();
    final AtomicLong checkpointFailures = new AtomicLong();
    final AtomicLong copyBytes = new AtomicLong();
    // Both are by the outcome's ordinal.
    final AtomicLongArray requests = new AtomicLongArray(Outcome.values().length);
    final AtomicLongArray snapshots = new AtomicLongArray(Outcome.values().length);
    volatile boolean isLive;

    void register(final Meters meters)
    {
        meters.flag("gavel_itch_live", "1 while the ITCH feed is current.", () -> isLive);
        meters.gauge("gavel_itch_next_sequence", "The number of the session's next message.", nextSequence::get);
        meters.gauge("gavel_itch_event_seq", "The last event that the ITCH feed has translated.", eventSeq::get);
        meters.gauge("gavel_itch_unsent_bytes", "Messages that wait for the feed's rate.", unsentBytes::get);
        meters.counter("gavel_itch_messages_total", "Messages sent, without retransmissions.", messages::get);
        meters.counter("gavel_itch_packets_total", "Packets sent, heartbeats included.", packets::get);
        meters.counter("gavel_itch_omitted_total", "Messages left out, as a value fits no field.", omitted::get);
        meters.counter("gavel_itch_send_failures_total", "Packets that the system did not take.", sendFailures::get);
        meters.counter("gavel_itch_checkpoint_failures_total", "Times that itch.checkpoint could not be written.",
            checkpointFailures::get);
        for (final Outcome outcome : Outcome.values())
        {
            meters.counter("gavel_itch_requests_total", "Requests for retransmission.",
                () -> requests.get(outcome.ordinal()), "outcome", Meters.label(outcome));
            meters.counter("gavel_itch_snapshots_total", "Connections to the snapshot server that have ended.",
                () -> snapshots.get(outcome.ordinal()), "outcome", Meters.label(outcome));
        }
    }
}
