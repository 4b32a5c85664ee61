package io.gavel.format;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** A killed process leaves its writes in the page cache. So they can be missing only in another boot of its machine. */
public final class Boot
{
    /** Names this boot, without spaces. */
    public static final String ID = read(Path.of("/proc/sys/kernel/random/boot_id"));

    private Boot()
    {
    }

    // Elsewhere than on Linux, the start of the first process names the boot. If that is hidden too, each process has
    // a boot of its own, so that every kill counts as a power cut.
    private static String read(final Path linuxBootId)
    {
        return UncheckedIo.call(() -> Files.isReadable(linuxBootId) ? Files.readString(linuxBootId).strip() :
            ProcessHandle.of(1).flatMap((first) -> first.info().startInstant()).map(Object::toString)
            .orElseGet(() -> UUID.randomUUID().toString()));
    }
}
