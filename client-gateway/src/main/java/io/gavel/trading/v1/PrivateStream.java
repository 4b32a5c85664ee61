package io.gavel.trading.v1;

import io.gavel.client.Account;
import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Peer;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.PaymentUpdate;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.Trading;
import org.eclipse.jetty.websocket.api.StatusCode;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** One WebSocket that tells a participant of his orders, executions and balances. */
final class PrivateStream implements Consumer<String>, AccountListener, Updates.PartiesListener
{
    static final String PATH = "/v1/private";

    private static final long CANCEL_MS_MIN = 5_000;
    private static final long CANCEL_MS_MAX = 3_600_000;

    private final Trading trading;
    private final Subscriptions subscriptions;
    private final SignedRequests signed;
    private final Peer peer;
    private Logon logon;
    // The newest one that the client has.
    private volatile long seq;

    /** The only message of a client; null is what he leaves out. */
    record Logon(String op, String key, String time, String signature, Long afterSeq, Boolean balances,
        Boolean payments, Long cancelOnDisconnectMs)
    {
    }

    PrivateStream(
        final Trading trading, final Subscriptions subscriptions, final SignedRequests signed, final Peer peer)
    {
        this.trading = trading;
        this.subscriptions = subscriptions;
        this.signed = signed;
        this.peer = peer;
        peer.expectLogon();
    }

    @Override
    public void accept(final String message)
    {
        orFail(CompletableFuture.completedFuture(message).thenCompose(this::logOn));
    }

    private CompletableFuture<Void> logOn(final String message)
    {
        final Logon asked = TradingJson.read(message.getBytes(StandardCharsets.UTF_8), Logon.class);
        ApiException.check(logon == null && "logon".equals(asked.op), "expected one message, with the op logon");
        logon = asked;
        seq = asked.afterSeq == null ? 0 : asked.afterSeq;
        final Key key = signed.check(new SignedRequests.Proof(asked.key, asked.time, asked.signature),
            "GET\n" + PATH + "\n", new byte[0], peer.address(),
            asked.cancelOnDisconnectMs == null ? KeyRights.READ : KeyRights.TRADE);
        peer.bind(key);
        return cancelOnDisconnect(key.participantId()).thenCompose(armed -> subscriptions.follow(key.participantId(),
            asked.afterSeq == null ? Subscriptions.FROM_NOW : asked.afterSeq, this)).thenAccept(peer::onClose);
    }

    // The timer is the venue's: it also runs out where this gateway dies.
    private CompletableFuture<?> cancelOnDisconnect(final int participantId)
    {
        if (logon.cancelOnDisconnectMs == null)
        {
            return CompletableFuture.completedFuture(null);
        }
        if (logon.cancelOnDisconnectMs < CANCEL_MS_MIN || logon.cancelOnDisconnectMs > CANCEL_MS_MAX)
        {
            throw ApiException.invalidParameter(
                "cancelOnDisconnectMs: expected " + CANCEL_MS_MIN + " to " + CANCEL_MS_MAX);
        }
        final Duration timeout = Duration.ofMillis(logon.cancelOnDisconnectMs);
        peer.whileAlive(timeout.dividedBy(5), () -> orFail(trading.deadMansTimer(participantId, timeout)));
        return trading.deadMansTimer(participantId, timeout);
    }

    private void orFail(final CompletableFuture<?> step)
    {
        signed.requests().patiently(step).exceptionally(failure ->
        {
            onFailure(failure);
            return null;
        });
    }

    @Override
    public void onBegin(final long afterSeq)
    {
        seq = afterSeq;
        peer.send(Documents.of("type", "logon", "seq", afterSeq, "epoch", subscriptions.epochs().current()));
    }

    @Override
    public void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
    {
        for (int i = 0; i < updates.size(); i++)
        {
            final Update update = updates.get(i);
            seq = update.eventId();
            if (update instanceof Execution execution)
            {
                peer.send(Documents.message(attribution.apply(execution)));
            }
            else if (i == 0 || updates.get(i - 1).eventSeq() != update.eventSeq())
            {
                // Both halves of a transfer are one message, so that no resume falls between them.
                peer.send(Documents.message(updates.stream().skip(i)
                    .takeWhile(half -> half.eventSeq() == update.eventSeq()).map(Movement.class::cast).toList()));
            }
        }
    }

    // Only on request, as an older client may not expect this type of message.
    @Override
    public void onPayment(final PaymentUpdate update)
    {
        if (Boolean.TRUE.equals(logon.payments))
        {
            seq = update.eventId();
            peer.send(FundingDocuments.message(update));
        }
    }

    @Override
    public boolean wantsBalances()
    {
        return !Boolean.FALSE.equals(logon.balances);
    }

    @Override
    public void onBalances(final Account account)
    {
        peer.send(Documents.of("type", "account", "account", Documents.account(account)));
    }

    @Override
    public boolean isReady()
    {
        return peer.isReady();
    }

    @Override
    public void onFailure(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        if (!Errors.VENUE_RESTORED.equals(error.code()))
        {
            end(error, null);
            return;
        }
        // The records may know of the restore before the gateway's session does.
        orFail(subscriptions.eventSeq()
            .thenRun(() -> end(error, subscriptions.epochs().id(subscriptions.epochs().seq(seq)))));
    }

    /** Tells of an error, and after a restore of the last message that still holds. */
    private void end(final ApiException error, final Long keptSeq)
    {
        peer.onRefusal(error.httpStatus());
        peer.send(Documents.of("type", "error", "code", error.code(), "detail", error.getMessage(), "seq", keptSeq));
        peer.close(error.httpStatus() < 500 ? StatusCode.POLICY_VIOLATION : StatusCode.TRY_AGAIN_LATER, error.code());
    }
}
