package io.gavel.trading.dropcopy;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.TestCluster;
import io.gavel.schema.Role;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.ScramSha256;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A reader's logon is relayed to a node, which says who the reader is. */
@Tag("slow")
@Timeout(60)
class ClusterGatekeeperTest
{
    private static TestCluster cluster;
    private static MediaDriver driver;
    private static Aeron aeron;

    @BeforeAll
    static void launch()
    {
        cluster = TestCluster.launch(1);
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(CommonContext.generateRandomDirName())
            .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(aeron, driver, cluster);
    }

    @Test
    void shouldLearnWhoTheReaderIs()
    {
        final Reader reader = logOn(TestCluster.OPERATOR_PASSWORD);

        assertEquals(new Reader(0, Reader.NOBODY, Role.OPERATOR, "operator", reader.eventSeq(), 0), reader);
    }

    @Test
    void shouldRefuseWhomTheClusterRefuses()
    {
        assertEquals("the venue does not let you in: check name and password, and that you have not too many " +
            "sessions", assertThrows(LogonRefusedException.class, () -> logOn("guess")).getMessage());
    }

    private static Reader logOn(final String password)
    {
        final String clientFirst = ScramSha256.clientFirst("operator", "nonce");
        return new ClusterGatekeeper(aeron, new KnownMembers(cluster.members())).logOn(clientFirst,
            serverFirst -> ScramSha256.clientFinal(password.toCharArray(), clientFirst, serverFirst));
    }
}
