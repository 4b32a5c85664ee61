package io.gavel.ops.backup;

import io.gavel.ops.lost.RestrictionTable;
import io.gavel.ops.released.Calls;
import io.gavel.released.FrozenArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** This build makes from a release's sealed backup the folder that the release made from it. */
@Tag("frozen")
@Tag("released")
@Tag("slow")
class FrozenRecoveryTest
{
    @Test
    void shouldRecoverTheFolderAsTheReleaseDid(@TempDir final Path directory) throws Exception
    {
        FrozenArchive.unpack("560c011bd/sealed.tar.gz", directory);
        final Path folder = directory.resolve("venue");

        Calls.assertReleasedAnswers("recovered-venue", Map.of("backup", directory.resolve("backup").toString(),
            "key", directory.resolve("backup.key").toString(), "folder", folder.toString()));

        final List<String> sums = Files.readAllLines(directory.resolve("recovered.sums"));
        assertEquals(31, sums.size());
        for (final String line : sums)
        {
            final String[] sumAndName = line.split(" +", 2);
            final byte[] bytes = Files.readAllBytes(folder.resolve(sumAndName[1]));
            assertEquals(sumAndName[0],
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)), sumAndName[1]);
        }
        assertEquals(2, RestrictionTable.read(folder.resolve("data/console/audit.db")).size());
        assertTrue(Files.isDirectory(folder.resolve("data/fix/stores/ALICE/orders-3")));
    }
}
