package io.gavel.trading;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each {@link TradedVenue} of a class of tests two shards. AAPL trades on shard 1, while BTC/USD and all deposits
 * of cash are on shard 0. {@code -Dtests.shards=2} does the same for any class.
 */
public final class OnTwoShards implements BeforeAllCallback, AfterAllCallback
{
    private static final String PROPERTY = "tests.shards";

    private String before;

    static boolean isOn()
    {
        return Integer.getInteger(PROPERTY, 1) > 1;
    }

    @Override
    public void beforeAll(final ExtensionContext context)
    {
        before = System.getProperty(PROPERTY, "1");
        System.setProperty(PROPERTY, "2");
    }

    @Override
    public void afterAll(final ExtensionContext context)
    {
        System.setProperty(PROPERTY, before);
    }
}
