package io.gavel.client.query;

import io.gavel.client.CommandFuture;
import io.gavel.client.Report;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What the shard package needs of a client's connection to one cluster. For any thread. */
public interface ShardCore extends AutoCloseable
{
    /** Whether it has a session now. */
    boolean isOpen();

    boolean hasEnded();

    InstrumentCache cache();

    Duration answerTimeout();

    /** Queues a query. */
    <T> CompletableFuture<T> ask(Query<?, ?, T> query);

    <T> T await(CompletableFuture<T> future);

    /**
     * Has the journal, if there is one, tell a later process that a command which waits here was not executed.
     *
     * @return what takes that back, before the command is sent.
     */
    Runnable note(byte[] command);

    <T extends Report> CommandFuture<T> submit(
        UnsafeBuffer message, Listing instrument, CommandFuture<T> future);

    <T> CommandFuture<T> newCommandFuture();

    /** The future of one try of a command. From now on, the caller's future shows that try's state. */
    <T> CommandFuture<T> newAttempt(CommandFuture<T> answer);

    /** Completes the caller's future after the last try. The failure is null if there is a report. */
    <T extends Report> void end(CommandFuture<T> answer, T report, Throwable failure);

    @Override
    void close();
}
