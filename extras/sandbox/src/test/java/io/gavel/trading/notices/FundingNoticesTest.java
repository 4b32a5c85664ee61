package io.gavel.trading.notices;

import com.sun.net.httpserver.HttpServer;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.LedgerDesk;
import io.gavel.client.NewOrder;
import io.gavel.client.Withdrawal;
import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.NotifierSettings;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.SigningClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/** What custodians and traders are told of payments. The fee is 2 USD, and more than 1,000 USD a day need approval. */
@Timeout(120)
class FundingNoticesTest
{
    private static final String WEBHOOK = "/v1/notifier/webhook";

    @TempDir
    private Path directory;
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final List<ClientGateway> gateways = new ArrayList<>();
    private TradedVenue venue;
    private GavelClient operator;
    private FundingDesk staff;
    private TradedVenue.Trader trader;
    private NewKey tradersKey;
    private NewKey banksKey;
    private HttpServer server;
    private int lettersRead;

    private record Call(String signed, String signature, JsonNode body)
    {
    }

    @BeforeEach
    void start() throws IOException
    {
        venue = new TradedVenue(new SandboxCore());
        operator = GavelClient.connect(venue.context("operator").connectionId(1));
        staff = operator.funding();
        trader = venue.trader();
        tradersKey = added(key(trader.participantId(), KeyRights.TRADE).withdrawing());
        banksKey = custodian("bank", "USD");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange ->
        {
            final String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            calls.add(new Call(exchange.getRequestHeaders().getFirst("webhook-id") + "." +
                exchange.getRequestHeaders().getFirst("webhook-timestamp") + "." + body,
                exchange.getRequestHeaders().getFirst("webhook-signature"), SigningClient.JSON.readTree(body)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(gateways), operator, venue, () -> server.stop(0));
    }

    @Test
    void shouldCallTheCustodianOnceForEachWithdrawalThatItMayTake() throws Exception
    {
        custodian("vault", "BTC");
        register("USD");
        register("BTC");
        done(trader.sdk().funding().cancel(withdraw("USD", 1)));
        final long waiting = withdraw("USD", 2);
        // Neither gateway has records of the custodian.
        launch(ParticipantSet.parse(Integer.toString(trader.participantId())));
        launch(ParticipantSet.parse(Integer.toString(trader.participantId())));
        final String secret = setWebhook(banksKey).at("/webhook/secret").asString();

        final Call first = nextCall();
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
        assertEquals("v1," +
            Base64.getEncoder().encodeToString(mac.doFinal(first.signed.getBytes(StandardCharsets.UTF_8))),
            first.signature);
        assertEquals("withdrawal.requested", first.body.get("type").asString());
        assertEquals(ok(banksKey, "GET", "/v1/custodian/payments/" + waiting, ""), first.body.at("/data/payment"));
        ok(banksKey, "POST",
            "/v1/custodian/withdrawals/" + first.body.at("/data/payment/paymentId").asString() + "/take", "");

        withdraw("BTC", 3);
        final long large = withdraw("USD", 2_000);
        final List<Long> expected = new ArrayList<>();
        final List<Long> told = new ArrayList<>();
        done(staff.decline(withdraw("USD", 4)));
        for (int amount = 10; amount < 30; amount++)
        {
            expected.add(done(staff.approve(withdraw("USD", amount))));
        }
        while (told.size() < expected.size())
        {
            told.add(nextCall().body.at("/data/payment/paymentId").asLong());
        }
        assertEquals(expected, told.stream().sorted().toList());
        done(staff.approve(large));
        assertEquals(large, nextCall().body.at("/data/payment/paymentId").asLong());

        ok(banksKey, "DELETE", WEBHOOK, "");
        assertEquals(Map.of(), gateways.get(0).notifier().orElseThrow().outbox().cursors("custodian:"));
        assertEquals(List.of(), List.copyOf(calls));
    }

    @Test
    void shouldLetACustodianTendOnlyItsWebhook() throws Exception
    {
        final NewKey reading = added(key(banksKey.key().participantId(), KeyRights.READ));
        final NewKey signUp = added(key(participant("sign-up", Role.ONBOARDING), KeyRights.TRADE));
        launch(ParticipantSet.ALL);
        final List<String> allowed = new ArrayList<>();
        for (final String route : gateways.get(0).notifier().orElseThrow().api().routes())
        {
            final String[] parts = route.replace("{id}", "1").split(" ");
            if (!NotifierApi.isPublic(parts[1]))
            {
                assertEquals(403, send(reading, parts[0], parts[1], "").status(), route);
                assertEquals(403, send(signUp, parts[0], parts[1], "").status(), route);
                if (403 != send(banksKey, parts[0], parts[1], "").status())
                {
                    allowed.add(route);
                }
            }
        }
        assertEquals(List.of("GET /v1/notifier", "DELETE " + WEBHOOK, "PUT " + WEBHOOK, "POST " + WEBHOOK + "/secret"),
            allowed);
        assertEquals(403, send(banksKey, "POST", "/v1/alerts/token", "").status());
    }

    @Test
    void shouldTellATraderOfEachPaymentAndDestinationOnce() throws Exception
    {
        launchWithMailAndWebhook();
        ok(tradersKey, "PUT", "/v1/notifier/choices", "{\"FUNDS\":[\"EMAIL\",\"WEBHOOK\"],\"API_KEY\":[\"EMAIL\"]}");
        final String account = "your account " + trader.accountId();
        final String asked =
            " USD to there with the tag 7: if that was not you, cancel it and revoke your keys at once.";

        register("USD");
        expect("destination.added: You have a new destination for USD, there with the tag 7: if you did not " +
            "register it, remove it and revoke your keys at once.");
        register("USD");
        deposit("in-1", 50, PaymentStatus.PENDING);
        deposit("in-1", 50, PaymentStatus.CREDITED);
        expect("funds.deposited: A deposit added 50 USD to " + account + ".");
        final JsonNode data = nextCall().body.get("data");
        assertEquals("transfer in-1", data.get("type").asString() + " " + data.at("/payment/reference").asString());

        final long paid = withdraw("USD", 10);
        expect("withdrawal.requested: You have asked for a withdrawal of 10" + asked);
        done(staff.complete(done(staff.take(paid)), "out-1"));
        expect("funds.withdrawn: A withdrawal took 10 USD and a fee of 2 USD from " + account + ".");
        final long failed = withdraw("USD", 1_500);
        expect("withdrawal.requested: You have asked for a withdrawal of 1500" + asked);
        done(staff.fail(done(staff.approve(failed)), ""));
        expect(
            "withdrawal.failed: Your withdrawal of 1500 USD to there with the tag 7 has failed, " +
            "and is no longer held.");

        done(venue.operator().withdraw(trader.accountId(), "USD", new BigDecimal(1_000_008)));
        expect("funds.withdrawn: A withdrawal took 1000008 USD from " + account + ".");
        // It holds 10.02 USD.
        trader.sdk().placeOrder(NewOrder.limit("BTC/USD", Side.BUY, 1, "10").account(trader.accountId())).join();
        deposit("in-1", 50, PaymentStatus.REVERSED);
        expect("debt.incurred: You owe 30.02 USD, which " + account + " no longer had.",
            "debt.paid: You have paid 10.02 USD of your debt from " + account + ".",
            "funds.reversed: A deposit was reversed, which took 50 USD from " + account + ".");
        deposit("in-2", 25, PaymentStatus.CREDITED);
        expect("debt.paid: You have paid 20 USD of your debt from " + account + ".",
            "funds.deposited: A deposit added 25 USD to " + account + ".");
        done(trader.sdk().funding().removeDestination(trader.participantId(), "USD", "there", "7"));
        done(venue.operator().deposit(trader.accountId(), "USD", BigDecimal.ONE));
        expect("funds.deposited: A deposit added 1 USD to " + account + ".");

        deposit("in-2", 25, PaymentStatus.REVERSED);
        expect("debt.incurred: You owe 19 USD, which " + account + " no longer had.",
            "funds.reversed: A deposit was reversed, which took 25 USD from " + account + ".");
        done(venue.operator().ledger().payDebt(trader.accountId(), "USD", venue.trader().accountId()));
        expect("debt.paid: You have paid 19 USD of your debt from " + account + ".");
    }

    @Test
    void shouldTellWhatALatePaymentGetsOfCorporateActions() throws Exception
    {
        final CorporateActionDesk actions = venue.operator().corporateActions();
        final var cash = new CorporateActionDesk.Payment(venue.trader().accountId(), BigDecimal.TEN, "USD");
        done(venue.operator().addAsset("FB", 0));
        done(venue.operator().addInstrument("FB", "FB", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        custodian("vault", "FB");
        done(actions.split("FB", 1, 10, cash, LedgerDesk.NO_KEY));
        done(actions.payDividend("FB", cash, LedgerDesk.NO_KEY));
        launchWithMailAndWebhook();
        ok(tradersKey, "PUT", "/v1/notifier/choices", "{\"FUNDS\":[\"EMAIL\"]}");
        final String account = " your account " + trader.accountId() + ".";
        final String corrected = "funds.corrected: A payment was corrected for a ";

        final long late = done(staff.atAssetVersion(1)
            .reportDeposit("in-1", trader.accountId(), "FB", new BigDecimal(105), PaymentStatus.CREDITED));
        expect(corrected + "corporate action, which took 95 FB from" + account,
            corrected + "dividend, which added 100 USD to" + account,
            corrected + "split's fraction, which added 5 USD to" + account,
            "funds.deposited: A deposit added 105 FB to" + account);
        final DialectClient client = new DialectClient(gateways.get(0).url(), trader);
        assertEquals(List.of("FB dividend"),
            client.binance("GET", "/sapi/v1/asset/assetDividend", "").body().findValuesAsString("enInfo"));
        assertEquals(List.of("DIV", "CIL"), client.alpaca("GET", "account/activities?activity_types=DIV,CIL", "")
            .body().findValuesAsString("activity_type"));
        // A broker would book the action again for a row that names one.
        assertEquals(List.of(), ok(tradersKey, "GET", "/v1/transfers", "").findValuesAsString("corporateAction"));

        done(staff.place(late, "FB", 0));
        expect(corrected + "corporate action, which added 95 FB to" + account,
            corrected + "dividend, which took 100 USD from" + account,
            corrected + "split's fraction, which took 5 USD from" + account);
    }

    @Test
    void shouldTellAPaymentThatIsPlacedInAnotherAssetAsACorrection() throws Exception
    {
        done(venue.operator().addAsset("FB", 0));
        custodian("vault", "FB");
        done(venue.operator().corporateActions().changeSymbol("FB", "META", LedgerDesk.NO_KEY));
        done(venue.operator().addAsset("FB", 0));
        // Staff has another client, whose commands on FB are rejected until it has heard of the change.
        operator.assets().join();
        custodian("depot", "FB");
        done(venue.operator().deposit(trader.accountId(), "FB", new BigDecimal(100)));
        register("FB");
        final long paid = withdraw("FB", 10);
        final long failed = withdraw("FB", 11);
        done(staff.complete(done(staff.take(paid)), "out-1"));
        done(staff.fail(done(staff.take(failed)), ""));
        final long deposit =
            done(staff.reportDeposit("in-1", trader.accountId(), "FB", new BigDecimal(50), PaymentStatus.CREDITED));
        launchWithMailAndWebhook();
        ok(tradersKey, "PUT", "/v1/notifier/choices", "{\"FUNDS\":[\"EMAIL\"]}");
        final String account = " your account " + trader.accountId() + ".";
        final String corrected = "funds.corrected: A payment was corrected for a corporate action, which ";

        done(staff.place(deposit, "META", 0));
        expect(corrected + "added 50 META to" + account, corrected + "took 50 FB from" + account);
        done(staff.place(failed, "META", 0));
        done(staff.place(paid, "META", 0));
        expect(corrected + "added 12 FB to" + account, corrected + "took 10 META and a fee of 2 META from" + account);
        deposit("in-2", 5, PaymentStatus.CREDITED);
        expect("funds.deposited: A deposit added 5 USD to" + account);
    }

    private void launchWithMailAndWebhook() throws Exception
    {
        launch(ParticipantSet.ALL);
        setWebhook(tradersKey);
        ok(tradersKey, "PUT", "/v1/notifier/email", "{\"address\":\"alice@example.com\"}");
        final String link = nextLetter().get("text").asString().lines().filter(line -> line.contains("/confirm"))
            .findAny().orElseThrow();
        gateways.get(0).notifier().orElseThrow().api()
            .answer(null, "POST", "/v1/notifier/confirm", link.substring(link.indexOf('?') + 1), new byte[0]).join();
    }

    private static NewKey key(final int participantId, final KeyRights rights)
    {
        return NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), participantId, rights, null, List.of());
    }

    private NewKey added(final NewKey key)
    {
        done(operator.addApiKey(key.key()));
        return key;
    }

    private int participant(final String name, final Role role)
    {
        return (int)done(venue.operator().addParticipant(name, "secret".toCharArray(), role));
    }

    private NewKey custodian(final String name, final String asset)
    {
        final int id = participant(name, Role.CUSTODIAN);
        done(staff.setTermsAlone(new FundingTerms(
            asset, id, BigDecimal.ONE, new BigDecimal(2), null, new BigDecimal(1_000), Duration.ZERO, null)));
        return added(key(id, KeyRights.TRADE));
    }

    private void launch(final ParticipantSet served)
    {
        gateways.add(venue.launch(settings ->
        {
            settings.serves = served;
            settings.notifier = NotifierSettings.of(Map.of("database", directory.resolve("notifier.db").toString(),
                "webhooks.allowed", "127.0.0.1/32", "mailbox", "EMAIL", "digest.seconds", "0", "mail.rate", "1000",
                "public.url", "http://127.0.0.1"));
        }));
    }

    private void register(final String asset)
    {
        done(trader.sdk().funding().addDestination(asset, "there", "7", tradersKey.key().keyId()));
    }

    private long withdraw(final String asset, final int amount)
    {
        return done(trader.sdk().funding().withdraw(new Withdrawal(
            asset + amount, trader.accountId(), asset, new BigDecimal(amount), "there", "7"),
            tradersKey.key().keyId()));
    }

    private void deposit(final String reference, final int amount, final PaymentStatus status)
    {
        done(staff.reportDeposit(reference, trader.accountId(), "USD", new BigDecimal(amount), status));
    }

    private JsonNode setWebhook(final NewKey key) throws Exception
    {
        return ok(key, "PUT", WEBHOOK, "{\"url\":\"http://127.0.0.1:" + server.getAddress().getPort() + "/\"}");
    }

    private Call nextCall() throws InterruptedException
    {
        final Call call = calls.poll(30, TimeUnit.SECONDS);
        assertNotNull(call, "no webhook was called");
        return call;
    }

    private JsonNode nextLetter()
    {
        final JsonNode letters = await().atMost(Duration.ofSeconds(30)).until(
            () -> ok(tradersKey, "GET", "/v1/notifier/mailbox", "").get("messages"), all -> all.size() > lettersRead);
        return letters.get(lettersRead++);
    }

    /** Mails that are sent at once have no order, so these are by the alphabet. */
    private void expect(final String... notices)
    {
        assertEquals(List.of(notices), Stream.generate(this::nextLetter).limit(notices.length).map(letter ->
            letter.get("type").asString() + ": " + letter.get("text").asString().lines().findFirst().orElseThrow())
            .sorted().toList());
    }

    private Answer send(final NewKey key, final String method, final String target, final String body) throws Exception
    {
        return new SigningClient(gateways.get(0).url(), key.key().keyId(), key.secret()).send(method, target, body);
    }

    private JsonNode ok(final NewKey key, final String method, final String target, final String body) throws Exception
    {
        final Answer answer = send(key, method, target, body);
        assertEquals(200, answer.status(), answer::toString);
        return answer.body();
    }
}
