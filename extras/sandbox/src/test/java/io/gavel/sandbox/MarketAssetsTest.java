package io.gavel.sandbox;

import io.gavel.venue.Listing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class MarketAssetsTest
{
    private final Sandbox sandbox = Sandbox.start();

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldKeepAShareAndACoinOfOneNameApart()
    {
        sandbox.list(Market.of("BTC/USD"));
        sandbox.list(Market.of("ETH"));

        assertEquals("the share BTC would be the asset BTC that BTC/USD trades: name its asset by Market.base",
            refusal(Market.of("BTC")));
        assertEquals("ETH/USD would trade the asset of the share ETH: name its asset by Market.base",
            refusal(Market.of("ETH/USD").lot("1")));
        assertEquals("BTC/ETH would be paid in the share ETH: name its asset by Market.quote",
            refusal(Market.of("BTC/ETH").tick("1").lot("1")));
        assertEquals("BTC.FUND 0 USD", assets(Market.of("BTC").base("BTC.FUND")));
        assertEquals("BTC 8 ETH.COIN", assets(Market.of("BTC/ETH").quote("ETH.COIN")));
    }

    @Test
    void shouldTakeAClassOfSharesForAShare()
    {
        assertEquals("BRK/B 0 USD", assets(Market.of("BRK/B")));
    }

    @Test
    void shouldGiveAnOutsideIdToOneAssetOnly()
    {
        sandbox.list(Market.of("SAP").isin("DE0007164600"));
        sandbox.list(Market.of("SAP/EUR").lot("1").isin("DE0007164600"));

        assertEquals("IBM can't have the outside id DE0007164600: the asset SAP has DE0007164600",
            refusal(Market.of("IBM").outsideId("DE0007164600")));
        assertEquals("SAP can't have the outside id other: the asset SAP has DE0007164600",
            refusal(Market.of("SAP/GBP").lot("1").outsideId("other")));
        assertEquals(Map.of(2, "DE0007164600"), sandbox.operatorClient().outsideIds().join());
    }

    private String refusal(final Market market)
    {
        return assertThrows(IllegalArgumentException.class, () -> sandbox.list(market)).getMessage();
    }

    private String assets(final Market market)
    {
        sandbox.list(market);
        final Listing listing = sandbox.operatorClient().instrument(market.symbol());
        return listing.base().symbol() + " " + listing.base().decimals() + " " + listing.quote().symbol();
    }
}
