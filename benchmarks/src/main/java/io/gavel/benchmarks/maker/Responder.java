package io.gavel.benchmarks.maker;

import java.io.IOException;

/** Answers each move of the best bid with a replace. */
interface Responder extends AutoCloseable
{
    /** Where the feed is to be sent. */
    int port();

    /** Takes the packet that waits in its socket, and answers it. */
    void onTick() throws IOException;

    /** Takes what is no tick, such as the packets of its own orders. 0 where there was nothing. */
    int tidy() throws IOException;

    /**
     * Ends it, and gives each tick's time from before the packet was read until the first order was handed over.
     *
     * @throws IllegalStateException where the venue has not accepted the right orders.
     */
    long[] latenciesNs() throws IOException;

    @Override
    void close();
}
