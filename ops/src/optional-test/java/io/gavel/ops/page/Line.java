package io.gavel.ops.page;

import org.agrona.CloseHelper;
import org.awaitility.Awaitility;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Passes a page's requests and streams on to a gateway. A test can make it slow, lossy or dead. */
final class Line implements AutoCloseable
{
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String LIVE = "\"state\":\"LIVE\"";

    private final Supplier<URI> gateway;
    private final List<WebSocketPeer> peers = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final int port;
    private ServerSocket listener;
    // Messages that a slow line has not brought yet; null where the line is fast.
    private List<Runnable> late;
    private String held;
    private String cutOff;
    private String state = LIVE;
    private String feedMessage;
    private boolean losesDelta;

    Line(final Supplier<URI> gateway) throws IOException
    {
        this.gateway = gateway;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        port = listener.getLocalPort();
        accept(listener);
    }

    String url()
    {
        return "http://127.0.0.1:" + port + "/";
    }

    /** Shows the page this state of the feed, which a sandbox's never leaves LIVE for. */
    synchronized void state(final String newState)
    {
        state = "\"state\":\"" + newState + "\"";
        tell(feedMessage);
    }

    /** Sends every stream a message. */
    synchronized void tell(final String message)
    {
        peers.forEach(peer -> send(peer, message));
    }

    synchronized void loseNextDelta()
    {
        losesDelta = true;
    }

    synchronized boolean hasLostDelta()
    {
        return !losesDelta;
    }

    /** How often a page sent this message. */
    synchronized long timesReceived(final String message)
    {
        return received.stream().filter(message::equals).count();
    }

    /** Every address of a REST request so far. */
    synchronized List<String> asked()
    {
        return asked.stream().filter(address -> address.startsWith("/v1/")).toList();
    }

    /** Lets the answers to addresses with this text in them wait, until the next call; null for none. */
    synchronized void hold(final String text)
    {
        held = text;
        notifyAll();
    }

    /** Breaks off the answers to addresses with this text in them in the middle, until the next call; null for none. */
    synchronized void cutOff(final String text)
    {
        cutOff = text;
    }

    /** Lets the messages of the streams wait, or brings those that do. */
    synchronized void delayStreams(final boolean isSlow)
    {
        final List<Runnable> waiting = late;
        late = isSlow ? new ArrayList<>() : null;
        if (null != waiting)
        {
            waiting.forEach(Runnable::run);
        }
    }

    /** Comes back on the same port after {@link #close}. */
    void reopen()
    {
        // The port is free once the thread in accept has let go of the listener that was closed.
        listener = Awaitility.await().ignoreExceptionsInstanceOf(BindException.class)
            .until(() -> new ServerSocket(port, 50, InetAddress.getLoopbackAddress()), Objects::nonNull);
        accept(listener);
    }

    /** Nothing listens any more, and every stream is closed. */
    @Override
    public synchronized void close()
    {
        hold(null);
        CloseHelper.close(listener);
        peers.forEach(peer -> CloseHelper.close(peer::close));
        peers.clear();
    }

    private void accept(final ServerSocket server)
    {
        start(() ->
        {
            while (!server.isClosed())
            {
                final Socket socket = server.accept();
                start(() -> serve(server, socket));
            }
        });
    }

    private interface Work
    {
        void run() throws IOException, InterruptedException;
    }

    private static void start(final Work work)
    {
        final Thread thread = new Thread(() -> attempt(work), "line");
        thread.setDaemon(true);
        thread.start();
    }

    private static void attempt(final Work work)
    {
        try
        {
            work.run();
        }
        catch (final IOException | InterruptedException | CompletionException e)
        {
            // Both ends leave connections as they like. What a test misses then, it finds missing in the page.
            System.err.println("a connection of the line ended: " + e);
        }
    }

    private void serve(final ServerSocket server, final Socket socket) throws IOException, InterruptedException
    {
        try (socket)
        {
            final BufferedReader reader = new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            final String request = reader.readLine();
            String key = null;
            for (String line = reader.readLine(); null != line && !line.isEmpty(); line = reader.readLine())
            {
                if (line.toLowerCase(Locale.ROOT).startsWith("sec-websocket-key:"))
                {
                    key = line.substring(line.indexOf(':') + 1).trim();
                }
            }
            // A browser may have opened the connection ahead, while the line was up.
            if (null == request || server.isClosed())
            {
                return;
            }
            final String address = request.split(" ")[1];
            if (null != key)
            {
                stream(new WebSocketPeer(socket, key), address);
            }
            else
            {
                answer(socket.getOutputStream(), address);
            }
        }
    }

    private void answer(final OutputStream out, final String address) throws IOException, InterruptedException
    {
        final boolean isCutOff = admit(address);
        // This charset keeps every byte.
        final HttpResponse<String> response = CLIENT.send(HttpRequest.newBuilder(gateway.get().resolve(address))
            .build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
        final String body = withState(response.body());
        out.write(("HTTP/1.1 " + response.statusCode() + " Answer\r\nContent-Type: " +
            response.headers().firstValue("Content-Type").orElseThrow() + "\r\nContent-Length: " + body.length() +
            "\r\nConnection: close\r\n\r\n" + (isCutOff ? body.substring(0, body.length() / 2) : body))
            .getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Waits as long as the address is held; answers whether the answer is to be cut off. */
    private synchronized boolean admit(final String address) throws InterruptedException
    {
        asked.add(address);
        while (null != held && address.contains(held))
        {
            wait();
        }
        return null != cutOff && address.contains(cutOff);
    }

    private void stream(final WebSocketPeer peer, final String address) throws IOException
    {
        synchronized (this)
        {
            peers.add(peer);
        }
        final WebSocket upstream = CLIENT.newWebSocketBuilder()
            .buildAsync(URI.create("ws://" + gateway.get().getAuthority() + address), new Downstream(peer)).join();
        try
        {
            for (String text = peer.receive(); null != text; text = peer.receive())
            {
                synchronized (this)
                {
                    received.add(text);
                }
                upstream.sendText(text, true).join();
            }
        }
        finally
        {
            upstream.abort();
            synchronized (this)
            {
                peers.remove(peer);
            }
        }
    }

    private final class Downstream implements WebSocket.Listener
    {
        private final WebSocketPeer peer;
        private final StringBuilder text = new StringBuilder();

        Downstream(final WebSocketPeer peer)
        {
            this.peer = peer;
        }

        @Override
        public CompletionStage<?> onText(final WebSocket socket, final CharSequence part, final boolean isLast)
        {
            text.append(part);
            if (isLast)
            {
                onMessage(peer, text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    private synchronized void onMessage(final WebSocketPeer peer, final String message)
    {
        if (message.contains(LIVE))
        {
            feedMessage = message;
        }
        if (losesDelta && message.startsWith("{\"channel\":\"book.l2\",\"type\":\"update\""))
        {
            losesDelta = false;
            return;
        }
        send(peer, message);
    }

    private synchronized void send(final WebSocketPeer peer, final String message)
    {
        if (null != late)
        {
            late.add(() -> send(peer, message));
            return;
        }
        attempt(() -> peer.send(withState(message)));
    }

    private synchronized String withState(final String text)
    {
        return text.replace(LIVE, state);
    }
}
