package io.gavel.ops.venue;

import org.agrona.CloseHelper;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;

import java.io.IOException;
import java.net.Socket;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Scanner;
import java.util.function.Predicate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A broker's end of a FIX session, which keeps its sequence numbers over connections and never resets them. */
final class FixPeer implements AutoCloseable
{
    private static final int TIMEOUT_MS = 120_000;

    private final int port;
    private final String compId;
    private final String password;
    private Socket socket;
    private Scanner in;
    private int sentSeqNum;
    private int receivedSeqNum;

    FixPeer(final int port, final String compId, final String password)
    {
        this.port = port;
        this.compId = compId;
        this.password = password;
    }

    void logOn() throws IOException, InvalidMessage, FieldNotFound
    {
        close();
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new Scanner(socket.getInputStream(), ISO_8859_1);
        send("A", "98=0|108=120|554=" + password);
        await(message -> "A".equals(type(message)));
    }

    void send(final String type, final String fields) throws IOException
    {
        send(type, ++sentSeqNum, fields);
    }

    private void send(final String type, final int seqNum, final String fields) throws IOException
    {
        final Message message = new Message();
        message.getHeader().setString(8, "FIX.4.4");
        message.getHeader().setString(35, type);
        message.getHeader().setInt(34, seqNum);
        message.getHeader().setString(49, compId);
        message.getHeader().setString(56, "GAVEL");
        message.getHeader().setUtcTimeStamp(52, LocalDateTime.now(ZoneOffset.UTC), true);
        for (final String field : fields.replace("=now", "=" + message.getHeader().getOptionalString(52).orElseThrow())
            .split("\\|"))
        {
            message.setString(Integer.parseInt(field.split("=")[0]), field.split("=")[1]);
        }
        socket.getOutputStream().write(message.toString().getBytes(ISO_8859_1));
    }

    /** Fails on a Logout, and on a number that it has seen. It has nothing to resend, so it fills each gap. */
    Message await(final Predicate<Message> isWanted) throws IOException, InvalidMessage, FieldNotFound
    {
        while (true)
        {
            final String text = in.findWithinHorizon("(?s)8=.*?\u000110=\\d{3}\u0001", 0);
            assertNotNull(text, () -> "the connection has ended: " + in.ioException());
            final Message message = new Message(text);
            assertNotEquals("5", type(message), text);
            assertTrue(message.getHeader().getInt(34) > receivedSeqNum, text);
            receivedSeqNum = message.getHeader().getInt(34);
            if ("2".equals(type(message)))
            {
                send("4", message.getInt(7), "123=Y|36=" + (sentSeqNum + 1));
            }
            if (isWanted.test(message))
            {
                return message;
            }
        }
    }

    static String type(final Message message)
    {
        return message.getHeader().getOptionalString(35).orElseThrow();
    }

    @Override
    public void close()
    {
        CloseHelper.close(socket);
    }
}
