package io.gavel.cluster.logon;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Reduces a channel that a caller names to what is harmless. Aeron would open it as given, with buffers of any size,
 * and quote it in errors. Over IPC it would write into this node's own streams.
 */
final class CallerChannels
{
    // A host and a port; no multicast group.
    private static final Pattern ENDPOINT =
        Pattern.compile("(?!22[4-9]\\.|23\\d\\.|\\[[fF]{2})(?:[\\w.-]{1,253}|\\[[\\w:.%]{2,64}]):([1-9]\\d{0,4})");
    private static final int PORT_MAX = 65_535;
    private static final Map<String, Predicate<String>> REPLAY_PARAMETERS = Map.of(
        CommonContext.SESSION_ID_PARAM_NAME, CallerChannels::isInt,
        CommonContext.EOS_PARAM_NAME, "false"::equals,
        CommonContext.ALIAS_PARAM_NAME, EventStream.UNHURRIED_ALIAS::equals,
        CommonContext.LINGER_PARAM_NAME, "0"::equals);

    private CallerChannels()
    {
    }

    /** Whether it is one host and one port. */
    static boolean isEndpoint(final String text)
    {
        final Matcher endpoint = ENDPOINT.matcher(text);
        return endpoint.matches() && Integer.parseInt(endpoint.group(1)) <= PORT_MAX;
    }

    /** Null where the text is no channel. */
    static ChannelUri parse(final String text)
    {
        try
        {
            return ChannelUri.parse(text);
        }
        catch (final IllegalArgumentException | IllegalStateException e)
        {
            // The caller counts it.
            return null;
        }
    }

    /** A channel to the given one's UDP endpoint; null where it has none, or is null. */
    static ChannelUri endpointOnly(final ChannelUri given)
    {
        if (null == given || !given.isUdp() || !isEndpoint(given.get(CommonContext.ENDPOINT_PARAM_NAME, "")))
        {
            return null;
        }
        return ChannelUri.parse("aeron:udp?endpoint=" + given.get(CommonContext.ENDPOINT_PARAM_NAME));
    }

    /** The same, with the parameters that a replay needs. */
    static ChannelUri ofArchive(final ChannelUri given)
    {
        final ChannelUri kept = endpointOnly(given);
        if (null != kept)
        {
            REPLAY_PARAMETERS.forEach((name, isValid) ->
            {
                if (isValid.test(given.get(name, "")))
                {
                    kept.put(name, given.get(name));
                }
            });
        }
        return kept;
    }

    private static boolean isInt(final String text)
    {
        return text.matches("-?\\d{1,10}") && Long.parseLong(text) == (int)Long.parseLong(text);
    }

    /** The first variable field of a message that is whole, which is where requests name their channel. */
    static String firstField(final DirectBuffer message)
    {
        return message.getStringAscii(firstFieldOffset(message), LITTLE_ENDIAN);
    }

    /** A copy of such a message with another channel. */
    static UnsafeBuffer withChannel(final DirectBuffer message, final ChannelUri uri)
    {
        final String channel = uri.toString();
        final int start = firstFieldOffset(message);
        final int end = start + Integer.BYTES + message.getInt(start, LITTLE_ENDIAN);
        final int restLength = message.capacity() - end;
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[start + Integer.BYTES + channel.length() + restLength]);
        copy.putBytes(0, message, 0, start);
        copy.putBytes(start + copy.putStringAscii(start, channel, LITTLE_ENDIAN), message, end, restLength);
        return copy;
    }

    private static int firstFieldOffset(final DirectBuffer message)
    {
        return MessageHeaderDecoder.ENCODED_LENGTH + new MessageHeaderDecoder().wrap(message, 0).blockLength();
    }
}
