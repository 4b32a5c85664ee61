package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.CredentialsSupplier;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.time.Duration;
import java.util.UUID;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A media driver of the test's own, which reaches a test venue's ports without the SDK. */
final class Stranger implements AutoCloseable
{
    private final DriverDirectory directory = DriverDirectory.create();
    private final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
        .aeronDirectoryName(directory.path()).threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)).termBufferSparseFile(true).dirDeleteOnStart(true)
        .dirDeleteOnShutdown(true));
    private final Aeron aeron = Aeron.connect(
        // The default handler ends the JVM when a busy machine holds the driver up.
        new Aeron.Context().aeronDirectoryName(directory.path()).errorHandler(Throwable::printStackTrace));

    Publication publication(final Members.Node node, final String termLength)
    {
        return aeron.addExclusivePublication(
            "aeron:udp?endpoint=" + node.ingressEndpoint() + "|term-length=" + termLength,
            AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT);
    }

    Publication publication(final String endpoint, final int streamId)
    {
        return aeron.addExclusivePublication("aeron:udp?term-length=64k|endpoint=" + endpoint, streamId);
    }

    AeronArchive callArchive(final Members.Node node, final ArchiveCredentials credentials, final Duration timeout)
    {
        return AeronArchive.connect(ConsumerCalls.context(aeron, node, node.host(), credentials, timeout.toNanos()));
    }

    AeronCluster logOn(final Members members, final CredentialsSupplier logon, final String egressParameters)
    {
        return AeronCluster.connect(new AeronCluster.Context().aeron(aeron).ownsAeronClient(false)
            .messageTimeoutNs(30_000_000_000L).ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(members.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0" + egressParameters)
            .egressListener((session, time, buffer, offset, length, header) -> {}).credentialsSupplier(logon));
    }

    /** The logon of a client that sends no envelopes, with some text behind its answer. */
    static CredentialsSupplier oldLogon(final String name, final String password, final String suffix)
    {
        final String clientFirst = ScramSha256.clientFirst(name, UUID.randomUUID().toString());
        return new CredentialsSupplier()
        {
            @Override
            public byte[] encodedCredentials()
            {
                return clientFirst.getBytes(UTF_8);
            }

            @Override
            public byte[] onChallenge(final byte[] challenge)
            {
                return (ScramSha256.clientFinal(password.toCharArray(), clientFirst, new String(challenge, UTF_8)) +
                    suffix).getBytes(UTF_8);
            }
        };
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver, directory);
    }
}
