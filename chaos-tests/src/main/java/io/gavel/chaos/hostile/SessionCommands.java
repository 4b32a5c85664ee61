package io.gavel.chaos.hostile;

import io.gavel.mutation.Mutator;
import io.gavel.proof.Envelope;
import io.gavel.proof.IngressPublisher;
import io.gavel.proof.SessionKeys;
import io.gavel.schema.AddAssetEncoder;
import io.gavel.schema.CommandRejectDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.SetCancelOnDisconnectEncoder;
import io.gavel.schema.SetDeadMansTimerEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What a trader sends in an open session, be it to the ingress or through the relay: mutated commands and queries in
 * sound envelopes, and mutated envelopes with a right proof. A probe behind each shows whether the session is open.
 */
final class SessionCommands
{
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long FAR_AHEAD = 123L << 40;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    // The ids of order entry from here on are the venue's answers.
    private static final int TEMPLATES = 50;
    private static final int BLOCK_LENGTH_MAX = 320;
    private static final int COMMANDS_PER_ENVELOPE_MUTATION = 4;

    private final Link link;
    private final Envelope envelope;
    private final IngressPublisher publisher;
    private Mutator ofNextEnvelope;
    private long sent;
    private long rejected;
    private long nextClientSeq;

    /** The way to the leader and back. */
    interface Link
    {
        /** False where the frame was not taken. */
        boolean offer(byte[] frame);

        /** Waits a moment for messages, and hands them to {@link #onMessage}. False where the session has ended. */
        boolean poll(SessionCommands commands) throws IOException;
    }

    /** Resumes connection 0, and throws unless the venue then answers. */
    SessionCommands(final Link link, final long sessionId, final long termId, final SessionKeys keys)
        throws IOException
    {
        this.link = link;
        envelope = new Envelope(keys.sessionKey());
        publisher = new IngressPublisher(this::offer, sessionId, termId, keys, System.nanoTime());
        final UnsafeBuffer resume = new UnsafeBuffer(new byte[BODY + ResumeEncoder.BLOCK_LENGTH]);
        new ResumeEncoder().wrapAndApplyHeader(resume, 0, new MessageHeaderEncoder()).sdkVersion(1);
        publisher.offer(resume, 0, resume.capacity());
        if (!probe())
        {
            throw new IOException("the venue did not take the session's Resume");
        }
    }

    /** Closing the line closes the session first, so that it does not keep its place until its timeout. */
    Volley.Line over(final AutoCloseable connection)
    {
        return new Volley.Line(this::send, () ->
        {
            publisher.close();
            connection.close();
        });
    }

    private boolean send(final Mutator mutator) throws IOException
    {
        final List<byte[]> samples = samples();
        byte[] command = mutator.bytes(samples);
        while (setsTimer(command))
        {
            command = mutator.bytes(samples);
        }
        publisher.offer(new UnsafeBuffer(command), 0, command.length);
        ofNextEnvelope = 0 == ++sent % COMMANDS_PER_ENVELOPE_MUTATION ? mutator : null;
        publisher.flush();
        return probe();
    }

    // A timer that was accepted would make an event later, when the drill checks a venue that has to be at rest.
    private static boolean setsTimer(final byte[] command)
    {
        final int templateId =
            new MessageHeaderDecoder().wrap(new UnsafeBuffer(Arrays.copyOf(command, BODY)), 0).templateId();
        return SetDeadMansTimerEncoder.TEMPLATE_ID == templateId ||
            SetCancelOnDisconnectEncoder.TEMPLATE_ID == templateId;
    }

    private boolean offer(final DirectBuffer buffer, final int offset, final int length)
    {
        byte[] frame = new byte[length];
        buffer.getBytes(offset, frame);
        if (null != ofNextEnvelope)
        {
            final byte[] content = ofNextEnvelope.bytes(
                List.of(Arrays.copyOfRange(frame, Envelope.HEADER_LENGTH, length - Envelope.MAC_LENGTH)));
            frame = Arrays.copyOf(frame, Envelope.HEADER_LENGTH + content.length + Envelope.MAC_LENGTH);
            System.arraycopy(content, 0, frame, Envelope.HEADER_LENGTH, content.length);
            envelope.seal(frame, Envelope.HEADER_LENGTH + content.length);
            ofNextEnvelope = null;
        }
        return link.offer(frame);
    }

    /** Sends a command from far ahead. Its rejection names the clientSeq with which the next one will be executed. */
    private boolean probe() throws IOException
    {
        final UnsafeBuffer probe = new UnsafeBuffer(new byte[BODY + SetDeadMansTimerEncoder.BLOCK_LENGTH]);
        new SetDeadMansTimerEncoder().wrapAndApplyHeader(probe, 0, new MessageHeaderEncoder())
            .clientSeq(FAR_AHEAD + sent);
        publisher.offer(probe, 0, probe.capacity());
        final long deadlineNs = System.nanoTime() + ANSWER_NS;
        while (rejected != FAR_AHEAD + sent)
        {
            publisher.flush();
            if (!link.poll(this) || System.nanoTime() - deadlineNs > 0)
            {
                return false;
            }
        }
        return nextClientSeq > 0;
    }

    void onMessage(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (CommandRejectDecoder.SCHEMA_ID == header.schemaId() &&
            CommandRejectDecoder.TEMPLATE_ID == header.templateId())
        {
            final CommandRejectDecoder reject = new CommandRejectDecoder().wrapAndApplyHeader(buffer, offset, header);
            rejected = reject.clientSeq();
            nextClientSeq = reject.expectedClientSeq();
        }
    }

    /** Each message of order entry and administration, with nothing set but its first field: the next clientSeq. */
    private List<byte[]> samples()
    {
        final List<byte[]> samples = new ArrayList<>();
        final SchemaVersion version = SchemaVersion.of(SchemaVersion.CORPORATE_ACTIONS);
        for (final int schemaId : new int[]{ ResumeEncoder.SCHEMA_ID, AddAssetEncoder.SCHEMA_ID })
        {
            for (int templateId = 1; templateId < TEMPLATES; templateId++)
            {
                if (version.has(schemaId, templateId))
                {
                    final int blockLength = version.blockLength(schemaId, templateId, BLOCK_LENGTH_MAX);
                    final UnsafeBuffer sample = new UnsafeBuffer(new byte[BODY + blockLength]);
                    new MessageHeaderEncoder().wrap(sample, 0).blockLength(blockLength).templateId(templateId)
                        .schemaId(schemaId).version(version.number());
                    sample.putLong(BODY, nextClientSeq, ByteOrder.LITTLE_ENDIAN);
                    samples.add(sample.byteArray());
                }
            }
        }
        return samples;
    }
}
