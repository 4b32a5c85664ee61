package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A listener that keeps the updates that it gets, and is ready for a set number of calls. */
final class Heard implements Updates.Listener
{
    final List<List<Update>> calls = new CopyOnWriteArrayList<>();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    volatile int callsMax = Integer.MAX_VALUE;
    volatile Runnable duringCall = () -> {};

    @Override
    public void onUpdates(final List<Update> updates)
    {
        duringCall.run();
        calls.add(updates);
    }

    @Override
    public boolean isReady()
    {
        return calls.size() < callsMax;
    }

    @Override
    public void onFailure(final Throwable cause)
    {
        failure.complete(cause);
    }

    /** Waits for as many updates as are expected, and compares their eventSeqs. */
    void expect(final List<Long> eventSeqs)
    {
        Awaitility.await().pollInterval(5, TimeUnit.MILLISECONDS).atMost(120, TimeUnit.SECONDS)
            .until(() -> failure.isDone() || calls.stream().mapToInt(List::size).sum() >= eventSeqs.size());
        assertNull(failure.getNow(null));
        assertEquals(eventSeqs, calls.stream().flatMap(List::stream).map(Update::eventSeq).toList());
    }

    String awaitFailure()
    {
        return failure.orTimeout(120, TimeUnit.SECONDS).join().getMessage();
    }
}
