package io.gavel.chaos.hostile;

import io.gavel.mutation.RawCaller;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

import static io.gavel.mutation.RawCaller.frame;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Mutated frames and messages for one WebSocket. Samples have single quotes for double ones. */
record WebSocketVolleys(int port, String path, String headers)
{
    static final Logon NOBODY = wire -> {};

    private static final int FINAL = 0x80;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int LENGTH_IN_16_BITS = 126;
    private static final int LENGTH_IN_64_BITS = 127;
    private static final int PONG_MS = 2_000;

    /** Logs on over a socket that has just been opened. */
    @FunctionalInterface
    interface Logon
    {
        void logOn(Wire wire) throws IOException;
    }

    /** Frames with mutated bytes. */
    Volley raw(final int messages)
    {
        final byte[] json = "{\"op\":\"none\"}".getBytes(UTF_8);
        final List<byte[]> samples = List.of(frame(FINAL | TEXT, json), frame(TEXT, json), frame(FINAL, json),
            frame(FINAL | BINARY, new byte[200]), frame(FINAL | PING, json), frame(FINAL | CLOSE, new byte[]{3, -24}));
        return Wire.volley("raw WebSocket frames", messages, port, wire -> open(wire).raw(() -> samples));
    }

    /** Well-framed text with mutated JSON. A ping behind each shows whether the socket is still open. */
    Volley messages(final String kind, final int messages, final Logon logon, final Supplier<List<String>> samples)
    {
        return Wire.volley(kind, messages, port, wire ->
        {
            logon.logOn(open(wire));
            return mutator -> wire.survives(PONG_MS, () ->
            {
                send(wire, mutator.text(samples.get().stream().map(text -> text.replace('\'', '"')).toList()));
                wire.write(frame(FINAL | PING, new byte[0]));
                return null != receive(wire, PONG);
            });
        });
    }

    private Wire open(final Wire wire) throws IOException
    {
        wire.write(RawCaller.upgrade(path, headers));
        Wire.expect(" 101 ", wire.readUntil("\r\n\r\n"));
        return wire;
    }

    /** Sends a valid message, and gives the first answer of a type. */
    static String ask(final Wire wire, final String message, final String type) throws IOException
    {
        send(wire, message.replace('\'', '"'));
        String last = "";
        for (String answer = receive(wire, TEXT); null != answer; answer = receive(wire, TEXT))
        {
            if (answer.contains("\"type\":\"" + type + "\""))
            {
                return answer;
            }
            last = answer;
        }
        throw new IOException("expected a message of the type " + type + ", but the socket closed after " + last);
    }

    private static void send(final Wire wire, final String text) throws IOException
    {
        wire.write(frame(FINAL | TEXT, text.getBytes(UTF_8)));
    }

    /** Passes over other frames. Null where the server closes the socket. */
    private static String receive(final Wire wire, final int wanted) throws IOException
    {
        while (true)
        {
            final int opcode = wire.in.readUnsignedByte() & 0x0F;
            final int length = wire.in.readUnsignedByte();
            final byte[] payload = wire.in.readNBytes(LENGTH_IN_16_BITS == length ? wire.in.readUnsignedShort() :
                LENGTH_IN_64_BITS == length ? Math.toIntExact(wire.in.readLong()) : length);
            if (wanted == opcode || CLOSE == opcode)
            {
                return wanted == opcode ? new String(payload, UTF_8) : null;
            }
        }
    }
}
