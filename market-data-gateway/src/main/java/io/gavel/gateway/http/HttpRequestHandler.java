package io.gavel.gateway.http;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.SilenceHandler;
import io.gavel.notifier.NotifierApi;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Answers the requests of one connection, one after the other: the next is read when the one before is answered.
 */
final class HttpRequestHandler extends SimpleChannelInboundHandler<FullHttpRequest>
{
    private static final Logger LOGGER = System.getLogger(HttpRequestHandler.class.getName());
    private static final String STREAM_PATH = "/v1/stream";
    private static final int PIPELINED_MAX = 16;
    private static final Set<Integer> BAD_INPUT_STATUSES = Set.of(400, 413, 414, 431);
    private static final String JSON_TYPE = "application/json";

    /** A request's body is longer than any may be; the rest of it is not read. */
    enum BodyTooLong
    {
        EVENT
    }

    /** The gateway ends: the connection closes as soon as it has no request to answer. */
    enum Stopping
    {
        EVENT
    }

    private final List<Route> routes;
    private final StaticFiles files;
    private final Republisher republisher;
    private final StreamLimits limits;
    private final Fanout fanout;
    private final AlertAccess alerts;
    private final ClientLimits clients;
    private final String client;
    private final boolean isAdmitted;
    private final Queue<FullHttpRequest> waiting = new ArrayDeque<>();
    private boolean isAnswering;
    private boolean isDraining;
    private boolean isStopping;

    HttpRequestHandler(
        final List<Route> routes,
        final StaticFiles files,
        final Republisher republisher,
        final StreamLimits limits,
        final Fanout fanout,
        final ClientLimits clients,
        final String client,
        final boolean isAdmitted,
        final AlertAccess alerts)
    {
        this.alerts = alerts;
        this.routes = routes;
        this.files = files;
        this.republisher = republisher;
        this.limits = limits;
        this.fanout = fanout;
        this.clients = clients;
        this.client = client;
        this.isAdmitted = isAdmitted;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        if (isAnswering)
        {
            waiting.add(request.retain());
            if (waiting.size() >= PIPELINED_MAX)
            {
                context.channel().config().setAutoRead(false);
            }
        }
        else
        {
            onRequest(context, request);
        }
    }

    /** The answer is written: the next request's turn. An answer that is there at once comes back here from below. */
    private void onAnswered(final ChannelHandlerContext context)
    {
        isAnswering = false;
        if (isDraining)
        {
            return;
        }
        isDraining = true;
        while (!isAnswering && !waiting.isEmpty())
        {
            final FullHttpRequest next = waiting.poll();
            try
            {
                onRequest(context, next);
            }
            finally
            {
                next.release();
            }
        }
        isDraining = false;
        closeIfDone(context);
        // A stream decides itself when it is read.
        if (waiting.isEmpty() && !context.isRemoved())
        {
            context.channel().config().setAutoRead(true);
        }
    }

