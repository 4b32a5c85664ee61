package io.gavel.ops.venue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

@Tag("slow")
class CommandCacheTest
{
    @Test
    void shouldCopyPicocliAsClassesOfJava8ThatTheJvmAccepts(@TempDir final Path temporary) throws Exception
    {
        final Path jar = temporary.resolve("picocli.jar");
        CommandCache.copyPicocli(jar);

        try (ZipFile zip = new ZipFile(jar.toFile()); URLClassLoader loader =
            new URLClassLoader(new URL[]{ jar.toUri().toURL() }, ClassLoader.getPlatformClassLoader()))
        {
            assertNotNull(zip.getEntry("picocli/CommandLine.class"));
            for (final ZipEntry entry : zip.stream().toList())
            {
                assertEquals(52, zip.getInputStream(entry).readAllBytes()[7]);
                Class.forName(entry.getName().replace(".class", "").replace('/', '.'), true, loader);
            }
        }
    }
}
