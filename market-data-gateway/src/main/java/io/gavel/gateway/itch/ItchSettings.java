package io.gavel.gateway.itch;

import io.gavel.gateway.projection.Retention;
import io.gavel.itch.SoupBinTcp;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration of a gateway's ITCH feed, checked. */
public final class ItchSettings
{
    /** Where the ITCH feed goes: {@code host:port,...} of multicast groups or receivers. None for no feed. */
    public static final String DESTINATIONS = "gavel.gateway.itch.destinations";

    /** Name of the network interface that multicast leaves by. By default the routing table decides. */
    public static final String INTERFACE = "gavel.gateway.itch.interface";

    /** Time to live of multicast packets. 1 keeps them in the local network. */
    public static final String TTL = "gavel.gateway.itch.ttl";

    /** Packets a second that the feed sends at most, and as many retransmissions; 0 for any number. */
    public static final String RATE = "gavel.gateway.itch.rate";

    /** Address to serve retransmissions and snapshots on. */
    public static final String HOST = "gavel.gateway.itch.host";

    /** UDP port for retransmission requests; 0 for any that is free. None for no retransmission. */
    public static final String REQUEST_PORT = "gavel.gateway.itch.request.port";

    /** Networks whose retransmission requests are answered. */
    public static final String REQUEST_NETWORKS = "gavel.gateway.itch.request.allowed";

    /** Retransmission requests a second that one address may send; 0 for any number. */
    public static final String REQUEST_RATE = "gavel.gateway.itch.request.rate";

    /** Heap that the newest messages may take, to be sent again. */
    public static final String STORE_SIZE = "gavel.gateway.itch.store.size";

    /** TCP port for snapshots; 0 for any that is free. None for no snapshots. */
    public static final String SNAPSHOT_PORT = "gavel.gateway.itch.snapshot.port";

    /** Password for snapshots: up to ten characters, which travel in clear. Only a loopback address needs none. */
    public static final String SNAPSHOT_PASSWORD = "gavel.gateway.itch.snapshot.password";

    private static final List<String> OPTIONS = List.of(INTERFACE, TTL, RATE, HOST, REQUEST_PORT, REQUEST_NETWORKS,
        REQUEST_RATE, STORE_SIZE, SNAPSHOT_PORT, SNAPSHOT_PASSWORD);
    private static final Pattern ADDRESS = Pattern.compile("(.+):([1-9][0-9]{0,4})");
    private static final int DESTINATIONS_MAX = 64;
    private static final int PORT_MAX = 65_535;
    private static final int RATE_MAX = 10_000_000;

    final List<InetSocketAddress> destinations;
    // Null where the routing table decides.
    final NetworkInterface multicastInterface;
    final int ttl;
    final int packetsPerSecond;
    final InetAddress host;
    // Each is null where that server is off.
    final InetSocketAddress requestAddress;
    final InetSocketAddress snapshotAddress;
    final List<IpSubnetFilterRule> requestNetworks;
    final int requestsPerSecond;
    final long storeBytes;
    final String snapshotPassword;

    private final Settings settings;

    private ItchSettings(final Properties properties)
    {
        settings = new Settings(key -> properties.getProperty(key, "").isBlank() ? null : properties.getProperty(key),
            (key, value, fault, expected) ->
            new GatewayConfigurationException(key + "='" + value + "': expected " + expected));
        destinations = items(settings.text(DESTINATIONS, "")).stream().map(this::destination).distinct().toList();
        settings.check(destinations.size() <= DESTINATIONS_MAX, DESTINATIONS,
            "at most " + DESTINATIONS_MAX + " addresses");
        multicastInterface = isSet(INTERFACE) ? multicastInterface() : null;
        ttl = number(TTL, 1, 255);
        packetsPerSecond = number(RATE, 20_000, RATE_MAX);
        host = resolve(settings.text(HOST, "127.0.0.1"), HOST);
        requestAddress = serverAddress(REQUEST_PORT);
        snapshotAddress = serverAddress(SNAPSHOT_PORT);
        requestNetworks =
            items(settings.text(REQUEST_NETWORKS, "127.0.0.0/8,::1/128")).stream().map(this::network).toList();
        requestsPerSecond = number(REQUEST_RATE, 5_000, RATE_MAX);
        storeBytes = storeBytes(settings.text(STORE_SIZE, "32m"));
        snapshotPassword = settings.text(SNAPSHOT_PASSWORD, "");
        checkNothingIsIgnored();
        checkPassword();
    }

    /**
     * Reads the keys of this class, and no others.
     *
     * @throws GatewayConfigurationException on the first mistake.
     */
    public static ItchSettings of(final Properties properties)
    {
        return new ItchSettings(properties);
    }

