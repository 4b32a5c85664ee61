package io.gavel.trading.fix;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    void shouldLetAllSessionsThatAreReadyShareOneSync(@TempDir final Path directory) throws Exception
    {
        final AtomicInteger syncs = new AtomicInteger();
        final Executor counted = write ->
        {
            syncs.incrementAndGet();
            loop.execute(write);
        };
        try (JournalFile journal = new JournalFile(directory.resolve("journal")))
        {
            holdTheLoop();
            final List<CompletableFuture<Void>> commits = new ArrayList<>();
            for (int session = 1; session <= 50; session++)
            {
                final long key = session;
                commits.add(runAsync(() -> {}, loop)
                    .thenCompose(ready -> journal.append(key, Unpooled.copyLong(key), counted)));
            }

            release.complete(null);

            CompletableFuture.allOf(commits.toArray(CompletableFuture[]::new)).get();
            assertEquals(1, syncs.get());
        }
    }

    @Test
    void shouldGoOnWithTheOtherStepsWhileOneWaits() throws Exception
    {
        final CompletableFuture<Void> answer = new CompletableFuture<>();
        holdTheLoop();
        final CompletableFuture<Void> waiting = runAsync(() -> OrderFlow.await(answer), loop);
        final CompletableFuture<Void> other = runAsync(() -> {}, loop);

        release.complete(null);

        other.get();
        assertFalse(waiting.isDone());
        answer.complete(null);
        waiting.get();
    }

    @Test
    void shouldNotHangWhereACommitWaitsForASyncThatIsALaterStep(@TempDir final Path directory) throws Exception
    {
        try (JournalFile journal = new JournalFile(directory.resolve("journal")))
        {
            final CompletableFuture<Boolean> isFirstOnDisk = new CompletableFuture<>();
            loop.execute(() ->
            {
                final CompletableFuture<Void> first = journal.append(1, Unpooled.copyLong(1), loop);
                try
                {
                    JournalFile.await(journal.append(2, Unpooled.copyLong(2), Runnable::run));
                    isFirstOnDisk.complete(first.isDone());
                }
                catch (final IOException e)
                {
                    isFirstOnDisk.completeExceptionally(e);
                }
            });

            assertTrue(isFirstOnDisk.get());
        }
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
