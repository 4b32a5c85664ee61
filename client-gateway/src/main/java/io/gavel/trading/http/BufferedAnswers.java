package io.gavel.trading.http;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes an answer at once, and sends it when its handler is done. Javalin writes by a stream that blocks: a few clients
 * that ask and never read would hold all threads.
 */
final class BufferedAnswers extends Handler.Wrapper
{
    // While so much waits for its readers, only small answers are sent.
    private static final long UNSENT_BYTES_MAX = 64 * 1024 * 1024;
    // Downloads are large, and must leave room for the answers that trading needs.
    private static final long UNSENT_BEFORE_DOWNLOAD_BYTES_MAX = UNSENT_BYTES_MAX / 2;
    private static final int SMALL_BYTES = 8 * 1024;

    private final AtomicLong unsentBytes = new AtomicLong();

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) throws Exception
    {
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        return super.handle(request, new Response.Wrapper(request, response)
        {
            @Override
            public void write(final boolean isLast, final ByteBuffer content, final Callback written)
            {
                if (content != null)
                {
                    body.writeBytes(BufferUtil.toArray(content));
                    content.position(content.limit());
                }
                written.succeeded();
            }
        }, Callback.from(() -> send(response, body.toByteArray(), callback), callback::failed));
    }

    private static long unsentBytesMax(final Response response)
    {
        return response.getHeaders().contains("Content-Disposition") ?
            UNSENT_BEFORE_DOWNLOAD_BYTES_MAX : UNSENT_BYTES_MAX;
    }

    private void send(final Response response, final byte[] body, final Callback callback)
    {
        if (body.length == 0)
        {
            callback.succeeded();
        }
        else if (body.length > SMALL_BYTES && unsentBytes.get() > unsentBytesMax(response))
        {
            response.reset();
            response.setStatus(503);
            response.getHeaders().put("Retry-After", 1);
            callback.succeeded();
        }
        else
        {
            unsentBytes.addAndGet(body.length);
            response.write(
                true, ByteBuffer.wrap(body), Callback.from(() -> unsentBytes.addAndGet(-body.length), callback));
        }
    }
}
