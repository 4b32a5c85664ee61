package io.gavel.benchmarks.cluster;

import io.gavel.ops.explain.Answer;
import io.gavel.ops.explain.Explanation;
import io.gavel.ops.explain.Timeline;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** The client's times of each command of one step. The room is taken before, so that noting them collects nothing. */
final class AnswerTimes
{
    static final int COUNT_MAX = 2_000_000;

    private static final int FIELDS = 4;

    private final LongBuffer times;
    private int step;

    AnswerTimes(final int count)
    {
        times = ByteBuffer.allocateDirect(count * FIELDS * Long.BYTES).asLongBuffer();
    }

    void noting(final boolean isWanted)
    {
        step = isWanted ? FIELDS : 0;
    }

    /** The time at which a command is sent; no clock is read where it is not noted. */
    long nowNs()
    {
        return 0 == times.capacity() ? 0 : System.nanoTime();
    }

    /** Times are those of {@link System#nanoTime()}. */
    void add(final long eventSeq, final long dueNs, final long sentNs, final long answeredNs)
    {
        // Written in the warm-up too, so that the step that counts finds this compiled.
        if (times.hasRemaining())
        {
            final int at = times.position();
            times.put(eventSeq).put(dueNs).put(sentNs).put(answeredNs).position(at + step);
        }
    }

    Explanation explain(final Timeline timeline)
    {
        final Instant now = Instant.now();
        final long epochNs = -System.nanoTime() + ChronoUnit.NANOS.between(Instant.EPOCH, now);
        final List<Answer> answers = new ArrayList<>();
        for (times.flip(); times.hasRemaining(); )
        {
            timeline.answer(times.get(), epochNs + times.get(), epochNs + times.get(), epochNs + times.get())
                .ifPresent(answers::add);
        }
        return new Explanation(timeline, answers);
    }
}
