package io.gavel.gateway.page;

import java.io.IOException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A browser, and a gateway whose books the test writes. */
abstract class PageFixture extends BrowserFixture
{
    // 2020-01-30T14:30:00Z
    static final long OPEN_NS = 1_580_394_600_000_000_000L;
    static final long MINUTE_NS = 60_000_000_000L;
    static final boolean BID = true;
    static final boolean ASK = false;

    private SyntheticGateway gateway;

    @BeforeEach
    void startGateway() throws IOException
    {
        gateway = new SyntheticGateway();
    }

    @AfterEach
    void stopGateway() throws IOException
    {
        leavePage();
        gateway.close();
    }

    SyntheticGateway gateway()
    {
        return gateway;
    }

    void listAppleAndMicrosoft()
    {
        gateway.list("AAPL", "MSFT");
        gateway.level("AAPL", BID, "320.14", 25, 1);
        gateway.level("AAPL", ASK, "320.30", 100, 2);
        gateway.level("MSFT", BID, "170.00", 25, 1);
        gateway.level("MSFT", ASK, "170.04", 40, 2);
        gateway.level("MSFT", ASK, "170.06", 60, 1);
        gateway.trade("MSFT", 1, "170.00", 5, "SELL", OPEN_NS);
        gateway.trade("MSFT", 2, "170.05", 7, "BUY", OPEN_NS + MINUTE_NS);
    }

    void open(final String hash)
    {
        browser().get(gateway.url() + hash);
    }
}
