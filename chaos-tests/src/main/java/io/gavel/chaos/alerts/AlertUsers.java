package io.gavel.chaos.alerts;

import io.gavel.chaos.alerts.WanderingPrices.Share;
import io.gavel.chaos.check.Violations;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.alerts.Users;
import io.gavel.ops.remote.Patience;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Users who set and delete alerts by chance, and compare their triggers with those of {@link NaiveAlert}. A share does
 * not trade while one of its alerts is set or deleted, so that it is certain which trades the alert sees.
 */
public final class AlertUsers implements AutoCloseable
{
    private static final List<String> USERS = List.of("ann", "bob", "cy");
    // Has an alert on each share that every trade meets, with a pause of a second.
    private static final String PULSE = "pulse";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_MS = 50;

    private final WanderingPrices prices;
    private final SplittableRandom random;
    private final List<SetAlert> alerts = new ArrayList<>();
    private final Map<String, TriggerStream> streams = new HashMap<>();
    private final Map<String, JsonNode> callsById = new ConcurrentHashMap<>();
    private final List<JsonNode> calls = new CopyOnWriteArrayList<>();
    private final WebhookReceiver receiver = new WebhookReceiver(this::onCall);
    private long pulseAfterId;

    /** A trigger, by its cause. */
    private record Met(long alertId, String condition, long matchId)
    {
        static List<Met> of(final Collection<JsonNode> triggers)
        {
            return triggers.stream()
                .map(trigger -> new Met(trigger.path("alertId").asLong(), trigger.path("condition").asString(),
                trigger.path("matchId").asLong())).toList();
        }
    }

    /** An alert that a gateway has taken. It sees its share's trades from {@code first}, and before {@code end}. */
    private record SetAlert(long id, String user, Share share, NaiveAlert model, boolean hasWebhook, int first, int end)
    {
        private static final int OPEN = Integer.MAX_VALUE;

        List<Met> triggers()
        {
            final List<NaiveAlert.Trade> trades = List.copyOf(share.trades);
            return model.triggers(trades.subList(0, Math.min(end, trades.size())), first).stream()
                .map(trade -> new Met(id, model.kind().name(), trade.matchId())).toList();
        }

        SetAlert deleted()
        {
            return new SetAlert(id, user, share, model, hasWebhook, first, share.trades.size());
        }
    }

    /** Users without alerts yet. */
    public AlertUsers(final WanderingPrices prices, final SplittableRandom random) throws IOException
    {
        this.prices = prices;
        this.random = random;
    }

    /** Writes the gateways' file of users. Each user's token is the user's name. */
    public static Path write(final Path file) throws IOException
    {
        return Files.writeString(file, Stream.concat(USERS.stream(), Stream.of(PULSE))
            .map(user -> Users.line(user, user)).collect(Collectors.joining()));
    }

    /** Opens each user's stream at another gateway, and sets the alerts of the pulse. */
    public void begin(final List<AlertGateway> gateways) throws InterruptedException
    {
        USERS.forEach(user -> streams.put(user, new TriggerStream(user, gateways, USERS.indexOf(user))));
        for (final Share share : prices.shares())
        {
            set(any(gateways), PULSE, share, new NaiveAlert(Kind.AT_OR_ABOVE, 1, 0, 1, 0), false);
        }
    }

    /** Sets so many alerts, and tries to delete a third as many, each through any of these gateways. */
    public void act(final List<AlertGateway> gateways, final int count) throws InterruptedException
    {
        for (int i = 0; i < count; i++)
        {
            final Share share = any(prices.shares());
            set(any(gateways), any(USERS), share, draw(Kind.values()[alerts.size() % Kind.values().length], share),
                random.nextInt(3) == 0);
            final SetAlert chosen = any(alerts);
            if (i % 3 == 0 && chosen.end == SetAlert.OPEN && !PULSE.equals(chosen.user))
            {
                delete(any(gateways), chosen);
            }
        }
    }

    private <T> T any(final List<T> list)
    {
        return list.get(random.nextInt(list.size()));
    }

    /** Levels are where the share's price and its averages are likely to come soon. */
    private NaiveAlert draw(final Kind kind, final Share share)
    {
        final long level = switch (kind)
        {
            case AT_OR_ABOVE -> share.cents() + random.nextInt(-5, 40);
            case AT_OR_BELOW -> share.cents() - random.nextInt(-5, 40);
            case CROSSES -> share.cents() + random.nextInt(-20, 21);
            case MOVES -> random.nextInt(30, 110);
            case AVERAGE_CROSSES -> WanderingPrices.START_CENTS + random.nextInt(-6, 7);
        };
        return new NaiveAlert(kind, level, kind.hasWindow() ? any(List.of(1, 1, 5, 15)) : 0,
            random.nextBoolean() ? 0 : random.nextInt(2, 10),
            random.nextInt(5) > 0 ? 0 : Instant.now().plus(PATIENCE.dividedBy(2)).getEpochSecond());
    }

