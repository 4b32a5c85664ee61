package io.gavel.ops.status;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.text.TextListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/** Follows one book over a gateway's WebSocket, and its trades where they are asked for. */
public final class BookStream implements AutoCloseable
{
    /** The channel of the book. */
    public static final String BOOK = "book.l2";

    /** Most levels of a side that the gateway streams. */
    public static final int DEPTH_MAX = 100;

    private static final List<Integer> DEPTHS = List.of(10, 25, DEPTH_MAX);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final BookView view;
    private final BiConsumer<BookStream, JsonNode> listener;
    private final WebSocket socket;

    /**
     * Connects and subscribes.
     *
     * @param listener of the messages, once the book has taken them; called on a thread of the connection.
     * @throws CommandFailure where the gateway cannot be reached.
     */
    public BookStream(
        final URI gateway,
        final String symbol,
        final int depth,
        final boolean withTrades,
        final BiConsumer<BookStream, JsonNode> listener)
    {
        this.listener = listener;
        view = new BookView(symbol, depth);
        final URI uri = URI.create("ws://" + gateway.getHost() + ":" + gateway.getPort() + "/v1/stream");
        final TextListener messages = new TextListener(this::onText);
        messages.end().whenComplete((status, error) -> end.completeExceptionally(new IllegalStateException(
            null == error ? "the gateway closed the stream (" + status + ")" :
            "the stream broke: " + Errors.describe(error), error)));
        try
        {
            socket = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT)
                .build().newWebSocketBuilder().connectTimeout(CONNECT_TIMEOUT).buildAsync(uri, messages).join();
        }
        catch (final CompletionException e)
        {
            throw new CommandFailure("no WebSocket at " + uri + ": " + Errors.describe(e), e);
        }
        // One after the other: the socket takes a message only when the one before it is on its way.
        final int streamed = DEPTHS.stream().filter(each -> each >= depth).findFirst().orElse(DEPTH_MAX);
        socket.sendText(Output.object().put("op", "subscribe").put("channel", BOOK).put("symbol", symbol)
            .put("depth", streamed).toString(), true).join();
        if (withTrades)
        {
            socket.sendText(Output.object().put("op", "subscribe").put("channel", "trades").put("symbol", symbol)
                .toString(), true).join();
        }
    }

    /** Fails where the stream does, with the reason. */
    public CompletableFuture<Void> end()
    {
        return end;
    }

    /** The book as it is now, for {@code --json}. */
    public synchronized ObjectNode document()
    {
        return view.document();
    }

    synchronized String text()
    {
        return view.text();
    }

    private void onText(final String text)
    {
        try
        {
            onMessage(Output.JSON.readTree(text));
        }
        catch (final RuntimeException e)
        {
            end.completeExceptionally(e);
        }
    }

    private void onMessage(final JsonNode message)
    {
        final String type = message.path("type").asString();
        if ("error".equals(type))
        {
            throw new IllegalStateException(message.path("message").asString("the gateway refused"));
        }
        if (BOOK.equals(message.path("channel").asString()))
        {
            synchronized (this)
            {
                if ("snapshot".equals(type))
                {
                    view.snapshot(message);
                }
                else
                {
                    view.delta(message);
                }
            }
        }
        listener.accept(this, message);
    }

    @Override
    public void close()
    {
        end.complete(null);
        socket.abort();
    }
}