    private void closeIfDone(final ChannelHandlerContext context)
    {
        if (isStopping && !isAnswering)
        {
            context.close();
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        if (!context.channel().isWritable())
        {
            // Reading goes on when the answer has been written.
            context.channel().config().setAutoRead(false);
        }
    }

    @Override
    public void handlerRemoved(final ChannelHandlerContext context)
    {
        waiting.forEach(FullHttpRequest::release);
        waiting.clear();
    }

    private void onRequest(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        isAnswering = true;
        final boolean isHead = HttpMethod.HEAD.equals(request.method());
        boolean isKeptAlive = HttpUtil.isKeepAlive(request);
        try
        {
            if (request.decoderResult().isFailure())
            {
                isKeptAlive = false;
                throw undecodable(request.decoderResult().cause());
            }
            if (!isAdmitted)
            {
                isKeptAlive = false;
                throw clients.tooManyConnections();
            }
            clients.request(client);
            alerts.users().find(request.headers().get(HttpHeaderNames.AUTHORIZATION)).ifPresent(clients::requestOf);
            final QueryStringDecoder query = query(request.uri());
            if (null != alerts.notifier() && NotifierApi.serves(query.path()))
            {
                answerOfNotifier(context, request, query, isHead, isKeptAlive);
            }
            else if (query.path().startsWith("/v1/") && !STREAM_PATH.equals(query.path()) || "/v1".equals(query.path()))
            {
                answer(context, request, query, isHead, isKeptAlive);
            }
            else if (!isHead && !HttpMethod.GET.equals(request.method()))
            {
                throw methodNotAllowed(request.method(), "GET, HEAD");
            }
            else if (STREAM_PATH.equals(query.path()))
            {
                upgrade(context, request);
            }
            else
            {
                file(context, request, query.path(), isHead);
            }
        }
        catch (final ApiException e)
        {
            error(context, e, isHead, isKeptAlive);
        }
        catch (final IOException | RuntimeException e)
        {
            error(context, unexpected(e), isHead, isKeptAlive);
        }
    }

    private static ApiException undecodable(final Throwable cause)
    {
        if (cause instanceof TooLongHttpLineException)
        {
            return new ApiException(414, "URI_TOO_LONG",
                "the request line may have " + HttpServer.LINE_LENGTH_MAX + " bytes: shorten it");
        }
        if (cause instanceof TooLongHttpHeaderException)
        {
            return new ApiException(431, "HEADERS_TOO_LARGE",
                "the request headers may have " + HttpServer.HEADERS_LENGTH_MAX + " bytes: send fewer or shorter ones");
        }
        return new ApiException(400, "MALFORMED_REQUEST", "not an HTTP request: " + cause.getMessage());
    }

    private static ApiException unexpected(final Throwable cause)
    {
        LOGGER.log(Level.ERROR, "request failed", cause);
        return new ApiException(500, "INTERNAL_ERROR", "the gateway failed on this request");
    }

    private static QueryStringDecoder query(final String uri)
    {
        try
        {
            // Some clients, as curl, send a symbol's UTF-8 without escapes.
            final QueryStringDecoder query =
                new QueryStringDecoder(new String(uri.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
            // Decoding is lazy; a broken escape shows here.
            query.path();
            query.parameters();
            return query;
        }
        catch (final IllegalArgumentException e)
        {
            throw new ApiException(400, "MALFORMED_REQUEST", "the URI cannot be decoded: " + e.getMessage());
        }
    }

    private static ApiException methodNotAllowed(final HttpMethod method, final String allowed)
    {
        return new ApiException(405, "METHOD_NOT_ALLOWED",
            "method " + method + " is not allowed: expected " + allowed).withHeader(HttpHeaderNames.ALLOW, allowed);
    }

    private void answer(
        final ChannelHandlerContext context,
        final FullHttpRequest request,
        final QueryStringDecoder query,
        final boolean isHead,
        final boolean isKeptAlive)
    {
        final HttpMethod method = isHead ? HttpMethod.GET : request.method();
        final Route route = route(method, query.path());
        final String known = request.headers().get(HttpHeaderNames.IF_NONE_MATCH);
        route.handler().answer(new RestRequest(
            route.parameter(query.path()), query, request, context.executor())).whenComplete((json, error) ->
        {
            if (null == error)
            {
                write(context, HttpMethod.GET.equals(method) ? reading(json, known, isHead) :
                    response(null == json ? HttpResponseStatus.NO_CONTENT : HttpMethod.POST.equals(method) ?
                        HttpResponseStatus.CREATED : HttpResponseStatus.OK, JSON_TYPE, json, false), isKeptAlive);
            }
            else
            {
                error(context, refusal(error), isHead, isKeptAlive);
            }
        });
    }

    private void answerOfNotifier(final ChannelHandlerContext context, final FullHttpRequest request,
        final QueryStringDecoder query, final boolean isHead, final boolean isKeptAlive)
    {
        final String person = NotifierApi.isPublic(query.path()) ? null :
            alerts.users().ofHeader(request.headers().get(HttpHeaderNames.AUTHORIZATION));
        alerts.notifier().api().answer(
            person, request.method().name(), query.path(), query.rawQuery(), ByteBufUtil.getBytes(request.content()))
            .whenComplete((answer, error) ->
            {
                if (null == error)
                {
                    final FullHttpResponse response = response(
                        HttpResponseStatus.valueOf(answer.status()), answer.contentType(), answer.body(), isHead);
                    response.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-store");
                    write(context, response, isKeptAlive);
                }
                else
                {
                    error(context, refusal(error), isHead, isKeptAlive);
                }
            });
    }

    private static ApiException refusal(final Throwable error)
    {
        final Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        return cause instanceof ApiException ? (ApiException)cause : unexpected(cause);
    }

    private Route route(final HttpMethod method, final String path)
    {
        final List<Route> there = routes.stream().filter(route -> route.matches(path)).toList();
        if (there.isEmpty())
        {
            throw new ApiException(404, "NOT_FOUND", "there is nothing at this path: see GET /v1/openapi.json");
        }
        return there.stream().filter(route -> method.equals(route.method())).findFirst().orElseThrow(
            () -> methodNotAllowed(method, there.stream().map(route -> route.method().name())
                .map(name -> "GET".equals(name) ? "GET, HEAD" : name).distinct().collect(Collectors.joining(", "))));
    }

    private void file(
        final ChannelHandlerContext context, final FullHttpRequest request, final String path, final boolean isHead)
        throws IOException
    {
        final StaticFiles.StaticFile file = files.find(path);
        if (null == file)
        {
            throw new ApiException(404, "NOT_FOUND", "there is no such file");
        }
        final boolean isKnown = file.etag().equals(request.headers().get(HttpHeaderNames.IF_NONE_MATCH));
        final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
            isKnown ? HttpResponseStatus.NOT_MODIFIED : HttpResponseStatus.OK,
            isHead || isKnown ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(file.bytes()));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, file.contentType())
            .set(HttpHeaderNames.ETAG, file.etag())
            .set(HttpHeaderNames.CACHE_CONTROL, file.cacheControl());
        if (!isKnown)
        {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, file.bytes().length);
        }
        write(context, response, HttpUtil.isKeepAlive(request));
    }

