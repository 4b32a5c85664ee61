package io.gavel.engine;

/**
 * Says whether an input has left work that must wait until its end: a bracket's exit, a debt that can now be paid, a
 * warning of a limit, or news for another cluster. Few orders leave any, so all others test only this one flag.
 */
public final class DueWork
{
    private boolean isDue;

    /** Whoever queues such work has to call this. Calling it in vain does no harm. */
    public void mark()
    {
        isDue = true;
    }

    boolean isDue()
    {
        return isDue;
    }

    void clear()
    {
        isDue = false;
    }
}
