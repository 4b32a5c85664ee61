package io.gavel.engine.rule;

/**
 * The log, or a snapshot, wants rules that this build does not have: the node has to stop before it executes anything
 * by other rules than the others do.
 */
public final class UnknownBehaviour extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** The source, such as {@code the log activates}, wants a version above the newest of this build. */
    public UnknownBehaviour(final String source, final int version, final int versionMax)
    {
        super(source + " behaviour " + version + ", this build knows up to " + versionMax +
            ": start this node with a newer build");
    }
}
