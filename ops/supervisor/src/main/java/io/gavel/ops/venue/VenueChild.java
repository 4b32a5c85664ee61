package io.gavel.ops.venue;

import io.gavel.cluster.NodeMain;
import io.gavel.gateway.GatewayMain;
import io.gavel.ops.cli.Commands;
import io.gavel.process.FatalErrors;
import io.gavel.threads.Daemons;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The main class of a process that a {@link LocalVenue} starts: a node or a gateway that ends when its parent does,
 * however that ended. The parent holds the other end of standard input, which the system closes for it.
 */
public final class VenueChild
{
    private static final long GRACE_MS = TimeUnit.SECONDS.toMillis(5);

    /** Runs a node. */
    static final String NODE = "node";

    /** Runs a gateway. */
    public static final String GATEWAY = "gateway";

    /** Runs the command whose arguments are the lines of the configuration file. */
    static final String COMMAND = "command";

    private VenueChild()
    {
    }

    /**
     * Runs a node or a gateway.
     *
     * @param args {@link #NODE}, {@link #GATEWAY} or {@link #COMMAND}, then the configuration file.
     */
    public static void main(final String[] args) throws IOException, InterruptedException
    {
        FatalErrors.install();
        watchParent();
        // A command does that for itself, and has no row under this name.
        ThreadClasses.apply(args[0]);
        switch (args[0])
        {
            case NODE -> System.exit(NodeMain.run(Path.of(args[1]), System.err));
            case COMMAND -> Commands.load().executeAndExit(Files.readAllLines(Path.of(args[1])).toArray(String[]::new));
            default -> GatewayMain.main(new String[]{ args[1] });
        }
    }

    /** From now on this process ends when its parent does, which holds the other end of its standard input. */
    public static void watchParent()
    {
        Daemons.named("parent-watch").newThread(VenueChild::endWithParent).start();
    }

    private static void endWithParent()
    {
        try
        {
            while (System.in.read() >= 0)
            {
                Thread.onSpinWait();
            }
        }
        catch (final IOException e)
        {
            System.err.println("standard input failed, as it does when the parent is gone: " + e);
        }
        System.err.println("ending, as the parent process has asked for that or is gone");
        // A clean end first, but an end in any case.
        CompletableFuture.delayedExecutor(GRACE_MS, TimeUnit.MILLISECONDS, Runnable::run)
            .execute(() -> Runtime.getRuntime().halt(1));
        System.exit(0);
    }
}
