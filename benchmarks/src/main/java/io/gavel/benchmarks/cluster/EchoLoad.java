package io.gavel.benchmarks.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.gavel.benchmarks.load.Load;
import io.gavel.client.transport.LocalDriver;
import io.gavel.engine.session.CommandBatch;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The echo's client: one session of Aeron Cluster's own client, with a media driver that has the settings of the SDK's,
 * both driven by the thread that sends.
 */
final class EchoLoad implements Load, AutoCloseable, EgressListener
{
    /** That of a new order with an id of seven characters. */
    static final int MESSAGE_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + NewOrderSingleEncoder.stopPriceTicksEncodingOffset() + 8;

    private static final int SEQ_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int DUE_OFFSET = SEQ_OFFSET + Long.BYTES;
    private static final int POLLS_MAX = 16;
    private static final String NAME = "operator";

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
    private final CommandBatch batch = new CommandBatch();
    private final LocalDriver driver;
    private final ProvedSession session = new ProvedSession(this);
    private final AeronCluster cluster;
    private Histogram latencies;
    private String fault;
    private long sent;
    private long answered;
    private long lost;
    // Messages below this one were answered, or given up.
    private long nextSeq;

    /** Connects. */
    EchoLoad(final LocalVenue venue)
    {
        // A leader batches only what begins as an order does.
        new NewOrderSingleEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        driver = new LocalDriver(null, LocalDriver.LOOPBACK_MTU_LENGTH, error -> fault = error.toString());
        final PasswordLogon logon = new PasswordLogon(NAME, venue.operatorPassword());
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(driver.aeron())
            .ownsAeronClient(false)
            .agentInvoker(driver.invoker())
            .idleStrategy(NoOpIdleStrategy.INSTANCE)
            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(30))
            .ingressChannel("aeron:udp")
            .ingressEndpoints(venue.members().ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
            .egressListener(session)
            .credentialsSupplier(logon));
        session.open(cluster, logon.keys());
    }

    @Override
    public boolean send(final long dueNs)
    {
        message.putLong(SEQ_OFFSET, sent);
        message.putLong(DUE_OFFSET, dueNs);
        if (!session.publisher().offer(message, 0, MESSAGE_LENGTH))
        {
            return false;
        }
        sent++;
        return true;
    }

    @Override
    public void begin(final Histogram latencyNs, final long chainedNs)
    {
        latencies = latencyNs;
    }

    @Override
    public int poll()
    {
        final long before = answered;
        session.publisher().flush();
        driver.poll();
        for (int i = 0; i < POLLS_MAX && cluster.pollEgress() > 0; i++)
        {
            Thread.onSpinWait();
        }
        session.publisher().poll(System.nanoTime());
        if (fault != null || cluster.isClosed())
        {
            throw new CommandFailure(fault != null ? fault : "the echo's session was closed");
        }
        return (int)(answered - before);
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        if (!CommandBatch.isBatch(buffer, offset, length))
        {
            onEcho(buffer, offset, length);
            return;
        }
        batch.wrap(buffer, offset, length);
        while (batch.next())
        {
            onEcho(buffer, batch.offset(), batch.length());
        }
    }

    private void onEcho(final DirectBuffer buffer, final int offset, final int length)
    {
        final long seq = buffer.getLong(offset + SEQ_OFFSET);
        if (length != MESSAGE_LENGTH || seq < 0 || seq >= sent)
        {
            // Aeron would take an exception for its own error handler.
            fault = "expected the echo of message " + nextSeq + " of " + MESSAGE_LENGTH + " bytes, actual " + seq +
                " of " + length;
        }
        else if (seq >= nextSeq)
        {
            nextSeq = seq + 1;
            answered++;
            latencies.recordValue(
                Math.min(System.nanoTime() - buffer.getLong(offset + DUE_OFFSET), LATENCY_NS_MAX));
        }
    }

    @Override
    public long unanswered()
    {
        return sent - answered - lost;
    }

    // Aeron Cluster's client does not send again what got lost in an election.
    @Override
    public long giveUp()
    {
        final long givenUp = unanswered();
        lost += givenUp;
        nextSeq = sent;
        return givenUp;
    }

    /** Messages that were given up, of the warm-up too: from 0. */
    long lost()
    {
        return lost;
    }

    /** Messages that were sent: from 0. */
    long sent()
    {
        return sent;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(session, driver);
    }
}
