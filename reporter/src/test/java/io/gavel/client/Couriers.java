package io.gavel.client;

import io.gavel.client.query.ShardLinks;

/** Starts the SDK's courier on links of a test. */
public final class Couriers
{
    private Couriers()
    {
    }

    public static Courier start(final ShardLinks links)
    {
        return new Courier(links, (task, failure) -> {});
    }
}
