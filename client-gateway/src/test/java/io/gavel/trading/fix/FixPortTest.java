package io.gavel.trading.fix;

import io.gavel.http.EventLoops;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FixPortTest
{
    @Test
    void shouldOutlastAnElectionButNotAnOutage() throws IOException
    {
        final EventLoopGroup sockets = EventLoops.start(1, "fix-sockets");
        final FixPort port = new FixPort(EventLoops.server(Channel::close).group(sockets), "127.0.0.1", 0);
        try (port)
        {
            for (int second = 1; second < 5; second++)
            {
                port.onLook(false);
                assertTrue(port.isOpen());
            }
            port.onLook(false);
            assertFalse(port.isOpen());

            // The system frees the port only a moment after the close.
            await().until(() ->
            {
                port.onLook(true);
                return port.isOpen();
            });
        }
        finally
        {
            sockets.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        port.onLook(true);
        assertFalse(port.isOpen());
    }
}
