package io.gavel.ops.manual;

import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The reader's machine and the guide's hosts, in namespaces that end with the test and reach no other network. The
 * scripts {@code ssh} and {@code scp} stand in for those programs, and {@code console-pass} for a person's browser.
 */
final class Machines implements AutoCloseable
{
    private static final List<String> ALONE =
        List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");

    private final Path dir;
    private final Process first;

    Machines(final Path dir) throws IOException, InterruptedException
    {
        Prerequisites.requireProgram("ip", "iproute2");
        Prerequisites.requireRight(
            0 == new Subprocess("true").behind(ALONE).call(Reader.PATIENCE).status(), "test hosts need root");
        this.dir = dir;
        final Path bin = Files.createDirectories(dir.resolve("bin"));
        for (final String name : List.of("machines", "ssh", "scp", "sudo", "console-pass"))
        {
            try (InputStream script = Machines.class.getResourceAsStream(name))
            {
                Files.copy(script, bin.resolve(name));
            }
            assertTrue(bin.resolve(name).toFile().setExecutable(true));
        }
        first = new ProcessBuilder(new Subprocess(bin.resolve("machines").toString()).behind(ALONE).command())
            .directory(dir.toFile()).redirectErrorStream(true).start();
        assertEquals("ready", first.inputReader(StandardCharsets.UTF_8).readLine());
    }

    /** Stands before a command that is to run on the reader's machine. */
    List<String> prefix()
    {
        return List.of("nsenter", "--target", Long.toString(first.children().findFirst().orElseThrow().pid()),
            "--net", "--mount", "--pid", "env", "MACHINES=" + dir,
            "PATH=" + dir.resolve("bin") + ":" + System.getenv("PATH"));
    }

    @Override
    public void close() throws IOException
    {
        first.getOutputStream().close();
        first.onExit().join();
    }
}
