package io.gavel.ops.dropcopy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.ops.Gavel;
import io.gavel.ops.venue.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drop copy as an operator starts it. */
@Tag("slow")
class DropCopyServeProcessTest
{
    @Test
    void shouldNotBeginWithWarningsOfALibrary(@TempDir final Path temporary) throws Exception
    {
        final List<String> command = Jvm.command(Gavel.class, "-Xmx256m", "-XX:TieredStopAtLevel=1");
        command.addAll(List.of("drop-copy", "serve", "--members", "127.0.0.1:1024", "--for", "1s"));
        final Path log = temporary.resolve("log");
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile())
            .start();
        try
        {
            assertTrue(process.waitFor(90, TimeUnit.SECONDS));
        }
        finally
        {
            process.destroyForcibly().waitFor();
        }
        final String text = Files.readString(log);
        assertEquals(0, process.exitValue(), text);
        assertTrue(text.contains("drop copy listening on "), text);
        assertFalse(text.contains("SLF4J"), text);
    }
}
