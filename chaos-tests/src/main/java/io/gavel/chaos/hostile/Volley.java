package io.gavel.chaos.hostile;

import io.gavel.mutation.Mutator;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * So many mutated messages of one kind, for one port.
 *
 * @param kind   for the report, such as "FIX after a logon".
 * @param dialer connects, and sends only what is valid, such as a logon. It throws unless the server answers that.
 */
public record Volley(String kind, int messages, Callable<Line> dialer, BooleanSupplier isPortOpen)
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long RETRY_MS = 200;

    /** For a port that stays open. */
    Volley(final String kind, final int messages, final Callable<Line> dialer)
    {
        this(kind, messages, dialer, () -> true);
    }

    /** A connection or a session, and the way to end it. */
    record Line(Sender sender, AutoCloseable connection)
    {
    }

    /** Sends one mutated message. */
    @FunctionalInterface
    interface Sender
    {
        /** Returns false where the line can carry no more, as when the server has hung up. */
        boolean send(Mutator mutator) throws IOException, InterruptedException;
    }

    /** Sends all messages, over as many lines as that takes, and tells of each. Stops where the port has closed. */
    public void send(final Mutator mutator, final Runnable onSent) throws Exception
    {
        int left = messages;
        while (left > 0 && isPortOpen.getAsBoolean())
        {
            final Line line = dial();
            try
            {
                boolean isOpen = true;
                for (; isOpen && left > 0 && isPortOpen.getAsBoolean(); left--)
                {
                    isOpen = line.sender.send(mutator);
                    onSent.run();
                }
            }
            finally
            {
                line.connection.close();
            }
        }
    }

    /** Throws unless the server still answers what is valid. */
    public void checkAnswer() throws Exception
    {
        dial().connection.close();
    }

    // A server may put a caller off for a while: its places for logons and sessions are bounded.
    private Line dial() throws Exception
    {
        final long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (true)
        {
            try
            {
                return dialer.call();
            }
            catch (final IOException | RuntimeException e)
            {
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new IOException("no answer to a valid call for " + PATIENCE.toSeconds() + " s: " + e, e);
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MS);
        }
    }
}
