package io.gavel.process;

import io.gavel.threads.VitalThreads;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

/** {@link FatalErrorsTest} shows that an error which reaches a thread's handler ends the process. */
class AgentThreadTest
{
    private final CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    private final AtomicLong nowNs = new AtomicLong();

    @Test
    void shouldFailWhenTheAgentEndsByItself() throws Exception
    {
        final RuntimeException wish = new AgentTerminationException("it gives up");
        final AgentThread thread = start(() ->
        {
            throw wish;
        });
        try (thread)
        {
            assertSame(wish, fatal().getCause());
        }
        assertEquals(Optional.of("its thread feed has ended"), thread.problem());
    }

    @Test
    void shouldFailWhenTheThreadIsInterrupted() throws Exception
    {
        try (AgentThread _ = start(() -> Thread.currentThread().interrupt()))
        {
            fatal();
        }
    }

    @Test
    void shouldTellOfABlockedTurnAndNotFailWhenItIsClosed()
    {
        final CompletableFuture<Void> entered = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        try (AgentThread thread = start(() ->
        {
            entered.complete(null);
            released.join();
        }))
        {
            entered.join();
            nowNs.set(TimeUnit.SECONDS.toNanos(14));
            final Optional<String> early = thread.problem();
            nowNs.set(TimeUnit.SECONDS.toNanos(15));
            final Optional<String> late = thread.problem();
            released.complete(null);

            assertEquals(Optional.empty(), early);
            assertEquals(Optional.of("its thread feed has made no progress for 15 s"), late);
        }
        assertFalse(uncaught.isDone());
    }

    @Test
    void shouldRepeatATaskAfterAnExceptionAndFailAfterAnError() throws Exception
    {
        final AtomicInteger runs = new AtomicInteger();
        try (ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(this::watched))
        {
            VitalThreads.repeat(executor, () ->
            {
                if (1 == runs.incrementAndGet())
                {
                    throw new IllegalStateException("a task has failed");
                }
                throw new InternalError("a fault");
            }, 0, 1, TimeUnit.MILLISECONDS);

            assertEquals("a fault", fatal().getMessage());
        }
    }

    @Test
    void shouldFailWhenAnExceptionEndsALoop() throws Exception
    {
        watched(VitalThreads.loop(() -> Integer.parseInt("x"))).start();

        assertInstanceOf(NumberFormatException.class, fatal().getCause());
    }

    private Error fatal() throws Exception
    {
        return assertInstanceOf(Error.class, uncaught.get(1, TimeUnit.MINUTES));
    }

    private Thread watched(final Runnable work)
    {
        return Thread.ofPlatform().uncaughtExceptionHandler((_, cause) -> uncaught.complete(cause)).unstarted(work);
    }

    private AgentThread start(final Runnable turn)
    {
        final AgentThread thread = new AgentThread(new SleepingMillisIdleStrategy(1), _ -> {}, new Agent()
        {
            @Override
            public int doWork()
            {
                Thread.currentThread().setUncaughtExceptionHandler((_, cause) -> uncaught.complete(cause));
                turn.run();
                return 0;
            }

            @Override
            public String roleName()
            {
                return "feed";
            }
        }, nowNs::get);
        thread.start();

        return thread;
    }
}
