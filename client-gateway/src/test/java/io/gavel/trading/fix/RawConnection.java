package io.gavel.trading.fix;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A socket that speaks FIX without an engine, so that it can send what no engine would. A bar stands for SOH. */
final class RawConnection implements AutoCloseable
{
    private static final int PATIENCE_MS = 40_000;
    private static final Pattern TIME = Pattern.compile("<TIME([+-]\\d+)?>");
    private static final DateTimeFormatter TIMESTAMP =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private final Socket socket;
    private final InputStream in;

    RawConnection(final int port) throws IOException
    {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Fills in {@code <TIME>} and {@code <TIME+seconds>}, and BodyLength and CheckSum where they are missing. */
    static String frame(final String message)
    {
        final String text = TIME.matcher(message).replaceAll(time ->
            TIMESTAMP.format(Instant.now().plusSeconds(time.group(1) == null ? 0 : Long.parseLong(time.group(1)))));
        final int body = text.indexOf('|') + 1;
        final int trailer = text.lastIndexOf("|10=") + 1;
        final String sized = text.contains("|9=") ? text : text.substring(0, body) + "9=" +
            ((trailer > 0 ? trailer : text.length()) - body) + "|" + text.substring(body);
        return trailer > 0 ? sized :
            sized + String.format(Locale.ROOT, "10=%03d|", sized.replace('|', '\1').chars().sum() % 256);
    }

    /** By tag; the values of a tag that repeats are joined by commas. */
    static Map<Integer, String> fields(final String message)
    {
        final Map<Integer, String> fields = new TreeMap<>();
        for (final String field : message.split("\\|"))
        {
            final String[] parts = field.split("=", 2);
            fields.merge(Integer.valueOf(parts[0]), parts[1], (first, second) -> first + "," + second);
        }
        return fields;
    }

    /** Sends bytes as they are: false where the other side has hung up. */
    boolean write(final String bytes) throws IOException
    {
        try
        {
            socket.getOutputStream().write(bytes.replace('|', '\1').getBytes(ISO_8859_1));
            return true;
        }
        catch (final SocketException reset)
        {
            return false;
        }
    }

    /** The fields of the next message, whose length and check sum have to be right; none at the connection's end. */
    Map<Integer, String> read() throws IOException
    {
        final StringBuilder message = new StringBuilder();
        for (int next = readByte(); next >= 0; next = readByte())
        {
            message.append(next == 1 ? '|' : (char)next);
            final int trailer = message.length() - "10=000|".length();
            if (next == 1 && message.indexOf("|10=", trailer - 1) >= 0)
            {
                assertEquals(frame(message.substring(0, trailer).replaceFirst("\\|9=\\d+", "")), message.toString());
                return fields(message.toString());
            }
        }
        assertEquals("", message.toString(), "the connection ended inside a message");
        return Map.of();
    }

    private int readByte() throws IOException
    {
        try
        {
            return in.read();
        }
        catch (final SocketException reset)
        {
            return -1;
        }
    }

    @Override
    public void close() throws IOException
    {
        socket.close();
    }
}
