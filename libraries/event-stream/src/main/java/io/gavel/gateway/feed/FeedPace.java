package io.gavel.gateway.feed;

/** How soon a live feed needs its events. Each catches up at full speed. */
public enum FeedPace
{
    /** Any node will do, which spreads the load. */
    USUAL,
    /** They may come in batches, about 50 ms apart, which costs node and reader least. */
    UNHURRIED
}
