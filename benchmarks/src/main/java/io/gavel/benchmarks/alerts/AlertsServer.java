package io.gavel.benchmarks.alerts;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.gateway.alerts.Alert;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertDesk;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.alerts.Webhooks;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.http.HttpSettings;
import io.gavel.gateway.republish.Republisher;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static io.gavel.benchmarks.Environment.usedHeapBytes;

/**
 * The server's process: a gateway's stream and alerts over trades that are made here. It says on standard output how
 * many bytes of memory all alerts take, then its port; for each line of standard input that has a number it makes so
 * many trades, and says that it has. It ends with its standard input.
 */
public final class AlertsServer
{
    private static final int ARMED_AT_ONCE = 1_024;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final MadeEvents events;
    private final Republisher republisher;
    private final AlertTape tape;
    private long trades;

    private AlertsServer(final Republisher republisher, final AlertTape tape)
    {
        this.republisher = republisher;
        this.tape = tape;
        events = new MadeEvents(republisher, tape.symbols(), 1, false);
    }

    /**
     * Serves.
     *
     * @param args the directory for its files, how many alerts, symbols and users there are, and the trades in a
     *             second.
     * @throws IOException where a file or a port can't be had.
     */
    public static void main(final String[] args) throws IOException
    {
        final Path directory = Path.of(args[0]);
        final AlertTape tape =
            new AlertTape(Integer.parseInt(args[1]), Integer.parseInt(args[2]), Integer.parseInt(args[3]));
        try (AlertDesk desk = new AlertDesk(directory, tape.alerts(), new Webhooks("")))
        {
            final long before = usedHeapBytes();
            arm(desk, tape);
            System.out.println(usedHeapBytes() - before);
            final Republisher republisher = new Republisher();
            republisher.add(desk);
            try (HttpServer server = new HttpServer(HttpSettings.plain("127.0.0.1", 0), republisher, new FeedCounters(),
                new AlertAccess(users(directory, tape), desk)))
            {
                System.out.println(server.port());
                new AlertsServer(republisher, tape).run(Integer.parseInt(args[4]));
            }
        }
    }

    private static void arm(final AlertDesk desk, final AlertTape tape)
    {
        final Queue<CompletableFuture<Alert>> waiting = new ArrayDeque<>();
        for (long id = 1; id <= tape.alerts(); id++)
        {
            waiting.add(desk.add(AlertTape.user(tape.owner(id)), tape.condition(id), 0,
                TimeUnit.DAYS.toNanos(100_000) + id, ""));
            if (ARMED_AT_ONCE == waiting.size())
            {
                while (waiting.size() > ARMED_AT_ONCE / 2)
                {
                    waiting.remove().join();
                }
            }
        }
        waiting.forEach(CompletableFuture::join);
    }

    /** Each user's token is the user's name. */
    private static Users users(final Path directory, final AlertTape tape) throws IOException
    {
        return Users.read(Files.write(directory.resolve("users"), IntStream.range(0, tape.users())
            .mapToObj(AlertTape::user).map(user -> Users.line(user, user).strip()).toList()));
    }

    private void run(final int perSecond) throws IOException
    {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        while (true)
        {
            if (in.ready())
            {
                final String line = in.readLine();
                if (line.isEmpty())
                {
                    return;
                }
                trade(Long.parseLong(line), perSecond);
                System.out.println(trades);
            }
            idle();
        }
    }

    private void idle()
    {
        if (0 == republisher.doWork())
        {
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    private void trade(final long count, final int perSecond)
    {
        final Schedule schedule = new Schedule(count, perSecond);
        for (long i = 0; i < count; i++)
        {
            final long dueNs = schedule.dueNs(i);
            while (System.nanoTime() - dueNs < 0)
            {
                idle();
            }
            // The time is that at which it was due, by the clock of both processes.
            events.trade(tape.symbolOfTrade(trades), trades + 1, tape.priceTicks(trades),
                MadeEvents.LOTS - trades / tape.symbols() - 1, dueNs);
            trades++;
        }
    }
}