    private void set(final AlertGateway gateway, final String user, final Share share, final NaiveAlert model,
        final boolean hasWebhook) throws InterruptedException
    {
        final String request =
            model.request(share.symbol).put("webhook", hasWebhook ? receiver.url() : null).toString();
        final long lastId = alerts.stream().mapToLong(SetAlert::id).max().orElse(0);
        share.lock.lock();
        try
        {
            gateway.awaitEvent(share.eventSeq);
            final JsonNode made = answer(gateway, () ->
            {
                final Optional<JsonNode> answer = gateway.call(user, "POST", "/v1/alerts", request);
                // A request without an answer may have set the alert.
                return answer.isPresent() ? answer :
                    answer(gateway, () -> gateway.alerts(user, lastId)).stream().findFirst();
            });
            alerts.add(new SetAlert(
                made.path("alertId").asLong(), user, share, model, hasWebhook, share.trades.size(), SetAlert.OPEN));
        }
        finally
        {
            share.lock.unlock();
        }
    }

    /** Leaves an alert alone whose trigger is still to come: nothing says whether a deletion overtakes that. */
    private void delete(final AlertGateway gateway, final SetAlert alert) throws InterruptedException
    {
        alert.share.lock.lock();
        try
        {
            if (Met.of(streams.get(alert.user).triggers()).containsAll(alert.triggers()))
            {
                answer(gateway, () -> gateway.call(alert.user, "DELETE", "/v1/alerts/" + alert.id, ""));
                alerts.set(alerts.indexOf(alert), alert.deleted());
            }
        }
        finally
        {
            alert.share.lock.unlock();
        }
    }

    private static <T> T answer(final AlertGateway gateway, final Patience.Question<Optional<T>> request)
        throws InterruptedException
    {
        return new Patience(PATIENCE, POLL_MS).poll(request, Optional::isPresent).orElseThrow(() ->
            new IllegalStateException(
            gateway + " has not answered a request for alerts in " + PATIENCE.toSeconds() + " s"));
    }

    /** Waits until a gateway lists, for every share, a trigger of a trade after a log time. */
    public void awaitPulse(final AlertGateway gateway, final long afterNs) throws InterruptedException
    {
        final Set<String> silent = prices.shares().stream().map(share -> share.symbol).collect(Collectors.toSet());
        new Patience(PATIENCE, POLL_MS).await(() ->
        {
            for (final JsonNode trigger : gateway.triggers(PULSE, pulseAfterId).orElse(List.of()))
            {
                pulseAfterId = trigger.path("triggerId").asLong();
                if (trigger.path("timeNs").asLong() > afterNs)
                {
                    silent.remove(trigger.path("symbol").asString());
                }
            }
            return silent.isEmpty();
        }, () -> new IllegalStateException(
            "no new trade of " + silent + " has triggered in " + PATIENCE.toSeconds() + " s"));
    }

    private void onCall(final String id, final JsonNode trigger)
    {
        // Only a repeat with the same id and the same body is no second trigger.
        if (!trigger.equals(callsById.put(id, trigger)))
        {
            calls.add(trigger);
        }
    }

    /** After the last trade: waits for what is late, and compares all that the users were told with the model. */
    public Violations check(final List<AlertGateway> gateways) throws InterruptedException
    {
        final Map<String, List<Met>> expected = new TreeMap<>();
        alerts.forEach(
            alert -> expected.computeIfAbsent(alert.user, user -> new ArrayList<>()).addAll(alert.triggers()));
        final List<Met> called = triggers(SetAlert::hasWebhook);
        return new Patience(PATIENCE, 10 * POLL_MS).poll(() ->
        {
            final Violations found = new Violations();
            for (final Map.Entry<String, List<Met>> user : expected.entrySet())
            {
                for (final AlertGateway gateway : gateways)
                {
                    found.compare(gateway + "'s list for " + user.getKey(), user.getValue(),
                        Met.of(answer(gateway, () -> gateway.triggers(user.getKey(), 0))));
                }
            }
            streams.forEach(
                (user, stream) -> found.compare(stream.toString(), expected.get(user), Met.of(stream.triggers())));
            found.compare("the webhook", called, Met.of(calls));
            return found;
        }, found -> found.count(Violations.Kind.LOST) == 0 || found.count(Violations.Kind.DIVERGED) > 0);
    }

    private List<Met> triggers(final Predicate<SetAlert> which)
    {
        return alerts.stream().filter(which).flatMap(alert -> alert.triggers().stream()).toList();
    }

    /** The conditions that no trade has met, and of which the drill has thus proved nothing. */
    public List<Kind> unmet()
    {
        return Stream.of(Kind.values()).filter(
            kind -> triggers(alert -> alert.model.kind() == kind && !PULSE.equals(alert.user)).isEmpty()).toList();
    }

    /** What was done, in a line. */
    public String summary()
    {
        return alerts.size() + " alerts, " + alerts.stream().filter(alert -> alert.end != SetAlert.OPEN).count() + " " +
            "deletions, " +
            prices.trades() + " trades, " + triggers(alert -> true).size() + " triggers, " + calls.size() + " of " +
            "them by webhook, " +
            streams.values().stream().mapToInt(TriggerStream::resumptions).sum() + " resumed streams";
    }

    @Override
    public void close()
    {
        streams.values().forEach(TriggerStream::close);
        receiver.close();
    }
}
