package io.gavel.cluster;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.cluster.service.ClusterMarkFile;
import io.gavel.cluster.config.DataDirectory;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.List;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Aeron's mark files, in which the archive, the consensus module and the service note their signs of life and their
 * errors. They are mapped, and have no space on the disk until they are written. On a full disk, noting an error would
 * therefore kill the thread before it has told the node, or has closed what it holds.
 */
final class MarkFiles
{
    private static final int PAGE_BYTES = 4_096;

    private MarkFiles()
    {
    }

    static List<File> of(final DataDirectory directory)
    {
        return List.of(new File(directory.archive(), ArchiveMarkFile.FILENAME),
            new File(directory.cluster(), ClusterMarkFile.FILENAME),
            new File(directory.cluster(), ClusterMarkFile.markFilenameForService(0)));
    }

    /** Has the disk set space aside for each page. It changes no byte, so their owners may run meanwhile. */
    static void reserveSpace(final DataDirectory directory)
    {
        for (final File file : of(directory))
        {
            final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "mark file");
            try
            {
                final UnsafeBuffer pages = new UnsafeBuffer(mapped);
                for (int offset = 0; offset < pages.capacity(); offset += PAGE_BYTES)
                {
                    pages.getAndAddInt(offset, 0);
                }
            }
            finally
            {
                IoUtil.unmap(mapped);
            }
        }
    }
}
