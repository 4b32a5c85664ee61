package io.gavel.gateway.republish;

/**
 * Port of an event loop that has clients of the stream. Called on the feed's thread, and never waits: what it is given
 * is done by the loop, in this order, once it is flushed.
 */
public interface StreamLoop
{
    /** Sends a frame to all who are subscribed to a topic. */
    void publish(Topic topic, byte[] frame);

    /** Sends a frame to all clients of a format. */
    void tellAll(StreamFormat format, byte[] frame);

    /** Does something between two frames. */
    void execute(Runnable task);

    /** Does something once all that came before it has been written. */
    default void whenWritten(final Runnable task)
    {
        execute(task);
    }

    /**
     * The frames of the default interval that follow are a step of a tick, and the topics from a {@link Topic#part()}
     * on
     * are still to come. A client that has one of those may wait, so that the whole tick is one write. The last step
     * names {@link Integer#MAX_VALUE}.
     */
    default void holdFrom(final int part)
    {
    }

    /** Hands over what has come since the last time. */
    void flush();

    /** Ends all connections after what was published before: a restore has lost what they were told. */
    default void disconnectAll()
    {
    }

    /** Moves the subscribers of a topic to another one; with null, tells them that their subscription has ended. */
    void replace(Topic topic, StreamClient.Start next);

    /** Ends the connections of all clients, as a gateway that ends does. */
    default void closeAll()
    {
    }

    /** Whether the loop has not finished what was handed over. */
    boolean isBusy();
}
