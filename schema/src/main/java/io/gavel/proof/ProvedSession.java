package io.gavel.proof;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.Header;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * A session of Aeron Cluster's client whose frames prove their sender. Give it to the client's context as the egress
 * listener, {@link #open} it once the client has connected, and from then on send and close through it alone.
 */
public final class ProvedSession implements EgressListener, AutoCloseable
{
    private final EgressListener listener;
    private AeronCluster cluster;
    private IngressPublisher publisher;

    /** Hands messages, session events and new leaders on to a listener. */
    public ProvedSession(final EgressListener listener)
    {
        this.listener = listener;
    }

    /** Offers a frame to a client's ingress as it is. */
    public static boolean offerFrame(
        final AeronCluster cluster, final DirectBuffer frame, final int offset, final int length)
    {
        long result = cluster.ingressPublication().offer(frame, offset, length);
        if (Publication.ADMIN_ACTION == result)
        {
            // A term has ended, and the next has room.
            result = cluster.ingressPublication().offer(frame, offset, length);
        }
        cluster.trackIngressPublicationResult(result);
        return result > 0;
    }

    /** Closes a client without its own close request, which would have no proof. */
    public static void closeWithoutRequest(final AeronCluster cluster)
    {
        CloseHelper.quietCloseAll(cluster.ingressPublication(), cluster);
    }

    /** Takes the client over. */
    public ProvedSession open(final AeronCluster connected, final SessionKeys keys)
    {
        cluster = connected;
        publisher = new IngressPublisher((frame, offset, length) -> offerFrame(connected, frame, offset, length),
            connected.clusterSessionId(), connected.leadershipTermId(), keys, System.nanoTime());
        return this;
    }

    public AeronCluster cluster()
    {
        return cluster;
    }

    public IngressPublisher publisher()
    {
        return publisher;
    }

    /** Takes some messages of the venue, and sends what is due. Gives the work done. */
    public int poll(final long nowNs)
    {
        final int work = cluster.pollEgress();
        if (!cluster.isClosed())
        {
            publisher.poll(nowNs);
            publisher.flush();
        }
        return work;
    }

    @Override
    public void onMessage(
        final long sessionId, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header)
    {
        listener.onMessage(sessionId, timestamp, buffer, offset, length, header);
    }

    @Override
    public void onSessionEvent(
        final long correlationId, final long sessionId, final long leadershipTermId, final int leaderId,
        final EventCode code, final String detail)
    {
        listener.onSessionEvent(correlationId, sessionId, leadershipTermId, leaderId, code, detail);
    }

    @Override
    public void onNewLeader(
        final long sessionId, final long leadershipTermId, final int leaderId, final String ingressEndpoints)
    {
        publisher.onNewLeader(leadershipTermId, System.nanoTime());
        listener.onNewLeader(sessionId, leadershipTermId, leaderId, ingressEndpoints);
    }

    @Override
    public void onAdminResponse(
        final long sessionId, final long correlationId, final AdminRequestType type, final AdminResponseCode code,
        final String message, final DirectBuffer payload, final int payloadOffset, final int payloadLength)
    {
        publisher.onProofAnswered(correlationId);
    }

    @Override
    public void close()
    {
        if (null != cluster && !cluster.isClosed())
        {
            try
            {
                publisher.close();
            }
            finally
            {
                closeWithoutRequest(cluster);
            }
        }
    }
}
