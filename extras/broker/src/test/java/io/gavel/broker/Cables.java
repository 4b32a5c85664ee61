package io.gavel.broker;

import io.gavel.client.DisconnectCause;
import io.gavel.client.GavelClient;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Transport;
import io.gavel.client.transport.TransportListener;
import io.gavel.sandbox.Sandbox;
import io.gavel.venue.ScramSha256;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The ways from a client to the shards of a sandbox. A test cuts them, and the shards run on for everybody else. */
final class Cables
{
    final Set<Integer> cut = ConcurrentHashMap.newKeySet();

    private final InProcessVenue first;

    private final class Context extends GavelClient.Context implements InProcessVenue.Source
    {
        @Override
        public InProcessVenue venue()
        {
            return new Shard(0, first);
        }
    }

    private final class Shard implements InProcessVenue
    {
        private final int id;
        private final InProcessVenue real;

        Shard(final int id, final InProcessVenue real)
        {
            this.id = id;
            this.real = real;
        }

        @Override
        public Transport transport(final ClientSettings settings)
        {
            return new Cable(id, () -> real.transport(settings));
        }

        @Override
        public long firstIdMs(final String participant)
        {
            return real.firstIdMs(participant);
        }

        @Override
        public ScramSha256.Verifier verifier(final char[] password)
        {
            return real.verifier(password);
        }

        @Override
        public InProcessVenue shard(final int shardId)
        {
            return new Shard(shardId, first.shard(shardId));
        }
    }

    private final class Cable implements Transport
    {
        private final int shardId;
        private final Supplier<Transport> connector;
        private Transport real;

        Cable(final int shardId, final Supplier<Transport> connector)
        {
            this.shardId = shardId;
            this.connector = connector;
        }

        @Override
        public int poll(final long nowNs, final TransportListener listener)
        {
            if (!cut.contains(shardId))
            {
                real = real == null ? connector.get() : real;
                return real.poll(nowNs, listener);
            }
            if (real != null)
            {
                close();
                listener.onSessionLost(DisconnectCause.SESSION_CLOSED, "the cable is cut");
            }
            return 0;
        }

        @Override
        public boolean send(final DirectBuffer buffer, final int offset, final int length)
        {
            return real != null && real.send(buffer, offset, length);
        }

        @Override
        public void flush()
        {
            if (real != null)
            {
                real.flush();
            }
        }

        @Override
        public long sessionTimeNs(final long nowNs)
        {
            return 0;
        }

        @Override
        public void close()
        {
            CloseHelper.close(real);
            real = null;
        }
    }

    Cables(final Sandbox sandbox)
    {
        first = ((InProcessVenue.Source)sandbox.context("operator")).venue();
    }

    GavelClient.Context context(final String participant)
    {
        return new Context().members("127.0.0.1:20000").participant(participant)
            .password(Sandbox.PASSWORD.toCharArray());
    }
}
