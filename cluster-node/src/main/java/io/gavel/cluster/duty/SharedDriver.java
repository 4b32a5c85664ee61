package io.gavel.cluster.duty;

import io.gavel.venue.Sleeper;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The idle strategy of the media driver's thread, by which a guest thread can run the driver in its place. Only one of
 * the two has the turn at a time, and with it the driver's sleeper. The guest never waits for the turn. If the guest
 * stays away, for example because it waits for the disk or for the driver itself, the driver's thread takes over.
 */
final class SharedDriver implements IdleStrategy
{
    private final AtomicBoolean isTaken = new AtomicBoolean(true);
    private final AtomicLong guestTurns = new AtomicLong();
    private final Sleeper sleeper;
    private final Runnable wakeGuest;
    private final Runnable onTakeOver;
    private final long awayMaxNs;
    private volatile boolean isWanted;
    private volatile Thread ownThread;

    SharedDriver(final Sleeper sleeper, final Runnable wakeGuest, final Runnable onTakeOver, final long awayMaxNs)
    {
        this.sleeper = sleeper;
        this.wakeGuest = wakeGuest;
        this.onTakeOver = onTakeOver;
        this.awayMaxNs = awayMaxNs;
    }

    /** For the guest. After false, it is woken when the driver's thread has stepped back. */
    boolean tryBeginTurn()
    {
        if (!isWanted)
        {
            isWanted = true;
            sleeper.wake();
        }

        return isTaken.compareAndSet(false, true);
    }

    void endTurn()
    {
        guestTurns.incrementAndGet();
        isTaken.set(false);
    }

    /** For the guest, between its turns: has the driver's thread take over at once. */
    void giveBack()
    {
        if (isWanted)
        {
            isWanted = false;
            LockSupport.unpark(ownThread);
        }
    }

    @Override
    public void idle(final int workCount)
    {
        if (isWanted)
        {
            // Whoever has the next turn tells the readers of this cycle.
            sleeper.idle(1);
            standBy();
        }
        else
        {
            sleeper.idle(workCount);
        }
    }

    private void standBy()
    {
        ownThread = Thread.currentThread();
        isTaken.set(false);
        wakeGuest.run();
        boolean isGuestAway;
        do
        {
            final long turnsBefore = guestTurns.get();
            if (isWanted)
            {
                LockSupport.parkNanos(awayMaxNs);
            }

            isGuestAway = !isWanted || turnsBefore == guestTurns.get();
        }
        while (!isGuestAway || !isTaken.compareAndSet(false, true));

        isWanted = false;
        onTakeOver.run();
    }

    @Override
    public void idle()
    {
        idle(0);
    }

    @Override
    public void reset()
    {
        sleeper.reset();
    }
}
