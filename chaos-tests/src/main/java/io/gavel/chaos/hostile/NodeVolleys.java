package io.gavel.chaos.hostile;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
import io.gavel.client.transport.AeronTransport;
import io.gavel.mutation.Mutator;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/** Mutated messages for a node's ingress, archive and consensus port, well framed by a media driver of its own. */
final class NodeVolleys implements AutoCloseable
{
    /** SCRAM's first message, of a name that the venue does not have. */
    static final String CLIENT_FIRST = "n=nobody,r=0123456789abcdef01234567,e=1";
    static final String CLIENT_FINAL = "c=biws,r=0123456789abcdef01234567,p=" + "A".repeat(43) + "=";

    private static final System.Logger LOGGER = System.getLogger(NodeVolleys.class.getName());
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    // A node answers here. Nobody reads it, so it never hears back.
    private final DatagramSocket sink = new DatagramSocket(new InetSocketAddress(Wire.HOST, 0));
    private final OwnChannels channels = OwnChannels.of(sink.getLocalPort());
    private final NodeMessages samples = new NodeMessages(channels.all());
    private final DriverDirectory directory = DriverDirectory.create();
    private final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
        .aeronDirectoryName(directory.path()).threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)).publicationTermBufferLength(1 << 17)
        .termBufferSparseFile(true).errorHandler(NodeVolleys::log).dirDeleteOnStart(true).dirDeleteOnShutdown(true));
    private final Aeron aeron =
        Aeron.connect(new Aeron.Context().aeronDirectoryName(directory.path()).errorHandler(NodeVolleys::log));

    NodeVolleys() throws IOException
    {
    }

    // The nodes refuse much of what this driver sends.
    private static void log(final Throwable error)
    {
        LOGGER.log(System.Logger.Level.DEBUG, "the driver of the hostile messages", error);
    }

    Volley ingress(final Members.Node node, final int messages)
    {
        final List<byte[]> requests = samples.ingress();
        return stranger(node.ingressEndpoint(), AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT, messages,
            mutator -> mutated(mutator, requests, any -> true));
    }

    Volley archive(final Members.Node node, final int messages)
    {
        final List<byte[]> requests = samples.archiveLogons();
        return stranger(node.archiveEndpoint(), AeronArchive.Configuration.controlStreamId(), messages,
            mutator -> mutated(mutator, requests, any -> true));
    }

    /** What a backup sends, mutated, and what nodes send each other, cut short. Never a whole vote or the like. */
    Volley consensus(final Members.Node node, final int messages)
    {
        final List<byte[]> requests = samples.ofBackups();
        final List<byte[]> cut = NodeMessages.ofPeersCutShort();
        final int[] turn = {0};
        return stranger(node.consensusEndpoint(), ConsensusModule.Configuration.consensusStreamId(), messages,
            mutator -> 0 == turn[0]++ % 4 ? cut.get(turn[0] / 4 % cut.size()) :
            mutated(mutator, requests, message -> !NodeMessages.isOfPeer(message)));
    }

    private Volley stranger(
        final String endpoint, final int streamId, final int messages, final Function<Mutator, byte[]> next)
    {
        return new Volley("Aeron messages", messages, () ->
        {
            final Publication publication = aeron.addExclusivePublication("aeron:udp?endpoint=" + endpoint, streamId);
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            while (!publication.isConnected())
            {
                if (System.nanoTime() - deadlineNs > 0)
                {
                    publication.close();
                    throw new IOException(endpoint + " takes no stream");
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
            return new Volley.Line(mutator -> offer(publication, next.apply(mutator)), publication);
        });
    }

    /** A follower's requests. An operator's are left out, as an operator may delete recordings. */
    Volley archiveSession(final Members.Node node, final ArchiveCredentials follower, final int messages)
    {
        return new Volley("requests after a logon", messages, () ->
        {
            final AeronArchive archive = AeronArchive.connect(
                ConsumerCalls.context(aeron, node, Wire.HOST, follower, TIMEOUT_NS).errorHandler(NodeVolleys::log));
            final long[] events = {0};
            archive.listRecordingsForUri(0, 1, "", EventStream.STREAM_ID, (session, call, recordingId, began, ended,
                start, stop, termId, segment, term, mtu, sessionId, streamId, channel, original, source) ->
                events[0] = recordingId);
            final List<byte[]> requests = samples.ofFollower(archive.controlSessionId(), events[0]);
            return new Volley.Line(mutator -> offer(archive.archiveProxy().publication(),
                mutated(mutator, requests, any -> true)) && answers(archive, events[0]), archive);
        });
    }

    private static boolean answers(final AeronArchive archive, final long recordingId)
    {
        try
        {
            return archive.getStartPosition(recordingId) >= 0;
        }
        catch (final AeronException sessionHasEnded)
        {
            return false;
        }
    }

    Volley commands(final Members members, final String name, final String password, final int messages)
    {
        return new Volley("commands after a logon", messages, () ->
        {
            final PasswordLogon logon = new PasswordLogon(name, password.toCharArray());
            final IngressLink link = new IngressLink();
            link.cluster = AeronCluster.connect(AeronTransport.context(members, Wire.HOST, TIMEOUT_NS).aeron(aeron)
                .idleStrategy(new SleepingMillisIdleStrategy(1)).credentialsSupplier(logon)
                .egressListener((id, time, buffer, offset, length, header) -> link.listener.onMessage(buffer, offset)));
            return new SessionCommands(link, link.cluster.clusterSessionId(), link.cluster.leadershipTermId(),
                logon.keys()).over(() -> ProvedSession.closeWithoutRequest(link.cluster));
        });
    }

    private static final class IngressLink implements SessionCommands.Link
    {
        private AeronCluster cluster;
        private SessionCommands listener;

        @Override
        public boolean offer(final byte[] frame)
        {
            return !cluster.isClosed() && ProvedSession.offerFrame(cluster, new UnsafeBuffer(frame), 0, frame.length);
        }

        @Override
        public boolean poll(final SessionCommands commands)
        {
            listener = commands;
            if (0 == cluster.pollEgress())
            {
                LockSupport.parkNanos(PAUSE_NS);
            }
            return !cluster.isClosed();
        }
    }

    /** Mutates anew until the message may be sent. */
    private byte[] mutated(final Mutator mutator, final List<byte[]> from, final Predicate<byte[]> isInScope)
    {
        while (true)
        {
            final byte[] message = mutator.bytes(from);
            if (channels.areAllOwn(message) && isInScope.test(message))
            {
                return message;
            }
        }
    }

    private static boolean offer(final Publication publication, final byte[] message) throws IOException
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (publication.offer(new UnsafeBuffer(message)) < 0)
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IOException("the node has stopped reading a stream");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        LockSupport.parkNanos(PAUSE_NS);
        return true;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver, directory, sink);
    }
}
