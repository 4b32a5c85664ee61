package io.gavel.broker.maker;

import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries objects from one thread to another and back, so that neither allocates or waits. */
final class Mailbox<T>
{
    static final int CAPACITY = 16_384;

    private final OneToOneConcurrentArrayQueue<T> free = new OneToOneConcurrentArrayQueue<>(CAPACITY);
    private final OneToOneConcurrentArrayQueue<T> posted = new OneToOneConcurrentArrayQueue<>(CAPACITY);

    Mailbox(final Supplier<T> factory)
    {
        Stream.generate(factory).limit(CAPACITY).forEach(free::add);
    }

    /** For the sender: an object to fill and post. Null where the receiver has them all. */
    T claim()
    {
        return free.poll();
    }

    void post(final T claimed)
    {
        posted.add(claimed);
    }

    /** For the receiver: shows it what was posted, and gives the count. */
    int drain(final Consumer<T> receiver)
    {
        int count = 0;
        for (T next = posted.poll(); next != null; next = posted.poll())
        {
            receiver.accept(next);
            free.add(next);
            count++;
        }
        return count;
    }
}
