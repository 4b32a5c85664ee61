package io.gavel.engine.risk;

/** What a restore, or another loss of commands, leaves for an operator to do. Each shard has its own. */
public final class AfterRestore
{
    /** Whether nobody has yet repeated the restrictions that the restore has lost. Until then it can't be opened. */
    public boolean awaitsReview;

    private final KillSwitches switches;
    private boolean isClosed;

    public AfterRestore(final KillSwitches switches)
    {
        this.switches = switches;
    }

    /** While it is closed, nothing trades and no money leaves an account. Open orders stay, and can be cancelled. */
    public boolean isClosed()
    {
        return isClosed;
    }

    public void closed(final boolean value)
    {
        isClosed = value;
        switches.closeVenue(value);
    }
}
