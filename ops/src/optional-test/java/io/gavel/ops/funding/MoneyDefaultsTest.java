package io.gavel.ops.funding;

import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.Redirected;
import io.gavel.client.TradingHours;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What protects money when an operator gives no further option. */
class MoneyDefaultsTest extends FundingFixture
{
    private static final String HOUSE = " --participant house";
    private static final String LIMITS = " --approval-above 5 --custodian-day-limit 100 --why test";
    private static final String OPERATORS = """
        participants:
          - {name: olga, role: OPERATOR}
          - {name: otto, role: OPERATOR}
          - {name: oona, role: OPERATOR}
        """;
    private static final String TWO_ASSETS = """
        assets: [{symbol: EUR, decimals: 2}]
        funding:
          - {asset: EUR, custodian: bank, approvalAbove: 500, custodianDayLimit: none}
          - {asset: AAPL, custodian: bank, approvalAbove: none, custodianDayLimit: 100}
        """;

    private Sandbox sandbox;

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    private void start(final int shards) throws Exception
    {
        sandbox = shards == 1 ? Sandbox.start() : Sandbox.startWithShards(Sandbox.START, 0, shards);
        connect(asked -> Redirected.connect(asked, sandbox.context("operator")), "127.0.0.1:9000", Sandbox.PASSWORD);
        for (final String name : List.of("olga", "otto", "oona"))
        {
            Files.writeString(folder.resolve(name + ".password"), Sandbox.PASSWORD);
        }
        applyMarket();
        fundAlice();
    }

    private String apply(final String yaml) throws IOException
    {
        return "apply " + Files.writeString(folder.resolve("more.yaml"), yaml) + " --secrets " + folder;
    }

