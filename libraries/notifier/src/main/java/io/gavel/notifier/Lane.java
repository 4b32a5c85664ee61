package io.gavel.notifier;

import io.gavel.database.Sql;
import io.github.bucket4j.Bucket;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Sends one channel's queue, at that channel's rate. Of the processes that share the database, the one with the
 * channel's lease sends. An attempt is stored before it is made, so a message may come twice, and is never lost.
 * For the dispatcher's thread.
 */
final class Lane
{
    /** Two days, with the pauses between them. */
    static final int ATTEMPTS_MAX = 16;
    /** After these, e-mail takes over from push. */
    static final int PUSH_ATTEMPTS = 3;
    /** Messages of one person that are under way at once, so that his slow server holds up him alone. */
    static final int OF_PERSON_MAX = 16;
    /** Mails or pushes that a person gets at once in a digest's time. Further ones go into the digest. */
    static final int BEFORE_DIGEST = 3;
    /** Attempts that one round begins. */
    static final int AT_ONCE = 128;
    static final long PAUSE_MAX_MS = TimeUnit.HOURS.toMillis(6);
    /** A stored time that is later than it can be, by more than this, came from a clock that was ahead. */
    static final long SKEW_MS = 60_000;

    private static final Logger LOGGER = System.getLogger(Lane.class.getName());
    private static final long OUTAGE_PAUSE_MAX_MS = 30_000;
    private static final long LEASE_MS = 5_000;
    // E-mail takes over from a push that would have to wait longer.
    private static final long PUSH_WAIT_MAX_MS = 60_000;
    // Few, so that attempts which end alike still share statements.
    private static final int JITTER_STEPS = 10;

    final Channel channel;
    final AtomicLong delivered = new AtomicLong();
    final AtomicLong failed = new AtomicLong();

    private final Carrier carrier;
    private final NotifierSettings settings;
    private final Queues queues;
    private final Runnable onAnswer;
    private final Bucket rate;
    private final String sender = Texts.random();
    // Invariant: has at most one entry for each message that is under way.
    private final Queue<Ended> answers = new ConcurrentLinkedQueue<>();
    private final Map<String, Message> underWay = new HashMap<>();
    // People whose servers get one call at a time. Each has a message under way, or had one in the last round.
    private final Set<String> overloaded = new HashSet<>();
    private long leaseUntilMs;
    private long othersUntilMs;
    private long nextSweepMs;
    private long outagePauseMs;
    private long outageUntilMs;
    private long timesCheckedMs;

    private record Ended(Message message, Carrier.Result result)
    {
    }

    private record Attempt(Message message, Contacts contacts)
    {
    }

    Lane(final Channel channel, final Carrier carrier, final NotifierSettings settings, final Queues queues,
        final Runnable onAnswer)
    {
        this.channel = channel;
        this.carrier = carrier;
        this.settings = settings;
        this.queues = queues;
        this.onAnswer = onAnswer;
        final int perSecond = settings.rate(channel);
        rate = Bucket.builder().withNanosecondPrecision()
            .addLimit(limit -> limit.capacity(perSecond).refillGreedy(perSecond, Duration.ofSeconds(1))).build();
    }

