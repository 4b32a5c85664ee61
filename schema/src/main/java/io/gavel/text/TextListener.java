package io.gavel.text;

import java.io.IOException;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Hands over the whole text messages of the JDK's WebSocket client as they come, and tells how the stream ended. */
public final class TextListener implements WebSocket.Listener
{
    private final MessageParts parts;
    private final CompletableFuture<Integer> end = new CompletableFuture<>();
    private final Handler handler;

    /** Takes each message, on a thread of the client. After it has thrown, it gets no more. */
    @FunctionalInterface
    public interface Handler
    {
        void onMessage(String text) throws IOException;
    }

    public TextListener(final Handler handler)
    {
        this(handler, MessageParts.LENGTH_MAX);
    }

    /** The same with another bound on a message's characters. */
    public TextListener(final Handler handler, final int lengthMax)
    {
        this.handler = handler;
        parts = new MessageParts(lengthMax);
    }

    /** The status with which the server closed. Fails with the error of the connection, or of the handler. */
    public CompletableFuture<Integer> end()
    {
        return end;
    }

    @Override
    public CompletionStage<?> onText(final WebSocket socket, final CharSequence part, final boolean isLast)
    {
        // The client passes an unchecked exception to onError.
        final String text = parts.add(part, isLast);
        try
        {
            if (null != text)
            {
                handler.onMessage(text);
            }
            socket.request(1);
        }
        catch (final IOException e)
        {
            end.completeExceptionally(e);
        }
        return null;
    }

    @Override
    public CompletionStage<?> onClose(final WebSocket socket, final int status, final String reason)
    {
        end.complete(status);
        return null;
    }

    @Override
    public void onError(final WebSocket socket, final Throwable error)
    {
        end.completeExceptionally(error);
    }
}
