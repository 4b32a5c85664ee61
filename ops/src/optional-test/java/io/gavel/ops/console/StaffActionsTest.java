package io.gavel.ops.console;

import io.gavel.client.FeeRates;
import io.gavel.client.FundingDesk;
import io.gavel.client.Withdrawal;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import static io.gavel.ops.console.Visitor.json;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The actions that add traders and keys, move money by hand, and set rates, calendars and funding terms. */
@Tag("slow")
class StaffActionsTest
{
    private static final Map<String, String> GOOD = arguments("name=dora rights=TRADE withdraw=NO account=1 amount=1 " +
        "asset=USD reference=wire maker=1 taker=2 auction=1 group=0 zone=UTC preOpen=9:00 openingAuction=9:25 " +
        "continuous=9:30 closingAuction=16:00 postClose=16:05 closed=16:30 weekdays=monday");

    private static ConsoleVenue rig;
    private static Console console;
    private static Visitor olga;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onASandbox();
        console = new Console(rig.wholeSettings(1));
        olga = new Visitor(console).logOn("olga");
        olga.carryOut("add-custodian", arguments("name=bank"), "set-up");
        olga.carryOut("funding-terms", arguments("asset=USD custodian=bank destination-wait=0s " +
            "approval-above=none custodian-day-limit=none one-person=yes"), "set-up");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(console, rig);
    }

    private static Map<String, String> arguments(final String pairs)
    {
        final Map<String, String> arguments = new HashMap<>();
        List.of(pairs.split(" ")).forEach(pair -> arguments.put(pair.split("=", 2)[0], pair.split("=", 2)[1]));
        return arguments;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        add-trader    | name=a/b                    | expected 1 to 32
        add-trader    | name=OLGA                   | is taken
        add-trader    | addresses=nowhere           | nowhere
        add-custodian | password=a password-again=b | differ
        deposit       | account=nobody              | there is no trader nobody
        deposit       | account=0                   | account: expected
        deposit       | amount=0                    | more than 0
        deposit       | amount=0.00001              | amount
        deposit       | asset=AAPL                  | no funding terms
        deposit       | reference=\u00fc            | printable ASCII
        funding-terms | asset=GOLD                  | no asset GOLD
        funding-terms | asset=AAPL                  | name its custodian
        funding-terms | asset=AAPL custodian=bank   | give approval-above
        funding-terms | custodian=rita              | is a RISK_OFFICER
        funding-terms | destination-wait=soon       | no duration
        funding-terms | day-limit=much              | day-limit
        set-fees      | taker=0.001                 | two decimals
        set-fees      | maker-rebate=1              | not both
        calendar      | zone=Mars                   | name of a time zone
        calendar      | closed=8:00                 | expected a time after
        calendar      | weekdays=                   | at least one
        calendar      | holidays=2040-02-30         | expected a date
        calendar      | halfDays=2040-12-24=12:00,2040-12-24=13:00 | twice
        """)
    void shouldSayWhatIsWrongBeforeItAsksForAReason(final String action, final String wrong, final String message)
    {
        final Map<String, String> arguments = new HashMap<>(GOOD);
        json(olga.post("/api/plans/" + action, Map.of("arguments", arguments)));
        arguments.putAll(arguments(wrong));

        final HttpResponse<String> answer = olga.post("/api/plans/" + action, Map.of("arguments", arguments));

        assertEquals(400, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(message), answer.body());
    }

    @Test
    void shouldShowASecretThatWorksAndKeepItOutOfTheAuditTrail()
    {
        final JsonNode first = olga.carryOut("add-trader", arguments("name=erin rights=READ withdraw=NO"), "contract");
        final JsonNode second =
            olga.carryOut("add-key", arguments("participant=erin rights=TRADE withdraw=YES"), "contract");

        for (final JsonNode answer : List.of(first, second))
        {
            final String secret = answer.at("/shownOnce/Secret").asString();
            final SignedHttp erin = new SignedHttp(rig.venue.url(), answer.at("/shownOnce/API key").asString(), secret);
            await().atMost(Duration.ofSeconds(60)).until(() -> erin.send("GET", "/v1/accounts", "", "").isOk());
            assertFalse(olga.get("/api/views/audit").body().contains(secret));
        }
        assertEquals(List.of("Read", "Trade, withdraw"),
            olga.rows("participants?participant=erin", "API keys", 1).stream().sorted().toList());
        // Another console has only the venue's events: each action was one command, with the reason.
        assertEquals(List.of("olga|Add api key|Done", "olga|Onboard trader|Done"),
            new Visitor(rig.console).logOn("rita").audited("contract"));
    }

    @Test
    void shouldNeedAClientGatewayOrItsSealingKeyForAKey() throws IOException
    {
        final Map<String, String> fred = arguments("name=fred rights=TRADE withdraw=NO");
        final HttpResponse<String> answer =
            new Visitor(rig.console).logOn("olga").act("add-trader", fred, "test", "add fred");
        assertTrue(answer.body().contains("--sealing-key"), answer.body());

        final Console.Settings settings = rig.settings(2);
        settings.sealingKey = TradedVenue.MASTER_KEY.sealingKey();
        try (Console told = new Console(settings))
        {
            assertTrue(new Visitor(told).logOn("olga").carryOut("add-trader", fred, "test").has("shownOnce"));
        }
    }

    @Test
    void shouldTakeATradersNameForHisAccount()
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final String name = ConsoleVenue.name(trader);

        olga.carryOut("deposit", arguments("amount=7 asset=USD reference=named account=" + name), "statement");

        assertEquals(new BigDecimal("1000007.0000"),
            Call.await(trader.sdk().account(trader.accountId())).balance("USD").balance());
        final JsonNode plan =
            json(olga.post("/api/plans/fee-account", Map.of("arguments", arguments("account=" + name))));
        assertTrue(plan.toString().contains("account " + trader.accountId()), plan::toString);
        assertEquals(200, olga.get("/api/views/orders?account=" + name).statusCode());
    }

    @Test
    void shouldBookAReferenceOnceAndLetOnlyOnePersonTakeAWithdrawal()
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final Map<String, String> deposit = arguments("amount=7 asset=USD reference=w1 account=" + trader.accountId());
        olga.carryOut("deposit", deposit, "statement");
        olga.carryOut("deposit", deposit, "statement");
        assertEquals(new BigDecimal("1000007.0000"),
            Call.await(trader.sdk().account(trader.accountId())).balance("USD").balance());
        final String keyId = olga.carryOut("add-key", arguments("rights=READ withdraw=YES participant=" +
            ConsoleVenue.name(trader)), "test").at("/shownOnce/API key").asString();
        final FundingDesk desk = trader.sdk().funding();
        done(desk.addDestination("USD", "home", "", keyId));
        final long id =
            done(desk.withdraw(new Withdrawal("rent", trader.accountId(), "USD", BigDecimal.TEN, "home", ""), keyId));
        olga.carryOut("take-withdrawal", arguments("payment=" + id), "by hand");

        final HttpResponse<String> again = olga.act("take-withdrawal", arguments("payment=" + id), "too", "take " + id);

        assertEquals(400, again.statusCode());
        assertTrue(again.body().contains("taken already"), again.body());
    }

    @Test
    void shouldWarnBeforeAnAssetGetsAnotherCustodian()
    {
        olga.carryOut("add-custodian", arguments("name=successor"), "test");
        final Function<String, String> plan = given ->
            olga.post("/api/plans/funding-terms", Map.of("arguments", arguments(given))).body();

        assertTrue(plan.apply("asset=USD custodian=successor").contains("two-person control begins"));
        assertTrue(plan.apply("asset=USD custodian=successor one-person=yes").contains("credit them a second time"));
        assertTrue(plan.apply("asset=USD custodian=bank").contains("\"Open withdrawals keep their fee.\"]"));
    }

    @Test
    void shouldKeepTheFundingTermsThatAreLeftEmpty()
    {
        olga.carryOut("funding-terms", arguments(
            "asset=BTC custodian=bank day-limit=2 approval-above=1 custodian-day-limit=none one-person=yes"), "test");

        assertEquals("BTC: custodian bank, minimum 0.50000000, fee 0.00000000, daily limit none, approval above " +
            "1.00000000, new destinations wait 24h, custodian's daily limit none.", olga.carryOut("funding-terms",
            arguments("asset=BTC minimum=0.5 day-limit=none approval-above="), "test").path("result").asString());
    }

    @Test
    void shouldSetATradersOwnRatesAndTheFeeAccount()
    {
        final TradedVenue.Trader trader = rig.venue.trader();

        olga.carryOut("set-fees", arguments(
            "class=3 maker-rebate=0.25 taker=1.5 auction=0 participant=" + ConsoleVenue.name(trader)), "deal");
        olga.carryOut("fee-account", arguments("account=" + trader.accountId()), "deal");

        assertTrue(Call.await(rig.venue.operator().ledger().feesOf(trader.participantId()))
            .contains(new FeeRates(trader.participantId(), 3, 0, 150, 0, 25)));
        assertEquals(trader.accountId(), Call.await(rig.venue.operator().ledger().feeAccountId()));
    }
}
