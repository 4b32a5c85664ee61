package io.gavel.trading.keys;

import io.gavel.settings.Settings;
import io.netty.util.NetUtil;
import org.eclipse.jetty.util.InetAddressPattern;

import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;

/** Some addresses: single ones, and networks as 192.0.2.0/24. No name is ever looked up. */
public final class Networks implements Predicate<InetAddress>
{
    private final List<InetAddressPattern> networks;

    /** An {@link IllegalArgumentException} names what is neither an address nor a network. */
    public Networks(final List<String> texts)
    {
        networks = texts.stream().map(Networks::parse).toList();
    }

    private static InetAddressPattern parse(final String text)
    {
        final String wrong = "address '" + text + "': expected one as 192.0.2.7, or a network as 192.0.2.0/24";
        if (text == null || !text.matches("[0-9a-fA-F.:]+(/\\d{1,3})?") ||
            NetUtil.createInetAddressFromIpAddressString(text.split("/")[0]) == null)
        {
            throw new IllegalArgumentException(wrong);
        }
        return Settings.parsed(() -> InetAddressPattern.from(text), e -> new IllegalArgumentException(wrong, e));
    }

    @Override
    public boolean test(final InetAddress address)
    {
        return !networks.isEmpty() && networks.stream().anyMatch(network -> network.test(address));
    }
}
