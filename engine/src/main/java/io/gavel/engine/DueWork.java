package io.gavel.engine;

/**
 * Says whether an input has left work that must wait until its end: a bracket's exit, a debt that can now be paid, a
 * warning of a limit, or news for another cluster. Few orders leave any, so all others test only this one flag.
 */
public final class DueWork
{
    private boolean isDue;

    /** Call this when you queue such work. An admin command has it called anyway. */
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
