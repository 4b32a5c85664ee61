package io.gavel.benchmarks.itch;

import io.gavel.gateway.feed.EventListener;

import java.io.Closeable;
import java.io.IOException;

/** A publisher and a receiver on the loopback address, for one round and one thread. */
interface FeedSide extends Closeable
{
    String HOST = "127.0.0.1";

    EventListener publisher();

    /** Sends all that is unsent, and takes what has come. Returns how many packets that was. */
    int transfer() throws IOException;

    /** How many the receiver has taken. */
    long messages();

    Outcome outcome();
}
