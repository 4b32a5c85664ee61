package io.gavel.notifier;

import io.gavel.process.Threads;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.DuplexConnectionPool;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpResponseException;
import org.eclipse.jetty.client.ProxyAuthenticationProtocolHandler;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.RetainingResponseListener;
import org.eclipse.jetty.client.WWWAuthenticationProtocolHandler;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.Scheduler;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

/** Jetty's HTTP client, set up for servers that strangers name. It follows no redirect, and keeps no cookie. */
final class Connections implements AutoCloseable
{
    /** Calls that one server gets at once. It would not keep more connections, and making them slows it down. */
    static final int OF_SERVER_MAX = 128;
    static final int BODY_BYTES_MAX = 1 << 16;
    static final int HEADERS_BYTES_MAX = 1 << 13;

    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int IDLE_FACTOR_AMONG_SEVERAL = 10;
    private static final int CALLS_MAX = 1 << 16;
    private static final int RESOLVERS = 64;
    // Tags a request that gets a new connection for itself.
    private static final String ALONE = "alone";

    private final HttpClient client = new HttpClient();
    private final ExecutorService resolvers = Executors.newFixedThreadPool(RESOLVERS, Threads.daemons("webhook-names"));
    private final Addresses addresses;
    private final Times times;
    private final Options options;

    /** Chooses the address of a server, or refuses the server. It may wait for DNS. */
    interface Addresses
    {
        InetSocketAddress of(String host, int port) throws UnknownHostException;
    }

    /**
     * How long things may take.
     *
     * @param answerMs a whole call.
     * @param idleMs   a connection without a call, or a body that is not needed. Short, as a server that serves one
     *                 connection at a time takes no other meanwhile.
     * @param reuseMs  a connection that takes further calls. Later, its name may have another address.
     * @param waitMs   a call's wait for a busy server's connections. A path that hangs must not hold up the others.
     */
    record Times(int answerMs, int idleMs, int reuseMs, int waitMs)
    {
        static final Times DEFAULT = new Times(30_000, 200, 30_000, 1_000);
    }

    /**
     * How it talks to all servers.
     *
     * @param trust       null for the JDK's authorities.
     * @param proxy       null for none.
     * @param readsBodies whether an answer counts only with its whole body.
     */
    record Options(SSLContext trust, HttpProxy proxy, boolean readsBodies)
    {
    }

    Connections(final Addresses addresses, final Times times, final Options options)
    {
        this.addresses = addresses;
        this.times = times;
        this.options = options;
        final QueuedThreadPool threads = new QueuedThreadPool(RESOLVERS, 2);
        threads.setName("webhooks");
        threads.setDaemon(true);
        final SslContextFactory.Client tls = new SslContextFactory.Client();
        tls.setSslContext(options.trust());
        client.setSslContextFactory(tls);
        client.setExecutor(threads);
        client.setScheduler(new ScheduledExecutorScheduler("webhook-times", true));
        client.setSocketAddressResolver((host, port, context, promise) -> resolvers.execute(
            () -> resolve((Destination)context.get(Destination.CONTEXT_KEY), promise)));
        client.getHttpClientTransport().setConnectionPoolFactory(Pool::new);
        client.setFollowRedirects(false);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setUserAgentField(new HttpField(HttpHeader.USER_AGENT, Poster.USER_AGENT));
        client.setDefaultRequestContentType(null);
        client.setConnectTimeout(CONNECT_TIMEOUT_MS);
        client.setIdleTimeout(times.answerMs());
        client.setDestinationIdleTimeout(Times.DEFAULT.reuseMs());
        client.setMaxRequestsQueuedPerDestination(CALLS_MAX);
        client.setMaxResponseHeadersSize(HEADERS_BYTES_MAX);
        if (null != options.proxy())
        {
            client.getProxyConfiguration().addProxy(options.proxy());
            client.getRequestListeners().addBeginListener(this::addressTunnel);
        }
        LifeCycle.start(client);
        // The start has added these. Nothing is unpacked, and 401 and 407 are answers like any other.
        client.getContentDecoderFactories().clear();
        client.getProtocolHandlers().remove(WWWAuthenticationProtocolHandler.NAME);
        client.getProtocolHandlers().remove(ProxyAuthenticationProtocolHandler.NAME);
    }

    /** Any thread. The request is made a second time where the server closes a used connection without an answer. */
    CompletableFuture<Post.Reply> post(final URI uri, final Map<String, String> headers, final byte[] body)
    {
        final Call call = new Call(uri, headers, body, new CompletableFuture<>());
        new Attempt(call, null).send();
        return call.reply();
    }

    /** Each new connection goes to the address that is given here. */
    private void resolve(final Destination server, final Promise<List<InetSocketAddress>> promise)
    {
        try
        {
            final String host = server.getOrigin().getAddress().getHost();
            final InetSocketAddress checked = addresses.of(host, server.getOrigin().getAddress().getPort());
            // Jetty verifies the certificate for the name that the address carries.
            final InetAddress named = InetAddress.getByAddress(host, checked.getAddress().getAddress());
            promise.succeeded(List.of(
                null == options.proxy() ? new InetSocketAddress(named, checked.getPort()) : options.proxy().resolve()));
        }
        catch (final UnknownHostException | RuntimeException e)
        {
            promise.failed(e);
        }
    }

