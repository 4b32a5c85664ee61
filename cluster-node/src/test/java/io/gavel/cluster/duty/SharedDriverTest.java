package io.gavel.cluster.duty;

import io.gavel.venue.Sleeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedDriverTest
{
    private final AtomicInteger ownCycles = new AtomicInteger();
    private final Semaphore takeOvers = new Semaphore(0);
    private final Sleeper guest = new Sleeper();
    private volatile boolean isOver;
    private SharedDriver shared;
    private Thread ownThread;

    @AfterEach
    void stop() throws InterruptedException
    {
        isOver = true;
        shared.giveBack();
        ownThread.join();
    }

    @Test
    void shouldTakeOverFromAGuestThatStaysAway() throws InterruptedException
    {
        start(TimeUnit.MILLISECONDS.toNanos(5));
        beginTurn();
        shared.endTurn();

        assertTrue(takeOvers.tryAcquire(30, TimeUnit.SECONDS));
    }

    @Test
    void shouldTakeOverAtOnceWhenTheGuestGivesBack() throws InterruptedException
    {
        start(TimeUnit.HOURS.toNanos(1));
        for (int round = 0; round < 100; round++)
        {
            beginTurn();
            shared.endTurn();
            shared.giveBack();

            assertTrue(takeOvers.tryAcquire(30, TimeUnit.SECONDS));
        }
    }

    @Test
    void shouldNeverRunTheDriverDuringATurnOfTheGuest()
    {
        start(TimeUnit.MILLISECONDS.toNanos(1));
        final Random random = new Random(1);
        for (int turn = 0; turn < 100; turn++)
        {
            beginTurn();
            final int cyclesBefore = ownCycles.get();
            guest.alert();
            guest.idle(0);
            guest.idle(0);
            assertEquals(cyclesBefore, ownCycles.get());
            shared.endTurn();
            if (random.nextBoolean())
            {
                shared.giveBack();
            }
        }
    }

    private void beginTurn()
    {
        while (!shared.tryBeginTurn())
        {
            guest.idle(0);
        }

        takeOvers.drainPermits();
    }

    private void start(final long awayMaxNs)
    {
        shared = new SharedDriver(new Sleeper(), guest::wake, takeOvers::release, awayMaxNs);
        ownThread = new Thread(() ->
        {
            while (!isOver)
            {
                ownCycles.incrementAndGet();
                shared.idle(0);
            }
        });
        ownThread.start();
    }
}
