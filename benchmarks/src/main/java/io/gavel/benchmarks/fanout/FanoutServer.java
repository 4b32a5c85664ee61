package io.gavel.benchmarks.fanout;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.republish.Republisher;
import io.gavel.ops.venue.VenueChild;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The server's process: the gateway's stream over books that change all the time, or a bare broadcast. It says its port
 * on standard output, and the gateway also when its changes begin. It ends with its standard input.
 */
public final class FanoutServer
{
    private static final long PRICE_TICKS = 10_000;
    private static final int EVENTS_AT_ONCE = 64;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private FanoutServer()
    {
    }

    /**
     * Serves.
     *
     * @param args how many symbols there are, and the updates of each in a second; with a
     *             third one, the updates that each client of a bare broadcast gets at once, that is served instead.
     * @throws IOException where a file or a port can't be had.
     */
    public static void main(final String[] args) throws IOException
    {
        VenueChild.watchParent();
        if (args.length > 2)
        {
            System.out.println(Broadcast.serve(Integer.parseInt(args[2])));
            LockSupport.park();
        }
        final int symbols = Integer.parseInt(args[0]);
        final Republisher republisher = new Republisher();
        try (HttpServer server = new HttpServer("127.0.0.1", 0, republisher, new FeedCounters()))
        {
            System.out.println(server.port());
            run(republisher, symbols, symbols * Long.parseLong(args[1]));
        }
    }

    private static void run(final Republisher republisher, final int symbols, final long perSecond)
    {
        final MadeEvents events = new MadeEvents(republisher, symbols, PRICE_TICKS, true);
        final Schedule schedule = new Schedule(Long.MAX_VALUE, perSecond);
        System.out.println(schedule.startNs());
        long count = 0;
        while (true)
        {
            final long due = schedule.dueBy(System.nanoTime());
            for (int i = 0; i < EVENTS_AT_ONCE && count < due; i++)
            {
                events.reduce((int)(count % symbols), MadeEvents.LOTS - count / symbols - 1);
                count++;
            }
            if (0 == republisher.doWork() && count >= due)
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }
}
