package io.gavel.gateway;

import io.gavel.cluster.TestCluster;
import io.gavel.gateway.book.CheckpointFile;
import io.gavel.gateway.history.History;
import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway refuses a directory with one newer store, and touches none of its files. */
class NewerDirectoryTest
{
    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException
    {
        FrozenArchive.unpack("113992e2/gateway.tar.gz", directory);
    }

    @Test
    void shouldRefuseANewerHistory() throws IOException, SQLException
    {
        FrozenStores.markNewer(directory.resolve(History.FILE_NAME), "history");
        assertRefused("history", directory.resolve(History.FILE_NAME), 1);
    }

    @Test
    void shouldRefuseNewerAlerts() throws IOException
    {
        assertRefused("alerts", Files.writeString(directory.resolve("alerts.version"), "2\n"), 1);
    }

    @Test
    void shouldRefuseANewerCheckpoint() throws IOException
    {
        assertRefused("gateway checkpoint",
            Files.writeString(directory.resolve(CheckpointFile.FILE_NAME), "GAVELCK\5 and another layout"), 4);
    }

    private void assertRefused(final String store, final Path file, final int known) throws IOException
    {
        FrozenStores.assertRefused(directory, store, file, known, () -> Gateway.launch(GatewayContext.load(null)
            .set(GatewayContext.MEMBERS, TestCluster.freeMembers(1).toString()).set(GatewayContext.HTTP_PORT, "0")
            .set(GatewayContext.DATA_DIR, directory.toString()).conclude()).close());
    }
}
