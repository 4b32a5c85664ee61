package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import io.gavel.broker.web.ServedBroker.Answer;
import io.gavel.factor.FactorSettings;
import io.gavel.gateway.page.Oathtool;
import io.gavel.gateway.projection.PostgresServer;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Second factors by REST. Carol has an authenticator app, and the broker restarts whenever time passes. */
@Tag("slow")
@Timeout(90)
class CustomerFactorsTest
{
    static final String KEY = "a-key-for-the-factors-of-32-or-more";
    private static final String HUNDRED = "{'asset':'USD','amount':'100'}";

    private ServedBroker broker;
    private String earlier;
    private String token;
    private String secret;
    private JsonNode recoveryCodes;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        broker = new ServedBroker(directory, settings ->
        {
            settings.factors = new FactorSettings(KEY, URI.create("http://localhost"));
            settings.notifier = BrokerNotifierTest.mailbox(directory.resolve("notifier.db").toString());
        });
        enrol();
    }

    private void enrol()
    {
        earlier = broker.customer("carol", "1000");
        broker.call(earlier, "PUT", "/v1/withdrawal-consent", HUNDRED).ok();
        token = logOn();
        final JsonNode offer = step(token, "offer", "").ok();
        secret = offer.at("/app/secret").asString();
        recoveryCodes = add(token, offer).ok().get("recoveryCodes");
    }

    @AfterEach
    void stop()
    {
        broker.close();
    }

    @Test
    void shouldLetNoTokenGoAroundTheFactorOnAnyRoute() throws IOException
    {
        final String ofStaff = broker.staff("POST", "customers/carol/tokens", "").ok().get("token").asString();
        for (final String each : List.of(earlier, ofStaff, logOn()))
        {
            broker.server.routes().stream().filter(route -> route.caller() == Route.Caller.CUSTOMER).forEach(route ->
                assertCode("FACTOR_NEEDED",
                broker.call(each, route.method().name(), route.path().replaceAll("\\{\\w+}", "1"), "")));
            List.of("offer", "remove", "recovery-codes")
                .forEach(name -> assertCode("PROVE_AGAIN", step(each, name, "")));
            assertCode("WRONG_FACTOR", add(each, step(token, "offer", "").ok()));
        }
        IntStream.range(0, Logons.TOKENS_MAX).forEach(i -> logOn());
        balances(token).ok();

        broker.restart(settings -> settings.factors = null);
        assertCode("FACTOR_NEEDED", balances(logOn()));
    }

    @Test
    void shouldTakeEachCodeOnceAndBoundGuessesThroughRestarts() throws IOException
    {
        assertCode("WRONG_FACTOR", prove(earlier, code(0)));
        prove(earlier, code(30)).ok();
        pass(Duration.ofSeconds(30));
        IntStream.of(0, -30, -60, 60, 90).forEach(seconds -> assertCode("WRONG_FACTOR", prove(logOn(), code(seconds))));
        pass(Duration.ofSeconds(30));
        assertCode("TOO_MANY_REQUESTS", prove(token, code(0)));
        pass(Duration.ofSeconds(30));
        assertCode("WRONG_FACTOR", prove(token, code(600)));
        assertTrue(prove(token, code(0)).refusal().contains("try again in 2 min"));

        prove(token, recoveryCodes.get(0).asString()).ok();
        assertCode("WRONG_FACTOR", prove(token, recoveryCodes.get(0).asString()));
        prove(token, code(0)).ok();
        final String renewed = step(token, "recovery-codes", "").ok().at("/recoveryCodes/0").asString();
        assertCode("WRONG_FACTOR", prove(token, recoveryCodes.get(1).asString()));
        final String stored =
            broker.server.broker().database().read(tables -> tables.list(String.class, "SELECT state FROM factors"))
            .get(0);
        assertFalse(stored.contains(secret) || stored.replace("-", "").contains(renewed.replace("-", "")));

        broker.restart(settings -> settings.factors = new FactorSettings("another-" + KEY, null));
        assertTrue(prove(token, code(30)).refusal().contains("key has changed"));
        prove(token, renewed).ok();
    }

    @Test
    void shouldPayOutOnlyWhatAFreshFactorHasAllowed() throws IOException
    {
        assertCode("CONFLICT", withdraw("first", HUNDRED));
        pass(Duration.ofMinutes(6));
        assertCode("PROVE_AGAIN", broker.call(token, "PUT", "/v1/withdrawal-consent", HUNDRED));
        assertCode("PROVE_AGAIN", broker.call(token, "PUT", "/v1/password",
            "{'password':'" + PASSWORD + "','newPassword':'another password'}"));
        prove(token, code(0)).ok();
        broker.call(token, "PUT", "/v1/withdrawal-consent", HUNDRED).ok();
        assertEquals(1, broker.staff("GET", "customers/carol/withdrawal-consent", "").ok().get("items").size());

        assertCode("CONFLICT", withdraw("first", HUNDRED.replace("100", "101")));
        assertEquals(withdraw("first", HUNDRED).ok(), withdraw("first", HUNDRED).ok());
        assertCode("CONFLICT", withdraw("second", HUNDRED));
        broker.call(token, "PUT", "/v1/withdrawal-consent", HUNDRED).ok();
        broker.call(token, "DELETE", "/v1/withdrawal-consent", "").ok();
        assertCode("CONFLICT", withdraw("second", HUNDRED));
        assertEquals("900", balances(token).ok().at("/items/0/balance").asString());
        broker.call(token, "PUT", "/v1/withdrawal-consent", HUNDRED).ok();
        pass(Duration.ofDays(7));
        assertCode("CONFLICT", withdraw("second", HUNDRED));
    }

    @Test
    void shouldEndTokensAtARemovalOrAReset() throws IOException
    {
        broker.restart(settings -> settings.isFactorRequired = true);
        assertEquals("400 you must have a second factor: add another first", removeFirst().refusal());
        broker.staff("POST", "customers/carol/factor-resets", "{'why':'lost her phone'}").ok();
        assertTrue(broker.staff("GET", "incidents", "").ok().toString().contains("of carol: lost her phone"));
        assertCode("UNAUTHORIZED", balances(token));

        token = logOn();
        assertCode("FACTOR_NEEDED", balances(token));
        assertCode("WRONG_FACTOR", prove(token, recoveryCodes.get(0).asString()));
        final String rival = logOn();
        final JsonNode rivalsOffer = step(rival, "offer", "").ok();
        add(token, step(token, "offer", "").ok()).ok();
        assertCode("WRONG_FACTOR", add(rival, rivalsOffer));

        broker.restart(settings -> settings.isFactorRequired = false);
        removeFirst().ok();
        assertCode("UNAUTHORIZED", balances(rival));
        assertEquals(List.of("Your second factors changed. Removed the app 'Phone'.",
            "Your second factors changed. Added the app 'Phone'.",
            "Staff removed all your second factors and recovery codes."),
            broker.get(logOn(), "/v1/notifications?limit=3").findValuesAsString("text").stream()
            .map(text -> text.replaceFirst(" If you did not.*", "")).toList());
    }

    @Test
    void shouldOfferAReadableQrCodeAndRefuseBadInput() throws IOException, ReaderException
    {
        final JsonNode offer = step(token, "offer", "").ok();
        final String rows = offer.at("/app/qr").toString().replaceAll("\\D+", "\n");
        assertEquals(offer.at("/app/uri").asString(), new Decoder().decode(BitMatrix.parse(rows, "1", "0")).getText());

        List.of("", "null", "[]", "{", "{'other':1}", "{'code':{}}")
            .forEach(body -> assertCode("INVALID_PARAMETER", step(token, "prove", body)));
        for (final String rest : List.of("'code':'1'", "'passkey':{}",
            "'passkey':{'clientDataJSON':'e30','attestationObject':'oA'}", "'passkey':{'attestationObject':'?'}"))
        {
            assertCode("WRONG_FACTOR",
                step(token, "add", "{'label':'x','challenge':" + offer.get("challenge") + "," + rest + "}"));
        }
        pass(Duration.ofMinutes(11));
        assertCode("WRONG_FACTOR", add(token, offer));

        prove(token, code(0)).ok();
        IntStream.range(1, 8).forEach(i -> add(token, step(token, "offer", "").ok()).ok());
        assertEquals("400 you have 8 factors: remove one", step(token, "offer", "").refusal());
    }

    @Test
    void shouldTakeACodeOnceOverTwoInstancesOnPostgres() throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final String database = postgres.newSchema();
            broker.restart(settings ->
            {
                settings.database = database;
                settings.notifier = null;
            });
            enrol();
            final String code = code(30);
            try (BrokerServer first = broker.server; BrokerServer second = BrokerServer.start(broker.settings))
            {
                final List<CompletableFuture<Integer>> answers = IntStream.range(0, 4).mapToObj(i -> CompletableFuture
                    .supplyAsync(() -> prove(token, code).status(), task -> new Thread(task).start())).toList();
                assertEquals(1, Collections.frequency(answers.stream().map(CompletableFuture::join).toList(), 200));

                broker.server = second;
                assertCode("WRONG_FACTOR", prove(earlier, code));
                prove(earlier, recoveryCodes.get(0).asString()).ok();
                broker.call(earlier, "PUT", "/v1/withdrawal-consent", HUNDRED).ok();
                broker.server = first;
                assertCode("WRONG_FACTOR", prove(token, recoveryCodes.get(0).asString()));
                withdraw("first", HUNDRED).ok();
            }
        }
    }

    private void pass(final Duration time) throws IOException
    {
        broker.restart(settings -> settings.clock = Clock.offset(settings.clock, time));
    }

    private String logOn()
    {
        return broker.logOn("carol", PASSWORD).ok().get("token").asString();
    }

    private String code(final int secondsAhead)
    {
        return Oathtool.code(secret, broker.settings.clock.instant().plusSeconds(secondsAhead));
    }

    private Answer add(final String by, final JsonNode offer)
    {
        return step(by, "add", "{'label':'Phone','challenge':" + offer.get("challenge") + ",'code':'" +
            Oathtool.code(offer.at("/app/secret").asString(), broker.settings.clock.instant()) + "'}");
    }

    private Answer removeFirst()
    {
        return step(token, "remove", "{'id':" + step(token, "status", "").ok().at("/factors/0/id") + "}");
    }

    private Answer prove(final String by, final String code)
    {
        return step(by, "prove", "{'code':'" + code + "'}");
    }

    private Answer step(final String by, final String name, final String body)
    {
        return broker.call(by, "POST", "/v1/factors/" + name, body);
    }

    private Answer balances(final String by)
    {
        return broker.call(by, "GET", "/v1/balances", "");
    }

    private Answer withdraw(final String key, final String body)
    {
        return broker.call(
            ServedBroker.STAFF_SECRET, "POST", "/v1/staff/customers/carol/withdrawals", body, "Idempotency-Key", key);
    }

    private static void assertCode(final String code, final Answer answer)
    {
        assertEquals(code, answer.body().path("code").asString(), answer::toString);
    }
}
