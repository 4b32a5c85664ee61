package io.gavel.ops.console;

import io.gavel.client.GavelException;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.ops.cli.Secrets;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The temporary password of a person's session with the venue, and the one for his command line. Calls throw as those
 * of {@link OwnLogon} do. For any thread.
 */
final class Pass
{
    static final Duration OF_COMMAND_LINE = Duration.ofMinutes(15);

    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final long RENEWAL_NS = Duration.ofMinutes(1).toNanos();
    private static final System.Logger LOGGER = System.getLogger(Pass.class.getName());

    private final String secret = Secrets.random();
    private final AtomicReference<String> ofCommandLine = new AtomicReference<>();
    private final OwnLogon console;
    private final Supplier<StaffLogon> finder;
    private volatile StaffLogon holder;
    // The one that granted last; null before that.
    private volatile StaffDesk desk;
    private volatile long dueNs = System.nanoTime();

    /** The finder is called until the venue has answered it. It throws 403 where he must not have a pass. */
    Pass(final OwnLogon console, final Supplier<StaffLogon> finder)
    {
        this.console = console;
        this.finder = finder;
    }

    String secret()
    {
        return secret;
    }

    /** For a change of his logon that the console itself has made. Any other change ends the pass. */
    void holder(final StaffLogon changed)
    {
        holder = changed;
    }

    void renewSoon()
    {
        dueNs = System.nanoTime();
    }

    synchronized void renewIfDue()
    {
        if (System.nanoTime() - dueNs >= 0)
        {
            grant(secret, LEASE, "for the console");
            dueNs = System.nanoTime() + RENEWAL_NS;
        }
    }

    /** Ends the one that he got before. */
    String forCommandLine()
    {
        final String next = Secrets.random();
        grant(next, OF_COMMAND_LINE, "for the command line");
        end(ofCommandLine.getAndSet(next));
        return next;
    }

    private void grant(final String pass, final Duration duration, final String why)
    {
        if (holder == null)
        {
            holder = finder.get();
        }
        desk = console.desk("no longer needed");
        OwnLogon.result(Call.await(console.desk(why).grantPass(holder, pass.toCharArray(), duration)));
    }

    /** Does not wait. Where the venue misses it, they run out by themselves. */
    void end()
    {
        end(secret);
        endOfCommandLine();
    }

    void endOfCommandLine()
    {
        end(ofCommandLine.getAndSet(null));
    }

    private void end(final String pass)
    {
        try
        {
            if (pass != null && desk != null)
            {
                desk.grantPass(holder, pass.toCharArray(), Duration.ZERO).exceptionally(this::warn);
            }
        }
        catch (final GavelException | IllegalStateException e)
        {
            warn(e);
        }
    }

    private <T> T warn(final Throwable failure)
    {
        LOGGER.log(System.Logger.Level.WARNING, "a pass of " + holder.name() + " is left to run out: " + failure);
        return null;
    }
}
