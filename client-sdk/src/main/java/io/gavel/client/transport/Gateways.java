package io.gavel.client.transport;

import io.gavel.text.TrustFile;
import io.gavel.venue.Members;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client gateways by which a venue is reached over TLS.
 *
 * @param names these and all other addresses that were given. A journal knows its venue by any of them.
 */
public record Gateways(List<Members.Node> addresses, Members names, SSLContext tls)
{
    private static final String SCHEME = "tls://";
    private static final Pattern ADDRESS = Pattern.compile("(tls://)?([\\w.-]+|\\[[0-9a-fA-F:.]+]):(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    /** Whether the members of a venue name a gateway. */
    public static boolean areIn(final String members)
    {
        return members != null && members.contains(SCHEME);
    }

    /**
     * Reads {@code tls://host:port,...}.
     *
     * @param tls null to trust what the JVM trusts.
     */
    public static Gateways parse(final String members, final SSLContext tls)
    {
        final List<Members.Node> addresses = new ArrayList<>();
        final List<Members.Node> names = new ArrayList<>();
        for (final String part : members.split(",", -1))
        {
            final Matcher address = ADDRESS.matcher(part.strip());
            final int port = address.matches() ? Integer.parseInt(address.group(3)) : 0;
            if (port < 1 || port > PORT_MAX)
            {
                throw new IllegalArgumentException("member '" + part + "': expected tls://host:port");
            }
            names.add(new Members.Node(names.size(), address.group(2), port));
            if (address.group(1) != null)
            {
                addresses.add(names.get(names.size() - 1));
            }
        }
        try
        {
            return new Gateways(addresses, new Members(names), tls != null ? tls : SSLContext.getDefault());
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalArgumentException("this JVM's trust store cannot be used: " + e.getMessage(), e);
        }
    }

    /** A context that trusts the certificates of a PEM file, and no others. */
    public static SSLContext trusting(final Path certificates)
    {
        try
        {
            return TrustFile.read(certificates);
        }
        catch (final IOException e)
        {
            throw new IllegalArgumentException(
                certificates + " cannot be read (" + e + "): expected certificates as PEM", e);
        }
    }
}
