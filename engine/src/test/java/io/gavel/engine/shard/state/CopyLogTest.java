package io.gavel.engine.shard.state;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CopyLogTest
{
    @Test
    void shouldKeepAFrozenBacklogWhileTheLogDropsIt()
    {
        final CopyLog log = new CopyLog();
        log.begin(7, 0);
        log.backlogCursor = () -> 40_000;
        IntStream.range(7, 100_000).forEach((at) -> log.add(new byte[at % 13]));
        final CopyLog frozen = log.freeze();

        log.backlogCursor = () -> Long.MAX_VALUE;
        log.add(new byte[1]);

        assertEquals(0, log.backlogBytes());
        assertEquals(100_001 - CopyLog.COMMANDS_MAX, log.firstCursor());
        assertEquals(40_000 - CopyLog.COMMANDS_MAX, frozen.firstCursor());
        assertEquals(100_000, frozen.cursor());
        for (long at = frozen.firstCursor(); at < frozen.cursor(); at++)
        {
            assertEquals(at % 13, frozen.after(at).length);
        }
    }
}
