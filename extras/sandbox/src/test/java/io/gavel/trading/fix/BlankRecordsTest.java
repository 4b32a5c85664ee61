package io.gavel.trading.fix;

import io.gavel.events.EventSource;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.EmbeddedVenue;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A logon asks which reports are kept. Blank records don't know, as they may yet begin with a snapshot. */
class BlankRecordsTest extends BrokerAtVenue
{
    private final CompletableFuture<Void> released = new CompletableFuture<Void>().orTimeout(30, TimeUnit.SECONDS);

    @Test
    void shouldTellWhatIsKeptOnlyOnceTheyHaveBegun()
    {
        try (ClientGateway gateway = venue.launch(settings -> settings.embedded = holdingEvents(settings.embedded)))
        {
            final CompletableFuture<Long> kept = gateway.service().subscriptions().keptAfter(trader.participantId(), 5);
            assertThrows(TimeoutException.class, () -> kept.get(500, TimeUnit.MILLISECONDS));
            released.complete(null);
            assertEquals(5, kept.join());
        }
    }

    private EmbeddedVenue holdingEvents(final EmbeddedVenue real)
    {
        final EventSource held = (from, listener) ->
        {
            released.join();
            return real.events().apply(from, listener);
        };
        return (EmbeddedVenue)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{EmbeddedVenue.class},
            (proxy, method, arguments) -> "events".equals(method.getName()) ? held : method.invoke(real, arguments));
    }
}
