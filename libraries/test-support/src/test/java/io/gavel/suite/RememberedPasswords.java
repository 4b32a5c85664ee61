package io.gavel.suite;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has a test JVM hash each password and salt only once. The JDK still computes every key. Hashing is slow on purpose,
 * and tests log on again and again with the same few passwords. JUnit finds this as it finds {@link DefaultWait}.
 */
public final class RememberedPasswords implements BeforeAllCallback
{
    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
    private static final Map<List<Object>, SecretKey> KEYS = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(final ExtensionContext context)
    {
        // Does nothing if it is there already.
        Security.insertProviderAt(new Remembering(), 1);
    }

    private static final class Remembering extends Provider
    {
        private static final long serialVersionUID = 1L;

        Remembering()
        {
            super("RememberedPasswords", "1", "remembers the keys of " + ALGORITHM);
            putService(new Service(this, "SecretKeyFactory", ALGORITHM, Factory.class.getName(), null, null)
            {
                @Override
                public Object newInstance(final Object parameter) throws NoSuchAlgorithmException
                {
                    return new Factory(SecretKeyFactory.getInstance(ALGORITHM, Security.getProvider("SunJCE")));
                }
            });
        }
    }

    private static final class Factory extends SecretKeyFactorySpi
    {
        private final SecretKeyFactory jdk;

        Factory(final SecretKeyFactory jdk)
        {
            this.jdk = jdk;
        }

        @Override
        protected SecretKey engineGenerateSecret(final KeySpec spec) throws InvalidKeySpecException
        {
            if (!(spec instanceof PBEKeySpec asked) || null == asked.getSalt())
            {
                return jdk.generateSecret(spec);
            }
            final List<Object> input = List.of(new String(asked.getPassword()),
                HexFormat.of().formatHex(asked.getSalt()), asked.getIterationCount(), asked.getKeyLength());
            if (!KEYS.containsKey(input))
            {
                KEYS.put(input, new SecretKeySpec(jdk.generateSecret(spec).getEncoded(), ALGORITHM));
            }
            return KEYS.get(input);
        }

        @Override
        protected KeySpec engineGetKeySpec(final SecretKey key, final Class<?> type) throws InvalidKeySpecException
        {
            return jdk.getKeySpec(key, type);
        }

        @Override
        protected SecretKey engineTranslateKey(final SecretKey key)
        {
            return key;
        }
    }
}
