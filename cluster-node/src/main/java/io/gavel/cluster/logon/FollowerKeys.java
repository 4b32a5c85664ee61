package io.gavel.cluster.logon;

import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys by which a node lets followers in. A random one is also the secret behind the salts of names that nobody
 * has. docs/internals/decisions/closed-guards.md says why.
 */
public final class FollowerKeys
{
    private final String current;
    private final List<ArchiveCredentials> accepted;
    private final boolean isRandom;
    private final byte[] saltSecret;

    /**
     * The keys of a node's configuration.
     *
     * @param key      empty for the one that is derived from the verifier.
     * @param previous empty for none.
     * @throws IllegalArgumentException where one is no key.
     */
    public FollowerKeys(final ScramSha256.Verifier verifier, final String key, final String previous)
    {
        final String derived = ArchiveCredentials.followerKey(verifier);
        current = key.isBlank() ? derived : key.strip();
        accepted = Stream.of(current, previous).filter((each) -> !each.isBlank())
            .map(ArchiveCredentials::ofFollower).toList();
        isRandom = !current.equals(derived);
        saltSecret = HexFormat.of().parseHex(isRandom ? current : ArchiveCredentials.newFollowerKey());
    }

    /** The key that followers should be given. */
    public String current()
    {
        return current;
    }

    /** False where the key is derived from the operator's password, which its holders can then guess offline. */
    public boolean isRandom()
    {
        return isRandom;
    }

    List<ArchiveCredentials> accepted()
    {
        return accepted;
    }

    /** The salt in the challenge to a name that nobody has. It is the same at every port, and tells no password. */
    byte[] saltOfNobody(final String name)
    {
        return Arrays.copyOf(ScramSha256.hmac(saltSecret, "salt of nobody:" + name), ScramSha256.SALT_LENGTH);
    }
}
