package io.gavel.venue;

import io.aeron.security.CredentialsSupplier;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Proves a caller to a node's archive. A participant does so by SCRAM, as at logon. A node, and a follower that is no
 * participant, answer the archive's challenge with its HMAC-SHA-256 under a key. The nodes' key and the followers'
 * are each derived from the verifier in the nodes' configuration, unless that names a random one. An archive that asks
 * nothing ignores the credentials.
 *
 * <p>It keeps nothing of a logon, because Aeron shares one supplier among the replications of an archive.
 */
public final class ArchiveCredentials implements CredentialsSupplier
{
    /** The first message of a node. */
    public static final String NODE = "key=node";

    /** The first message of a follower that has the follower key. */
    public static final String FOLLOWER = "key=follower";

    /** The environment variable that holds the follower key. */
    public static final String FOLLOWER_KEY_VARIABLE = "GAVEL_FOLLOWER_KEY";

    /** No credentials. An archive refuses them, and {@link #refusal} then says what to give. */
    public static final ArchiveCredentials NONE = new ArchiveCredentials(
        "a caller without credentials: set " + FOLLOWER_KEY_VARIABLE + " as './gavel credential follower --config " +
        "FILE' prints it, or give a command an operator's password", () -> "", (challenge) -> "");

    private static final int NONCE_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String refused;
    private final Supplier<String> first;
    private final UnaryOperator<String> answer;

    private ArchiveCredentials(final String refused, final Supplier<String> first, final UnaryOperator<String> answer)
    {
        this.refused = refused;
        this.first = first;
        this.answer = answer;
    }

    /** A participant's. The password is copied. */
    public static ArchiveCredentials ofParticipant(final String name, final char[] password)
    {
        final char[] copy = password.clone();
        return new ArchiveCredentials(name + ": check the password and the role",
            () -> ScramSha256.clientFirst(name, nonce()),
            (challenge) -> ScramSha256.clientFinal(copy, ScramSha256.clientFirst(
                name, ScramSha256.attribute(challenge, 'r').substring(0, 2 * NONCE_BYTES)), challenge));
    }

    /** A node's, given {@code gavel.operator.verifier}, where the nodes have no {@code gavel.node.key}. */
    public static ArchiveCredentials ofNode(final ScramSha256.Verifier verifier)
    {
        return ofNode(verifier.serverKey());
    }

    /** A node's, given {@code gavel.node.key}. */
    public static ArchiveCredentials ofNode(final byte[] nodeKey)
    {
        return ofKey("this node: all nodes need the same gavel.node.key, or else the same gavel.operator.verifier",
            NODE, key(nodeKey, NODE));
    }

    /**
     * A follower's.
     *
     * @param key as {@link #followerKey} gives it; null or blank for {@link #NONE}.
     * @throws IllegalArgumentException where it is no key.
     */
    public static ArchiveCredentials ofFollower(final String key)
    {
        if (null == key || key.isBlank())
        {
            return NONE;
        }
        if (!key.strip().matches("[0-9a-f]{64}"))
        {
            throw new IllegalArgumentException("expected a follower key of 64 hexadecimal digits, as " +
                "'./gavel credential follower --config FILE' prints it");
        }
        return ofKey("this follower key: print the venue's by './gavel credential follower --config FILE'", FOLLOWER,
            HexFormat.of().parseHex(key.strip()));
    }

    /** A random follower key, for {@code gavel.follower.key} in the nodes' configuration. */
    public static String newFollowerKey()
    {
        return nonce() + nonce();
    }

    /** A random node key, for {@code gavel.node.key} in the nodes' configuration. */
    public static String newNodeKey()
    {
        return newFollowerKey();
    }

    /** The follower key of nodes that have this verifier, and no {@code gavel.follower.key}. */
    public static String followerKey(final ScramSha256.Verifier verifier)
    {
        return HexFormat.of().formatHex(key(verifier.serverKey(), FOLLOWER));
    }

    /** Random hexadecimal digits for one logon. */
    public static String nonce()
    {
        final byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return HexFormat.of().formatHex(nonce);
    }

    private static byte[] key(final byte[] secret, final String use)
    {
        return ScramSha256.hmac(secret, "archive " + use);
    }

    private static ArchiveCredentials ofKey(final String refused, final String first, final byte[] key)
    {
        return new ArchiveCredentials(
            refused, () -> first, (challenge) -> HexFormat.of().formatHex(ScramSha256.hmac(key, challenge)));
    }

    @Override
    public byte[] encodedCredentials()
    {
        return first.get().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] onChallenge(final byte[] challenge)
    {
        return answer.apply(new String(challenge, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
    }

    /** Tells a person that a node's archive refused these credentials, and what to do. */
    public String refusal(final int nodeId)
    {
        return "the archive of node " + nodeId + " refuses " + refused;
    }
}
