package io.gavel.client.shard;

import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

class LanesTest
{
    @Test
    void shouldKeepOnlyTheLanesThatCommandsUse()
    {
        final Lanes lanes = new Lanes(null, Duration.ZERO);
        final Lanes.Lane busy = lanes.of(1);
        final WeakReference<Lanes.Lane> idle = new WeakReference<>(lanes.of(70_000));

        System.gc();

        assertNull(idle.get());
        assertSame(lanes.of(70_000), lanes.of(70_000));
        assertSame(busy, lanes.of(1));
    }
}
