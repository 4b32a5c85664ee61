package io.gavel.process;

/** Tells whether {@link Linux} can be used. The first question loads a native library, which takes a moment. */
public final class LinuxCalls
{
    private static final System.Logger LOGGER = System.getLogger(LinuxCalls.class.getName());
    private static final boolean ARE_AVAILABLE = "Linux".equals(System.getProperty("os.name")) && load();

    private LinuxCalls()
    {
    }

    /** False on another system, and where JNA is missing or can't be loaded. The log tells of those two. */
    public static boolean areAvailable()
    {
        return ARE_AVAILABLE;
    }

    private static boolean load()
    {
        try
        {
            Linux.nice(0);
            return true;
        }
        catch (final LinkageError e)
        {
            LOGGER.log(System.Logger.Level.INFO, "JNA cannot be loaded, so threads get no priorities, and " +
                "databases leave it to the kernel when their pages go to the disk: " + e);
            return false;
        }
    }
}
