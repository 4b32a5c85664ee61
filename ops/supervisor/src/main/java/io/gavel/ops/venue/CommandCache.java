package io.gavel.ops.venue;

import io.gavel.ops.cli.Commands;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Makes the ahead-of-time cache of short commands. They have their own, as a JVM loads all classes of a cache when it
 * starts, and a node's are many.
 */
final class CommandCache
{
    private static final String QUESTIONS = """
        help
        status
        status --json
        snapshots
        book SYMBOL
        trades SYMBOL
        order list
        account list
        account show --json
        asset list
        instrument list
        participant list
        phase
        collar list
        calendar show
        """;
    private static final int MAJOR_VERSION_LOW_BYTE = 7;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private CommandCache()
    {
    }

    /** Makes the cache, and beside it a jar that must be first on the class path of whoever uses it. */
    static void make(final Path cache, final Path venueFile, final String symbol)
        throws IOException, InterruptedException
    {
        final Path jar = Path.of(cache + ".jar");
        copyPicocli(jar);
        final Path script =
            Files.writeString(venueFile.resolveSibling("questions"), QUESTIONS.replace("SYMBOL", symbol));
        final Subprocess.Result shell =
            new Jvm(Commands.load().mainClass(), "-Xmx512m", Jvm.SHORT_LIVED, "-XX:AOTCacheOutput=" + cache)
            .classPath(List.of(jar, System.getProperty("java.class.path"))).process("shell").input(script)
            .environment(Map.of("GAVEL_VENUE", venueFile.toString())).without("GAVEL_PASSWORD"::equals).call(TIMEOUT);
        System.out.println(shell.output());
        if (shell.status() != 0)
        {
            Files.deleteIfExists(cache);
            System.err.println("rehearsal: a command failed, so commands will use the cache of the nodes");
        }
    }

    /**
     * Copies picocli's classes in the format of Java 8. They come in that of Java 5, which a cache leaves out, so each
     * command would read and verify them anew.
     */
    static void copyPicocli(final Path jar) throws IOException
    {
        try (ZipInputStream in =
            new ZipInputStream(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().openStream());
            ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar)))
        {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry())
            {
                if (entry.getName().matches("picocli/.*\\.class"))
                {
                    final byte[] bytes = in.readAllBytes();
                    bytes[MAJOR_VERSION_LOW_BYTE] = (byte)Math.max(bytes[MAJOR_VERSION_LOW_BYTE], Opcodes.V1_8);
                    final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
                    new ClassReader(bytes).accept(writer, 0);
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    out.write(writer.toByteArray());
                }
            }
        }
    }
}
