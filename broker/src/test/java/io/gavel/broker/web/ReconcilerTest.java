package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.client.CorporateActionDesk;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ReconcilerTest
{
    private ServedBroker broker;
    private String carol;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        broker = new ServedBroker(directory, settings -> settings.requestsPerSecond = 1_000);
        carol = broker.customer("carol", "100000");
        broker.fill(carol, 10);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(broker);
    }

    @Test
    void shouldAgreeOnceADayAndKeepABreakToTheSmallestUnit()
    {
        awaitReporter();
        broker.server.reconciler().reconcileWhatIsDue();
        broker.server.reconciler().reconcileWhatIsDue();
        assertEquals(List.of("AGREED"), runs().findValuesAsText("outcome"));

        final BigDecimal dollars = broker.omnibus.balance("USD");
        final BigDecimal wrong = dollars.add(new BigDecimal("0.0001"));
        broker.sandbox.clock().advance(Duration.ofDays(1));
        final Statement statement = statement();
        final Statement other = new Statement("today", statement.lastEventId(), Map.of("USD", wrong, "X", wrong));
        assertEquals(List.of("AAPL", "BTC", "USD", "USDT", "X"),
            breaks(other).stream().map(Statement.Break::asset).toList());

        broker.server.broker().database().write(sql ->
            sql.update("UPDATE balances SET balance = ? WHERE account < 0 AND asset = 'USD'", wrong)).join();
        broker.server.reconciler().reconcileWhatIsDue();

        assertEquals(List.of("BREAKS", "AGREED"), runs().findValuesAsText("outcome"));
        assertEquals("[{\"asset\":\"USD\",\"books\":\"" + wrong + "\",\"statement\":\"" + dollars + "\"}]",
            runs().at("/0/breaks").toString());
    }

    @Test
    void shouldAgreeAfterABustAndADividend()
    {
        broker.fill(carol, 4);
        assertFalse(broker.sandbox.operator().ledger().bustTrade(1).join().isRejected());
        assertFalse(broker.sandbox.operator().corporateActions().payDividend("AAPL",
            new CorporateActionDesk.Payment(broker.sandbox.trader("issuer").accountId(), BigDecimal.ONE, "USD"), 0)
            .join().isRejected());
        broker.sandbox.clock().advance(Duration.ofSeconds(1));
        eventually(() -> broker.get(carol, "/v1/ledger").findValuesAsText("kind").contains("DIVIDEND"));
        awaitReporter();

        assertEquals("AGREED", broker.staff("POST", "reconciliations", "").ok().at("/items/0/outcome").asText());

        // The broker has passed it on by itself, so the staff's notice changes nothing.
        final JsonNode ledger = broker.get(carol, "/v1/ledger");
        broker.staff("POST", "notices", "{'venue':'HOME','eventId':'" + statement().lastEventId() +
            "','asset':'AAPL','newShares':1,'oldShares':1,'cash':'1','cashAsset':'USD'}").ok();
        assertEquals(ledger, broker.get(carol, "/v1/ledger"));
    }

    @Test
    void shouldLeaveOutWhatIsTooYoungForTheStatement()
    {
        awaitReporter();
        final Statement statement = statement();

        broker.fill(carol, 3);
        assertEquals(List.of(), breaks(statement));

        broker.sandbox.clock().advance(Duration.ofMinutes(2));
        assertEquals(List.of("AAPL", "USD"), breaks(statement).stream().map(Statement.Break::asset).toList());
    }

    @Test
    void shouldStoreThatThereIsNoStatementAndTryAgainLater()
    {
        broker.reports.close();

        assertEquals("FAILED", broker.staff("POST", "reconciliations", "").ok().at("/items/0/outcome").asText());
        broker.server.reconciler().reconcileWhatIsDue();
        assertEquals(1, runs().size());

        broker.sandbox.clock().advance(Duration.ofMinutes(61));
        broker.server.reconciler().reconcileWhatIsDue();
        assertEquals(2, runs().size());
    }

    private void awaitReporter()
    {
        eventually(() -> broker.reporter.eventSeq() == broker.sandbox.eventSeq());
    }

    private Statement statement()
    {
        return Statement.fetch(broker.settings.venues.get(0));
    }

    private List<Statement.Break> breaks(final Statement statement)
    {
        return statement.breaks(broker.server.broker().database(), "HOME", broker.settings.clock.instant());
    }

    private JsonNode runs()
    {
        return broker.staff("GET", "reconciliations", "").ok().get("items");
    }
}
