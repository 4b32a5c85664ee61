package io.gavel.trading.fix;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Timeout(30)
class LinkLoopTest
{
    private final AtomicLong nowNs = new AtomicLong();
    private final LinkLoop loop = new LinkLoop(nowNs::get);
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void releaseTheLoop()
    {
        release.complete(null);
    }

    @Test
    void shouldGoOnWithTheOtherStepsWhileOneWaits() throws Exception
    {
        final CompletableFuture<Void> answer = new CompletableFuture<>();
        holdTheLoop();
        final CompletableFuture<Void> waiting = runAsync(() -> LinkLoop.await(answer), loop);
        final CompletableFuture<Void> other = runAsync(() -> {}, loop);

        release.complete(null);

        other.get();
        assertFalse(waiting.isDone());
        answer.complete(null);
        waiting.get();
    }

    @Test
    void shouldGoOnWithoutAStepThatTakesLongAndKeepTheOrder() throws Exception
    {
        final List<String> done = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> holding = holdTheLoop();
        loop.execute(() -> done.add("early"));

        nowNs.addAndGet(LinkLoop.STEP_NS_MAX + 1);
        runAsync(() -> done.add("late"), loop).get();

        assertEquals(List.of("early", "late"), done);
        assertFalse(holding.isDone());
    }

    @Test
    void shouldRunOneMoreCycleForAllWakeUpsDuringOne()
    {
        final AtomicInteger begun = new AtomicInteger();
        final Cycles cycles = new Cycles(Runnable::run, null, begun::incrementAndGet);

        cycles.wake();
        cycles.wake();
        cycles.wake();
        assertEquals(1, begun.get());
        cycles.rest();
        assertEquals(2, begun.get());
        cycles.rest();
        assertEquals(2, begun.get());
        cycles.wake();
        assertEquals(3, begun.get());
    }

    private CompletableFuture<Void> holdTheLoop() throws Exception
    {
        final CompletableFuture<Void> begun = new CompletableFuture<>();
        final CompletableFuture<Void> holding = runAsync(() ->
        {
            begun.complete(null);
            release.join();
        }, loop);
        begun.get();
        return holding;
    }
}
