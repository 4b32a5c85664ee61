package io.gavel.notifier;

import io.gavel.names.JvmNames;
import io.gavel.settings.Settings;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.http.HttpHeader;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.netty.util.NetUtil.toAddressString;
import static io.netty.util.NetUtil.toSocketAddressString;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The operator's proxy for outgoing HTTP. It is given the address that was checked, and never a name, which it might
 * resolve to a private address.
 */
final class HttpProxy extends org.eclipse.jetty.client.HttpProxy
{
    private static final Pattern URL = Pattern.compile("http://([\\w.-]+|\\[[\\p{XDigit}:]+]):([1-9]\\d{0,4})/?");

    // Null for none.
    private final String authorization;

    /** Reads the keys that begin with {@code proxy.}. Files are relative to a directory. */
    HttpProxy(final Settings settings, final Path directory)
    {
        final Matcher url = URL.matcher(settings.text("proxy.url", ""));
        settings.check(url.matches() && Integer.parseInt(url.group(2)) <= 65_535, "proxy.url",
            "http://HOST:PORT, with any logon in proxy.user and proxy.password.file");
        super(url.group(1), Integer.parseInt(url.group(2)));
        JvmNames.expect(url.group());
        final String user = settings.text("proxy.user", "");
        settings.check(user.isEmpty() == settings.text("proxy.password.file", "").isEmpty(), "proxy.password.file",
            "both proxy.user and a file with its password, or neither");
        authorization = user.isEmpty() ? null : "Basic " + Base64.getEncoder()
            .encodeToString((user + ":" + settings.secret("proxy.password.file", directory)).getBytes(UTF_8));
    }

    /** Without TLS too, as a request that the proxy reads would give it the name. */
    @Override
    public boolean requiresTunnel(final Origin server)
    {
        return true;
    }

    /** Waits for DNS. */
    InetSocketAddress resolve() throws UnknownHostException
    {
        final InetSocketAddress address = new InetSocketAddress(getAddress().getHost(), getAddress().getPort());
        if (address.isUnresolved())
        {
            throw new UnknownHostException("the name of the venue's proxy is not known");
        }
        return address;
    }

    /** Has a request for a tunnel name a server by its address. */
    void address(final Request tunnel, final InetSocketAddress server)
    {
        final String target = toSocketAddressString(toAddressString(server.getAddress()), server.getPort());
        tunnel.path(target)
            .headers(fields -> fields.put(HttpHeader.HOST, target).put(HttpHeader.PROXY_AUTHORIZATION, authorization));
    }
}
