package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import org.eclipse.jetty.client.ByteBufferRequestContent;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.thread.Invocable;

import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Forwards a request to the group of gateways that serves the owner of its key. That group checks the signature, and
 * answers. A request is sent to a second gateway only where the first has got none of it.
 */
final class GroupProxy extends Handler.Wrapper
{
    private static final System.Logger LOGGER = System.getLogger(GroupProxy.class.getName());
    private static final String ATTEMPT = GroupProxy.class.getName();
    // Beyond the patience, in which the other gateway answers by itself that the venue does not.
    private static final long GRACE_MS = 5_000;
    // A report is worked out from a ledger, and may take longer than the venue does.
    private static final String REPORTS = "/v1/reports/";
    private static final long REPORT_MS = 120_000;

    private final OtherGroups groups;
    private final List<Dialect> dialects;
    private final Requests requests;
    private final ClientLimits limits;
    private final DirectPosts own;
    private final long patienceMs;
    private final Forwarder forwarder = new Forwarder();

    /** One request on its way to a group. */
    private static final class Attempt
    {
        private OtherGroups.Route route;
        private InetAddress from;
        private byte[] body;
        private Iterator<URI> untried;
        private volatile URI address;
        private volatile boolean isSent;
    }

    GroupProxy(final OtherGroups groups, final List<Dialect> dialects, final Requests requests,
        final ClientLimits limits, final DirectPosts own, final long patienceMs)
    {
        super(own);
        this.groups = groups;
        this.dialects = dialects;
        this.requests = requests;
        this.limits = limits;
        this.own = own;
        this.patienceMs = patienceMs;
        if (groups.areKnown())
        {
            installBean(groups);
            forwarder.setViaHost("gavel");
            forwarder.setHttpClient(groups.httpClient());
            installBean(forwarder);
        }
    }

    @Override
    protected void doStart() throws Exception
    {
        forwarder.setServer(getServer());
        super.doStart();
        if (groups.areKnown())
        {
            // A client adds these at its start. They would answer a 401 or unpack a body in place of the real client.
            groups.httpClient().getProtocolHandlers().clear();
            groups.httpClient().getContentDecoderFactories().clear();
        }
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        final String shown = request.getHeaders().get(OtherGroups.FORWARDED);
        if (shown != null && !groups.isOfGateway(shown))
        {
            // Else the limits and a key's addresses would be applied to the other gateway in place of the client.
            MarketDataProxy.refuse(response, callback, new ApiException(502, "UNTRUSTED_GATEWAY",
                "the gateway that has forwarded this has another master key than the one that serves you"));
            return true;
        }
        // What was forwarded goes no further, so files that disagree make no loop.
        final Optional<OtherGroups.Route> route =
            shown == null && groups.areKnown() ? routeOf(request) : Optional.empty();
        if (route.isEmpty())
        {
            return super.handle(request, response, callback);
        }
        try
        {
            begin(route.get(), request, response, callback);
        }
        catch (final ApiException e)
        {
            own.refuse(e, request, response, callback);
        }
        return true;
    }

    private Optional<OtherGroups.Route> routeOf(final Request request)
    {
        final String path = request.getHttpURI().getPath();
        // A WebSocket names its key in a message.
        return path == null || request.getHeaders().contains(HttpHeader.SEC_WEBSOCKET_KEY) ? Optional.empty() :
            dialectOf(request).map(Dialect::keyHeader).map(request.getHeaders()::get).flatMap(groups::routeOf);
    }

    private Optional<Dialect> dialectOf(final Request request)
    {
        return dialects.stream().filter(dialect -> dialect.serves(request.getHttpURI().getPath())).findFirst();
    }

    private void begin(
        final OtherGroups.Route route, final Request request, final Response response, final Callback callback)
    {
        final Attempt attempt = new Attempt();
        attempt.route = route;
        attempt.from = requests.address(request);
        attempt.untried = route.addresses().iterator();
        limits.request(ClientLimits.client(attempt.from));
        request.setAttribute(ATTEMPT, attempt);
        // The client is silent because it waits for the answer.
        request.addIdleTimeoutListener(timeout -> attempt.body == null);
        Content.Source.asByteArrayAsync(request, Requests.BODY_BYTES_MAX,
            Promise.Invocable.from(Invocable.InvocationType.NON_BLOCKING, body ->
            {
                attempt.body = body;
                tryNext(attempt, request, response, callback);
            }, failure -> own.refuse(failure instanceof IllegalStateException ?
                Requests.bodyTooLarge() : Requests.brokenBody(), request, response, callback)));
    }

    private void tryNext(final Attempt attempt, final Request request, final Response response, final Callback callback)
    {
        attempt.address = attempt.untried.next();
        try
        {
            forwarder.handle(request, response, callback);
        }
        catch (final RuntimeException e)
        {
            own.refuse(e, request, response, callback);
        }
    }

    private static Attempt attempt(final Request request)
    {
        return (Attempt)request.getAttribute(ATTEMPT);
    }

    private final class Forwarder extends ProxyHandler
    {
        @Override
        protected HttpURI rewriteHttpURI(final Request request)
        {
            return HttpURI.from(attempt(request).address);
        }

        /** Path and query are signed, so they go on exactly as they came. */
        @Override
        protected org.eclipse.jetty.client.Request newProxyToServerRequest(final Request request, final HttpURI target)
        {
            final long silenceMs =
                request.getHttpURI().getPath().startsWith(REPORTS) ? REPORT_MS : patienceMs + GRACE_MS;
            return getHttpClient().newRequest(attempt(request).address).path(request.getHttpURI().getPathQuery())
                .method(request.getMethod()).idleTimeout(silenceMs, TimeUnit.MILLISECONDS)
                .onRequestBegin(begun -> attempt(request).isSent = true);
        }

        @Override
        protected void addProxyHeaders(final Request request, final org.eclipse.jetty.client.Request forwarded)
        {
            forwarded.headers(headers ->
            {
                headers.remove(HttpHeader.HOST);
                headers.remove(HttpHeader.EXPECT);
                groups.addClient(headers, attempt(request).from, request.isSecure());
            });
        }

        /** The body has been read already, so that it can go to a second gateway. */
        @Override
        protected void sendProxyToServerRequest(final Request request,
            final org.eclipse.jetty.client.Request forwarded, final Response response, final Callback callback)
        {
            forwarded.body(new ByteBufferRequestContent(
                request.getHeaders().get(HttpHeader.CONTENT_TYPE), ByteBuffer.wrap(attempt(request).body)));
            super.sendProxyToServerRequest(request, forwarded, response, callback);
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
            final Attempt attempt = attempt(request);
            if (answer.getStatus() != 0)
            {
                // It may be the client that has gone, which says nothing about the gateway.
                LOGGER.log(System.Logger.Level.DEBUG, "a forwarded answer broke off", failure);
                callback.failed(failure);
                return;
            }
            groups.onFailure(attempt.route, attempt.address, failure);
            if (!attempt.isSent && attempt.untried.hasNext())
            {
                tryNext(attempt, request, response, callback);
            }
            else
            {
                own.refuse(attempt.isSent ? new TimeoutException() : OtherGroups.away(), request, response, callback);
            }
        }
    }
}
