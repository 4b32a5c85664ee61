package io.gavel.cluster.storage;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import org.agrona.DirectBuffer;

import java.util.function.LongPredicate;

/** Decodes the entries of the replicated log, in their order, whether they come from files or from a replay. */
public final class LogAdapter
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final long UNKNOWN = -1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionMessage = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timerEvent = new TimerEventDecoder();
    private final SessionOpenEventDecoder sessionOpen = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder sessionClose = new SessionCloseEventDecoder();
    private final ClusterActionRequestDecoder action = new ClusterActionRequestDecoder();
    private final NewLeadershipTermEventDecoder newTerm = new NewLeadershipTermEventDecoder();
    private final LongPredicate isKnownTerm;
    private long leadershipTermId = UNKNOWN;
    private long position;

    /** Refuses the begin of a leadership term that is not known. */
    public LogAdapter(final LongPredicate isKnownTerm)
    {
        this.isKnownTerm = isKnownTerm;
    }

    /**
     * Hands an entry over.
     *
     * @param isAfterCut whether the entry before it has no end, as its leader died.
     * @return null, or what was expected in its place.
     */
    public String onEntry(final DirectBuffer buffer, final int offset, final int length, final long endPosition,
        final boolean isAfterCut, final LogConsumer consumer)
    {
        position = endPosition;
        if (length < HEADER)
        {
            return "an entry of the cluster";
        }
        header.wrap(buffer, offset);
        if (MessageHeaderDecoder.SCHEMA_ID != header.schemaId() || header.blockLength() > length - HEADER)
        {
            return "an entry of the cluster's schema " + MessageHeaderDecoder.SCHEMA_ID;
        }
        final int at = offset + HEADER;
        final int block = header.blockLength();
        final int version = header.version();
        if (isAfterCut && NewLeadershipTermEventDecoder.TEMPLATE_ID != header.templateId())
        {
            return "a later part of the message before";
        }
        switch (header.templateId())
        {
            case SessionMessageHeaderDecoder.TEMPLATE_ID:
                sessionMessage.wrap(buffer, at, block, version);
                return onMessage(consumer, buffer, offset, length);

            case TimerEventDecoder.TEMPLATE_ID:
                timerEvent.wrap(buffer, at, block, version);
                return HEADER + block != length ? "a timer's entry" :
                    wrongTerm(timerEvent.leadershipTermId(), () -> consumer.onTimer(
                        position, timerEvent.correlationId(), timerEvent.timestamp()));

            case SessionOpenEventDecoder.TEMPLATE_ID:
                sessionOpen.wrap(buffer, at, block, version);
                return onSessionOpen(consumer, offset, length);

            case SessionCloseEventDecoder.TEMPLATE_ID:
                sessionClose.wrap(buffer, at, block, version);
                return HEADER + block != length ? "the close of a session" :
                    wrongTerm(sessionClose.leadershipTermId(), () -> consumer.onSessionClosed(position,
                        sessionClose.clusterSessionId(), sessionClose.closeReason().name(), sessionClose.timestamp()));

            case ClusterActionRequestDecoder.TEMPLATE_ID:
                action.wrap(buffer, at, block, version);
                return HEADER + block != length || action.logPosition() != position ?
                    "an action at position " + position : wrongTerm(action.leadershipTermId(),
                    () -> consumer.onAction(position, action.action().name(), action.timestamp()));

            case NewLeadershipTermEventDecoder.TEMPLATE_ID:
                newTerm.wrap(buffer, at, block, version);
                return onNewTerm(consumer, length);

            default:
                return "a known entry";
        }
    }

    private String onMessage(
        final LogConsumer consumer, final DirectBuffer buffer, final int offset, final int length)
    {
        if (AeronCluster.SESSION_HEADER_LENGTH > length)
        {
            return "the message of a session";
        }
        if (!isOfTerm(sessionMessage.leadershipTermId()))
        {
            return "an entry of term " + leadershipTermId;
        }
        consumer.onMessage(position, sessionMessage.clusterSessionId(), sessionMessage.timestamp(), buffer,
            offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH);
        return null;
    }

    private String onSessionOpen(final LogConsumer consumer, final int offset, final int length)
    {
        try
        {
            sessionOpen.skipResponseChannel();
            final byte[] principal = new byte[sessionOpen.encodedPrincipalLength()];
            sessionOpen.getEncodedPrincipal(principal, 0, principal.length);
            return sessionOpen.limit() - offset != length ? "the open of a session" :
                wrongTerm(sessionOpen.leadershipTermId(), () -> consumer.onSessionOpened(position,
                    sessionOpen.clusterSessionId(), principal, sessionOpen.timestamp()));
        }
        catch (final IndexOutOfBoundsException | NegativeArraySizeException e)
        {
            return "the open of a session (" + e.getMessage() + ")";
        }
    }

    private String onNewTerm(final LogConsumer consumer, final int length)
    {
        final long termId = newTerm.leadershipTermId();
        if (termId <= leadershipTermId || HEADER + header.blockLength() != length)
        {
            return "the begin of a term behind term " + leadershipTermId;
        }
        if (!isKnownTerm.test(termId))
        {
            return "the begin of a term that recording.log has, not of term " + termId;
        }
        leadershipTermId = termId;
        consumer.onNewLeadershipTerm(position, leadershipTermId, newTerm.leaderMemberId(),
            newTerm.appVersion(), newTerm.timestamp());
        return null;
    }

    private String wrongTerm(final long termId, final Runnable handOver)
    {
        if (!isOfTerm(termId))
        {
            return "an entry of term " + leadershipTermId;
        }
        handOver.run();
        return null;
    }

    // The first entry tells in which term the reading began.
    private boolean isOfTerm(final long termId)
    {
        leadershipTermId = UNKNOWN == leadershipTermId ? termId : leadershipTermId;
        return leadershipTermId == termId;
    }

    /** What the last entry, of this length, says that it is. */
    String found(final int length)
    {
        return (length < HEADER ? "" : "schema " + header.schemaId() + ", template " + header.templateId() +
            ", version " + header.version() + ", block of " + header.blockLength() + ", ") + length + " bytes";
    }

    long leadershipTermId()
    {
        return leadershipTermId;
    }
}
