package io.gavel.notifier;

import com.interaso.webpush.VapidKeys;
import io.gavel.database.Sql;
import io.gavel.http.ApiException;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The keys that all processes of a notifier share. The first process makes them, and they never change. */
final class Keys
{
    // Finding one among the JDK's providers takes longer than using it.
    private static final ThreadLocal<Mac> MACS = new ThreadLocal<>();

    private volatile String secret;
    private volatile VapidKeys push;

    void load(final Store store)
    {
        if (null == secret)
        {
            store.run(this::read);
        }
    }

    private Void read(final Sql sql)
    {
        if (!sql.exists("SELECT id FROM notifier_keys"))
        {
            final VapidKeys made = VapidKeys.generate();
            sql.update("INSERT INTO notifier_keys VALUES (1, ?, ?, ?) ON CONFLICT DO NOTHING",
                Texts.random() + Texts.random(), made.getX509PublicKey(), made.getPkcs8PrivateKey());
        }
        final List<String> stored = sql.list(row -> List.of(row.getString(1), row.getString(2), row.getString(3)),
            "SELECT secret, push_public, push_private FROM notifier_keys").get(0);
        push = VapidKeys.create(stored.get(1), stored.get(2));
        secret = stored.get(0);
        return null;
    }

    /** By which push services know the venue (RFC 8292). */
    VapidKeys push()
    {
        return push;
    }

    /** 32 bytes for a purpose, which only this notifier can work out. */
    byte[] derive(final String purpose)
    {
        if (null == secret)
        {
            throw new ApiException(
                503, NotifierApi.UNAVAILABLE, "the notifier's database has not answered yet: try again later");
        }
        return hmac(secret.getBytes(StandardCharsets.UTF_8), purpose);
    }

    byte[] webhookSecret(final String person, final int generation)
    {
        return derive("webhook\n" + generation + "\n" + person);
    }

    static byte[] hmac(final byte[] key, final String text)
    {
        try
        {
            final Mac mac = null == MACS.get() ? Mac.getInstance("HmacSHA256") : MACS.get();
            MACS.set(mac);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
    }
}
