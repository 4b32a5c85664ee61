package io.gavel.broker.web;

import io.gavel.broker.Balance;
import io.gavel.broker.BrokerSettings;
import io.gavel.client.CorporateActionDesk.Payment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** The staff's routes for corporate actions, debts and the suspense account. */
@Tag("slow")
class StaffActionsTest
{
    @Test
    void shouldListAndWriteOffADebt(@TempDir final Path directory) throws IOException
    {
        try (ServedBroker broker = new ServedBroker(directory, settings -> {}))
        {
            final String token = broker.customer("dora", "1000");
            final String shares = "{'asset':'AAPL','amount':'2'}";
            broker.fill(token, 2);
            broker.staff("POST", "customers/dora/withdrawals", shares).ok();
            final long matchId = broker.server.broker().database()
                .read(tables -> tables.list(Long.class, "SELECT match_id FROM fills")).get(0);
            assertFalse(broker.sandbox.operator().ledger().bustTrade(matchId).join().isRejected());
            ServedBroker.eventually(() -> !broker.server.broker().debts(1).isEmpty());

            assertEquals("dora", broker.staff("GET", "debtors", "").ok().at("/items/0/name").asString());
            assertEquals("2", broker.get(token, "/v1/balances").at("/items/0/debt").asString());
            assertEquals("WRITE_OFF",
                broker.staff("POST", "customers/dora/write-offs", shares).ok().get("kind").asString());
            assertEquals("400 amount: the customer owes 0 AAPL",
                broker.staff("POST", "customers/dora/write-offs", shares).refusal());
        }
    }

    @Test
    void shouldListWaiveAndRelease(@TempDir final Path directory) throws IOException
    {
        try (ServedBroker broker = new ServedBroker(directory, settings -> settings.venues.replaceAll(
            venue -> new BrokerSettings.Venue(venue.name(), venue.context(), venue.accountId(), null))))
        {
            assertFalse(broker.sandbox.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 0).join()
                .isRejected());
            ServedBroker.eventually(() -> !broker.staff("GET", "corporate-actions", "").ok().get("items").isEmpty());
            assertFalse(broker.sandbox.operator().deposit(broker.omnibus.accountId(), "USD", BigDecimal.TEN).join()
                .isRejected());
            ServedBroker.eventually(() -> !broker.staff("GET", "books", "").ok().get("suspense").isEmpty());

            final String notice = "{'venue':'HOME','eventId':" +
                broker.server.broker().entries(Balance.SUSPENSE, Long.MAX_VALUE, 1).get(0).execId() +
                ",'asset':'AAPL','newShares':1,'oldShares':1,'cash':'0.01','cashAsset':'USD','force':%s}";
            final JsonNode action = broker.staff("POST", "waivers", "{'actionId':1,'venue':'HOME'}").ok();
            final JsonNode entry = broker.staff("POST", "releases", "{'asset':'USD','amount':'4'}").ok();

            assertEquals("AAPL MADE",
                action.at("/terms/asset").asString() + " " + action.at("/venues/HOME").asString());
            assertEquals("RELEASE 6", entry.get("kind").asString() + " " + entry.get("balance").asString());
            assertEquals("404 no venue AWAY is expected to make action 1",
                broker.staff("POST", "waivers", "{'actionId':1,'venue':'AWAY'}").refusal());
            assertEquals("422 the suspense account has 6 USD",
                broker.staff("POST", "releases", "{'asset':'USD','amount':'7'}").refusal());
            assertEquals(400, broker.staff("POST", "notices", notice.formatted(false)).status());
            assertEquals("400 force: expected true or false",
                broker.staff("POST", "notices", notice.formatted("'yes'")).refusal());
            broker.staff("POST", "notices", notice.formatted(true)).ok();
        }
    }
}
