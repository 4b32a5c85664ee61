package io.gavel.cluster.config;

/**
 * What a node or a backup keeps in its directory.
 *
 * @param log           whose age is that of the snapshots too.
 * @param snapshotBytes of all snapshots together.
 * @param holdBytes     of log, and of events, that somebody who is behind may hold beyond these limits.
 */
public record RetentionLimits(Mode mode, Keep log, long snapshotBytes, Keep events, long holdBytes)
{
    /** Deletes nothing. */
    public static final RetentionLimits NONE = new RetentionLimits(Mode.OFF,
        new Keep(Keep.UNLIMITED, Keep.UNLIMITED), Keep.UNLIMITED, new Keep(Keep.UNLIMITED, Keep.UNLIMITED), 0);

    /** Whether the limits hold. */
    public enum Mode
    {
        /** In a venue that a release with retention began. */
        AUTO,
        ON,
        OFF
    }

    /** Whether anything is deleted. */
    public boolean isOn(final boolean isNewVenue)
    {
        return Mode.ON == mode || Mode.AUTO == mode && isNewVenue;
    }
}
