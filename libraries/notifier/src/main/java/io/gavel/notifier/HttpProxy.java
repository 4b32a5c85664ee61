package io.gavel.notifier;

import io.gavel.names.JvmNames;
import io.gavel.settings.Settings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.NetUtil;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The operator's proxy for outgoing HTTP. It is given the address that was checked, and never a name, which it might
 * resolve to a private address.
 */
final class HttpProxy
{
    private static final Pattern URL = Pattern.compile("http://([\\w.-]+|\\[[\\p{XDigit}:]+]):([1-9]\\d{0,4})/?");

    private final String host;
    private final int port;
    private final HttpHeaders headers = new DefaultHttpHeaders().set(HttpHeaderNames.USER_AGENT, Poster.USER_AGENT);

    /** Reads the keys that begin with {@code proxy.}. Files are relative to a directory. */
    HttpProxy(final Settings settings, final Path directory)
    {
        final Matcher url = URL.matcher(settings.text("proxy.url", ""));
        settings.check(url.matches() && Integer.parseInt(url.group(2)) <= 65_535, "proxy.url",
            "http://HOST:PORT, with any logon in proxy.user and proxy.password.file");
        host = url.group(1);
        port = Integer.parseInt(url.group(2));
        JvmNames.expect(url.group());
        final String user = settings.text("proxy.user", "");
        settings.check(user.isEmpty() == settings.text("proxy.password.file", "").isEmpty(), "proxy.password.file",
            "both proxy.user and a file with its password, or neither");
        if (!user.isEmpty())
        {
            final String logon = user + ":" + settings.secret("proxy.password.file", directory);
            headers.set(HttpHeaderNames.PROXY_AUTHORIZATION,
                "Basic " + Base64.getEncoder().encodeToString(logon.getBytes(UTF_8)));
        }
    }

    /** Waits for DNS. */
    InetSocketAddress address()
    {
        final InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved())
        {
            throw new CompletionException(new IOException("the name of the venue's proxy is not known"));
        }
        return address;
    }

    /** Has a new connection to the proxy lead to a server. Completes on its event loop; a failure closes it. */
    CompletableFuture<Void> tunnel(final Channel channel, final InetSocketAddress server, final int timeoutMs)
    {
        final CompletableFuture<Void> open = new CompletableFuture<>();
        final Future<?> timeout = channel.eventLoop().schedule(() -> channel.close(), timeoutMs, TimeUnit.MILLISECONDS);
        open.whenComplete((none, failure) -> timeout.cancel(false));
        channel.closeFuture().addListener(
            closed -> open.completeExceptionally(new IOException("no answer from the venue's proxy")));
        channel.pipeline().addLast(new HttpClientCodec(), new SimpleChannelInboundHandler<HttpObject>()
        {
            @Override
            protected void channelRead0(final ChannelHandlerContext context, final HttpObject message)
                throws IOException
            {
                if (message instanceof HttpResponse response && !HttpResponseStatus.OK.equals(response.status()))
                {
                    throw new IOException("the venue's proxy answered " + response.status().code());
                }
                if (message instanceof LastHttpContent && !open.isDone())
                {
                    channel.pipeline().remove(this).remove(HttpClientCodec.class);
                    open.complete(null);
                }
            }

            @Override
            public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
            {
                open.completeExceptionally(cause);
                channel.close();
            }
        });
        final String target =
            NetUtil.toSocketAddressString(NetUtil.toAddressString(server.getAddress()), server.getPort());
        final HttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.CONNECT, target);
        request.headers().set(HttpHeaderNames.HOST, target).add(headers);
        channel.writeAndFlush(request, channel.voidPromise());
        return open;
    }
}
