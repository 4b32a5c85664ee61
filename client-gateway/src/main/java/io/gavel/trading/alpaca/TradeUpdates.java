package io.gavel.trading.alpaca;

import io.gavel.client.ExecutionReport;
import io.gavel.http.ApiException;
import io.gavel.schema.ExecType;
import io.gavel.trading.alpaca.AlpacaId.Kind;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Peer;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Update;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.TradingService;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import static io.gavel.http.ApiException.check;
import static io.gavel.trading.alpaca.AlpacaJson.decimal;
import static io.gavel.trading.alpaca.AlpacaJson.object;
import static io.gavel.trading.alpaca.AlpacaJson.time;

/** One connection to the stream {@code trade_updates}. Its frames are binary, as Alpaca's are, and hold JSON. */
final class TradeUpdates implements AccountListener
{
    private static final String STREAM = "trade_updates";
    private static final int CACHED_GROUPS_MAX = 256;
    private static final int POLICY_VIOLATION = 1008;
    private static final int SERVER_ERROR = 1011;

    private final TradingService service;
    private final Peer peer;
    private final BiFunction<String, String, Key> admission;
    /** Open groups by their root's id, to spare making them again. Only the steps of {@link #sent} touch it. */
    private final Map<Long, OrderGroup> groups = new HashMap<>();
    private volatile CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
    private volatile boolean isListening;
    private volatile Caller caller;
    private Key key;
    private CompletableFuture<Void> begun;

    /** The admission finds the key for an id and a secret, or throws. */
    TradeUpdates(final TradingService service, final Peer peer, final BiFunction<String, String, Key> admission)
    {
        this.service = service;
        this.peer = peer;
        this.admission = admission;
        peer.expectLogon();
    }

    void onMessage(final String text)
    {
        try
        {
            final Parameters message = Parameters.ofJson(text.getBytes(StandardCharsets.UTF_8));
            switch (message.require("action").choice("action", "listen", "auth", "authenticate"))
            {
                case "listen" -> listen(message.object("data").list("streams").contains(STREAM));
                case "auth" -> authenticate(message.text("key"), message.text("secret"));
                default ->
                    authenticate(message.object("data").text("key_id"), message.object("data").text("secret_key"));
            }
        }
        catch (final RuntimeException ex)
        {
            onFailure(ex);
        }
    }

    @Override
    public void onBegin(final long afterSeq)
    {
        begun.complete(null);
    }

    @Override
    public void onUpdates(final List<Update> updates)
    {
        final List<Execution> executions = updates.stream()
            .filter(Execution.class::isInstance).map(Execution.class::cast).filter(caller::sees).toList();
        sent = orFail(sent.thenCompose(before -> load(executions)).thenCompose(loaded ->
        {
            final List<ObjectNode> messages = new ArrayList<>();
            executions.forEach(each -> translate(each, messages));
            groups.values().removeIf(group -> groups.size() > CACHED_GROUPS_MAX || group.open().isEmpty());
            return LongIds.restore(caller, messages);
        }).thenAccept(messages -> messages.forEach(data -> send("stream", STREAM, data))));
    }

    @Override
    public boolean isReady()
    {
        return sent.isDone() && peer.isReady();
    }

    /** Clients give up for good on "unauthorized", so what may pass by itself is told as a plain error. */
    @Override
    public void onFailure(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        peer.onRefusal(error.httpStatus());
        if (401 == error.httpStatus() || 403 == error.httpStatus())
        {
            send("stream", "authorization", object()
                .put("status", "unauthorized").put("action", "authenticate").put("message", error.getMessage()));
        }
        else
        {
            send("action", "error", object().put("error_message", error.getMessage()));
        }
        peer.close(error.httpStatus() < 500 ? POLICY_VIOLATION : SERVER_ERROR, error.code());
    }

    private void authenticate(final String keyId, final String secret)
    {
        check(null == key, "already authenticated");
        key = admission.apply(keyId, secret);
        peer.bind(key);
        send("stream", "authorization", object().put("status", "authorized").put("action", "authenticate"));
    }

    private void listen(final boolean isWanted)
    {
        if (null == key)
        {
            throw new ApiException(401, "UNKNOWN_KEY", "authenticate first");
        }
        isListening = isWanted;
        final boolean isFirst = null == begun;
        if (isFirst)
        {
            begun = new CompletableFuture<>();
        }
        begun.thenRun(() ->
            send("stream", "listening", object().putPOJO("streams", isListening ? List.of(STREAM) : List.of())));
        if (isFirst)
        {
            orFail(Caller.of(service, key).thenCompose(found ->
            {
                caller = found;
                return service.subscriptions().follow(found.participantId(), Subscriptions.FROM_NOW, this);
            }).thenAccept(peer::onClose));
        }
    }

    /** Has the groups of these executions at hand, as they stood before the first of them. */
    private CompletableFuture<?> load(final List<Execution> executions)
    {
        final Set<Long> missing = new HashSet<>();
        for (final Execution each : executions)
        {
            final long rootId = OrderGroup.rootOf(each.order());
            if (rootId == each.order().orderId() && (rootId < 0 || ExecType.NEW == each.report().execType()))
            {
                groups.put(rootId, new OrderGroup());
            }
            else if (!groups.containsKey(rootId))
            {
                missing.add(rootId);
            }
        }
        return missing.isEmpty() ? CompletableFuture.completedFuture(null) :
            caller.groups(missing, executions.get(0).eventSeq() - 1).thenAccept(groups::putAll);
    }

    private void translate(final Execution execution, final List<ObjectNode> messages)
    {
        final ExecutionReport report = execution.report();
        final OrderGroup group = groups.get(OrderGroup.rootOf(execution.order()));
        final List<OrderGroup.Event> events = group.apply(execution);
        for (int i = 0; isListening && i < events.size(); i++)
        {
            final ObjectNode data = object().put("event", events.get(i).name()).put("timestamp", time(report.timeNs()))
                .put("execution_id", new AlpacaId(Kind.ACTIVITY, report.execId(), i).toString());
            if (0 == i && 0 != report.matchId())
            {
                data.put("price", decimal(report.lastPx())).put("qty", decimal(report.lastQty()))
                    .put("position_qty", decimal(execution.baseBalance()));
            }
            messages.add(data.set("order", group.json(events.get(i).order(), true)));
        }
    }

    private CompletableFuture<Void> orFail(final CompletableFuture<Void> step)
    {
        return step.whenComplete((done, failure) -> Optional.ofNullable(failure).ifPresent(this::onFailure));
    }

    private void send(final String kind, final String name, final ObjectNode data)
    {
        peer.sendBinary(object().put(kind, name).set("data", data).toString().getBytes(StandardCharsets.UTF_8));
    }
}
