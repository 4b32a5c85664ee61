package io.gavel.cluster.consensus;

import java.util.Objects;
import java.util.concurrent.ThreadFactory;

/** Lets the static methods that Aeron's changed classes call find their node, by the thread that they run on. */
final class HookThreads
{
    private HookThreads()
    {
    }

    /** The threads of a factory, which may be null, with a value in a thread-local variable. */
    static <T> ThreadFactory with(final ThreadFactory given, final ThreadLocal<T> variable, final T value)
    {
        final ThreadFactory threads = Objects.requireNonNullElse(given, Thread::new);
        return (agent) -> threads.newThread(() ->
        {
            variable.set(value);
            agent.run();
        });
    }
}