    /** Stores the answers that have come, and begins the attempts that are due. Returns how many both were. */
    int doWork(final Store store, final long nowMs, final boolean mayBegin)
    {
        if (mayBegin && Math.abs(nowMs - timesCheckedMs) > SKEW_MS)
        {
            endWaitsOfWrongClocks(store, nowMs);
        }
        final List<Ended> ended = List.copyOf(answers);
        if (ended.isEmpty() && !(mayBegin && isDue(store, nowMs)))
        {
            return 0;
        }

        ended.forEach(each -> noteOutage(each.result(), nowMs));
        noteOverload(ended);
        final Map<String, Message> stillUnderWay = new HashMap<>(underWay);
        ended.forEach(each -> stillUnderWay.remove(each.message().id()));
        // Also now and then under one lease, as a crash of PostgreSQL may have lost the end of an attempt.
        final boolean sweeps = nowMs >= leaseUntilMs || nowMs >= nextSweepMs;
        // A commit that fails may have been made, and may have claimed messages that nobody sends.
        leaseUntilMs = 0;
        final List<Attempt> attempts = store.transactUnsynced(sql ->
        {
            record(sql, ended, nowMs);
            return mayBegin && lease(sql, nowMs, sweeps, stillUnderWay.keySet()) ?
                claim(sql, nowMs, stillUnderWay.values()) : null;
        });
        leaseUntilMs = null == attempts ? 0 : nowMs + LEASE_MS;
        nextSweepMs = sweeps ? nowMs + LEASE_MS : nextSweepMs;
        othersUntilMs = null == attempts ? nowMs + LEASE_MS / 5 : 0;
        for (final Ended each : ended)
        {
            underWay.remove(answers.remove().message().id());
            if (Carrier.Verdict.PAUSED != each.result().verdict())
            {
                (Carrier.Verdict.DONE == each.result().verdict() ? delivered : failed).incrementAndGet();
            }
        }
        Objects.requireNonNullElse(attempts, List.<Attempt>of()).forEach(this::begin);
        return ended.size() + (null == attempts ? 0 : attempts.size());
    }

    /** Ends the leases and pauses that a process began while its clock was ahead. */
    private void endWaitsOfWrongClocks(final Store store, final long nowMs)
    {
        final long latestMs = nowMs + SKEW_MS;
        store.transactUnsynced(sql ->
        {
            for (int attempts = 0; attempts <= ATTEMPTS_MAX; attempts++)
            {
                sql.update("UPDATE notifier_messages SET due_ms = ? WHERE channel = ? AND state IN (?, ?) AND " +
                    "attempts = ? AND due_ms > ? AND (error NOT LIKE ? OR due_ms > ?)",
                    nowMs, channel.name(), Message.WAITING, Message.SENDING, attempts,
                    latestMs + (0 == attempts ? settings.digestMs() : pauseMs(attempts)),
                    "%" + Pause.ERROR_END, latestMs + PAUSE_MAX_MS);
            }
            sql.update("DELETE FROM notifier_paces WHERE channel = ? AND until_ms > ?",
                channel.name(), latestMs + settings.digestMs());
            return sql.update(
                "DELETE FROM notifier_senders WHERE channel = ? AND until_ms > ?", channel.name(), latestMs);
        });
        if (nowMs < timesCheckedMs)
        {
            leaseUntilMs = 0;
            othersUntilMs = 0;
            outageUntilMs = 0;
        }
        timesCheckedMs = nowMs;
    }

    /** Asks without a write, as most of the time there is nothing to do. */
    private boolean isDue(final Store store, final long nowMs)
    {
        if (!underWay.isEmpty() && leaseUntilMs > 0 && nowMs > leaseUntilMs - LEASE_MS / 2)
        {
            return true;
        }
        if (nowMs < othersUntilMs || 0 == room(nowMs, underWay.size()))
        {
            return false;
        }
        return store.run(
            sql -> !due(sql, nowMs, underWay.values(), 1, "").isEmpty() || nowMs >= leaseUntilMs && sql.exists(
            "SELECT 1 FROM notifier_messages WHERE channel = ? AND state = " + Message.SENDING + " LIMIT 1",
            channel.name()));
    }

    // During an outage, one message at a time finds out whether it is over.
    private int room(final long nowMs, final int underWayNow)
    {
        final int most = nowMs < outageUntilMs ? 0 : outagePauseMs > 0 ? 1 : carrier.underWayMax();
        return (int)Math.max(0, Math.min(Math.min(AT_ONCE, most - underWayNow), rate.getAvailableTokens()));
    }

    private void noteOverload(final List<Ended> ended)
    {
        if (!overloaded.isEmpty())
        {
            overloaded.retainAll(countByPerson(underWay.values()).keySet());
            ended.forEach(each -> overloaded.remove(each.message().person()));
        }
        ended.stream().filter(each -> Carrier.Verdict.OVERLOADED == each.result().verdict())
            .forEach(each -> overloaded.add(each.message().person()));
    }

