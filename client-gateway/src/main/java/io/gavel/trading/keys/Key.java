package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/** An API key as a gateway uses it. For any thread. */
public final class Key
{
    /** What the holder of a key {@linkplain #isUnopened() that does not open} is told. */
    public static final String UNOPENED =
        "the gateway's master key does not open this API key: tell the venue's operator";

    private static final System.Logger LOGGER = System.getLogger(Key.class.getName());
    private static final int ED25519_ENCODED_LENGTH = 44;

    private final ApiKey key;
    private final Role role;
    private final MasterKey masterKey;
    private final Clock clock;
    // Both are worked out at the first use. A key that can't be used has no secret, and no address may use it.
    private volatile Predicate<InetAddress> allowed;
    private byte[] secret;
    private String sealingKey;

    /** A trader's key. */
    public Key(final ApiKey key, final MasterKey masterKey)
    {
        this(key, masterKey, Clock.systemUTC());
    }

    Key(final ApiKey key, final MasterKey masterKey, final Clock clock)
    {
        this(key, Role.TRADER, masterKey, clock);
    }

    Key(final ApiKey key, final Role role, final MasterKey masterKey, final Clock clock)
    {
        this.role = role;
        this.clock = clock;
        this.key = key;
        this.masterKey = masterKey;
    }

    public String keyId()
    {
        return key.keyId();
    }

    public int participantId()
    {
        return key.participantId();
    }

    public KeyKind kind()
    {
        return key.kind();
    }

    public KeyRights rights()
    {
        return key.rights();
    }

    /** Whether it may register destinations and ask for withdrawals. Its {@link #rights()} say nothing about that. */
    public boolean mayWithdraw()
    {
        return key.mayWithdraw();
    }

    /** Its owner's. The venue revokes the keys of a participant who gets another role. */
    public Role role()
    {
        return role;
    }

    /** Null for never. */
    public Instant expireTime()
    {
        return key.expireTimeNs() == 0 ? null : Instant.ofEpochSecond(0, key.expireTimeNs());
    }

    /** By the gateway's clock. */
    public boolean isExpired()
    {
        return key.expireTimeNs() != 0 && expireTime().isBefore(clock.instant());
    }

    /** That may use it; none for all. */
    public List<String> addresses()
    {
        return key.addresses().isEmpty() ? List.of() : List.of(key.addresses().split(","));
    }

    public boolean allows(final InetAddress address)
    {
        open();
        return allowed.test(address);
    }

    /** Whether a signature, in hex or Base64, is this key's of a text. One that is null or garbage is not. */
    public boolean isSigned(final byte[] text, final String signature)
    {
        if (signature == null)
        {
            return false;
        }
        open();
        try
        {
            // Signatures have 32 or 64 bytes: 44 or 88 characters in Base64.
            final byte[] bytes = signature.length() % 64 == 0 ?
                HexFormat.of().parseHex(signature) : Base64.getDecoder().decode(signature);
            if (key.kind() != KeyKind.ED25519)
            {
                return secret != null && MessageDigest.isEqual(MasterKey.hmac(secret, text), bytes);
            }
            final Signature verifier = verifier(key.credential());
            verifier.update(text);
            return verifier.verify(bytes);
        }
        catch (final IllegalArgumentException | GeneralSecurityException e)
        {
            return false;
        }
    }

    /** Whether a text is the secret; never for Ed25519. */
    public boolean hasSecret(final String text)
    {
        open();
        return secret != null && text != null && MessageDigest.isEqual(secret, MasterKey.bytes(text));
    }

    /** Whether it has a secret that the gateway's master key does not open. */
    public boolean isUnopened()
    {
        return key.kind() == KeyKind.HMAC_SHA256 && sealingKey() == null;
    }

    /** The same without trying. */
    boolean hasFailedToOpen()
    {
        return allowed != null && isUnopened();
    }

    /** What its secret was sealed with; null where it has none that opens. */
    String sealingKey()
    {
        open();
        return sealingKey;
    }

    /** Null where it has none that opens. */
    String secret()
    {
        open();
        return secret == null ? null : new String(secret, StandardCharsets.UTF_8);
    }

    /** Whether the other one is this key with its secret sealed anew. */
    boolean isResealedAs(final Key other)
    {
        return sealingKey() != null && other.sealingKey() != null && MessageDigest.isEqual(secret, other.secret) &&
            hasTermsOf(other.key);
    }

    static Signature verifier(final byte[] publicKey) throws GeneralSecurityException
    {
        final Signature verifier = Signature.getInstance("Ed25519");
        verifier.initVerify(KeyFactory.getInstance("Ed25519")
            .generatePublic(new X509EncodedKeySpec(Arrays.copyOf(publicKey, ED25519_ENCODED_LENGTH))));
        return verifier;
    }

    private void open()
    {
        if (allowed == null)
        {
            try
            {
                if (key.kind() != KeyKind.ED25519)
                {
                    final MasterKey.Opened opened = masterKey.open(key);
                    secret = MasterKey.bytes(opened.secret());
                    sealingKey = opened.sealingKey();
                }
                allowed = key.addresses().isEmpty() ? address -> true : new Networks(addresses());
            }
            catch (final IllegalArgumentException e)
            {
                LOGGER.log(System.Logger.Level.WARNING, "API key " + keyId() + " is refused: " + e.getMessage());
                allowed = address -> false;
            }
        }
    }

    /** An id may be given again after its key was revoked. */
    boolean isSame(final ApiKey other)
    {
        return Arrays.equals(key.credential(), other.credential()) && hasTermsOf(other);
    }

    private boolean hasTermsOf(final ApiKey other)
    {
        return other.equals(new ApiKey(key.keyId(), key.participantId(), key.kind(), key.rights(), key.expireTimeNs(),
            key.addresses(), other.credential(), key.mayWithdraw()));
    }
}
