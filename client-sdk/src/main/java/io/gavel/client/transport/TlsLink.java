package io.gavel.client.transport;

import io.gavel.names.HostNames;
import io.gavel.proof.RelayFrame;
import io.gavel.venue.Members;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One TLS connection to a gateway. A thread of its own connects and writes, and another one reads, so that the client's
 * thread never waits. A frame here is its kind's byte and its body.
 */
final class TlsLink implements AutoCloseable
{
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    // A gateway sends something each second.
    private static final int SILENCE_MAX_MS = 5_000;
    private static final int CLOSE_TIMEOUT_MS = 200;
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final byte[] END = {};

    private final BlockingQueue<byte[]> outbound = new ArrayBlockingQueue<>(64);
    private final BlockingQueue<byte[]> inbound = new ArrayBlockingQueue<>(1_024);
    private final AtomicReference<IOException> failure = new AtomicReference<>();
    // Closing this one never waits, as closing the TLS socket may.
    private final Socket socket = new Socket();
    private final Runnable onNews;
    private final Thread writer;
    private final Thread reader;
    private volatile SSLSocket secured;

    /** Begins to connect. Tells of each frame that comes, and of the end, on a thread of its own. */
    TlsLink(final Members.Node gateway, final SSLContext tls, final Runnable onNews)
    {
        this.onNews = onNews;
        writer = new Thread(() -> run(() -> connectAndWrite(gateway, tls)), "gavel-tls-writer");
        reader = new Thread(() -> run(this::read), "gavel-tls-reader");
        writer.setDaemon(true);
        reader.setDaemon(true);
        writer.start();
    }

    private interface Work
    {
        void run() throws IOException, InterruptedException;
    }

    /** False where too much waits to be written. */
    boolean offer(final byte[] frame)
    {
        return outbound.offer(frame);
    }

    /** The next frame that has come, or null. */
    byte[] poll()
    {
        return inbound.poll();
    }

    /** Why the connection has ended, once all its frames are taken; else null. */
    IOException failure()
    {
        final IOException cause = failure.get();
        return inbound.isEmpty() ? cause : null;
    }

    private void run(final Work work)
    {
        try
        {
            work.run();
        }
        catch (final IOException e)
        {
            failure.compareAndSet(null, e);
        }
        catch (final InterruptedException e)
        {
            failure.compareAndSet(null, new IOException("the connection was closed", e));
        }
        onNews.run();
    }

    private void connectAndWrite(final Members.Node gateway, final SSLContext tls)
        throws IOException, InterruptedException
    {
        socket.connect(
            new InetSocketAddress(HostNames.resolve(gateway.host()), gateway.basePort()), CONNECT_TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(SILENCE_MAX_MS);
        secured = (SSLSocket)tls.getSocketFactory().createSocket(socket, gateway.host(), gateway.basePort(), true);
        final SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        reader.start();
        final DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(secured.getOutputStream(), BUFFER_BYTES));
        for (byte[] frame = outbound.take(); frame != END; frame = outbound.take())
        {
            out.writeInt(frame.length);
            out.write(frame);
            if (outbound.isEmpty())
            {
                out.flush();
            }
        }
        out.flush();
    }

    private void read() throws IOException, InterruptedException
    {
        final DataInputStream in = new DataInputStream(new BufferedInputStream(secured.getInputStream(), BUFFER_BYTES));
        while (true)
        {
            final int length = in.readInt();
            if (length < 1 || length > RelayFrame.EGRESS_LENGTH_MAX)
            {
                throw new IOException("this is no port for the SDK: it sent a frame of " + length + " bytes");
            }
            final byte[] frame = new byte[length];
            in.readFully(frame);
            inbound.put(frame);
            onNews.run();
        }
    }

    /** Gives what waits a moment to be written, and ends the connection. */
    @Override
    public void close() throws IOException
    {
        try (socket)
        {
            if (secured != null && failure.get() == null && outbound.offer(END))
            {
                writer.join(CLOSE_TIMEOUT_MS);
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
        finally
        {
            writer.interrupt();
            reader.interrupt();
        }
    }
}