    private static boolean isControlOn(final GavelClient client)
    {
        return client.operator().proposals().list().join().isControlOn();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldKeepALimitsCurrencyAfterALaterListing(final int shards) throws Exception
    {
        start(shards);
        refused("limit set participant alice MAX_ORDER_NOTIONAL 500 --why cap", "has no currency");
        says("limit set participant alice MAX_ORDER_NOTIONAL 500 --asset USD --why cap", "is 500.00 USD");
        refused("order new AAPL buy 6 100" + ALICE, "ORDER_NOTIONAL_LIMIT");
        done("order new AAPL buy 5 100" + ALICE);

        done(apply("{assets: [{symbol: JPY, decimals: 0}], instruments: [{symbol: SONY, quote: JPY, tick: 1}]}"));
        done("account deposit @alice 100000 JPY --why test");
        refused("order new SONY buy 1 40000" + ALICE, "ORDER_NOTIONAL_LIMIT");
        says("limit set participant alice MAX_ORDER_NOTIONAL 600 --asset USD --why cap", "orders in JPY are refused");

        done("limit set participant alice MAX_ORDER_NOTIONAL 40000 --asset JPY --why cap");
        done("order new SONY buy 1 40000" + ALICE);
        says("limit list participant alice", "600.00 USD");
        says("limit list participant alice", "40000 JPY");
        done("limit clear participant alice MAX_ORDER_NOTIONAL --why test");
        says("limit list participant alice", "has no limits");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AAPL", "ADDED"})
    void shouldNotSellFarBelowTheLastTrade(final String symbol) throws Exception
    {
        start(1);
        done("asset add ADDED");
        done("instrument add ADDED --quote USD");
        done("account deposit @house 1000 " + symbol + " --why test");
        done("order new " + symbol + " buy 1 100" + ALICE);
        says("order new " + symbol + " sell 1 100" + HOUSE, "traded 1 @ 100");
        done("order new " + symbol + " buy 100 0.01" + ALICE);

        final String answer = run("order new " + symbol + " sell 100" + HOUSE).toString();

        assertTrue(answer.contains("VOLATILITY_PAUSE") && !answer.contains("traded"), answer);
    }

    @Test
    void shouldKeepWhatACommandDoesNotName() throws Exception
    {
        start(1);
        done("collar set AAPL --reference 100 --static 500 --pause 5m --why test");
        says("collar set AAPL --reference 110 --why test", "static band 500 bps, dynamic band 1000 bps");
        says("collar list", "AAPL 110.00 500 - 1000 300000");
        refused("collar set AAPL --why test", "give a reference price");

        done("day-roll set 17:00 --zone Asia/Tokyo --why test");
        says("day-roll set 18:00 --why test", "18:00 Asia/Tokyo");

        done(apply("calendars: [{group: 3, zone: Asia/Tokyo, holidays: [2030-01-01]}]"));
        done("calendar set 3 --defaults --why test");
        final TradingHours hours = sandbox.operatorClient().tradingHours(3).join().orElseThrow();
        assertEquals(ZoneId.of("Asia/Tokyo"), hours.zone());
        assertEquals(Set.of(LocalDate.of(2030, 1, 1)), hours.holidays());

        final String session = "fix session add DESK --for alice";
        done(session + " --drop-copy --address 10.1.0.0/16");
        says(session + " --replace --heartbeat 7 --json", "10.1.0.0/16");
        says("fix session list", "drop copy");

        says("fix session list", " standard 10.1.0.0/16");
        done(session + " --replace --venue-tags");
        done(session + " --replace --heartbeat 8");
        says("fix session list", " venue 10.1.0.0/16");
        done(session + " --replace --no-venue-tags");
        says("fix session list", " standard 10.1.0.0/16");
    }

    @Test
    void shouldDemandBothLimitsOfAnAssetsFirstTerms() throws Exception
    {
        start(1);
        final String set = "funding set AAPL --custodian bank --one-person";
        refused(set + " --approval-above 5 --why test", "give --custodian-day-limit");
        refused(set + " --custodian-day-limit none --why test", "give --approval-above");
        refused(apply("funding: [{asset: AAPL, custodian: bank, approvalAbove: 5}]"), "give custodianDayLimit");

        done(set + LIMITS);

        refused("funding deposit @alice 101 AAPL --reference wire-2" + BANK, "LIMIT");
    }

    @Test
    void shouldRefuseACustodianUntilThereArePeopleForTheControl() throws Exception
    {
        start(1);
        refused("funding set AAPL --custodian bank" + LIMITS, "give --one-person");
        refused(apply(TWO_ASSETS), "write onePerson: true");
        final int bankId = sandbox.operatorClient().funding().assets().join().getFirst().terms().custodianId();
        final FundingTerms terms =
            new FundingTerms("AAPL", bankId, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null);
        assertEquals(RejectReason.INVALID_FUNDING_TERMS,
            sandbox.operatorClient().funding().because("test").setTerms(terms).join().rejectReason());

        done(apply(OPERATORS));
        done("funding set USD --fee 2 --why test");
        assertFalse(isControlOn(sandbox.operatorClient()));
        says("funding set AAPL --custodian bank" + LIMITS, "two-person control is on");
        assertTrue(isControlOn(sandbox.operatorClient()));
    }

    @Test
    void shouldLetNoOperatorPayOutAloneOnceAFileHasNamedCustodians() throws Exception
    {
        start(1);
        final String file = apply(OPERATORS + TWO_ASSETS);

        says(file, "two-person control begins");

        says(file, "nothing to do");
        refused("participant password alice --participant olga --why alone --new-password-file " +
            folder.resolve("olga.password"), "second person");
        final String id = withdraw("20", "small");
        refused("funding approve " + id + " --participant olga --why alone", "second person");
    }

    @Test
    void shouldBeginTheControlOnEveryShard() throws Exception
    {
        start(2);
        done(apply(OPERATORS));
        refused("funding set AAPL --custodian bank" + LIMITS, "the couriers between shards");
        done("participant add courier --role OPERATOR --new-password-file " + folder.resolve("olga.password"));

        done("funding set AAPL --custodian bank" + LIMITS);

        assertTrue(isControlOn(sandbox.operatorClient().shard(1)));
    }
}
