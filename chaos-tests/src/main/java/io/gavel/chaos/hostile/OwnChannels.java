package io.gavel.chaos.hostile;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The channels that a hostile message may name. A node sends to the channel that a caller names, and looks its host
 * up. So each of these names the drill's own socket, or no address at all, and a mutation may not change one.
 */
record OwnChannels(List<String> all)
{
    private static final String SCHEME = "aeron:";
    // No buffer has so many bytes behind a message, so such a length can't be read as a longer channel.
    private static final int LENGTH_BEYOND_ANY_BUFFER = 1 << 30;

    /** For a port of the loopback address that the drill holds open. The first one is valid. */
    static OwnChannels of(final int port)
    {
        final String own = "aeron:udp?endpoint=" + Wire.HOST + ":" + port;
        final String withoutPort = "aeron:udp?endpoint=" + Wire.HOST + ":";
        return new OwnChannels(Stream.concat(
            Stream.of("", "|term-length=1g|sparse=false", "|term-length=3", "|mtu=0", "|session-id=x", "|linger=-1",
                "|tags=1,2", "|control-mode=response", "|fc=min,g:/9", "|init-term-id=1|term-id=0|term-offset=7",
                "|so-sndbuf=2047m", "|eos=", "|").map(parameters -> own + parameters),
            // A node once took these words in an error for a sign that its own files were damaged.
            Stream.of(withoutPort + "position not aligned to a data header", withoutPort + "No space left on device",
                "aeron:udp", "aeron:ipc", "aeron:tcp?", "")).toList());
    }

    /** Whether each channel in an SBE message is one of these, whole and behind its own length or an absurd one. */
    boolean areAllOwn(final byte[] message)
    {
        final String text = new String(message, ISO_8859_1);
        for (int at = text.indexOf(SCHEME); at >= 0; at = text.indexOf(SCHEME, at + 1))
        {
            if (at < Integer.BYTES)
            {
                return false;
            }
            final int length = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN).getInt(at - Integer.BYTES);
            final boolean isAbsurd = length < 0 || length >= LENGTH_BEYOND_ANY_BUFFER;
            final boolean isOwn = !isAbsurd && length <= text.length() - at &&
                all.contains(text.substring(at, at + length));
            if (!isAbsurd && !isOwn)
            {
                return false;
            }
        }
        return true;
    }
}
