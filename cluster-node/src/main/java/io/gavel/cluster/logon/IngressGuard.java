package io.gavel.cluster.logon;

import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.gavel.cluster.logon.Senders.Sender;
import io.gavel.cluster.throttle.Budgets;
import io.gavel.cluster.throttle.Throttle;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.session.CommandBatch;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Throttling;
import io.gavel.proof.Envelope;
import io.gavel.proof.SessionKeys;
import io.gavel.venue.Feature;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Stands between the ingress and Aeron's consensus module, which believes the session id in any frame. It hands on only
 * what the session's own client sent, each frame once, and counts the rest. It runs in the module's thread, and
 * allocates nothing for an envelope. docs/internals/decisions/session-proofs.md has the protocol.
 */
public final class IngressGuard implements ControlledFragmentHandler
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SESSION_FRAME_MIN = Envelope.SESSION_OFFSET + Long.BYTES;
    private static final int PROOF_LENGTH = 32;
    private static final int PROOF_OFFSET =
        HEADER + AdminRequestDecoder.BLOCK_LENGTH + AdminRequestDecoder.payloadHeaderLength();
    private static final int ANSWER_OFFSET =
        HEADER + ChallengeResponseDecoder.BLOCK_LENGTH + ChallengeResponseDecoder.encodedCredentialsHeaderLength();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder plainHeader = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer(16 * 1024);
    private final InboundMessage message = new InboundMessage();
    private final ControlledFragmentHandler module;
    private final VenueAuthenticator logons;
    private final LongSupplier ledTermId;
    private final Supplier<DirectBuffer> notices;
    private final ExpandableArrayBuffer notice = new ExpandableArrayBuffer();
    private final IntSupplier behaviour;
    private final CommandBatch.Builder batch = new CommandBatch.Builder(AeronCluster.SESSION_HEADER_LENGTH);
    // Of the frame that is being handled.
    private long termId;
    private long sessionId;
    private IpcLimits ipcLimits = IpcLimits.NO_SESSIONS;
    private Throttle throttle = new Throttle(new Budgets(), System::nanoTime, this::logForThrottle);
    // Whether the throttle has to see each message of the envelope that is being handled.
    private boolean isWatched;

    /**
     * A guard that logs an envelope's orders as a {@link CommandBatch}. It never waits for more.
     *
     * @param ledTermId the leadership term while this node leads; else -1.
     * @param notices   gives each {@link NodeNotice} once, and else null.
     * @param behaviour a version that the log has activated; it may lag.
     */
    public IngressGuard(
        final ControlledFragmentHandler module, final VenueAuthenticator logons, final LongSupplier ledTermId,
        final Supplier<DirectBuffer> notices, final IntSupplier behaviour)
    {
        this.behaviour = behaviour;
        this.notices = notices;
        this.module = module;
        this.logons = logons;
        this.ledTermId = ledTermId;
    }

    /** Also lets logons through that come over shared memory, where the consensus module listens there. */
    public IngressGuard admitting(final IpcLimits limits)
    {
        ipcLimits = limits;
        return this;
    }

    /** Keeps the messages of those whom the budgets name out of the log, once the behaviour in force allows it. */
    public IngressGuard throttling(final Budgets budgets, final LongSupplier nanoClock)
    {
        throttle = new Throttle(budgets, nanoClock, this::logForThrottle);
        return this;
    }

    /**
     * Logs the throttled commands whose time has come, and gives the count of entries. Call it between the cycles of
     * the consensus module.
     *
     * @param takesIngress whether the module would take a client's message now.
     */
    public int logThrottledCommands(final BooleanSupplier takesIngress)
    {
        return throttle.isIdle() || !takesIngress.getAsBoolean() ? 0 : throttle.logDueCommands(ledTermId.getAsLong());
    }

    // Aeron does not look at the frame of a session's message.
    private boolean logForThrottle(
        final long ofTermId, final long ofSessionId, final MutableDirectBuffer buffer, final int length)
    {
        termId = ofTermId;
        sessionId = ofSessionId;
        return Action.ABORT != log(buffer, 0, length, null);
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        // A sender can write over a frame that is being read, so what is checked and handed on is a copy.
        copy.putBytes(0, buffer, offset, length);
        return onMessage(length, frame);
    }

    private Action onMessage(final int length, final Header frame)
    {
        if (length < SESSION_FRAME_MIN || MessageHeaderDecoder.SCHEMA_ID != header.wrap(copy, 0).schemaId())
        {
            return refuse();
        }
        final int templateId = header.templateId();
        if (SessionConnectRequestDecoder.TEMPLATE_ID == templateId)
        {
            return onConnect(length, frame);
        }
        sessionId = copy.getLong(Envelope.SESSION_OFFSET, LITTLE_ENDIAN);
        if (ChallengeResponseDecoder.TEMPLATE_ID == templateId)
        {
            final boolean isWhole = endsWithData(length, ANSWER_OFFSET);
            return isWhole && logons.isLogonFrom(sessionId, imageId(frame)) ?
                module.onFragment(copy, 0, length, frame) : refuse();
        }
        termId = copy.getLong(Envelope.TERM_OFFSET, LITTLE_ENDIAN);
        if (termId < 0 || termId != ledTermId.getAsLong())
        {
            // What honest clients send across an election.
            return Action.CONTINUE;
        }
        return switch (templateId)
        {
            case Envelope.MESSAGES, Envelope.CLOSE -> onEnvelope(templateId, length, frame);
            case AdminRequestDecoder.TEMPLATE_ID -> onProof(length, frame);
            default -> refuse();
        };
    }

    private Action onConnect(final int length, final Header frame)
    {
        final Image image = (Image)frame.context();
        final DirectBuffer request = CommonContext.IPC_CHANNEL.equals(image.sourceIdentity()) ?
            ConnectRequest.cleanedOfIpc(copy, 0, length, image.termBufferLength(), ipcLimits) :
            ConnectRequest.cleaned(copy, 0, length);
        if (null == request)
        {
            return refuse();
        }
        logons.beginRequest(imageId(frame), ledTermId.getAsLong());
        try
        {
            return module.onFragment(request, 0, request.capacity(), frame);
        }
        finally
        {
            logons.beginRequest(Senders.NO_IMAGE, -1);
        }
    }

    private Action onEnvelope(final int templateId, final int length, final Header frame)
    {
        final Sender sender = logons.senders().get(sessionId, termId);
        if (null == sender)
        {
            return refuse();
        }
        if (!sender.envelope.isSealed(copy.byteArray(), length))
        {
            return refuse();
        }
        final long counter = copy.getLong(Envelope.COUNTER_OFFSET, LITTLE_ENDIAN);
        final int resumeAt = counter == sender.counter ? sender.resumeAt : 0;
        if (counter <= sender.counter && 0 == resumeAt)
        {
            return refuse();
        }
        sender.counter = counter;
        sender.resumeAt = 0;
        logNotice(frame);
        final int end = length - Envelope.MAC_LENGTH;
        if (Envelope.CLOSE == templateId || Envelope.HEADER_LENGTH == end)
        {
            putHeader(copy, Envelope.CLOSE == templateId ? SessionCloseRequestDecoder.TEMPLATE_ID :
                SessionKeepAliveDecoder.TEMPLATE_ID, 0, SESSION_FRAME_MIN);
            return module.onFragment(copy, 0, SESSION_FRAME_MIN, frame);
        }
        return handOnMessages(sender, Math.max(resumeAt, Envelope.HEADER_LENGTH), end, frame);
    }

    private Action handOnMessages(final Sender sender, final int from, final int end, final Header frame)
    {
        final boolean mayBatch = !sender.mayOnlyAsk && !Feature.mustActivate(behaviour.getAsInt());
        isWatched = !throttle.isIdle() && Feature.THROTTLING.isIn(behaviour.getAsInt()) &&
            throttle.watches(termId, sessionId, sender.participantId, logons.isGateway(sender.participantId));
        int at = from;
        while (at < end)
        {
            final int length = copy.getInt(at, LITTLE_ENDIAN);
            final int body = at + Integer.BYTES;
            if (length < 0 || length > end - body || sender.mayOnlyAsk && !isQuery(body, length) ||
                isLeadersOwn(copy, body, length))
            {
                return refuse();
            }
            if (isWatched && !throttle.admits(copy, body, length))
            {
                throttle.holdBack();
                at = body + length;
                continue;
            }
            if (isWatched && !throttle.logEarlierCommands())
            {
                sender.resumeAt = at;
                return Action.ABORT;
            }
            final int batchEnd = mayBatch ? gather(at, end) : at;
            final boolean isBatch = batchEnd > body + length;
            // For a message alone, Aeron's header overwrites bytes that are done with.
            if (Action.ABORT == (isBatch ? log(batch.buffer(), 0, batch.length(), frame) :
                log(copy, body - AeronCluster.SESSION_HEADER_LENGTH, length, frame)))
            {
                sender.resumeAt = at;
                return Action.ABORT;
            }
            at = isBatch ? batchEnd : body + length;
        }
        return Action.CONTINUE;
    }

    // Gives the offset behind the last message that the batch took.
    private int gather(final int from, final int end)
    {
        batch.clear();
        int at = from;
        while (at < end)
        {
            final int length = copy.getInt(at, LITTLE_ENDIAN);
            final int body = at + Integer.BYTES;
            final boolean isWhole = length >= 0 && length <= end - body;
            if (!isWhole || isWatched && at > from && !throttle.admits(copy, body, length) ||
                !batch.add(copy, body, length))
            {
                break;
            }
            at = body + length;
        }
        return at;
    }

    private static boolean isLeadersOwn(final DirectBuffer buffer, final int offset, final int length)
    {
        return NodeNotice.isNotice(buffer, offset, length) || CommandBatch.isBatch(buffer, offset, length) ||
            Throttling.isThrottledCommands(buffer, offset, length);
    }

    private boolean isQuery(final int offset, final int length)
    {
        message.wrap(copy, offset, length);
        return InboundMessage.Kind.QUERY == message.kind();
    }

    // The message lies behind room for Aeron's header, which begins at the offset.
    private Action log(final MutableDirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        putHeader(buffer, SessionMessageHeaderDecoder.TEMPLATE_ID, offset, AeronCluster.SESSION_HEADER_LENGTH);
        return module.onFragment(buffer, offset, AeronCluster.SESSION_HEADER_LENGTH + length, frame);
    }

    private void putHeader(final MutableDirectBuffer buffer, final int templateId, final int offset, final int length)
    {
        plainHeader.wrap(buffer, offset).blockLength(length - HEADER).templateId(templateId)
            .schemaId(MessageHeaderDecoder.SCHEMA_ID).version(MessageHeaderDecoder.SCHEMA_VERSION);
        buffer.putLong(offset + Envelope.TERM_OFFSET, termId, LITTLE_ENDIAN);
        buffer.putLong(offset + Envelope.SESSION_OFFSET, sessionId, LITTLE_ENDIAN);
    }

    // Aeron logs messages of open sessions only, so it goes under the session at hand. If the log has no room now,
    // the node finds it due again.
    private void logNotice(final Header frame)
    {
        final DirectBuffer due = notices.get();
        if (null != due)
        {
            notice.putBytes(AeronCluster.SESSION_HEADER_LENGTH, due, 0, due.capacity());
            log(notice, 0, due.capacity(), frame);
        }
    }

    // A session that an earlier leader opened proves itself. Aeron's answer to the request tells the client so.
    private Action onProof(final int length, final Header frame)
    {
        final ParticipantCredential credential = logons.credentialOf(sessionId);
        if (null == credential || PROOF_OFFSET + PROOF_LENGTH != length ||
            !endsWithData(length, PROOF_OFFSET) || AdminRequestType.NULL_VAL.value() !=
            copy.getInt(HEADER + AdminRequestDecoder.requestTypeEncodingOffset(), LITTLE_ENDIAN))
        {
            return refuse();
        }
        final byte[] proof = new byte[PROOF_LENGTH];
        copy.getBytes(PROOF_OFFSET, proof);
        final String authMessage = SessionKeys.authMessage(sessionId, termId);
        final byte[] clientKey = logons.provedKey(credential.participantId(), authMessage, proof);
        if (null == clientKey)
        {
            return refuse();
        }
        final Sender known = logons.senders().get(sessionId, termId);
        // A proof that comes again must not set the counter back.
        if (null == known)
        {
            logons.senders().put(sessionId, new Sender(credential.participantId(), termId,
                ScramSha256.sessionKey(clientKey, authMessage), false));
        }
        return module.onFragment(copy, 0, length, frame);
    }

    // Whether the frame has Aeron's own block length, and then one variable field that fills it.
    private boolean endsWithData(final int length, final int dataOffset)
    {
        return length >= dataOffset && dataOffset - Integer.BYTES - HEADER == header.blockLength() &&
            length - dataOffset == copy.getInt(dataOffset - Integer.BYTES, LITTLE_ENDIAN);
    }

    private static long imageId(final Header frame)
    {
        return ((Image)frame.context()).correlationId();
    }

    private Action refuse()
    {
        logons.notes().onRefusedFrame();
        return Action.CONTINUE;
    }
}
