package io.gavel.engine.shard;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Questions that are answered once there is news. They are no part of the state: a node that lacks one only fails to
 * answer it, and its client then asks again.
 */
final class Waiters
{
    private static final int WAITERS_MAX = 4_096;

    private record Waiter(long sessionId, long correlationId, BooleanSupplier hasNews, Runnable answer)
    {
    }

    private final List<Waiter> waiting = new ArrayList<>();

    /** Answers now if there is news, or if the same question has been waiting. So none waits for long. */
    void add(final long sessionId, final long correlationId, final BooleanSupplier hasNews, final Runnable answer)
    {
        if (waiting.removeIf((each) -> each.sessionId == sessionId && each.correlationId == correlationId) ||
            hasNews.getAsBoolean())
        {
            answer.run();
            return;
        }
        if (WAITERS_MAX == waiting.size())
        {
            waiting.remove(0).answer.run();
        }
        waiting.add(new Waiter(sessionId, correlationId, hasNews, answer));
    }

    void answerWhereNews()
    {
        for (int i = waiting.size() - 1; i >= 0; i--)
        {
            if (waiting.get(i).hasNews.getAsBoolean())
            {
                waiting.remove(i).answer.run();
            }
        }
    }

    void onSessionClosed(final long sessionId)
    {
        waiting.removeIf((each) -> each.sessionId == sessionId);
    }
}
