package io.gavel.trading.http;

import io.gavel.client.query.Futures;
import io.gavel.http.ClientLimits;
import io.gavel.trading.keys.Keys;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Holds a request until the API key that it names is fetched. So a key works at once at every gateway. */
final class NewKeys extends Handler.Wrapper
{
    private final List<Dialect> dialects;
    private final List<String> headers;
    private final BiFunction<String, Runnable, CompletableFuture<?>> fetch;
    private final Requests requests;
    private final ClientLimits limits;

    NewKeys(final List<Dialect> dialects, final BiFunction<String, Runnable, CompletableFuture<?>> fetch,
        final Requests requests, final ClientLimits limits, final Handler next)
    {
        super(next);
        this.dialects = dialects;
        headers = dialects.stream().map(Dialect::keyHeader).filter(Objects::nonNull).distinct().toList();
        this.fetch = fetch;
        this.requests = requests;
        this.limits = limits;
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        final CompletableFuture<?> fetched = Futures.attempt(() -> fetchKeys(request));
        if (fetched.isDone() && !fetched.isCompletedExceptionally())
        {
            return super.handle(request, response, callback);
        }
        fetched.whenCompleteAsync((done, failure) ->
        {
            if (failure != null)
            {
                request.setAttribute(DirectPosts.FAILURE, Futures.cause(failure));
            }
            goOn(request, response, callback);
        }, request.getContext());
        return true;
    }

    // Of all headers, as the first need not be the one that the request's dialect reads.
    private CompletableFuture<Void> fetchKeys(final Request request)
    {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (final String header : headers)
        {
            final String keyId = request.getHeaders().get(header);
            if (keyId != null)
            {
                all = CompletableFuture.allOf(all,
                    excusingLapse(fetch.apply(keyId, () -> requireWithinLimit(request)), () -> isCancel(request)));
            }
        }
        return all;
    }

    private boolean isCancel(final Request request)
    {
        return dialects.stream().anyMatch(each -> each.isCancel(request.getMethod(), request.getHttpURI().getPath()));
    }

    /** Fails as a key's fetch does, unless the key has only lapsed and is used to cancel. */
    static CompletableFuture<?> excusingLapse(final CompletableFuture<?> fetched, final BooleanSupplier isCancel)
    {
        return fetched.exceptionallyCompose(failure ->
            Keys.LAPSED.equals(Futures.cause(failure).getMessage()) && isCancel.getAsBoolean() ?
            CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(failure));
    }

    // The request itself is counted later.
    private void requireWithinLimit(final Request request)
    {
        final String client = ClientLimits.client(requests.address(request));
        limits.request(client);
        limits.giveBack(client);
    }

    private void goOn(final Request request, final Response response, final Callback callback)
    {
        try
        {
            if (!super.handle(request, response, callback))
            {
                Response.writeError(request, response, callback, 404);
            }
        }
        catch (final Exception e)
        {
            callback.failed(e);
        }
    }
}
