package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fault of Aeron Cluster, shown with Aeron alone: a leader commits what no other member has, because a member whose
 * log is of an older term says that it is long.
 *
 * <p>Argument: the first of 30 free ports. Prints by how many bytes the commit position rose while the leader was the
 * only member with a log of its term; 0 is right. docs/internals/decisions/consensus.md has the command.
 */
public final class LostCommit implements AutoCloseable
{
    private static final int MEMBERS = 3;
    private static final long UNCOMMITTED_TAIL = 1L << 30;

    private final File dir = Files.createTempDirectory("lost-commit-").toFile();
    private final AutoCloseable[][] members = new AutoCloseable[MEMBERS][];
    private final ConsensusModule.Context[] contexts = new ConsensusModule.Context[MEMBERS];
    private final int basePort;

    private LostCommit(final int basePort) throws IOException
    {
        this.basePort = basePort;
    }

    public static void main(final String[] args) throws Exception
    {
        try (LostCommit cluster = new LostCommit(Integer.parseInt(args[0])))
        {
            for (int i = 0; i < MEMBERS; i++)
            {
                cluster.launch(i);
            }
            System.out.println("committed by the leader alone: " + cluster.committedAlone() + " bytes");
        }
    }

    private long committedAlone() throws Exception
    {
        final int returning = awaitLeader();
        CloseHelper.closeAll(members[returning]);
        contexts[returning] = null;
        final int leader = awaitLeader();
        final ConsensusModule.Context context = contexts[leader];
        final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        try (AeronCluster client = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(context.aeronDirectoryName())
                .ingressChannel("aeron:udp").egressChannel("aeron:udp?endpoint=localhost:0")
                .ingressEndpoints(IntStream.range(0, MEMBERS).mapToObj(i -> i + "=" + endpoint(i, 0))
                    .collect(Collectors.joining(","))));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(context.aeronDirectoryName()));
            ExclusivePublication toLeader = aeron.addExclusivePublication(
                "aeron:udp?endpoint=" + endpoint(leader, 1), context.consensusStreamId());
            // The leader writes to its log only while somebody receives it.
            Subscription log = aeron.addSubscription(
                "aeron:udp?endpoint=" + endpoint(returning, 2), context.logStreamId()))
        {
            final FragmentHandler ignored = (buffer, offset, length, header) -> header.position();
            clock.scheduleAtFixedRate(() ->
            {
                canvass(toLeader, returning);
                log.poll(ignored, Integer.MAX_VALUE);
            }, 0, 10, TimeUnit.MILLISECONDS);
            CloseHelper.closeAll(members[MEMBERS - returning - leader]);
            final long committed = context.commitPositionCounter().get();
            client.offer(new UnsafeBuffer(new byte[100]), 0, 100);
            TimeUnit.SECONDS.sleep(1);
            return context.commitPositionCounter().get() - committed;
        }
        finally
        {
            clock.shutdownNow();
        }
    }

    /** What a member of the first term sends when it comes back with a long log: of that term, and never committed. */
    private static void canvass(final ExclusivePublication toLeader, final int memberId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(
            new byte[MessageHeaderEncoder.ENCODED_LENGTH + CanvassPositionEncoder.BLOCK_LENGTH]);
        new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(0).logPosition(UNCOMMITTED_TAIL).leadershipTermId(0).followerMemberId(memberId)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        toLeader.offer(buffer);
    }

    private int awaitLeader() throws InterruptedException
    {
        while (true)
        {
            for (int i = 0; i < MEMBERS; i++)
            {
                if (null != contexts[i] && Cluster.Role.LEADER.code() == contexts[i].clusterNodeRoleCounter().get() &&
                    ElectionState.CLOSED.code() == contexts[i].electionStateCounter().get())
                {
                    return i;
                }
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    private String endpoint(final int memberId, final int port)
    {
        return "localhost:" + (basePort + 10 * memberId + port);
    }

    private void launch(final int memberId)
    {
        final String aeronDir = new File(dir, "driver" + memberId).toString();
        final File clusterDir = new File(dir, "cluster" + memberId);
        contexts[memberId] = new ConsensusModule.Context()
            .aeronDirectoryName(aeronDir).clusterDir(clusterDir).clusterMemberId(memberId)
            .clusterMembers(IntStream.range(0, MEMBERS).mapToObj(i -> i + "," + IntStream.range(0, 5)
                .mapToObj(port -> endpoint(i, port)).collect(Collectors.joining(","))).collect(Collectors.joining("|")))
            .ingressChannel("aeron:udp").replicationChannel("aeron:udp?endpoint=localhost:0")
            .leaderHeartbeatTimeoutNs(TimeUnit.SECONDS.toNanos(1)).electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(500))
            .startupCanvassTimeoutNs(TimeUnit.SECONDS.toNanos(2));
        members[memberId] = new AutoCloseable[]{
            ClusteredMediaDriver.launch(
                new MediaDriver.Context().aeronDirectoryName(aeronDir).threadingMode(ThreadingMode.SHARED)
                    .termBufferSparseFile(true),
                new Archive.Context().aeronDirectoryName(aeronDir).archiveDir(new File(dir, "archive" + memberId))
                    .controlChannel("aeron:udp?endpoint=" + endpoint(memberId, 4))
                    .replicationChannel("aeron:udp?endpoint=localhost:0"),
                contexts[memberId]),
            ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
                .aeronDirectoryName(aeronDir).clusterDir(clusterDir).clusteredService(serviceThatDoesNothing()))};
    }

    static ClusteredService serviceThatDoesNothing()
    {
        return (ClusteredService)Proxy.newProxyInstance(LostCommit.class.getClassLoader(),
            new Class<?>[]{ClusteredService.class},
            (proxy, method, arguments) -> int.class == method.getReturnType() ? 0 : null);
    }

    @Override
    public void close()
    {
        for (final AutoCloseable[] member : members)
        {
            CloseHelper.closeAll(member);
        }
        IoUtil.delete(dir, true);
    }
}
