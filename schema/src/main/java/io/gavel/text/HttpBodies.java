package io.gavel.text;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the body of an HTTP answer as UTF-8, up to a bound. */
public final class HttpBodies
{
    public static final int BYTES_MAX = 16 << 20;

    private HttpBodies()
    {
    }

    /** @throws IOException also if the body is too long. */
    public static String read(final InputStream body) throws IOException
    {
        final byte[] bytes = body.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX)
        {
            throw new IOException("the answer has more than " + BYTES_MAX + " bytes");
        }
        return new String(bytes, UTF_8);
    }

    /** A body that is too long ends its request with an {@link IOException}. */
    public static BodyHandler<String> handler()
    {
        return BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), BYTES_MAX);
    }
}
