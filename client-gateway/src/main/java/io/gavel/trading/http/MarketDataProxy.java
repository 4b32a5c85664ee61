package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.marketdata.MarketRequest;
import io.gavel.trading.marketdata.ShardedQueries;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Gives clients one address: forwards what the client gateway does not serve itself to the market data gateway of its
 * shard. A request only chooses among those gateways, so no other host can be reached through it.
 */
public final class MarketDataProxy extends Handler.Wrapper
{
    /** A header of forwarded answers, by which the market page knows that it can trade. */
    static final String TRADING = "Gavel-Trading";

    private static final System.Logger LOGGER = System.getLogger(MarketDataProxy.class.getName());
    private static final String STREAM = "/v1/stream";
    // Below the market data gateway's, so that no request is sent on a connection that it is just closing.
    private static final long IDLE_MS = 25_000;
    // Many times what one address may have: a slow reader holds one.
    private static final int CONNECTIONS_MAX = 16_384;
    // The attribute of a request that has the id of the shard to which it goes.
    private static final String SHARD = MarketDataProxy.class.getName() + ".shard";

    private final MarketGateways gateways;
    private final ShardedQueries queries;
    private final BiPredicate<String, HttpFields> isOwn;
    private final Consumer<Request> admission;
    private final Forwarder forwarder = new Forwarder();
    private final StreamRelay relay = new StreamRelay();

    /**
     * A proxy to put before the gateway's own handler.
     *
     * @param marketData as {@code http://host:port}.
     * @param isOwn      whether a path is left to the wrapped handler.
     * @param admission  throws an {@link ApiException} where a request is not to be forwarded.
     */
    public MarketDataProxy(final URI marketData, final Predicate<String> isOwn, final Consumer<Request> admission)
    {
        this(MarketGateways.of(marketData), (path, headers) -> isOwn.test(path), admission);
    }

    MarketDataProxy(
        final MarketGateways gateways, final BiPredicate<String, HttpFields> isOwn, final Consumer<Request> admission)
    {
        MarketGateways.check(gateways.address(0));
        this.gateways = gateways;
        queries = new ShardedQueries(gateways);
        this.isOwn = isOwn;
        this.admission = admission;
        forwarder.setViaHost("gavel");
        installBean(forwarder);
        installBean(relay);
    }

    @Override
    protected void doStart() throws Exception
    {
        forwarder.setServer(getServer());
        super.doStart();
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        final String path = request.getHttpURI().getPath();
        if (path != null && isOwn.test(path, request.getHeaders()))
        {
            return super.handle(request, response, callback);
        }
        try
        {
            admission.accept(request);
            final URI first = target(request, 0);
            final MarketRequest asked = !gateways.isSharded() ? null : MarketRequest.of(
                request.getHttpURI().getPathQuery(), request.getHeaders().get(HttpHeader.AUTHORIZATION));
            final int shardId = null == asked ? 0 : queries.shardOf(asked);
            if (STREAM.equals(path) && relay.isAskedFor(request))
            {
                if (null == asked || asked.parameters().containsKey("shard"))
                {
                    relay.open(at(first, shardId), request, response, callback);
                }
                else
                {
                    new JoinedStream(relay, gateways, id -> at(first, id)).open(request, response, callback);
                }
                return true;
            }
            response.getHeaders().put(TRADING, "/v1");
            if (ShardedQueries.SEVERAL == shardId && JoinedAnswers.serve(queries, asked, request, response, callback))
            {
                return true;
            }
            request.setAttribute(SHARD, Math.max(0, shardId));
            return forwarder.handle(request, response, callback);
        }
        catch (final ApiException e)
        {
            refuse(response, callback, e);
        }
        catch (final IOException e)
        {
            refuse(response, callback, away(e));
        }
        return true;
    }

    List<CompletableFuture<Void>> goAway(final String reason)
    {
        return relay.goAway(reason);
    }

    /** The same path and query at a shard's gateway. */
    private URI at(final URI target, final int shardId)
    {
        return URI.create(origin(shardId) + target.getRawPath() +
            (null == target.getRawQuery() ? "" : "?" + target.getRawQuery()));
    }

    private String origin(final int shardId)
    {
        final URI gateway = gateways.address(shardId);
        return gateway.getScheme() + "://" + gateway.getRawAuthority();
    }

    private URI target(final Request request, final int shardId)
    {
        final String pathQuery = request.getHttpURI().getPathQuery();
        if ("CONNECT".equalsIgnoreCase(request.getMethod()) || pathQuery == null || !pathQuery.startsWith("/"))
        {
            throw new ApiException(400, "MALFORMED_REQUEST", "expected a path of this server");
        }
        try
        {
            return URI.create(origin(shardId) + pathQuery);
        }
        catch (final IllegalArgumentException e)
        {
            throw new ApiException(400, "MALFORMED_REQUEST", "the address has characters that must be percent-encoded");
        }
    }

    static ApiException away(final Throwable failure)
    {
        LOGGER.log(System.Logger.Level.DEBUG, "the market data gateway did not answer", failure);
        return new ApiException(502, "NO_MARKET_DATA", "the market data gateway does not answer: try again soon")
            .withHeader("Retry-After", 1);
    }

    static void refuse(final Response response, final Callback callback, final ApiException error)
    {
        if (response.isCommitted())
        {
            callback.failed(new IOException(error));
            return;
        }
        response.reset();
        response.setStatus(error.httpStatus());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, ApiException.PROBLEM_TYPE);
        error.headers().forEach((name, value) -> response.getHeaders().put(name.toString(), value.toString()));
        Content.Sink.write(response, true, error.problem(), callback);
    }

    private final class Forwarder extends ProxyHandler
    {
        @Override
        protected void configureHttpClient(final HttpClient client)
        {
            super.configureHttpClient(client);
            client.setIdleTimeout(IDLE_MS);
            client.setMaxConnectionsPerDestination(CONNECTIONS_MAX);
            client.setMaxRequestHeadersSize(2 * WebServer.HEADERS_BYTES_MAX);
            client.setUserAgentField(null);
        }

        @Override
        protected HttpURI rewriteHttpURI(final Request request)
        {
            return HttpURI.from(target(request, (int)request.getAttribute(SHARD)));
        }

        @Override
        protected HttpField filterServerToProxyResponseField(final HttpField field)
        {
            // This server adds its own.
            return field.getHeader() == HttpHeader.DATE ? null : field;
        }

        @Override
        protected void onServerToProxyResponseFailure(final Request request,
            final org.eclipse.jetty.client.Request forwarded, final org.eclipse.jetty.client.Response answer,
            final Response response, final Callback callback, final Throwable failure)
        {
            LOGGER.log(System.Logger.Level.DEBUG, "a market data gateway did not answer", failure);
            refuse(response, callback, gateways.away((int)request.getAttribute(SHARD)));
        }
    }
}
