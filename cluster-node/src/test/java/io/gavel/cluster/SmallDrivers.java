package io.gavel.cluster;

import io.aeron.driver.Configuration;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives the media drivers of a test JVM room for 8,192 counters. A driver fills the file of its counters at each
 * start, and Aeron's 40 MiB would be half of what a node's start costs. JUnit finds this as it finds
 * {@link io.gavel.suite.DefaultWait}.
 */
public final class SmallDrivers implements BeforeAllCallback
{
    @Override
    public void beforeAll(final ExtensionContext context)
    {
        System.setProperty(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME, "1m");
    }
}
