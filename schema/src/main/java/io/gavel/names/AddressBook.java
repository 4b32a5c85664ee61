package io.gavel.names;

import io.gavel.threads.Daemons;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remembers the last addresses of each name, and answers with them while the resolver fails or hangs. A call asks the
 * resolver first, on another thread, so a name that moves is followed. For any thread.
 */
final class AddressBook
{
    private static final int NAMES_MAX = 10_000;

    // How long callers wait for one lookup. What was learnt lately is most likely still true, so it is not worth
    // holding an election up for.
    private static final long FIRST_WAIT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SELDOM_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LATELY_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LATELY_NS = TimeUnit.MINUTES.toNanos(1);
    // An election needs each name many times in a row.
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(4);
    // A name has at most one lookup under way.
    private static final Executor THREADS = Executors.newCachedThreadPool(Daemons.named("name-lookup"));

    // The longest unused comes first.
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long keptNs;
    private final LongSupplier clockNs;

    /** Gives at least one address, and may take any time. */
    interface Resolver
    {
        InetAddress[] resolve(String name) throws UnknownHostException;
    }

    /** Forgets the addresses of a name that has failed for {@code keptNs}. */
    AddressBook(final long keptNs, final LongSupplier clockNs)
    {
        this.keptNs = keptNs;
        this.clockNs = clockNs;
    }

    InetAddress[] addresses(final String name, final Resolver resolver) throws UnknownHostException
    {
        return entry(name).addresses(resolver);
    }

    /** Begins a lookup unless one has just ended, and does not wait for it. */
    void refresh(final String name, final Resolver resolver)
    {
        entry(name).refresh(resolver);
    }

    private synchronized Entry entry(final String name)
    {
        final Entry entry = entries.computeIfAbsent(name, Entry::new);
        if (entries.size() > NAMES_MAX)
        {
            entries.remove(entries.keySet().iterator().next());
        }
        return entry;
    }

    private final class Entry
    {
        private final String name;
        private InetAddress[] known;
        // Of the last lookup; null if that succeeded.
        private Exception failure;
        private long failingSinceNs;
        private long answers;
        private long answeredNs;
        private boolean isAsking;
        private long waitEndNs;

        Entry(final String name)
        {
            this.name = name;
        }

        synchronized InetAddress[] addresses(final Resolver resolver) throws UnknownHostException
        {
            if (null == known || clockNs.getAsLong() - answeredNs >= FRESH_NS)
            {
                ask(resolver);
                awaitAnswer();
            }
            if (null == known)
            {
                throw new UnknownHostException(
                    null == failure ? name + ": the resolver does not answer" : failure.getMessage());
            }
            return known.clone();
        }

        synchronized void refresh(final Resolver resolver)
        {
            if (0 == answers || clockNs.getAsLong() - answeredNs >= REFRESH_NS)
            {
                ask(resolver);
            }
        }

        private void ask(final Resolver resolver)
        {
            if (!isAsking)
            {
                THREADS.execute(() -> lookUp(resolver));
                isAsking = true;
                waitEndNs = System.nanoTime() + waitNs();
            }
        }

        private long waitNs()
        {
            if (answers > 0 && clockNs.getAsLong() - answeredNs < LATELY_NS)
            {
                return LATELY_WAIT_NS;
            }
            return null == known ? FIRST_WAIT_NS : SELDOM_WAIT_NS;
        }

        private void awaitAnswer()
        {
            final long answersBefore = answers;
            try
            {
                while (answers == answersBefore && System.nanoTime() - waitEndNs < 0)
                {
                    TimeUnit.NANOSECONDS.timedWait(this, waitEndNs - System.nanoTime());
                }
            }
            catch (final InterruptedException e)
            {
                Thread.currentThread().interrupt();
            }
        }

        private void lookUp(final Resolver resolver)
        {
            try
            {
                onAddresses(resolver.resolve(name));
            }
            catch (final UnknownHostException | RuntimeException e)
            {
                onFailure(e);
            }
        }

        private synchronized void onAddresses(final InetAddress[] addresses)
        {
            if (null != failure && null != known)
            {
                log(Level.INFO, "resolves again");
            }
            known = addresses;
            failure = null;
            onAnswer();
        }

        private synchronized void onFailure(final Exception cause)
        {
            onAnswer();
            if (null == failure && null != known)
            {
                failingSinceNs = answeredNs;
                log(Level.WARNING, "does not resolve: its last address, " + known[0].getHostAddress() + ", is used");
            }
            failure = cause;
            known = answeredNs - failingSinceNs < keptNs ? known : null;
        }

        private void onAnswer()
        {
            isAsking = false;
            answers++;
            answeredNs = clockNs.getAsLong();
            notifyAll();
        }

        private void log(final Level level, final String news)
        {
            // Not under the lock, for which callers wait without a bound.
            THREADS.execute(
                () -> System.getLogger(AddressBook.class.getName()).log(level, "the name " + name + " " + news));
        }
    }
}
