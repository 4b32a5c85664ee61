package io.gavel.gateway.alerts;

import io.gavel.process.Linux;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.hash.impl.SizePrefixedBlob;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Opens the files of Chronicle Maps, also those that a killed process left. */
final class MapFile
{
    private static final Logger LOGGER = System.getLogger(MapFile.class.getName());
    // Held, since a logger that nobody holds forgets its level.
    private static final java.util.logging.Logger LIBRARY = java.util.logging.Logger.getLogger("net.openhft");

    private static final int BLOAT_MAX = 4;

    static
    {
        // The library must neither count its users over the network nor greet them.
        LIBRARY.setLevel(java.util.logging.Level.WARNING);
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.announcer.disable", "true");
        Jvm.setExceptionHandlers(
            (clazz, message, thrown) -> LOGGER.log(Level.ERROR, "map file: " + message, thrown),
            (clazz, message, thrown) -> LOGGER.log(Level.DEBUG, "map file: " + message, thrown),
            null);
    }

    private MapFile()
    {
    }

    /**
     * Opens a file that nobody else has open, or begins one.
     *
     * @param entries     that there is room for, at least.
     * @param valueLength of most values, bytes.
     */
    static ChronicleMap<Long, byte[]> open(
        final String name, final long entries, final int valueLength, final Path file) throws IOException
    {
        final ChronicleMapBuilder<Long, byte[]> builder = builder(name, entries, valueLength).sparseFile(true);
        if (Files.exists(file) && !hasHeader(file))
        {
            // The process that began it was killed before it could put anything into it, or it is damaged.
            Files.move(file, file.resolveSibling(file.getFileName() + ".damaged"), StandardCopyOption.REPLACE_EXISTING);
        }
        return Files.exists(file) ?
            builder.recoverPersistedTo(file.toFile(), true) : builder.createPersistedTo(file.toFile());
    }

    /**
     * Gives a mapped file all its room on the disk, as a write to a hole on a full disk ends the process. A file that
     * would take more than half of the free space keeps its holes, as a node may need that space.
     */
    static void reserveRoom(final Path file)
    {
        if (Linux.isThisSystem() && file.toFile().getUsableSpace() > 2 * file.toFile().length())
        {
            try
            {
                Linux.allocate(file);
            }
            catch (final IOException e)
            {
                LOGGER.log(Level.WARNING, e.getMessage() + ": the gateway ends if this disk gets full");
            }
        }
    }

    /** A map off the heap that ends with the process. */
    static ChronicleMap<Long, byte[]> inMemory(final String name, final long entries, final int valueLength)
    {
        return builder(name, entries, valueLength).create();
    }

    private static ChronicleMapBuilder<Long,
        byte[]> builder(final String name, final long entries, final int valueLength)
    {
        return ChronicleMapBuilder.of(Long.class, byte[].class).name(name).entries(entries)
            .averageValueSize(valueLength)
            .maxBloatFactor(BLOAT_MAX).checksumEntries(false);
    }

    // The library waits a minute for another process to write a header that is missing: there is none here.
    private static boolean hasHeader(final Path file) throws IOException
    {
        final ByteBuffer start = ByteBuffer.allocate(SizePrefixedBlob.SIZE_WORD_OFFSET + Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ))
        {
            while (start.hasRemaining() && channel.read(start, start.position()) > 0)
            {
                // Until it is full, or the file over.
            }
        }
        return !start.hasRemaining() && SizePrefixedBlob.isReady(start.getInt(SizePrefixedBlob.SIZE_WORD_OFFSET));
    }
}
