package io.gavel.trading.records;

import io.gavel.database.SqliteDatabase;
import io.gavel.format.UnknownFormatException;
import io.gavel.released.FrozenArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("frozen")
class FrozenGivenIdsTest
{
    @Test
    void shouldRefuseANewerFormatAtTheStart(@TempDir final Path directory) throws Exception
    {
        FrozenArchive.unpack("de833083/client-gateway.tar.gz", directory);
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("given-ids.db")))
        {
            connection.createStatement().execute("UPDATE format_version SET version = 99");
        }
        assertThrows(UnknownFormatException.class, () -> Records.inspect(directory));
    }

    @Test
    void shouldReadALongIdAndTheThreeIdsOfAnOco(@TempDir final Path directory) throws IOException
    {
        FrozenArchive.unpack("de833083/client-gateway.tar.gz", directory);
        final GivenIds.Key alias = new GivenIds.Key(2, "~~syDoWXjbBRNAA6KRTuvd2NO4cmgY8uLG", 0);
        final GivenIds.Entry oco = new GivenIds.Entry(new GivenIds.Key(2, "list", 4294967310L), "limit", "stop");
        try (GivenIds ids = new GivenIds(new SqliteDatabase(directory.resolve(GivenIds.FILE_NAME))))
        {
            assertEquals(Map.of(alias, new GivenIds.Entry(alias, "0123456789abcdef".repeat(8), null), oco.key(), oco),
                ids.of(List.of(alias, oco.key())).join());
            assertEquals(List.of(oco), ids.withLeg(2, "limit").join());
            assertEquals(List.of(oco), ids.withLeg(2, "stop").join());
        }
    }
}
