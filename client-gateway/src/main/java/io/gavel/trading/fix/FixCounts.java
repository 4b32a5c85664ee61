package io.gavel.trading.fix;

import io.gavel.monitoring.Meters;

import java.util.concurrent.atomic.LongAdder;

/** What the links of an acceptor count, for any thread. */
final class FixCounts
{
    final LongAdder sessions = new LongAdder();
    final LongAdder refusedLogons = new LongAdder();
    final LongAdder badInput = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder sent = new LongAdder();

    void register(final Meters meters)
    {
        meters.gauge("gavel_fix_sessions", "FIX sessions that are logged on.", sessions::sum);
        meters.counter("gavel_fix_logons_refused_total", "First messages that began no session.", refusedLogons::sum);
        meters.badInput("fix", badInput::sum);
        meters.counter("gavel_fix_messages_total", "Application messages.", received::sum, "direction", "in");
        meters.counter("gavel_fix_messages_total", "Application messages.", sent::sum, "direction", "out");
    }
}