    private boolean isBusy(final String person, final long underWayNow)
    {
        return underWayNow >= (overloaded.contains(person) ? 1 : OF_PERSON_MAX);
    }

    private void noteOutage(final Carrier.Result result, final long nowMs)
    {
        if (Carrier.Verdict.OUTAGE != result.verdict())
        {
            if (outagePauseMs > 0 && Carrier.Verdict.DONE == result.verdict())
            {
                LOGGER.log(Level.INFO, "notifier: " + channel + " works again");
            }
            outagePauseMs = 0;
        }
        else if (nowMs >= outageUntilMs)
        {
            if (0 == outagePauseMs)
            {
                LOGGER.log(Level.ERROR, "notifier: " + channel + " waits, and loses nothing: " + result.error());
            }
            outagePauseMs =
                Math.min(OUTAGE_PAUSE_MAX_MS, Math.max(Math.max(1, settings.firstPauseMs()), 2 * outagePauseMs));
            outageUntilMs = nowMs + outagePauseMs;
        }
    }

    /** Takes or renews the lease. A sweep tries again what is stored as under way, and is not. */
    private boolean lease(final Sql sql, final long nowMs, final boolean sweeps, final Set<String> own)
    {
        if (0 == sql.update("INSERT INTO notifier_senders VALUES (?, ?, ?) ON CONFLICT (channel) DO UPDATE " +
            "SET sender = excluded.sender, until_ms = excluded.until_ms WHERE notifier_senders.sender = " +
            "excluded.sender OR notifier_senders.until_ms <= ?", channel.name(), sender, nowMs + LEASE_MS, nowMs))
        {
            return false;
        }
        if (sweeps)
        {
            sql.updateEach("UPDATE notifier_messages SET state = " + Message.WAITING + " WHERE id = ? AND state = " +
                Message.SENDING,
                sql.list(row -> row.getString(1), "SELECT id FROM notifier_messages WHERE channel = ? AND state = " +
                Message.SENDING, channel.name()).stream().filter(id -> !own.contains(id)).map(List::of).toList());
        }
        return true;
    }

    private static Map<String, Long> countByPerson(final Collection<Message> messages)
    {
        return messages.stream().collect(Collectors.groupingBy(Message::person, HashMap::new, Collectors.counting()));
    }

    private List<Message> due(final Sql sql, final long nowMs, final Collection<Message> sent, final int max,
        final String lock)
    {
        final List<String> busy =
            countByPerson(sent).entrySet().stream().filter(each -> isBusy(each.getKey(), each.getValue()))
            .map(Map.Entry::getKey).toList();
        // What looks like an outage may be one message's fault, so not always the same one tries.
        final String order = outagePauseMs > 0 ? "random()" : "due_ms, number";
        return sql.list(Message::read, "SELECT " + Message.COLUMNS + " FROM notifier_messages " +
            "WHERE channel = ? AND state = " + Message.WAITING + " AND due_ms <= ? AND NOT person" +
            Dialect.isAmong(sql) +
            " ORDER BY " + order + " LIMIT ?" + lock, channel.name(), nowMs, Dialect.texts(sql, busy), max);
    }

    private List<Attempt> claim(final Sql sql, final long nowMs, final Collection<Message> sent)
    {
        final int room = room(nowMs, sent.size());
        final List<Message> all = new ArrayList<>(sent);
        boolean hasMore = true;
        // One person's long queue may fill a page. The next page leaves him out.
        while (hasMore && all.size() < sent.size() + room)
        {
            hasMore = claimPage(sql, nowMs, all, sent.size() + room - all.size());
        }
        final List<Message> claimed = all.subList(sent.size(), all.size());
        final Map<String, Contacts> people = Contacts.of(sql, claimed.stream().map(Message::person));
        return claimed.stream().map(each -> new Attempt(each, people.get(each.person()))).toList();
    }

