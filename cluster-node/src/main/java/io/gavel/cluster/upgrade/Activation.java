package io.gavel.cluster.upgrade;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.logbuffer.Header;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.schema.ActivateBehaviourEncoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportBatchDecoder;
import io.gavel.schema.ResumeAckDecoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.SetLeaseEncoder;
import io.gavel.venue.Feature;
import io.gavel.venue.PackedEvents;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.concurrent.TimeUnit;

/**
 * A leader's session at its own cluster, which sends the commands of {@code ./gavel activate}. They are an operator's
 * ordinary commands, as an older build must understand them, and stop there.
 */
public final class Activation implements AutoCloseable
{
    private static final String WHY = "by the leader: all run the new release";
    // That of the command line.
    private static final int CONNECTION_ID = 15;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
    private final ProvedSession session = new ProvedSession(this::onMessage);
    private long clientSeq = -1;
    // To the last message; null until it has come.
    private RejectReason answer;

    /** Logs on. This and {@link #run} throw an {@code AeronException} where the cluster refuses, or is silent. */
    public Activation(final AeronCluster.Context context, final PasswordLogon logon)
    {
        final AeronCluster cluster = AeronCluster.connect(
            context.messageTimeoutNs(TIMEOUT_NS).idleStrategy(idle).egressListener(session).credentialsSupplier(logon));
        session.open(cluster, logon.keys());
    }

    /**
     * Activates each behaviour in turn. What comes with an upgrade is set before the step that would end the retries.
     *
     * @param lacksLease whether this is shard 0 of a venue with shards, which has no lease.
     */
    public void run(final int current, final int newest, final boolean lacksLease)
    {
        send(new ResumeEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).lastReportSeq(0).correlationId(1)
            .connectionId(CONNECTION_ID).sdkVersion(ShardMap.ALL_SHARDS_BIT));
        for (int next = current + 1; next <= newest; next++)
        {
            if (lacksLease && Feature.DEFAULT_LEASE.behaviour() == next)
            {
                send(new SetLeaseEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).clientSeq(clientSeq)
                    .durationNs(ShardMap.DEFAULT_LEASE.toNanos()).why(WHY));
            }
            send(new ActivateBehaviourEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).clientSeq(clientSeq)
                .behaviourVersion(next).knownUpTo(newest).why(WHY));
        }
    }

    private void send(final MessageEncoderFlyweight message)
    {
        final int length =
            SchemaVersion.rewriteAsOldest(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
        final long endNs = System.nanoTime() + TIMEOUT_NS;
        answer = null;
        boolean isSent = false;
        while (null == answer)
        {
            isSent = isSent || session.publisher().offer(buffer, 0, length);
            if (session.cluster().isClosed() || System.nanoTime() - endNs > 0)
            {
                throw new ClusterException("the cluster has not answered");
            }
            idle.idle(session.poll(System.nanoTime()));
        }
        if (RejectReason.NONE != answer && RejectReason.ALREADY_SO != answer)
        {
            throw new ClusterException("the cluster has answered " + answer);
        }
    }

    private void onMessage(final long sessionId, final long timestamp, final DirectBuffer message, final int offset,
        final int length, final Header frame)
    {
        final int templateId = header.wrap(message, offset).templateId();
        if (ResumeAckDecoder.TEMPLATE_ID == templateId)
        {
            final ResumeAckDecoder ack = new ResumeAckDecoder().wrapAndApplyHeader(message, offset, header);
            clientSeq = ack.nextClientSeq();
            answer = ack.reason();
        }
        else if (ReportBatchDecoder.TEMPLATE_ID == templateId)
        {
            new PackedEvents().forEachEvent(
                message, offset + header.encodedLength(), length - header.encodedLength(), this::onReport);
        }
    }

    private void onReport(
        final int templateId, final DirectBuffer event, final int offset, final int length, final long eventSeq)
    {
        if (AdminReportDecoder.TEMPLATE_ID == templateId)
        {
            final AdminReportDecoder report = new AdminReportDecoder().wrapAndApplyHeader(event, offset, header);
            if (report.clientSeq() == clientSeq)
            {
                clientSeq++;
                answer = report.rejectReason();
            }
        }
    }

    @Override
    public void close()
    {
        session.close();
    }
}
