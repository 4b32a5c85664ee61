package io.gavel.chaos.hostile;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A TCP connection to a port of the loopback address. */
final class Wire implements AutoCloseable
{
    static final String HOST = "127.0.0.1";
    static final int ANSWER_MS = 60_000;

    private static final int HANG_UP_MS = 100;

    final DataInputStream in;

    private final Socket socket;

    /** Says what comes before the mutated messages, and gives the way to send those. */
    @FunctionalInterface
    interface Greeting<T>
    {
        T greet(Wire wire) throws IOException;
    }

    /** An exchange in the course of which the server may hang up. */
    @FunctionalInterface
    interface Exchange
    {
        boolean run() throws IOException;
    }

    Wire(final int port) throws IOException
    {
        this(SocketFactory.getDefault(), port);
    }

    private Wire(final SocketFactory sockets, final int port) throws IOException
    {
        socket = sockets.createSocket(InetAddress.getByName(HOST), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_MS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    static Volley volley(final String kind, final int messages, final int port, final Greeting<Volley.Sender> greeting)
    {
        return volley(kind, messages, SocketFactory.getDefault(), port, greeting);
    }

    static Volley volley(final String kind, final int messages, final SocketFactory sockets, final int port,
        final Greeting<Volley.Sender> greeting)
    {
        return new Volley(kind, messages,
            () -> dial(sockets, port, wire -> new Volley.Line(greeting.greet(wire), wire)));
    }

    /** Connects, and hangs up again if the greeting fails. */
    static Volley.Line dial(final SocketFactory sockets, final int port, final Greeting<Volley.Line> greeting)
        throws IOException
    {
        final Wire wire = new Wire(sockets, port);
        try
        {
            return greeting.greet(wire);
        }
        catch (final IOException | RuntimeException e)
        {
            wire.close();
            throw e;
        }
    }

    /** Sends bytes whose framing is mutated too. Nothing can follow those, so each has a connection of its own. */
    Volley.Sender raw(final Supplier<List<byte[]>> samples)
    {
        return mutator -> sendLast(mutator.bytes(samples.get()));
    }

    /** Sends, and reads on until the server hangs up or falls silent. Returns false. */
    boolean sendLast(final byte[] message) throws IOException
    {
        return survives(HANG_UP_MS, () ->
        {
            write(message);
            socket.shutdownOutput();
            in.transferTo(OutputStream.nullOutputStream());
            return false;
        });
    }

    /** False where the server hangs up or stays silent meanwhile. Both are fair answers to a mutated message. */
    boolean survives(final int silenceMaxMs, final Exchange exchange) throws IOException
    {
        try
        {
            socket.setSoTimeout(silenceMaxMs);
            return exchange.run();
        }
        catch (final EOFException | SocketException | SocketTimeoutException | SSLException refused)
        {
            return false;
        }
    }

    void write(final byte[] bytes) throws IOException
    {
        socket.getOutputStream().write(bytes);
    }

    /** Reads up to and including a text. */
    String readUntil(final String end) throws IOException
    {
        final StringBuilder text = new StringBuilder();
        while (text.indexOf(end, text.length() - end.length()) < 0)
        {
            text.append((char)in.readUnsignedByte());
        }
        return text.toString();
    }

    /** Gives an answer back, or throws where it lacks a text. */
    static String expect(final String part, final String answer) throws IOException
    {
        if (!answer.contains(part))
        {
            throw new IOException("expected " + part + ", actual " + answer);
        }
        return answer;
    }

    static byte[] bytes(final String text)
    {
        return text.getBytes(ISO_8859_1);
    }

    @Override
    public void close() throws IOException
    {
        socket.close();
    }
}
