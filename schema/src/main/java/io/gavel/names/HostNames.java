package io.gavel.names;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * The addresses of a venue's nodes and gateways. The last good address of each is kept for as long as the process
 * runs. Libraries use this, as it changes nothing else in their JVM. For any thread.
 */
public final class HostNames
{
    private static final Pattern LITERAL = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|.*:.*");
    private static final AddressBook BOOK = new AddressBook(Long.MAX_VALUE, System::nanoTime);

    private HostNames()
    {
    }

    /** @throws UnknownHostException if the name has never resolved in this process. */
    public static InetAddress resolve(final String host) throws UnknownHostException
    {
        return LITERAL.matcher(host).matches() ?
            InetAddress.getByName(host) : BOOK.addresses(host, InetAddress::getAllByName)[0];
    }

    /** Looks up in the background a host that may be needed later, when DNS may be down. It may be called often. */
    public static void expect(final String host)
    {
        if (!LITERAL.matcher(host).matches())
        {
            BOOK.refresh(host, InetAddress::getAllByName);
        }
    }
}
