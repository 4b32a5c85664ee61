package io.gavel.benchmarks.load;

import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.cli.CommandFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class LoadLoopTest
{
    private final ExecutorService answerer = Executors.newSingleThreadExecutor();
    private final Set<Integer> slots = ConcurrentHashMap.newKeySet();
    private final AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
    private final AtomicInteger sentByLoop = new AtomicInteger();
    private final Thread loopThread = Thread.currentThread();
    private boolean isAnswerWrong;

    private final ChainedLoad load = new ChainedLoad()
    {
        @Override
        protected void sendNext(final int slot)
        {
            slots.add(slot);
            left.decrementAndGet();
            sentByLoop.addAndGet(Thread.currentThread() == loopThread ? 1 : 0);
            answerer.execute(() ->
            {
                if (isAnswerWrong)
                {
                    fail("a wrong answer");
                    return;
                }
                onAnswer(1_000);
                onDone(slot);
            });
        }

        @Override
        public boolean hasMore()
        {
            return left.get() > 0;
        }
    };
    private final LoadLoop loop = new LoadLoop(load, "step", ReadingProgress.NONE);

    @AfterEach
    void endAnswerer()
    {
        answerer.shutdownNow();
    }

    @Test
    void shouldLetTheThreadThatTakesAnAnswerSendTheNextMessage()
    {
        left.set(1_000);
        final StepStats stats = loop.closed(4, Duration.ofHours(1));
        assertEquals(1_000 - left.get(), stats.answers());
        assertEquals(stats.answers(), stats.latencyNs().getTotalCount());
        assertTrue(left.get() <= 0 && sentByLoop.get() < 1_000, () -> left + " left, " + sentByLoop + " by the loop");
        assertTrue(Set.of(0, 1, 2, 3).containsAll(slots), slots::toString);
    }

    @Test
    void shouldSendExactlyTheMessagesThatAreCounted()
    {
        loop.count(4, 10);
        assertEquals(10, Integer.MAX_VALUE - left.get());
        assertEquals(0, load.unanswered());
    }

    @Test
    void shouldFailWhereAnAnswerIsWrong()
    {
        isAnswerWrong = true;
        assertEquals("a wrong answer",
            assertThrows(CommandFailure.class, () -> loop.closed(4, Duration.ofHours(1))).getMessage());
    }

    @Test
    void shouldHaveEachMessageDueAtItsTime()
    {
        final Schedule schedule = new Schedule(3, 10, 100);
        assertEquals(120, schedule.dueNs(2));
        assertEquals(List.of(1L, 1L, 2L, 3L), Stream.of(100, 109, 110, 999).map(schedule::dueBy).toList());
    }
}
