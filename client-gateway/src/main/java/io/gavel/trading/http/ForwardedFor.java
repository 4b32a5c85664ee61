package io.gavel.trading.http;

import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the header X-Forwarded-For. */
final class ForwardedFor
{
    static final String HEADER = "X-Forwarded-For";

    // Some proxies add the client's port.
    private static final Pattern WITH_PORT = Pattern.compile("([0-9.]+|\\[.*]):\\d{1,5}");

    private ForwardedFor()
    {
    }

    /**
     * The client behind trusted proxies. Each proxy appends whom it has the request from. What stands before the
     * trusted ones is the client's own word.
     *
     * @return null where a trusted proxy wrote something that is no address.
     */
    static InetAddress client(
        final InetAddress remote, final List<String> headers, final Predicate<InetAddress> trusted)
    {
        final String[] hops = headers == null || headers.isEmpty() ? new String[0] :
            String.join(",", headers).split(",");
        InetAddress client = remote;
        for (int i = hops.length - 1; i >= 0 && client != null && trusted.test(client); i--)
        {
            final Matcher withPort = WITH_PORT.matcher(hops[i].strip());
            client = NetUtil.createInetAddressFromIpAddressString(
                withPort.matches() ? withPort.group(1) : hops[i].strip());
        }
        return client;
    }
}
