package io.gavel.notifier;

import com.interaso.webpush.VapidKeys;
import com.interaso.webpush.WebPush;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.security.interfaces.ECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Prints the message of RFC 8291, section 5, as the notifier encrypts it. The library draws the salt and the sender's
 * key from the JVM, so this program, in a JVM of its own, makes that give the example's.
 */
final class RfcExample
{
    private static final Base64.Decoder BASE64 = Base64.getUrlDecoder();

    private RfcExample()
    {
    }

    /** From an uncompressed point on P-256. */
    static ECPublicKey publicKey(final String point) throws GeneralSecurityException
    {
        final String der =
            "3059301306072a8648ce3d020106082a8648ce3d030107034200" + HexFormat.of().formatHex(BASE64.decode(point));
        return (ECPublicKey)KeyFactory.getInstance("EC")
            .generatePublic(new X509EncodedKeySpec(HexFormat.of().parseHex(der)));
    }

    public static void main(final String[] args) throws GeneralSecurityException
    {
        final ECPublicKey sender =
            publicKey("BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8");
        final KeyPair pair = new KeyPair(sender, KeyFactory.getInstance("EC").generatePrivate(
            new ECPrivateKeySpec(
            new BigInteger(1, BASE64.decode("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")), sender.getParams())));
        Security.insertProviderAt(new Fixed(pair), 1);
        System.out.print(Texts.base64Url(PushCarrier.encrypt(new WebPush("mailto:", VapidKeys.generate()),
            "When I grow up, I want to be a watermelon",
            new Contacts.Browser("", "", NotifierRig.P256DH, NotifierRig.AUTH, 0))));
    }

    @SuppressWarnings("serial")
    private static final class Fixed extends Provider
    {
        Fixed(final KeyPair pair)
        {
            super("Fixed", "1", "the random values of an example");
            offer("SecureRandom", "Fixed", new Salt());
            offer("KeyPairGenerator", "EC", new Pair(pair));
        }

        private void offer(final String type, final String algorithm, final Object instance)
        {
            putService(new Service(this, type, algorithm, instance.getClass().getName(), null, null)
            {
                @Override
                public Object newInstance(final Object parameter)
                {
                    return instance;
                }
            });
        }
    }

    @SuppressWarnings("serial")
    private static final class Salt extends SecureRandomSpi
    {
        @Override
        protected void engineNextBytes(final byte[] bytes)
        {
            System.arraycopy(engineGenerateSeed(bytes.length), 0, bytes, 0, bytes.length);
        }

        @Override
        protected byte[] engineGenerateSeed(final int length)
        {
            return Arrays.copyOf(BASE64.decode("DGv6ra1nlYgDCS1FRnbzlw"), length);
        }

        @Override
        protected void engineSetSeed(final byte[] seed)
        {
            // It has one value.
        }
    }

    private static final class Pair extends KeyPairGeneratorSpi
    {
        private final KeyPair pair;

        Pair(final KeyPair pair)
        {
            this.pair = pair;
        }

        @Override
        public void initialize(final int size, final SecureRandom random)
        {
            // It has one value.
        }

        @Override
        public void initialize(final AlgorithmParameterSpec curve, final SecureRandom random)
        {
            // It has one value.
        }

        @Override
        public KeyPair generateKeyPair()
        {
            return pair;
        }
    }
}