    /**
     * Adds to those that are under way. Returns whether it has claimed some, and passed over a person with too many.
     */
    private boolean claimPage(final Sql sql, final long nowMs, final List<Message> sent, final int room)
    {
        final Set<String> sentIds = sent.stream().map(Message::id).collect(Collectors.toSet());
        final Map<String, Long> ofPerson = countByPerson(sent);
        final Map<String, Long> digestsDueMs = new LinkedHashMap<>();
        final List<Message> claimed = new ArrayList<>();
        boolean hasPassedOver = false;
        for (final Message next : due(sql, nowMs, sent, room, Dialect.skipLocked(sql)))
        {
            if (sentIds.contains(next.id()) || isBusy(next.person(), ofPerson.getOrDefault(next.person(), 0L)))
            {
                hasPassedOver = true;
                continue;
            }
            final long heldUntilMs = 0 == next.notices() || next.attempts() > 0 ? 0 :
                digestsDueMs.containsKey(next.person()) ? digestsDueMs.get(next.person()) : pace(sql, next, nowMs);
            if (heldUntilMs > 0)
            {
                digestsDueMs.put(next.person(), heldUntilMs);
            }
            else
            {
                ofPerson.merge(next.person(), 1L, Long::sum);
                claimed.add(next.nextAttempt());
            }
        }
        Dialect.updateAmong(sql,
            "UPDATE notifier_messages SET state = " + Message.SENDING + ", attempts = attempts + 1 WHERE id",
            claimed.stream().map(Message::id).toList());
        for (final Map.Entry<String, Long> digest : digestsDueMs.entrySet())
        {
            queues.fold(sql, digest.getKey(), channel, digest.getValue());
        }
        return sent.addAll(claimed) && hasPassedOver;
    }

    /**
     * Counts a message against its person's pace, and returns until when it has to wait; 0 for not at all. A digest
     * uses up its time's messages, so a flood that goes on is one digest in each such time.
     */
    private long pace(final Sql sql, final Message message, final long nowMs)
    {
        final long[] pace = sql.list(row -> new long[]{row.getLong(1), row.getLong(2)}, "SELECT until_ms, sent " +
            "FROM notifier_paces WHERE person = ? AND channel = ? AND until_ms > ?", message.person(), channel.name(),
            nowMs)
            .stream().findFirst().orElse(new long[]{nowMs + settings.digestMs(), 0});
        if (pace[1] >= BEFORE_DIGEST)
        {
            return pace[0];
        }
        sql.update("INSERT INTO notifier_paces VALUES (?, ?, ?, ?) ON CONFLICT (person, channel) DO UPDATE SET " +
            "until_ms = excluded.until_ms, sent = excluded.sent", message.person(), channel.name(), pace[0],
            Message.DIGEST.equals(message.type()) ? BEFORE_DIGEST : pace[1] + 1);
        return 0;
    }

    private void begin(final Attempt attempt)
    {
        rate.consumeIgnoringRateLimits(1);
        underWay.put(attempt.message().id(), attempt.message());
        completedFuture(attempt).thenCompose(same -> carrier.send(attempt.message(), attempt.contacts()))
            .whenComplete((result, failure) ->
        {
            answers.add(new Ended(attempt.message(), null == failure ? result :
                new Carrier.Result(Carrier.Verdict.RETRY, Carrier.reason(failure))));
            onAnswer.run();
        });
    }

