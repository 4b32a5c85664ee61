package io.gavel.cluster.logon;

import io.aeron.ChannelUri;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.gavel.venue.IpcStreams;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Objects;
import java.util.function.BiFunction;

/** Reduces a stranger's request for a session to what is harmless. Aeron would open its response channel as given. */
final class ConnectRequest
{
    private ConnectRequest()
    {
    }

    /** The request with nothing in its response channel but the endpoint; null where it is malformed. */
    static DirectBuffer cleaned(final DirectBuffer buffer, final int offset, final int length)
    {
        return cleaned(buffer, offset, length,
            (channel, streamId) -> Objects.toString(CallerChannels.endpointOnly(channel), null));
    }

    /**
     * The same for a request that came over shared memory, on a stream with terms of this length. It is answered there,
     * in buffers of the node's choice, and on none of the node's own streams.
     */
    static DirectBuffer cleanedOfIpc(
        final DirectBuffer buffer, final int offset, final int length, final int termLength, final IpcLimits limits)
    {
        return cleaned(buffer, offset, length, (channel, streamId) ->
            channel.isIpc() && IpcStreams.isOfSession(streamId) && termLength <= limits.ingressTermLengthMax() ?
            "aeron:ipc?term-length=" + limits.egressTermLength() + "|sparse=true" : null);
    }

    // The function gives the channel to answer on, for the channel and the stream that are asked for; null for none.
    private static DirectBuffer cleaned(
        final DirectBuffer buffer, final int offset, final int length,
        final BiFunction<ChannelUri, Integer, String> responseChannel)
    {
        try
        {
            final SessionConnectRequestDecoder request = new SessionConnectRequestDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(buffer, offset, length), 0, new MessageHeaderDecoder());
            if (Integer.compareUnsigned(request.responseChannelLength(), length) > 0)
            {
                return null;
            }
            final String channel =
                responseChannel.apply(ChannelUri.parse(request.responseChannel()), request.responseStreamId());
            if (null == channel || Integer.compareUnsigned(request.encodedCredentialsLength(), length) > 0)
            {
                return null;
            }
            final byte[] credentials = new byte[request.encodedCredentialsLength()];
            request.getEncodedCredentials(credentials, 0, credentials.length);
            final SessionConnectRequestEncoder clean = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(request.correlationId()).responseStreamId(request.responseStreamId())
                .version(request.version()).responseChannel(channel)
                .putEncodedCredentials(credentials, 0, credentials.length).clientInfo("");
            return new UnsafeBuffer(clean.buffer(), 0, clean.limit());
        }
        catch (final IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e)
        {
            // What codec and parser say to bytes that are no request. The caller counts it.
            return null;
        }
    }
}
