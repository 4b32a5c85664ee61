package io.gavel.cluster.config;

import java.util.Locale;

/** What a node has done when it says that it has written something. */
public enum Durability
{
    /** It is in the operating system's page cache: it survives the process, not the machine. */
    PAGE_CACHE(0),

    /** The log is forced to the disk, write by write: it survives the loss of power too. */
    SYNC(1);

    private final int syncLevel;

    Durability(final int syncLevel)
    {
        this.syncLevel = syncLevel;
    }

    /** What Aeron calls it: file sync level of archive and cluster. */
    int syncLevel()
    {
        return syncLevel;
    }

    /** As it is written in a configuration: page-cache or sync. */
    public String text()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
