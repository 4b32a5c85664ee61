package io.gavel.gateway.http;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.KeySubscriptions;
import io.gavel.http.ApiException;
import io.gavel.notifier.Passes;
import tools.jackson.databind.JsonNode;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The alerts channel of one WebSocket client, which is told of one user's triggers. For its event loop. */
final class AlertSubscription
{
    private static final String CHANNEL = "alerts";

    private final AlertAccess alerts;
    private final Consumer<byte[]> client;
    private final ScheduledExecutorService eventLoop;
    private final Consumer<ApiException> onEnded;
    private String user;
    // Undoes what watches the API key of the subscription.
    private Runnable unwatch = () -> {};

    AlertSubscription(final AlertAccess alerts, final Consumer<byte[]> client, final ScheduledExecutorService eventLoop,
        final Consumer<ApiException> onEnded)
    {
        this.eventLoop = eventLoop;
        this.onEnded = onEnded;
        this.alerts = alerts;
        this.client = client;
    }

    /** Whether a message is about this channel. */
    static boolean isFor(final JsonNode message)
    {
        return CHANNEL.equals(message.path("channel").stringValue(null));
    }

    /**
     * Does what a message says.
     *
     * @return completes exceptionally where that can't be done.
     * @throws ApiException where the message is wrong.
     */
    CompletableFuture<Void> request(final JsonNode message)
    {
        final String op = message.path("op").asString("");
        if ("unsubscribe".equals(op))
        {
            end();
            return CompletableFuture.completedFuture(null);
        }
        if (!"subscribe".equals(op))
        {
            throw new ApiException(400, "UNKNOWN_OP", "op of alerts: expected subscribe or unsubscribe");
        }
        final String token = message.path("token").asString("");
        final Optional<Passes.Pass> pass = alerts.users().streamPass(token);
        final String asked = pass.map(Passes.Pass::person).orElseGet(() -> alerts.users().ofToken(token));
        end();
        pass.ifPresent(this::watch);
        user = asked;
        return alerts.alerts().subscribe(user, message.path("after").asLong(-1), client);
    }

    /** The subscription ends with its API key. */
    private void watch(final Passes.Pass pass)
    {
        final CompletableFuture<Void> keyEnded = new CompletableFuture<>();
        final Runnable onKeyEnded = () -> keyEnded.complete(null);
        alerts.users().subscriptions().add(pass, onKeyEnded);
        final Future<?> expiry = eventLoop.schedule(
            onKeyEnded, Math.min(pass.keyLeftMs(), Integer.MAX_VALUE * 1_000L), TimeUnit.MILLISECONDS);
        final Runnable own = () ->
        {
            alerts.users().subscriptions().remove(onKeyEnded);
            expiry.cancel(false);
        };
        unwatch = own;
        keyEnded.thenRunAsync(() ->
        {
            if (own == unwatch)
            {
                end();
                onEnded.accept(KeySubscriptions.ended());
            }
        }, eventLoop);
    }

    /** The client is told no more. */
    void end()
    {
        if (null != user)
        {
            unwatch.run();
            unwatch = () -> {};
            alerts.alerts().unsubscribe(user, client);
            user = null;
        }
    }
}