    /** Says what was wrong, as RFC 9457 has it. */
    private void error(
        final ChannelHandlerContext context, final ApiException e, final boolean isHead, final boolean isKeptAlive)
    {
        limits.badRequests.add(BAD_INPUT_STATUSES.contains(e.httpStatus()) ? 1 : 0);
        final HttpResponseStatus status = HttpResponseStatus.valueOf(e.httpStatus());
        final FullHttpResponse response = response(status, ApiException.PROBLEM_TYPE, e.problem(), isHead);
        response.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-store");
        if (HttpResponseStatus.UNAUTHORIZED.equals(status))
        {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
        }
        if (HttpResponseStatus.SERVICE_UNAVAILABLE.equals(status))
        {
            response.headers().set(HttpHeaderNames.RETRY_AFTER, 1);
        }
        e.headers().forEach(response.headers()::set);
        write(context, response, isKeptAlive);
    }

    /** What was asked for, or that it is what the client has already. */
    private static FullHttpResponse reading(final String json, final String known, final boolean isHead)
    {
        final String etag = "W/\"" + StaticFiles.sha256(json.getBytes(StandardCharsets.UTF_8)) + '"';
        final FullHttpResponse response = etag.equals(known) ?
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NOT_MODIFIED, Unpooled.EMPTY_BUFFER) :
            response(HttpResponseStatus.OK, JSON_TYPE, json, isHead);
        response.headers().set(HttpHeaderNames.ETAG, etag).set(HttpHeaderNames.CACHE_CONTROL, "no-cache");
        return response;
    }

    private static FullHttpResponse response(
        final HttpResponseStatus status, final String contentType, final String json, final boolean isHead)
    {
        final byte[] bytes = null == json ? new byte[0] : json.getBytes(StandardCharsets.UTF_8);
        final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status,
            isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(bytes));
        if (null != json)
        {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType)
                .set(HttpHeaderNames.CONTENT_LENGTH, bytes.length);
        }
        return response;
    }

    private void write(
        final ChannelHandlerContext context, final FullHttpResponse response, final boolean isKeptAlive)
    {
        response.headers().set("X-Content-Type-Options", "nosniff");
        if (!isKeptAlive)
        {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        final ChannelFuture written = context.writeAndFlush(response);
        if (isKeptAlive)
        {
            written.addListener((done) -> onAnswered(context));
        }
        else
        {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void upgrade(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        if (!request.headers().contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true))
        {
            throw new ApiException(426, "UPGRADE_REQUIRED", "this path is a WebSocket: connect to it as one");
        }
        final WebSocketServerHandshaker handshaker = new WebSocketServerHandshakerFactory(
            null, StreamFormat.SBE_PROTOCOL,
            WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(StreamLimits.MESSAGE_LENGTH_MAX)
                .withUTF8Validator(true)
                .allowExtensions(StreamCompression.isAskedFor(request))
                .build()).newHandshaker(request);
        if (null == handshaker)
        {
            throw new ApiException(426, "UPGRADE_REQUIRED", "expected Sec-WebSocket-Version 13");
        }
        if (!limits.tryOpen())
        {
            throw new ApiException(503, "TOO_MANY_STREAMS",
                "the gateway serves " + StreamLimits.OPEN_MAX + " streams, which is the most: try again later");
        }
        final ChannelFuture handshake;
        try
        {
            handshake = handshaker.handshake(context.channel(), request);
        }
        catch (final WebSocketHandshakeException e)
        {
            limits.onClosed();
            throw new ApiException(400, "MALFORMED_REQUEST", "not a WebSocket handshake: " + e.getMessage());
        }
        final StreamHandler stream = new StreamHandler(republisher, limits, fanout, context.channel(),
            null == handshaker.selectedSubprotocol() ? StreamFormat.JSON : StreamFormat.SBE, alerts);
        context.pipeline().replace(IdleStateHandler.class, "silence",
            new SilenceHandler(StreamLimits.PING_MILLIS, StreamLimits.SILENCE_MILLIS));
        if (StreamCompression.isAskedFor(request))
        {
            context.pipeline().addLast(new StreamCompression.FrameSplitter());
        }
        context.pipeline().addLast(new WebSocketFrameAggregator(StreamLimits.MESSAGE_LENGTH_MAX), stream);
        context.pipeline().remove(this);
        handshake.addListener((done) -> stream.start());
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) throws Exception
    {
        if (event instanceof BodyTooLong)
        {
            isAnswering = true;
            error(context, new ApiException(413, "BODY_TOO_LARGE", "a request may have a body of " +
                HttpServer.BODY_LENGTH_MAX + " bytes, and needs none"), false, false);
        }
        else if (event instanceof Stopping)
        {
            isStopping = true;
            closeIfDone(context);
        }
        else if (event instanceof IdleStateEvent)
        {
            context.close();
        }
        else
        {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        limits.badRequests.add(cause instanceof DecoderException ? 1 : 0);
        LOGGER.log(levelOf(cause), "connection failed", cause);
        context.close();
    }

    /** What a caller can bring about at will must not fill the log. */
    static Level levelOf(final Throwable cause)
    {
        final boolean isOfCaller = cause instanceof IOException || cause instanceof DecoderException ||
            cause instanceof PrematureChannelClosureException;
        return isOfCaller ? Level.DEBUG : Level.WARNING;
    }
}
