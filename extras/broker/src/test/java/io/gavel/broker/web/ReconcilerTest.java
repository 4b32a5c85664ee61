package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.broker.Balance;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.client.CorporateActionDesk;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("slow")
class ReconcilerTest
{
    private static final String USD = "(SELECT asset_id FROM assets WHERE symbol = 'USD')";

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
        assertEquals(List.of("AGREED", "AGREED"), runs().findValuesAsString("outcome"));

        // The session would mend a wrong balance. It does not see that a part of one is dated too late.
        broker.sandbox.clock().advance(Duration.ofDays(1));
        awaitReporter();
        update("INSERT INTO entries VALUES (1000, ?, 'FEE', 0, -1, 'USD', '0.0001', '0', 0, 1000000, " + USD + ")",
            broker.settings.clock.instant());
        broker.server.reconciler().reconcileWhatIsDue();

        final BigDecimal dollars = broker.omnibus.balance("USD");
        assertEquals(List.of("AGREED", "BREAKS", "AGREED", "AGREED"), runs().findValuesAsString("outcome"));
        assertEquals(breakOf("USD", dollars.subtract(new BigDecimal("0.0001")), dollars), runs().at("/1/breaks"));
    }

    @Test
    void shouldFindThatTheCustomersDoNotAddUp()
    {
        awaitReporter();
        update("INSERT INTO balances VALUES (25000, 'USD', '0.0001', '0', " + USD + ", '0')");

        final JsonNode runs = reconcile();

        final BigDecimal dollars = broker.omnibus.balance("USD");
        assertEquals(List.of("AGREED", "BREAKS"), runs.findValuesAsString("outcome"));
        assertEquals(breakOf("USD", dollars.add(new BigDecimal("0.0001")), dollars), runs.at("/1/breaks"));
    }

    @Test
    void shouldAddTheCustomersUpWhileTheirBalancesMove()
    {
        final Broker books = broker.server.broker();
        final long customerId = books.customer("carol").orElseThrow().customerId();
        update("INSERT INTO balances VALUES (250000, 'USD', '0', '0', " + USD + ", '0')");
        final CompletableFuture<?> deposits = CompletableFuture.runAsync(() -> IntStream.range(0, 100)
            .forEach(i -> books.deposit(customerId, "more" + i, "USD", BigDecimal.ONE).join()));

        do
        {
            assertEquals(List.of(), TrialBalance.breaks(books.database()));
        }
        while (!deposits.isDone());
        deposits.join();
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
        eventually(() -> broker.get(carol, "/v1/ledger").findValuesAsString("kind").contains("DIVIDEND"));
        awaitReporter();
        awaitTransfers();

        assertEquals(List.of("AGREED", "AGREED"), reconcile().findValuesAsString("outcome"));

        // The broker has passed it on by itself, so the staff's notice changes nothing.
        final JsonNode ledger = broker.get(carol, "/v1/ledger");
        final long eventId = broker.server.broker().entries(Balance.HOUSE, Long.MAX_VALUE, 1).get(0).execId();
        broker.staff("POST", "notices", "{'venue':'HOME','eventId':'" + eventId +
            "','asset':'AAPL','newShares':1,'oldShares':1,'cash':'1','cashAsset':'USD'}").ok();
        assertEquals(ledger, broker.get(carol, "/v1/ledger"));
    }

    @Test
    void shouldAgreeAfterAChangeOfSymbol()
    {
        assertFalse(broker.sandbox.operator().corporateActions().changeSymbol("AAPL", "APPLE", 0).join().isRejected());
        broker.sandbox.clock().advance(Duration.ofSeconds(1));
        eventually(() -> broker.get(carol, "/v1/notifications").findValuesAsString("kind").contains("RENAME"));
        awaitReporter();

        final JsonNode runs = reconcile();

        assertEquals(List.of("AGREED", "AGREED"), runs.findValuesAsString("outcome"), runs::toString);
    }

    @Test
    void shouldTakeNoReporterThatIsBehindForABreak()
    {
        awaitReporter();
        broker.reporter.close();

        broker.fill(carol, 3);
        assertEquals("AGREED", reconcile().at("/0/outcome").asString());

        broker.sandbox.clock().advance(Duration.ofMinutes(2));
        final JsonNode run = reconcile().get(0);
        assertEquals("FAILED", run.get("outcome").asString());
        assertTrue(run.get("detail").asString().contains("reporter is behind"), run::toString);
    }

    @Test
    void shouldTakeNoBooksThatAreBehindForABreak() throws IOException
    {
        broker.server.close();
        deposit().join();
        awaitReporter();
        final BrokerSettings.Venue home = broker.settings.venues.get(0);
        broker.settings.venues.set(0, new BrokerSettings.Venue(
            "HOME", () -> home.context().get().password("wrong".toCharArray()), home.accountId(), home.gateway()));

        try (BrokerServer cutOff = BrokerServer.start(broker.settings))
        {
            eventually(cutOff.broker()::isLeader);
            final Reconciler.Head run = cutOff.reconciler().reconcileNow().join().get(0).head();

            assertEquals(Reconciler.Outcome.FAILED, run.outcome());
            assertTrue(run.detail().contains("the books may be behind"), run::toString);
        }
    }

    @Test
    @Tag("long")
    void shouldAgreeOnADayWhoseMovementsAreTooManyToFetch()
    {
        // As a statement they would take more than the 8 MiB that a gateway sends.
        for (int i = 0; i < 72; i++)
        {
            IntStream.range(0, 500).mapToObj(j -> deposit()).toList().forEach(CompletableFuture::join);
        }
        awaitReporter();
        awaitTransfers();

        assertEquals("AGREED", reconcile().at("/0/outcome").asString());
    }

    @Test
    void shouldStoreThatThereIsNoStatementAndTryAgainLater()
    {
        broker.reports.close();

        assertEquals(List.of("FAILED", "AGREED"), reconcile().findValuesAsString("outcome"));
        broker.server.reconciler().reconcileWhatIsDue();
        assertEquals(2, runs().size());

        broker.sandbox.clock().advance(Duration.ofMinutes(61));
        broker.server.reconciler().reconcileWhatIsDue();
        assertEquals(3, runs().size());
    }

    // The sandbox begins at 14:00, so these are of the same day and of the next.
    @ParameterizedTest
    @ValueSource(ints = {8, 24})
    void shouldNotWaitForARunThatFailedWhileTheClockWasAhead(final int hours)
    {
        awaitReporter();
        update("INSERT INTO reconciliations VALUES (1, ?, 'HOME', 'FAILED', 'no statement')",
            broker.settings.clock.instant().plus(Duration.ofHours(hours)));

        broker.server.reconciler().reconcileWhatIsDue();

        assertEquals(List.of("AGREED", "AGREED", "FAILED"), runs().findValuesAsString("outcome"));
    }

    private void awaitReporter()
    {
        eventually(() -> broker.reporter.eventSeq() == broker.sandbox.eventSeq());
    }

    // The books read the venue's payments from its gateway, which may tell them after the customers have been paid.
    // A server's reconciler waits for that, but this one is set to have no patience.
    private void awaitTransfers()
    {
        final BigDecimal dollars = broker.omnibus.balance("USD");
        eventually(() -> broker.server.broker().omnibus("HOME").get("USD").compareTo(dollars) == 0);
    }

    private CompletableFuture<?> deposit()
    {
        return broker.sandbox.operator().deposit(broker.omnibus.accountId(), "USD", BigDecimal.ONE);
    }

    private void update(final String statement, final Object... arguments)
    {
        broker.server.broker().database().write(tables -> tables.update(statement, arguments)).join();
    }

    private static JsonNode breakOf(final String asset, final BigDecimal books, final BigDecimal statement)
    {
        return Json.MAPPER.valueToTree(List.of(new Break(asset, books, statement)));
    }

    private JsonNode reconcile()
    {
        return broker.staff("POST", "reconciliations", "").ok().get("items");
    }

    private JsonNode runs()
    {
        return broker.staff("GET", "reconciliations", "").ok().get("items");
    }
}