    // The number of attempts keeps a late answer from a row that another sender has gone on with.
    private void record(final Sql sql, final List<Ended> ended, final long nowMs)
    {
        final List<String> deleted = new ArrayList<>();
        // Most attempts end alike, and so share a statement.
        final Map<List<?>, List<String>> idsByValues = new HashMap<>();
        for (final Ended each : ended)
        {
            final Message message = each.message();
            final Carrier.Result result = each.result();
            final int state = settle(sql, message, result, nowMs);
            if (Message.DELIVERED == state && 0 == message.triggerId())
            {
                deleted.add(message.id());
            }
            else
            {
                final boolean isOutage = Carrier.Verdict.OUTAGE == result.verdict();
                final boolean counts = !isOutage && Carrier.Verdict.PAUSED != result.verdict();
                final long nextMs = Math.max(result.notBeforeMs(), nowMs + (counts ? spreadPauseMs(message) : 0));
                idsByValues.computeIfAbsent(Arrays.asList(state, message.attempts() - (counts ? 0 : 1),
                    isOutage ? 1 : 0, Message.WAITING == state ? nextMs : nowMs,
                    result.error(), result.target(), message.triggerId() > 0 ? 1 : 0, message.attempts()),
                    values -> new ArrayList<>()).add(message.id());
            }
        }
        Dialect.updateAmong(sql, "DELETE FROM notifier_messages WHERE id", deleted);
        for (final Map.Entry<List<?>, List<String>> alike : idsByValues.entrySet())
        {
            Dialect.updateAmong(sql, "UPDATE notifier_messages SET state = ?, attempts = ?, due_ms = CASE WHEN 1 = ? " +
                "THEN due_ms ELSE ? END, error = ?, target = COALESCE(?, target), has_news = ? " +
                "WHERE attempts = ? AND id", alike.getValue(), alike.getKey().toArray());
        }
    }

    /** Stores what receivers have asked for, lets e-mail take over from push, and returns the message's next state. */
    private int settle(final Sql sql, final Message message, final Carrier.Result result, final long nowMs)
    {
        if (!result.pauses().isEmpty())
        {
            Contacts.change(sql, message.person(), contacts -> contacts.addPauses(result.pauses(), nowMs));
        }
        if (!result.goneBrowsers().isEmpty())
        {
            Contacts.change(sql, message.person(),
                contacts -> contacts.browsers.removeIf(each -> result.goneBrowsers().contains(each.id())));
        }
        if (Carrier.Verdict.DONE == result.verdict())
        {
            return Message.DELIVERED;
        }
        if (Carrier.Verdict.OUTAGE == result.verdict())
        {
            // Tries during an outage are no flood.
            sql.update("DELETE FROM notifier_paces WHERE person = ? AND channel = ?", message.person(), channel.name());
            return Message.WAITING;
        }

        final boolean isRefused = Carrier.Verdict.REFUSED == result.verdict();
        final int attempts = message.attempts() - (Carrier.Verdict.PAUSED == result.verdict() ? 1 : 0);
        final boolean isTooLate = attempts >= PUSH_ATTEMPTS || result.notBeforeMs() > nowMs + PUSH_WAIT_MAX_MS;
        if (Channel.PUSH == channel && (isRefused || isTooLate))
        {
            final boolean hasReachedABrowser = null != result.target() && !result.target().isEmpty();
            if (hasReachedABrowser || Contacts.of(sql, message.person()).hasMail())
            {
                queues.add(sql, !hasReachedABrowser && message.mayBeMail() ? List.of(message.asMail()) : List.of());
                return Message.DELIVERED;
            }
        }
        return isRefused || attempts >= ATTEMPTS_MAX ? Message.DEAD : Message.WAITING;
    }

    /** Up to 18 % shorter, so that messages which have failed together don't come back together. */
    private long spreadPauseMs(final Message message)
    {
        final int step = Math.floorMod(Objects.hash(message.id(), message.attempts()), JITTER_STEPS);
        return pauseMs(message.attempts()) * (100 - 2 * step) / 100;
    }

    private long pauseMs(final int attempts)
    {
        return Math.min(PAUSE_MAX_MS, settings.firstPauseMs() << 2 * Math.min(attempts, ATTEMPTS_MAX) - 2);
    }

    /** Lets another process send at once. */
    void giveUpLease(final Store store)
    {
        if (leaseUntilMs > 0)
        {
            store.run(sql -> sql.update("DELETE FROM notifier_senders WHERE sender = ?", sender));
        }
    }

    void close()
    {
        carrier.close();
    }
}
