package io.gavel.broker.web;

import io.gavel.broker.Broker;
import io.gavel.broker.Notification;
import io.gavel.broker.RefusedException;
import io.gavel.database.DatabaseException;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Topic;
import io.gavel.process.Threads;
import io.gavel.schema.CancelReason;
import io.gavel.threads.VitalThreads;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hands the customers' notifications to the notifier, while this instance leads. The notifier stores each batch
 * together with the id of its last row. So none is lost or told twice, also where two instances think that they lead.
 */
final class NotificationRelay implements AutoCloseable
{
    private static final System.Logger LOG = System.getLogger(NotificationRelay.class.getName());
    private static final String SOURCES = "broker:";
    private static final int BATCH = 1_000;
    private static final long POLL_MS = 100;
    private static final long RETRY_MS = 1_000;
    private static final long UNKNOWN = -1;

    private final Thread thread = new Thread(VitalThreads.loop(this::run), "broker-notifications");
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Broker broker;
    private final Outbox outbox;
    private final String source;
    private long cursor = UNKNOWN;
    private String warning;

    /** A notification, and why its order has ended. */
    private record Row(Notification notification, String reason)
    {
    }

    /**
     * Begins to relay. A notifier that is new to this broker is told of nothing that is older.
     *
     * @throws IllegalStateException where the notifier's database is that of another broker.
     */
    NotificationRelay(final Broker broker, final Outbox outbox)
    {
        this.broker = broker;
        this.outbox = outbox;
        source = SOURCES + broker.database().name();
        try
        {
            cursor = begin();
        }
        catch (final DatabaseException | RefusedException away)
        {
            warn(away);
        }
        thread.start();
    }

    /** What the notifier calls a customer. */
    static String person(final long customerId)
    {
        return "customer:" + customerId;
    }

    /** A broker has no alerts, and its customers make no keys. */
    static Set<Topic> topics()
    {
        return Stream.of(Notification.Kind.values()).map(NotificationRelay::topic).collect(Collectors.toSet());
    }

    private static Topic topic(final Notification.Kind kind)
    {
        return switch (kind)
        {
            case FILL, BUST, CORRECTION -> Topic.FILL;
            case CANCELED, EXPIRED, REJECTED -> Topic.CANCEL;
            case DEPOSIT, WITHDRAWAL, SHORTFALL, FACTOR -> Topic.FUNDS;
            case SPLIT, DIVIDEND, RENAME -> Topic.CORPORATE_ACTION;
        };
    }

    private long begin()
    {
        // Another broker gives the same ids to other customers, who would get these customers' messages.
        if (outbox.cursors(SOURCES).keySet().stream().anyMatch(other -> !other.equals(source)))
        {
            throw new IllegalStateException(
                "the notifier's database has the customers of another broker's database: name a new one");
        }
        return outbox.begin(source, newestId());
    }

    private void run()
    {
        long pauseMs = 0;
        try
        {
            while (!closing.await(pauseMs, TimeUnit.MILLISECONDS))
            {
                try
                {
                    pauseMs = broker.isLeader() && relay() ? 0 : POLL_MS;
                    warning = null;
                }
                catch (final RuntimeException e)
                {
                    warn(e);
                    cursor = UNKNOWN;
                    pauseMs = RETRY_MS;
                }
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether more may be waiting. */
    private boolean relay()
    {
        cursor = cursor == UNKNOWN ? begin() : cursor;
        final long newestId = newestId();
        if (newestId == cursor)
        {
            return false;
        }
        // A database that has lost its last rows gives their ids out again. The cursor then goes back.
        final long to = Math.min(newestId, cursor + BATCH);
        final List<Notice> notices = broker.database().read(tables -> tables.list(Row.class,
            "SELECT notifications.*, COALESCE(reason, '') FROM notifications LEFT JOIN orders USING (order_id) " +
            "WHERE notification_id > ? AND notification_id <= ? ORDER BY notification_id", cursor, to))
            .stream().filter(row -> !isOwnCancel(row)).map(row -> notice(row.notification)).toList();
        cursor = outbox.post(source, cursor, to, notices) ? to : UNKNOWN;
        return cursor != newestId;
    }

    private long newestId()
    {
        return broker.database()
            .read(tables -> tables.list(Long.class, "SELECT MAX(notification_id) FROM notifications"))
            .get(0);
    }

    private static boolean isOwnCancel(final Row row)
    {
        return row.notification.kind() == Notification.Kind.CANCELED &&
            CancelReason.REQUESTED.name().equals(row.reason);
    }

    private static Notice notice(final Notification told)
    {
        return new Notice(person(told.customerId()), topic(told.kind()),
            "notification." + told.kind().name().toLowerCase(Locale.ROOT),
            told.notificationId() + " " + told.time(), told.time(), told.text(),
            new String(Json.bytes(told), StandardCharsets.UTF_8));
    }

    private void warn(final RuntimeException failure)
    {
        final String text = "notifications wait for the notifier, and none is lost: " +
            Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (!text.equals(warning))
        {
            LOG.log(System.Logger.Level.WARNING, text);
        }
        warning = text;
    }

    @Override
    public void close()
    {
        closing.countDown();
        Threads.await(thread::join);
    }
}
