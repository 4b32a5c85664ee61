package io.gavel.cluster.logon;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Checks the datagrams that reach any port of a node or a backup, as Aeron's driver believes their lengths. Answers
 * are checked here too, because Aeron reads them in places that can't be guarded. A sender can get around this check
 * by datagrams that overlap, so the ports that strangers call check each message again. It allocates nothing.
 */
public enum Datagrams
{
    /** A node's consensus port has {@link ConsensusGuard}, which drops a message and reads on. */
    OF_NODE(null),
    OF_BACKUP(AeronMessages.BACKUP_ANSWERS);

    private final AeronMessages consensus;

    Datagrams(final AeronMessages consensus)
    {
        this.consensus = consensus;
    }

    /** Whether a datagram that opens a stream describes one that can exist. */
    public static boolean isSetup(final SetupFlyweight setup, final int length, final int termLengthMax)
    {
        final int termLength = setup.termLength();
        final boolean hasTerms = termLength >= LogBufferDescriptor.TERM_MIN_LENGTH && termLength <= termLengthMax &&
            BitUtil.isPowerOfTwo(termLength);
        final boolean hasPosition =
            setup.activeTermId() - setup.initialTermId() >= 0 && isAligned(setup.termOffset(), 0, termLength);
        return length >= SetupFlyweight.HEADER_LENGTH && hasTerms && hasPosition &&
            isAligned(setup.mtuLength(), 2 * HEADER_LENGTH, Configuration.MAX_UDP_PAYLOAD_LENGTH);
    }

    /** Whether a datagram of data holds all that its frames claim. */
    public boolean isData(final UnsafeBuffer datagram, final int length)
    {
        if (length < HEADER_LENGTH ||
            !isAligned(DataHeaderFlyweight.termOffset(datagram, 0), 0, LogBufferDescriptor.TERM_MAX_LENGTH))
        {
            return false;
        }
        if (DataHeaderFlyweight.isHeartbeat(datagram, length))
        {
            return true;
        }
        final AeronMessages known = messagesOf(DataHeaderFlyweight.streamId(datagram, 0));
        int at = 0;
        while (at < length)
        {
            if (length - at < HEADER_LENGTH || !isFrame(datagram, at, length - at, known))
            {
                return false;
            }
            at += BitUtil.align(datagram.getInt(at, LITTLE_ENDIAN), FRAME_ALIGNMENT);
        }
        return true;
    }

    // Null where the stream's reader checks its messages.
    private AeronMessages messagesOf(final int streamId)
    {
        return switch (streamId)
        {
            case AeronArchive.Configuration.CONTROL_RESPONSE_STREAM_ID_DEFAULT -> AeronMessages.ARCHIVE_ANSWERS;
            case ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT -> consensus;
            default -> null;
        };
    }

    private static boolean isFrame(final UnsafeBuffer datagram, final int at, final int room, final AeronMessages known)
    {
        final int frameLength = datagram.getInt(at, LITTLE_ENDIAN);
        // Of padding, only the header is sent.
        final boolean isPadding = FrameDescriptor.isPaddingFrame(datagram, at);
        if (frameLength < HEADER_LENGTH || frameLength > (isPadding ? LogBufferDescriptor.TERM_MAX_LENGTH : room))
        {
            return false;
        }
        final byte flags = FrameDescriptor.frameFlags(datagram, at);
        if (null == known || isPadding || 0 == (flags & FrameDescriptor.BEGIN_FRAG_FLAG))
        {
            return true;
        }
        return 0 == (flags & FrameDescriptor.END_FRAG_FLAG) ?
            known.isBeginning(datagram, at + HEADER_LENGTH, frameLength - HEADER_LENGTH) :
            known.isWhole(datagram, at + HEADER_LENGTH, frameLength - HEADER_LENGTH);
    }

    private static boolean isAligned(final int value, final int min, final int max)
    {
        return value >= min && value <= max && 0 == value % FRAME_ALIGNMENT;
    }
}
