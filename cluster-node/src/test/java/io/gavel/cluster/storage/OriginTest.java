package io.gavel.cluster.storage;

import io.gavel.cluster.NodeBuild;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OriginTest
{
    @Test
    void shouldBeOpenOnlyInADirectoryThatWasFoundBlank(@TempDir final Path dir) throws IOException
    {
        final NodeFormat format = new NodeFormat(dir, NodeBuild.newestBehaviour());
        format.openOriginIfBlank();
        final Path catalog = NodeFiles.ofLocked(dir).catalog();
        Files.createDirectories(catalog.getParent());
        Files.createFile(catalog);
        assertTrue(format.isOriginOpen());

        format.closeOrigin();
        format.openOriginIfBlank();

        assertFalse(format.isOriginOpen());
    }
}
