package io.gavel.chaos.upgrade;

import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Timeout(120)
class LoadedClassesTest
{
    @TempDir
    Path directory;

    @Test
    void shouldTellTheBuildThatRanFromAnotherWithTheSameCode() throws Exception
    {
        final String name = Program.class.getName().replace('.', '/') + ".class";
        final Path code = directory.resolve("old build");
        Files.createDirectories(code.resolve(name).getParent());
        try (InputStream in = Program.class.getResourceAsStream("/" + name))
        {
            Files.copy(in, code.resolve(name));
        }
        final Path link = Files.createSymbolicLink(directory.resolve("current"), code);
        final long pid = run("-cp", link.toString(), Program.class.getName());

        assertEquals(1, LoadedClasses.check(directory, pid, new Build("the old build", List.of(link), 1)));
        assertNotOwnBuild(pid, "it loaded classes from [" + code.toRealPath() + "]");
    }

    @Test
    void shouldNotTakeAProcessWithoutGavelAsProof() throws Exception
    {
        assertNotOwnBuild(run("-version"), "names no class of Gavel");
    }

    private void assertNotOwnBuild(final long pid, final String words)
    {
        final String message = assertThrows(
            IllegalStateException.class, () -> LoadedClasses.check(directory, pid, Build.own())).getMessage();
        assertTrue(message.contains(words), message);
    }

    private long run(final String... arguments) throws Exception
    {
        final Subprocess java = new Subprocess(Jvm.tool("java"), LoadedClasses.JVM_FLAG).arguments(List.of(arguments));
        java.directory(directory).run(Duration.ofMinutes(3));
        return java.pid();
    }

    static final class Program
    {
        public static void main(final String[] args)
        {
            System.out.println("loaded");
        }
    }
}
