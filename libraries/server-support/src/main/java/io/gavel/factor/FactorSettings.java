package io.gavel.factor;

import io.gavel.crypto.Crypto;

import java.net.URI;
import java.util.HexFormat;
import java.util.Locale;

import static java.nio.charset.StandardCharsets.UTF_8;

/** How a server checks second factors. All its instances need the same key. */
public final class FactorSettings
{
    /** The fewest characters of a key. */
    public static final int KEY_LENGTH_MIN = 32;

    final String key;
    final URI origin;

    /**
     * Checks the values.
     *
     * @param key    from which the apps' secrets and the challenges are derived. Keep it apart from the database.
     * @param origin the address that people see in their browsers; null to offer no passkeys.
     * @throws IllegalArgumentException where the key is short, or browsers allow no passkeys at the origin.
     */
    public FactorSettings(final String key, final URI origin)
    {
        if (key.length() < KEY_LENGTH_MIN)
        {
            throw new IllegalArgumentException(
                "expected a key of " + KEY_LENGTH_MIN + " or more characters, as from openssl rand -hex 32");
        }
        if (origin != null && !allowsPasskeys(origin))
        {
            throw new IllegalArgumentException(
                "passkeys need https://NAME or http://localhost, with a port or without, not " + origin);
        }
        this.key = key;
        this.origin = origin == null ? null : URI.create(origin.toString().toLowerCase(Locale.ROOT));
    }

    /** By which the instances that have this key know each other. It tells nothing of the key. */
    public String peerToken()
    {
        return HexFormat.of().formatHex(Crypto.hmac(key.getBytes(UTF_8)).doFinal("peer".getBytes(UTF_8)));
    }

    /** Browsers want a secure page, and a host's name in place of its IP address. */
    public static boolean allowsPasskeys(final URI origin)
    {
        return origin.getHost() != null &&
            origin.toString().matches("(?i)(https://[0-9.-]*[a-z][a-z0-9.-]*|http://localhost)(:[0-9]+)?/?");
    }
}
