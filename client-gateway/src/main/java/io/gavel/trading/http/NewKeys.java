package io.gavel.trading.http;

import io.gavel.trading.keys.Key;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Holds a request that names an unknown API key until the gateway has read the venue's newest keys. So a key works at
 * once at every gateway, whichever has made it.
 */
final class NewKeys extends Handler.Wrapper
{
    private static final long WAIT_MS_MAX = 2_000;

    private final List<String> headers;
    private final Function<String, Key> keys;
    private final Supplier<CompletableFuture<?>> newestKeys;

    NewKeys(final List<Dialect> dialects, final Function<String, Key> keys,
        final Supplier<CompletableFuture<?>> newestKeys, final Handler next)
    {
        super(next);
        headers = dialects.stream().map(Dialect::keyHeader).filter(Objects::nonNull).distinct().toList();
        this.keys = keys;
        this.newestKeys = newestKeys;
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        if (newestKeys == null || !namesUnknownKey(request))
        {
            return super.handle(request, response, callback);
        }
        // Where the venue is away, the request is answered by the keys that are known.
        newestKeys.get().completeOnTimeout(null, WAIT_MS_MAX, TimeUnit.MILLISECONDS)
            .whenCompleteAsync((read, failure) -> goOn(request, response, callback), request.getContext());
        return true;
    }

    private boolean namesUnknownKey(final Request request)
    {
        for (final String header : headers)
        {
            final String keyId = request.getHeaders().get(header);
            if (keyId != null)
            {
                return keys.apply(keyId) == null;
            }
        }
        return false;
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
