package io.gavel.trading;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.link.VenueLink;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The deadlines of a gateway whose venue is hours ahead. Such a venue's clock does not keep pace with any other. */
class VenueAheadTest
{
    private static final Instant NOW = Sandbox.START.minus(Duration.ofHours(8));

    @Test
    void shouldKeepUpWithTheVenuesClockWhileNoAnswerTellsIt()
    {
        try (Sandbox sandbox = Sandbox.start(); GavelClient gateway = connectGateway(sandbox))
        {
            sandbox.list(Market.of("AAPL"));
            final Trader alice = sandbox.trader("alice");
            final VenueLink link =
                new VenueLink(gateway, Duration.ofMinutes(1), Clock.fixed(NOW, ZoneOffset.UTC), null, epoch -> {});
            link.self().join();

            for (int i = 0; i < 2; i++)
            {
                sandbox.clock().advance(Duration.ofHours(1));

                await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertEquals(RejectReason.NONE, order(link, alice, NOW.plusSeconds(600))));
                assertEquals(RejectReason.DEADLINE_PASSED, order(link, alice, NOW.minusSeconds(600)));
            }
        }
    }

    private static GavelClient connectGateway(final Sandbox sandbox)
    {
        TradedVenue.done(sandbox.operator().addParticipant("gateway", Sandbox.PASSWORD.toCharArray(), Role.GATEWAY));
        return GavelClient.connect(sandbox.context("gateway"));
    }

    // The link gets no report, from which it would learn the time.
    private static RejectReason order(final VenueLink link, final Trader trader, final Instant deadline)
    {
        final NewOrder order =
            NewOrder.limit("AAPL", Side.BUY, 1, "1").account(trader.accountId()).timeInForce(TimeInForce.IOC);
        return link.send(trader.participantId(), deadline,
            client -> client.placeOrder(order).thenApply(ExecutionReport::rejectReason)).join();
    }
}
