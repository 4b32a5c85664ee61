package io.gavel.released;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Gives tests copies of the files that a release wrote. */
public final class FrozenArchive
{
    private FrozenArchive()
    {
    }

    /**
     * Unpacks an archive from the class path. The system's tar keeps a sparse file of a gigabyte sparse.
     *
     * @param archive   below {@code frozen/}, such as {@code 113992e2/node.tar.gz}.
     * @param directory must exist.
     */
    public static void unpack(final String archive, final Path directory) throws IOException
    {
        final Path copy = Files.createTempFile("frozen-", ".tar.gz");
        try (InputStream in = FrozenArchive.class.getResourceAsStream("/frozen/" + archive))
        {
            if (null == in)
            {
                throw new FileNotFoundException("frozen/" + archive + " is not on the class path");
            }
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
            final Process tar = new ProcessBuilder("tar", "-xzf", copy.toString(), "-C", directory.toString())
                .redirectErrorStream(true).start();
            final String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (0 != tar.onExit().join().exitValue())
            {
                throw new IOException("cannot unpack frozen/" + archive + ": " + output);
            }
        }
        finally
        {
            Files.delete(copy);
        }
    }
}
