package io.gavel.gateway.projection;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import org.agrona.DirectBuffer;

import java.util.concurrent.CompletableFuture;

/** Writes what events say into a database, over one connection. For one thread. */
public interface ProjectionWriter
{
    /** The next event; the buffer holds it for the time of this call. */
    void onEvent(int templateId, DirectBuffer buffer, int offset, int length);

    /** Whether it may begin with a snapshot that has the accounts, in place of the events before that. */
    default boolean takesSnapshot()
    {
        return false;
    }

    /** Whether it goes on with such a snapshot where its next events are purged, whatever it has by then. */
    default boolean bridgesPurge()
    {
        return false;
    }

    /** Comes only where it {@link #takesSnapshot()} or {@link #bridgesPurge()}. */
    default void onSnapshot(final VenueSnapshot snapshot)
    {
    }

    /** Keeps what was written since the last time, together with where it ends. */
    void commit(Checkpoint reached);

    /**
     * Commits as {@link #commit} does, perhaps on another thread. Events go on meanwhile, and nobody else uses the
     * connection. There is one such commit at a time.
     */
    default CompletableFuture<Void> commitBehind(final Checkpoint reached)
    {
        commit(reached);
        return CompletableFuture.completedFuture(null);
    }

    /** Whether a commit should begin as soon as it can, so that whoever waits for the next one waits for few rows. */
    default boolean isBatchRipe()
    {
        return isBatchFull();
    }

    /** Whether it holds as much as one commit should. It then gets no events until that commit has begun. */
    default boolean isBatchFull()
    {
        return false;
    }

    /**
     * Takes back what the events behind a place have written, and commits. It may go back to an earlier place.
     * Nothing is uncommitted at the call.
     *
     * @return false where it can't, and has changed nothing. Then everything is written anew.
     */
    default boolean goBack(final Checkpoint kept)
    {
        return false;
    }

    /** Deletes everything: the events begin anew. */
    void clear();

    /** It is used no more. It returns once a commit that is under way has ended. */
    default void onRelease()
    {
    }
}
