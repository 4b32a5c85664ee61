package io.gavel.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.venue.Members;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A bare client of the cluster, with a media driver of its own: bytes in and bytes out. */
final class ClusterClient implements AutoCloseable
{
    private final MediaDriver driver;
    private final ProvedSession session;

    private ClusterClient(final MediaDriver driver, final ProvedSession session)
    {
        this.driver = driver;
        this.session = session;
    }

    static ClusterClient connect(
        final Members members, final String name, final String password, final EgressListener listener)
    {
        return connect(members, name, password, listener, "64k");
    }

    static ClusterClient connect(
        final Members members,
        final String name,
        final String password,
        final EgressListener listener,
        final String ingressTermLength)
    {
        final Path shm = Path.of("/dev/shm");
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(shm.resolve("gavel-test-client-" + UUID.randomUUID()).toString())
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .termBufferSparseFile(true)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true));
        try
        {
            final PasswordLogon logon = new PasswordLogon(name, password.toCharArray());
            final ProvedSession session = new ProvedSession(listener);
            final AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .ingressChannel("aeron:udp?term-length=" + ingressTermLength)
                .ingressEndpoints(members.ingressEndpoints())
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=1m")
                .egressListener(session)
                .credentialsSupplier(logon));
            return new ClusterClient(driver, session.open(cluster, logon.keys()));
        }
        catch (final RuntimeException e)
        {
            CloseHelper.close(driver);
            throw e;
        }
    }

    AeronCluster cluster()
    {
        return session.cluster();
    }

    /** Takes a message, and sends it now or with a later poll. */
    boolean offer(final DirectBuffer message, final int length)
    {
        final boolean isTaken = session.publisher().flush() && session.publisher().offer(message, 0, length);
        session.publisher().flush();
        return isTaken;
    }

    /** Takes messages of the venue, and keeps the session alive. */
    int poll()
    {
        return session.poll(System.nanoTime());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(session, driver);
    }
}
