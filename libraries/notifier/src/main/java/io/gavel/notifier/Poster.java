package io.gavel.notifier;

import io.gavel.http.ApiException;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Posts to webhooks and push services. Never to an address of the venue's own network, unless the operator allows it:
 * the address that a name stands for is looked at, and is the one that is connected to. Redirects are not followed.
 */
public final class Poster implements Post
{
    /** Characters of the longest address. */
    public static final int URL_LENGTH_MAX = 512;

    /** Names the trigger that a request tells of. */
    public static final String TRIGGER_ID_HEADER = "gavel-trigger-id";

    /** Common firewalls refuse a request without one. */
    static final String USER_AGENT = "Gavel-Notifier";

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int PORT_MAX = 65_535;

    // What the registries of IANA call not globally reachable, and what leads to such an address by way of another.
    private static final List<IpSubnetFilterRule> OWN_NETWORKS = rules(Stream.of(
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24",
        "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
        "224.0.0.0/3", "::/96", "64:ff9b::/96", "64:ff9b:1::/48", "100::/64", "2001::/23",
        "2001:db8::/32", "2002::/16", "fc00::/7", "fe80::/9", "ff00::/8"));

    private final List<IpSubnetFilterRule> allowed;
    private final Connections connections;

    /**
     * Posts from now on.
     *
     * @param allowedNetworks those of its own that the operator allows, as in {@code 10.1.0.0/16,fd00::/8}; or empty.
     * @throws IllegalArgumentException where one of them is none.
     */
    public Poster(final String allowedNetworks)
    {
        this(allowedNetworks, new Connections.Options(null, null, false));
    }

    Poster(final String allowedNetworks, final Connections.Options options)
    {
        allowed = rules(allowedNetworks);
        connections = new Connections(this::address, Connections.Times.DEFAULT, options);
    }

    /** Whether the constructor takes a text. */
    public static boolean areNetworks(final String text)
    {
        try
        {
            return null != rules(text);
        }
        catch (final IllegalArgumentException e)
        {
            return false;
        }
    }

    private static List<IpSubnetFilterRule> rules(final String networks)
    {
        return rules(Arrays.stream(networks.split(",")).map(String::strip).filter(text -> !text.isEmpty()));
    }

    private static List<IpSubnetFilterRule> rules(final Stream<String> networks)
    {
        return networks.map(network -> new IpSubnetFilterRule(network, IpFilterRuleType.REJECT)).toList();
    }

    /**
     * Checks an address as far as that can be done without asking for names.
     *
     * @param field that has it, for the message.
     * @throws ApiException where nothing can be posted to it.
     */
    public static void check(final String field, final String url, final int lengthMax)
    {
        if (url.length() > lengthMax)
        {
            throw ApiException.invalidParameter(
                field + " of " + url.length() + " characters: expected at most " + lengthMax);
        }
        try
        {
            final URI uri = URI.create(url);
            if (null != uri.getHost() && null == uri.getRawUserInfo() && port(uri) > 0 && port(uri) <= PORT_MAX &&
                ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())))
            {
                return;
            }
        }
        catch (final IllegalArgumentException e)
        {
            throw ApiException.invalidParameter(
                field + " is no address: " + e.getMessage() + "; expected https://HOST/PATH");
        }
        throw ApiException.invalidParameter(field + " '" + url + "': expected https://HOST/PATH, or http");
    }

    /** As {@link #check}, and refuses an address in numbers that no post would go to. */
    static void check(final String field, final String url, final int lengthMax, final String allowedNetworks)
    {
        check(field, url, lengthMax);
        final String host = URI.create(url).getHost();
        final InetAddress numbers = NetUtil.createInetAddressFromIpAddressString(host);
        ApiException.check(null == numbers || isAllowed(new InetSocketAddress(numbers, 0), rules(allowedNetworks)),
            field + ": " + host + " is a local or private address, which the operator has not allowed");
    }

    private static boolean isAllowed(final InetSocketAddress address, final List<IpSubnetFilterRule> allowed)
    {
        return OWN_NETWORKS.stream().noneMatch(network -> network.matches(address)) ||
            allowed.stream().anyMatch(network -> network.matches(address));
    }

    private static boolean isTls(final URI uri)
    {
        return "https".equals(uri.getScheme());
    }

    private static int port(final URI uri)
    {
        return uri.getPort() >= 0 ? uri.getPort() : isTls(uri) ? HTTPS_PORT : HTTP_PORT;
    }

    @Override
    public CompletableFuture<Integer> post(final String url, final Map<String, String> headers, final byte[] body)
    {
        return call(url, headers, body).thenApply(Reply::status);
    }

    @Override
    public CompletableFuture<Reply> call(final String url, final Map<String, String> headers, final byte[] body)
    {
        return connections.post(URI.create(URI.create(url).toASCIIString()), headers, body);
    }

    /** A user reads the failure, so it does not tell him which names the venue's own network has. */
    InetSocketAddress address(final String host, final int port) throws UnknownHostException
    {
        return addressesOf(host).map(each -> new InetSocketAddress(each, port)).filter(each -> isAllowed(each, allowed))
            .findFirst()
            .orElseThrow(() -> new UnknownHostException(host + " is not known, or is in the venue's own network"));
    }

    private static Stream<InetAddress> addressesOf(final String host)
    {
        try
        {
            return Stream.of(InetAddress.getAllByName(host));
        }
        catch (final UnknownHostException e)
        {
            return Stream.empty();
        }
    }

    @Override
    public void close()
    {
        connections.close();
    }
}
