package io.gavel.ops.page;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.ExecutionReport;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.page.BrowserFixture;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A browser, and a sandbox with a market data gateway. The line between them can fail. */
abstract class PageFixture extends BrowserFixture
{
    private static final Instant OPEN = Instant.parse("2020-01-30T14:30:00Z");
    private static final BigDecimal PLENTY = BigDecimal.valueOf(100_000_000);

    private static Map<String, Object> polls;

    Sandbox sandbox;
    Line line;

    @TempDir
    private Path directory;
    private Gateway gateway;
    private Trader trader;

    /** The page asks for status and instruments every few seconds. Here it asks four times as often. */
    @BeforeAll
    static void hurryPolls()
    {
        polls = browser().executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", """
            const every = window.setInterval;
            window.setInterval = (task, ms) => every(task, ms >= 2000 && ms <= 5000 ? ms / 4 : ms);"""));
    }

    @AfterAll
    static void leavePolls()
    {
        if (polls != null)
        {
            browser().executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", polls);
        }
    }

    @BeforeEach
    void start() throws IOException
    {
        line = new Line(() -> URI.create(gateway.url()));
        startEmptyVenue();
    }

    @AfterEach
    void stop()
    {
        leavePage();
        CloseHelper.closeAll(line, gateway, sandbox);
    }

    /** Puts a new venue and gateway behind the line. */
    void startEmptyVenue() throws IOException
    {
        CloseHelper.closeAll(gateway, sandbox);
        sandbox = Sandbox.start(OPEN, 0);
        gateway = Gateway.launch(new GatewayContext().events(sandbox.events())
            .set(GatewayContext.DATA_DIR, Files.createTempDirectory(directory, "gateway").toString())
            .set(GatewayContext.REQUESTS_PER_SECOND, "0").conclude());
        trader = sandbox.trader("alice", Map.of());
        asset("USD", 2);
    }

    void asset(final String symbol, final int decimals)
    {
        done(sandbox.operator().addAsset(symbol, decimals));
        done(sandbox.operator().deposit(trader.accountId(), symbol, PLENTY));
    }

    /** Lists a share that is traded for dollars by the cent. */
    void list(final String symbol)
    {
        asset(symbol, 0);
        done(sandbox.operator().addInstrument(
            symbol, symbol, "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
    }

    /** The clock then shows 14:31, and MSFT has had the matches 1 and 2. */
    void listAppleAndMicrosoft()
    {
        list("AAPL");
        list("MSFT");
        trade("MSFT", Side.SELL, "5", "170.00");
        atMinute(1);
        trade("MSFT", Side.BUY, "7", "170.05");
        order("AAPL", Side.BUY, "25", "320.14");
        order("AAPL", Side.SELL, "50", "320.30");
        order("AAPL", Side.SELL, "50", "320.30");
        order("MSFT", Side.BUY, "25", "170.00");
        order("MSFT", Side.SELL, "30", "170.04");
        order("MSFT", Side.SELL, "10", "170.04");
        order("MSFT", Side.SELL, "60", "170.06");
    }

    /** Moves the clock to so many minutes after 14:30. */
    void atMinute(final int minute)
    {
        sandbox.clock().advanceTo(OPEN.plus(Duration.ofMinutes(minute)));
    }

    /** Returns the order's id. */
    long order(final String symbol, final Side side, final String quantity, final String price)
    {
        final ExecutionReport report = trader.place(
            NewOrder.limit(symbol, side, new BigDecimal(quantity), new BigDecimal(price))
                .timeInForce(TimeInForce.GTC)).join();
        assertFalse(report.isRejected(), report::toString);
        return report.orderId();
    }

    void cancel(final long orderId)
    {
        assertFalse(trader.client().cancelOrder(orderId).join().isRejected());
    }

    /** Empties the book first, so that the trade can have any price. */
    void trade(final String symbol, final Side aggressor, final String quantity, final String price)
    {
        assertFalse(trader.client().massCancel(MassCancel.all().symbol(symbol)).join().isRejected());
        order(symbol, Side.BUY == aggressor ? Side.SELL : Side.BUY, quantity, price);
        order(symbol, aggressor, quantity, price);
    }

    /** Moves the pointer from the right until the legend shows the candle of this time. */
    void pointAtCandle(final String time)
    {
        final WebElement chart = browser().findElement(By.id("candles-chart"));
        // The axis of prices is at the right, and a candle is six pixels wide.
        for (int x = chart.getSize().width / 2 - 48; !text("#candles-legend").startsWith(time); x -= 5)
        {
            assertTrue(x > 0, text("#candles-legend"));
            new Actions(browser(), Duration.ZERO).moveToElement(chart, x, 0).perform();
        }
    }

    static void done(final CompletableFuture<AdminReport> answer)
    {
        assertFalse(answer.join().isRejected(), () -> answer.join().toString());
    }

    /** Opens the page once the gateway has all that has happened. */
    void open(final String hash)
    {
        final URI status = URI.create(gateway.url()).resolve("/v1/status");
        await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(60)).until(() -> NodeStatus.json(status)
            .filter(each -> "LIVE".equals(each.path("state").asString()))
            .filter(each -> each.path("historyEventSeq").asLong() >= sandbox.eventSeq()).isPresent());
        browser().get(line.url() + hash);
    }
}