    private static boolean isTunnel(final Request request)
    {
        return HttpMethod.CONNECT.is(request.getMethod());
    }

    /** Jetty would give the proxy the server's name, which the proxy might resolve to a private address. */
    private void addressTunnel(final Request request)
    {
        if (!isTunnel(request))
        {
            return;
        }
        // A near proxy may answer before the writing thread has returned. Jetty's next write would then fail.
        final CompletableFuture<Void> written = new CompletableFuture<>();
        request.onRequestCommit(_ -> written.complete(null)).onRequestFailure((_, _) -> written.complete(null))
            .onResponseBegin(_ -> written.join());
        try
        {
            final HostPort server = new HostPort(request.getPath());
            options.proxy().address(request, addresses.of(server.getHost(), server.getPort()));
        }
        catch (final UnknownHostException | RuntimeException e)
        {
            request.abort(e);
        }
    }

    /** A user reads the failure, and Jetty's own words would name addresses of the venue's network. */
    private Throwable inOwnWords(final Throwable failure)
    {
        return switch (failure)
        {
            case UnknownHostException _, SSLException _ -> failure;
            case ConnectException _, NoRouteToHostException _, SocketTimeoutException _ ->
                null == options.proxy() ? failure : new IOException("the venue's proxy can't be reached");
            case HttpResponseException refusal when isTunnel(refusal.getResponse().getRequest()) ->
                new IOException("the venue's proxy answered " + refusal.getResponse().getStatus());
            case null, default -> new IOException("no answer");
        };
    }

    @Override
    public void close()
    {
        LifeCycle.stop(client);
        resolvers.shutdownNow();
    }

    private record Call(URI uri, Map<String, String> headers, byte[] body, CompletableFuture<Post.Reply> reply)
    {
    }

    /** One server's connections. */
    private final class Pool extends DuplexConnectionPool
    {
        Pool(final Destination server)
        {
            super(server, ALONE.equals(server.getOrigin().getTag()) ? CALLS_MAX : OF_SERVER_MAX);
            setMaxDuration(times.reuseMs());
        }

        /** The call that asked for it may have taken another connection meanwhile. */
        @Override
        protected void onCreated(final Connection connection)
        {
            closeWhenIdle(connection, IDLE_FACTOR_AMONG_SEVERAL);
        }

        @Override
        public boolean release(final Connection connection)
        {
            // A server that has another one open serves several at a time.
            closeWhenIdle(connection, getConnectionCount() > 1 ? IDLE_FACTOR_AMONG_SEVERAL : 1);
            return super.release(connection);
        }

        private void closeWhenIdle(final Connection connection, final int factor)
        {
            ((AbstractConnection)connection).getEndPoint().setIdleTimeout((long)times.idleMs() * factor);
        }
    }

    private final class Attempt extends RetainingResponseListener
    {
        private final Call call;
        private final Request request;
        private volatile Scheduler.Task timer = () -> false;
        private volatile boolean triesAgain;
        private volatile boolean hasStatus;

        Attempt(final Call call, final String tag)
        {
            super(BODY_BYTES_MAX);
            this.call = call;
            request = client.POST(call.uri()).tag(tag).headers(fields -> call.headers().forEach(fields::put))
                .headers(fields -> fields.put(HttpHeader.CONNECTION, null == tag ? null : "close"))
                .body(new BytesRequestContent((String)null, call.body()))
                .timeout(times.answerMs(), MILLISECONDS).idleTimeout(times.answerMs(), MILLISECONDS)
                .onRequestBegin(begun -> triesAgain = ((AbstractConnection)begun.getConnection()).getMessagesIn() > 0);
        }

        void send()
        {
            timer = client.getScheduler().schedule(this::stopWaiting, times.waitMs(), MILLISECONDS);
            request.send(this);
        }

        private void stopWaiting()
        {
            if (null == request.getConnection() &&
                client.resolveDestination(request).getConnectionPool() instanceof Pool pool &&
                pool.getConnectionCount() >= pool.getMaxConnectionCount())
            {
                triesAgain = true;
                request.abort(new IOException("all connections are busy"));
            }
        }

        @Override
        public void onHeaders(final Response response)
        {
            hasStatus = !HttpStatus.isInformational(response.getStatus());
            if (!options.readsBodies())
            {
                timer.cancel();
                timer = client.getScheduler().schedule(
                    () -> response.abort(new TimeoutException("the body is not needed")), times.idleMs(), MILLISECONDS);
            }
            super.onHeaders(response);
        }

        @Override
        public void onComplete(final Result result)
        {
            timer.cancel();
            final Response response = result.getResponse();
            if (hasStatus && (!options.readsBodies() || null == result.getResponseFailure()))
            {
                call.reply().complete(new Post.Reply(response.getStatus(),
                    Objects.requireNonNullElse(response.getHeaders().get(HttpHeader.RETRY_AFTER), ""),
                    options.readsBodies() ? getContentAsString(UTF_8) : ""));
            }
            else if (triesAgain && !hasStatus && !(result.getFailure() instanceof TimeoutException) &&
                client.isRunning())
            {
                new Attempt(call, ALONE).send();
            }
            else
            {
                call.reply().completeExceptionally(inOwnWords(result.getFailure()));
            }
        }
    }
}
