package io.gavel.database;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@EnabledOnOs(OS.LINUX)
class LogWriteBackTest
{
    private static final int LOG_BYTES = 1_500_000;

    @TempDir
    private Path dir;

    @Test
    void shouldLeaveNoPageOfTheLogInMemoryAlone() throws IOException
    {
        final Path log = Files.write(dir.resolve("records.db-wal"), new byte[LOG_BYTES]);
        assumeTrue(deleteAndCountUnwrittenBytes(log) > 0, "this file system or kernel does not count changed pages");

        Files.write(log, new byte[LOG_BYTES]);
        new LogWriteBack(dir.resolve("records.db"), Runnable::run).onCommitted();

        assertEquals(0, deleteAndCountUnwrittenBytes(log));
    }

    @Test
    void shouldQueueOneRunForAnyNumberOfCommitsAndOutliveItsLog()
    {
        final List<Runnable> queued = new ArrayList<>();
        final LogWriteBack writeBack = new LogWriteBack(dir.resolve("records.db"), queued::add);
        writeBack.onCommitted();
        writeBack.onCommitted();
        assertEquals(1, queued.size());

        queued.remove(0).run();
        writeBack.onCommitted();

        assertEquals(1, queued.size());
        assertFalse(Files.exists(dir.resolve("records.db-wal")));
    }

    /** The kernel counts the changed pages that a thread throws away. */
    private static long deleteAndCountUnwrittenBytes(final Path file) throws IOException
    {
        final long before = cancelledBytes();
        Files.delete(file);
        return cancelledBytes() - before;
    }

    private static long cancelledBytes() throws IOException
    {
        return Files.readAllLines(Path.of("/proc/thread-self/io")).stream().map(line -> line.split(": "))
            .filter(line -> "cancelled_write_bytes".equals(line[0])).mapToLong(line -> Long.parseLong(line[1])).sum();
    }
}
