package io.gavel.benchmarks.alerts;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.Wires;
import io.gavel.chaos.alerts.WebhookReceiver;
import io.gavel.database.DatabaseException;
import io.gavel.gateway.alerts.Alert;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertDesk;
import io.gavel.gateway.alerts.Alerts;
import io.gavel.gateway.alerts.SharedAlerts;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.alerts.Webhooks;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.HttpSettings;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.remote.Patience;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static io.gavel.benchmarks.Environment.usedHeapBytes;

/**
 * The server's process: a gateway's stream and alerts over trades that are made here. It says on standard output how
 * many bytes of heap all alerts take, how many nanoseconds it took to arm them, and its port. For each line of standard
 * input that has a number it makes so many trades, and says that it has. It ends with its standard input.
 */
public final class AlertsServer
{
    private static final int ARMED_AT_ONCE = 1_024;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long LOADING_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final MadeEvents events;
    private final Republisher republisher;
    private final AlertTape tape;
    private long trades;
    private long heapBytes;
    private long armingNs;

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
     *             second. For alerts in PostgreSQL, its URL and that of their webhook follow.
     * @throws IOException where a file, a port or the database can't be had.
     */
    public static void main(final String[] args) throws IOException
    {
        final Path directory = Path.of(args[0]);
        final AlertTape tape =
            new AlertTape(Integer.parseInt(args[1]), Integer.parseInt(args[2]), Integer.parseInt(args[3]));
        final AlertsServer server = new AlertsServer(new Republisher(), tape);
        try (Alerts alerts = args.length > 5 ? server.share(args[5], args[6]) : server.store(directory);
            HttpServer http = new HttpServer(HttpSettings.plain("127.0.0.1", 0), server.republisher, new FeedCounters(),
                new AlertAccess(users(directory, tape), alerts, null)))
            {
            System.out.println(server.heapBytes + "\n" + server.armingNs + "\n" + http.port());
            server.run(Integer.parseInt(args[4]));
        }
    }

    private AlertDesk store(final Path directory) throws IOException
    {
        final AlertDesk desk = new AlertDesk(directory, tape.alerts(), new Webhooks(""));
        measure(() -> arm(desk, tape));
        republisher.add(desk);
        return desk;
    }

    /** The first gateway makes the tables. The second loads them once they are full, as after a restart. */
    private SharedAlerts share(final String url, final String webhook) throws IOException
    {
        final Notifier notifier =
            Notifier.open(NotifierSettings.of(Map.of("database", url, "webhooks.allowed", WebhookReceiver.NETWORK)));
        final EventQueue queue = new EventQueue();
        try (SharedAlerts first = new SharedAlerts(notifier, 1, republisher, queue.venue()))
        {
            awaitParts(first);
        }
        try
        {
            AlertDatabase.fill(url, tape, webhook);
        }
        catch (final SQLException | DatabaseException e)
        {
            throw new IOException("the alerts were not copied: " + e.getMessage(), e);
        }
        final AtomicReference<SharedAlerts> loaded = new AtomicReference<>();
        measure(() ->
        {
            loaded.set(new SharedAlerts(notifier, tape.alerts(), republisher, queue.venue()));
            awaitParts(loaded.get());
        });
        republisher.tap((templateId, buffer, offset, length, eventSeq) ->
        {
            queue.add(templateId, buffer, offset, length, eventSeq);
            loaded.get().sleeper().wake();
        });
        notifier.start();
        return loaded.get();
    }

    /** A gateway takes parts once it has loaded all alerts. */
    private void awaitParts(final SharedAlerts alerts)
    {
        final Patience patience = new Patience(AlertsCommand.PATIENCE, 0);
        while (0 == alerts.parts())
        {
            Wires.expect(!patience.isOver(), "that the alerts are loaded", "not in time");
            republisher.doWork();
            LockSupport.parkNanos(LOADING_IDLE_NS);
        }
    }

    private void measure(final Runnable arming)
    {
        final long before = usedHeapBytes();
        final long startNs = System.nanoTime();
        arming.run();
        armingNs = System.nanoTime() - startNs;
        heapBytes = usedHeapBytes() - before;
    }

    private static void arm(final AlertDesk desk, final AlertTape tape)
    {
        final Queue<CompletableFuture<Alert>> waiting = new ArrayDeque<>();
        for (long id = 1; id <= tape.alerts(); id++)
        {
            waiting.add(desk.add(AlertTape.user(tape.owner(id)), tape.condition(id), 0,
                AlertTape.expiresNs(id), ""));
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
