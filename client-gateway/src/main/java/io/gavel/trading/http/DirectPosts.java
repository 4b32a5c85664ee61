package io.gavel.trading.http;

import io.gavel.http.ClientLimits;
import io.javalin.http.Context;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Serves {@link Dialect#directPosts()} without Javalin and its servlet, which cost more than an order does. Any unusual
 * request takes the dialect's ordinary route. A failure goes to Javalin too, so that there is one way to refuse.
 */
final class DirectPosts extends Handler.Wrapper
{
    static final String FAILURE = DirectPosts.class.getName();
    private static final HttpField JSON = new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, "application/json");
    private static final HttpField NO_STORE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");

    private final Map<String, Function<Post, CompletableFuture<?>>> routes = new HashMap<>();
    private final Requests requests;
    private final ClientLimits limits;

    DirectPosts(final List<Dialect> dialects, final Requests requests, final ClientLimits limits, final Handler others)
    {
        super(others);
        this.requests = requests;
        this.limits = limits;
        dialects.forEach(dialect -> routes.putAll(dialect.directPosts()));
    }

    /** Throws what a request has failed with before it came to Javalin. */
    static void rethrowFailure(final Context context)
    {
        if (context.req().getAttribute(FAILURE) instanceof Throwable failure)
        {
            throw new CompletionException(failure);
        }
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        final Function<Post, CompletableFuture<?>> route = routes.get(request.getHttpURI().getPath());
        if (route == null || request.getAttribute(FAILURE) != null || !isPlainPost(request))
        {
            return super.handle(request, response, callback);
        }
        // The client is silent because it waits for the answer.
        request.addIdleTimeoutListener(timeout -> false);
        // The write never blocks, and costs the thread that has the answer less than it would to wake another.
        requests.patiently(call(route, request))
            .thenAccept(value -> answer(value, response, callback))
            .exceptionally(failure -> refuse(failure, request, response, callback));
        return true;
    }

    private static boolean isPlainPost(final Request request)
    {
        return HttpMethod.POST.asString().equals(request.getMethod()) && request.getHttpURI().getQuery() == null &&
            request.getLength() > 0 && request.getLength() <= Requests.BODY_BYTES_MAX &&
            !request.getHeaders().contains(WebServer.METHOD_OVERRIDE);
    }

    private CompletableFuture<?> call(final Function<Post, CompletableFuture<?>> route, final Request request)
    {
        try
        {
            final InetAddress from = requests.address(request);
            limits.request(ClientLimits.client(from));
            final byte[] body = Content.Source.asInputStream(request).readNBytes((int)request.getLength());
            return route.apply(new Post(request.getHttpURI().getPath(), request.getHeaders()::get, from, body));
        }
        catch (final IOException e)
        {
            return CompletableFuture.failedFuture(Requests.brokenBody());
        }
        catch (final RuntimeException e)
        {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void answer(final Object value, final Response response, final Callback callback)
    {
        final String text = TradingJson.text(value);
        response.getHeaders().add(JSON).add(NO_STORE);
        Content.Sink.write(response, true, text, callback);
    }

    /** Has the dialect of the request say why it failed. */
    Void refuse(
        final Throwable failure, final Request request, final Response response, final Callback callback)
    {
        request.setAttribute(FAILURE, failure);
        request.getContext().execute(() ->
        {
            try
            {
                if (!super.handle(request, response, callback))
                {
                    callback.failed(failure);
                }
            }
            catch (final Exception e)
            {
                callback.failed(e);
            }
        });
        return null;
    }
}
