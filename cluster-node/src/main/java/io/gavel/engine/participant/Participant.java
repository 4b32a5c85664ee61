package io.gavel.engine.participant;

import io.gavel.engine.Limits;
import io.gavel.engine.ParticipantCredential;
import io.gavel.engine.account.RequestKeys;
import io.gavel.schema.Role;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.MutableInteger;

/**
 * Who may log on.
 *
 * @param index         its place among the participants, which counts without holes.
 * @param hashSalt      of the tables that hash what it chooses: the same for as long as it is there, on every node.
 * @param requestKeys   of a trader's own transfers.
 * @param deadMansTimer that gateways set for a trader; when it is over, all his orders are cancelled.
 */
public record Participant(
    int participantId, int index, Access access, long hashSalt, Connection[] connections,
    ClOrdIdHistory clOrdIds, IntArrayList accountIds, MutableInteger openOrderCount, RequestKeys requestKeys,
    ConnectionTimer deadMansTimer, UsedIds usedIds)
{
    /** Of one that reads nobody's executions. */
    public static final int NOBODY = -1;

    /** What commands change of a participant. */
    public static final class Access
    {
        /** Has 0 iterations while the first operator's password is the one of the nodes' configuration. */
        public ParticipantCredential credential;
        public Role role;
        public int ofParticipantId;
        public boolean isDisabled;
        /** Whether OnboardTrader has added it. Only shard 0 needs to know. */
        public boolean isOnboarded;
    }

    Participant(final int participantId, final int index, final long hashSalt, final IdBlocks idBlocks)
    {
        this(participantId, index, new Access(), hashSalt, new Connection[Limits.CONNECTIONS_PER_PARTICIPANT_MAX],
            new ClOrdIdHistory(), new IntArrayList(), new MutableInteger(),
            new RequestKeys(RequestKeys.TRADER_KEYS_MAX, hashSalt), new ConnectionTimer(),
            new UsedIds(idBlocks, hashSalt));
    }

    public ParticipantCredential credential()
    {
        return access.credential;
    }

    public Role role()
    {
        return access.role;
    }

    /** Whose executions it reads: {@link #NOBODY} but for a drop copy reader. */
    public int ofParticipantId()
    {
        return access.ofParticipantId;
    }

    public boolean isDisabled()
    {
        return access.isDisabled;
    }

    /** Whose accounts and orders it sees: its own id, or that of the participant whose executions it reads. */
    public int seenParticipantId()
    {
        return Role.DROP_COPY_READER == role() ? ofParticipantId() : participantId;
    }

    /** One of its connections, or null where it was never resumed. */
    public Connection connection(final int connectionId)
    {
        return connections[connectionId];
    }

    /** Bit n is set where a session has connection n. */
    public int connectedBits()
    {
        int bits = 0;
        for (int id = 0; id < connections.length; id++)
        {
            if (null != connections[id] && Connection.NO_SESSION != connections[id].ownerSessionId())
            {
                bits |= 1 << id;
            }
        }
        return bits;
    }

    /** One of its connections, made where it is not there. */
    public Connection obtainConnection(final int connectionId)
    {
        if (null == connections[connectionId])
        {
            connections[connectionId] = new Connection(Connection.handle(index, connectionId), participantId);
        }
        return connections[connectionId];
    }

    /** Whether open orders may be there that it entered: a gateway's belong to others. */
    public boolean mayHaveEntered()
    {
        return openOrders() > 0 || Role.GATEWAY == role();
    }

    public int openOrders()
    {
        return openOrderCount.get();
    }

    /** Counts an order in, by 1, or out, by -1. */
    public void addOpenOrders(final int delta)
    {
        openOrderCount.addAndGet(delta);
    }
}
