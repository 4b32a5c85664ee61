package io.gavel.http;

import io.github.bucket4j.local.LocalBucket;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;

class ClientLimitsTest
{
    // A test can't set its JVM's wall clock, so it asks the bucket which clock it reads.
    @Test
    void shouldRefillByAClockThatNobodyCanSetBack()
    {
        final ClientLimits limits = new ClientLimits(new HttpSettings.Limits(0, 1, 0, 0, 0));

        assertFalse(((LocalBucket)limits.bucket("127.0.0.1", 1)).getTimeMeter().isWallClockBased());
    }
}
