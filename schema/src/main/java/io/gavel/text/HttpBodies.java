package io.gavel.text;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the body of an HTTP answer as UTF-8, up to a bound. The JDK's own readers take whatever a server sends. */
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
            throw tooLong();
        }
        return new String(bytes, UTF_8);
    }

    /** A body that is too long ends its request with an {@link IOException}. */
    public static BodyHandler<String> handler()
    {
        return head -> new Bounded();
    }

    private static IOException tooLong()
    {
        return new IOException("the answer has more than " + BYTES_MAX + " bytes");
    }

    private static final class Bounded implements BodySubscriber<String>
    {
        private final BodySubscriber<String> text = BodySubscribers.ofString(UTF_8);
        private Flow.Subscription subscription;
        private long length;

        @Override
        public CompletionStage<String> getBody()
        {
            return text.getBody();
        }

        @Override
        public void onSubscribe(final Flow.Subscription given)
        {
            subscription = given;
            text.onSubscribe(given);
        }

        @Override
        public void onNext(final List<ByteBuffer> parts)
        {
            length += parts.stream().mapToLong(ByteBuffer::remaining).sum();
            if (length > BYTES_MAX)
            {
                text.onError(tooLong());
                subscription.cancel();
            }
            else
            {
                text.onNext(parts);
            }
        }

        @Override
        public void onError(final Throwable failure)
        {
            text.onError(failure);
        }

        @Override
        public void onComplete()
        {
            text.onComplete();
        }
    }
}
