package io.gavel.format;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Writes a large file at a {@link DiskPace}, so that at most one step of it is unsynced. It has no buffer. The last
 * step is left for the caller to sync, as {@link SyncedFiles#move} does.
 */
public final class SteadyOutput extends OutputStream
{
    private final FileOutputStream file;
    private final DiskPace pace;
    private int unsyncedBytes;

    /** Makes a file, or empties it. Files that are written one after another may share a pace. */
    public SteadyOutput(final Path path, final DiskPace pace) throws IOException
    {
        file = new FileOutputStream(path.toFile());
        this.pace = pace;
    }

    @Override
    public void write(final int value) throws IOException
    {
        write(new byte[]{(byte)value});
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException
    {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        int written = 0;
        while (written < length)
        {
            if (unsyncedBytes >= pace.stepBytes())
            {
                pace.endStep(() -> file.getChannel().force(false));
                unsyncedBytes = 0;
            }
            final int count = Math.min(length - written, pace.stepBytes() - unsyncedBytes);
            file.write(bytes, offset + written, count);
            unsyncedBytes += count;
            written += count;
        }
    }

    @Override
    public void close() throws IOException
    {
        file.close();
    }
}