    /** These keys, and those of this class. */
    public static Set<String> keysWith(final Set<String> others)
    {
        return Stream.of(others, Set.of(DESTINATIONS), OPTIONS).flatMap(Collection::stream)
            .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether there is a feed. */
    public boolean isEnabled()
    {
        return !destinations.isEmpty();
    }

    /** Whether a receiver can get what it has missed. */
    boolean hasRecovery()
    {
        return null != requestAddress || null != snapshotAddress;
    }

    private void checkNothingIsIgnored()
    {
        final boolean isMulticast = destinations.stream().anyMatch((each) -> each.getAddress().isMulticastAddress());
        needs(isEnabled(), DESTINATIONS, OPTIONS);
        needs(isMulticast, "a multicast group in " + DESTINATIONS, List.of(INTERFACE, TTL));
        needs(isSet(REQUEST_PORT), REQUEST_PORT, List.of(REQUEST_NETWORKS, REQUEST_RATE, STORE_SIZE));
        needs(isSet(SNAPSHOT_PORT), SNAPSHOT_PORT, List.of(SNAPSHOT_PASSWORD));
        needs(hasRecovery(), REQUEST_PORT + " or " + SNAPSHOT_PORT, List.of(HOST));
    }

    private void needs(final boolean isThere, final String what, final List<String> keys)
    {
        for (final String key : keys)
        {
            if (isSet(key) && !isThere)
            {
                throw new GatewayConfigurationException(key + " has no effect without " + what);
            }
        }
    }

    private void checkPassword()
    {
        final int lengthMin = null == snapshotAddress || host.isLoopbackAddress() ? 0 : 1;
        if (!snapshotPassword.matches("[!-~]{" + lengthMin + "," + SoupBinTcp.PASSWORD_LENGTH + "}"))
        {
            throw new GatewayConfigurationException(SNAPSHOT_PASSWORD + ": expected 1 to " +
                SoupBinTcp.PASSWORD_LENGTH + " printable ASCII characters without spaces");
        }
    }

    private InetSocketAddress destination(final String text)
    {
        final Matcher parts = ADDRESS.matcher(text);
        settings.check(parts.matches() && Integer.parseInt(parts.group(2)) <= PORT_MAX, DESTINATIONS, "host:port,...");
        final InetAddress address = resolve(parts.group(1), DESTINATIONS);
        settings.check(!address.isAnyLocalAddress(), DESTINATIONS, "addresses of groups or receivers, and no wildcard");
        return new InetSocketAddress(address, Integer.parseInt(parts.group(2)));
    }

    private InetAddress resolve(final String name, final String key)
    {
        try
        {
            return InetAddress.getByName(name);
        }
        catch (final UnknownHostException e)
        {
            throw settings.wrong(key, "an address, or a name that resolves");
        }
    }

    private InetSocketAddress serverAddress(final String key)
    {
        return isSet(key) ? new InetSocketAddress(host, number(key, 0, PORT_MAX)) : null;
    }

    private NetworkInterface multicastInterface()
    {
        try
        {
            final NetworkInterface found = NetworkInterface.getByName(settings.text(INTERFACE, ""));
            settings.check(null != found, INTERFACE, "the name of a network interface that has an address");
            return found;
        }
        catch (final SocketException e)
        {
            throw settings.wrong(INTERFACE, "a network interface that can be looked up");
        }
    }

    private IpSubnetFilterRule network(final String text)
    {
        return Settings.parsed(() -> new IpSubnetFilterRule(text, IpFilterRuleType.ACCEPT),
            e -> settings.wrong(REQUEST_NETWORKS, "networks such as 10.1.0.0/16,fd00::/8"));
    }

    private long storeBytes(final String text)
    {
        settings.check(text.matches("[1-9][0-9]{0,3}[mg]"), STORE_SIZE, "a size such as 32m or 1g");
        final long bytes = Retention.parseSize(text);
        final long heapBytes = Runtime.getRuntime().maxMemory();
        settings.check(!isSet(STORE_SIZE) || bytes <= heapBytes / 2, STORE_SIZE,
            "at most half of the heap of " + (heapBytes >> 20) + "m");
        return isSet(REQUEST_PORT) ? bytes : 0;
    }

    private int number(final String key, final int missing, final int max)
    {
        return settings.number(key, missing, 0, max, "0 to " + max);
    }

    private static List<String> items(final String text)
    {
        return text.isEmpty() ? List.of() : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    }

    private boolean isSet(final String key)
    {
        return null != settings.text(key, null);
    }

    /** The one sentence for a server that cannot listen. */
    static GatewayConfigurationException cannotListen(
        final String key, final InetSocketAddress address, final Throwable cause)
    {
        return new GatewayConfigurationException("cannot listen on " + HOST + "='" + address.getHostString() + "' " +
            key + "='" + address.getPort() + "' (" + cause.getMessage() +
            "): choose another port or address, or end the process that has it", cause);
    }
}
