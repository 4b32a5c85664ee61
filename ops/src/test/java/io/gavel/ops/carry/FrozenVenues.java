package io.gavel.ops.carry;

import io.gavel.ops.Run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks what release b0dbf227 wrote. The README beside the archive describes its folders. */
final class FrozenVenues
{
    private FrozenVenues()
    {
    }

    static Path unpack(final String folder, final Path parent) throws IOException
    {
        try (ZipInputStream zip =
            new ZipInputStream(FrozenVenues.class.getResourceAsStream("/frozen/b0dbf227/venues.zip")))
        {
            for (ZipEntry entry = zip.getNextEntry(); null != entry; entry = zip.getNextEntry())
            {
                if (!entry.isDirectory() && entry.getName().startsWith(folder + "/"))
                {
                    final Path file = parent.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
        return parent.resolve(folder);
    }

    static Run upgrade(final Path from, final Path to)
    {
        return Run.of("upgrade", "--from", from.toString(), "--to", to.toString(), "--json");
    }
}
