package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.broker.web.ServedBroker.Answer;
import io.gavel.factor.FactorSettings;
import io.gavel.gateway.page.Oathtool;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.sandbox.Sandbox;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds Carol's consents, dollars and notifications against a naive model, in a random history on two instances.
 * {@code -Dbroker.first.seed} picks another one.
 */
@Tag("slow")
@Timeout(180)
class ConsentHistoriesTest
{
    private static final int SEED = Integer.getInteger("broker.first.seed", 0);
    private static final int STEPS = 400;
    private static final String CONSENT = "/v1/withdrawal-consent";

    private final Random random = new Random(SEED);
    private final BrokerServer[] servers = new BrokerServer[2];
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> appSecrets = new ArrayList<>();
    private final List<Request> consents = new ArrayList<>();
    private final List<Request> withdrawals = new ArrayList<>();
    private final Set<Request> paid = new HashSet<>();
    private volatile Instant now = Sandbox.START;
    private ServedBroker broker;
    private String token;
    private int balance = 10_000;
    private int allowed;
    private Instant allowedAt = now;
    private long changes;

    private record Request(String key, int dollars)
    {
        String body()
        {
            return "{'asset':'USD','amount':'" + dollars + ".0'}";
        }
    }

    @Test
    void shouldPayOutOnceWhatIsAllowedAndTellOfEachChange(@TempDir final Path directory) throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final String database = postgres.newSchema();
            broker = new ServedBroker(directory, settings ->
            {
                settings.database = database;
                settings.factors = new FactorSettings(CustomerFactorsTest.KEY, null);
                settings.clock = ((InstantSource)() -> now).withZone(ZoneOffset.UTC);
            });
            try
            {
                play();
            }
            finally
            {
                broker.server = null;
                CloseHelper.closeAll(servers[0], servers[1], broker);
            }
        }
        System.out.println(counts);
        assertTrue(SEED != 0 || counts.keySet().containsAll(Set.of("use", "refusal", "repeated withdrawal", "restart",
            "repeated consent", "expiry", "reset", "removal", "first factor", "password", "race")), counts::toString);
    }

    private void play() throws IOException
    {
        servers[0] = broker.server;
        servers[1] = BrokerServer.start(broker.settings);
        token = broker.customer("carol", Integer.toString(balance));
        for (int i = 0; i < STEPS; i++)
        {
            final int dice = random.nextInt(100);
            final Request request = new Request("step " + i, 1 + random.nextInt(2));
            assertDoesNotThrow(() ->
            {
                broker.server = servers[random.nextInt(2)];
                step(dice, request);
                broker.server = servers[random.nextInt(2)];
                compare();
            }, "seed " + SEED + ", step " + i + ", dice " + dice);
        }
    }

    private void step(final int dice, final Request request) throws IOException
    {
        if (dice < 30 || consents.isEmpty())
        {
            consents.add(request);
            allow(request);
            allowed = request.dollars;
            allowedAt = now;
        }
        else if (dice < 45 || withdrawals.isEmpty())
        {
            withdrawals.add(request);
            withdraw(request);
        }
        else if (dice < 52)
        {
            withdraw(withdrawals.get(random.nextInt(withdrawals.size())));
        }
        else if (dice < 58)
        {
            note("repeated consent");
            allow(consents.get(random.nextInt(consents.size())));
        }
        else if (dice < 64)
        {
            race(request);
        }
        else if (dice < 72)
        {
            now = now.plus(Duration.ofDays(7)).minusSeconds(30 + random.nextInt(2));
            logOn();
        }
        else if (dice < 74)
        {
            note("restart");
            servers[dice % 2].close();
            servers[dice % 2] = BrokerServer.start(broker.settings);
        }
        else
        {
            changeAccess(dice);
        }
    }

    private void changeAccess(final int dice)
    {
        if (dice < 77)
        {
            broker.call(token, "DELETE", CONSENT, "").ok();
            end("revocation");
        }
        else if (dice < 80)
        {
            broker.staff("PUT", "customers/carol/password", "{'password':'" + PASSWORD + "'}").ok();
            end("password");
            logOn();
        }
        else if (dice < 83)
        {
            broker.staff("POST", "customers/carol/factor-resets", "{'why':'lost'}").ok();
            appSecrets.clear();
            changes++;
            end("reset");
            logOn();
        }
        else if (appSecrets.size() > random.nextInt(3))
        {
            factors("remove", "{'id':" + factors("status", "").at("/factors/0/id") + "}");
            appSecrets.remove(0);
            changes++;
            end("removal");
        }
        else
        {
            final JsonNode offer = factors("offer", "");
            final String secret = offer.at("/app/secret").asString();
            factors("add", "{'label':'App','challenge':" + offer.get("challenge") + "," + code(secret) + "}");
            if (appSecrets.isEmpty())
            {
                end("first factor");
            }
            appSecrets.add(secret);
            changes++;
        }
    }

    private void allow(final Request request)
    {
        broker.call(token, "PUT", CONSENT, request.body(), "Idempotency-Key", request.key).ok();
    }

    private void withdraw(final Request request)
    {
        final Answer answer = broker.call(ServedBroker.STAFF_SECRET, "POST", "/v1/staff/customers/carol/withdrawals",
            request.body(), "Idempotency-Key", request.key);
        if (paid.contains(request))
        {
            note("repeated withdrawal");
        }
        else if (pays(request.dollars))
        {
            paid.add(request);
        }
        assertEquals(paid.contains(request) ? 200 : 409, answer.status(), answer::toString);
    }

    /** Both instances are asked for the same amount at once, with different keys. */
    private void race(final Request request)
    {
        note(allowed == request.dollars && !appSecrets.isEmpty() ? "race" : "race for no consent");
        final List<CompletableFuture<Boolean>> results = IntStream.range(0, 2).mapToObj(i -> servers[i].broker()
            .withdraw(1, request.key + " at " + i, "USD", BigDecimal.valueOf(request.dollars))
            .handle((entry, failure) -> failure == null)).toList();
        assertEquals(IntStream.range(0, 2).filter(i -> pays(request.dollars)).count(),
            results.stream().filter(CompletableFuture::join).count());
    }

    private boolean pays(final int dollars)
    {
        if (allowed == dollars)
        {
            end("use");
        }
        else if (!appSecrets.isEmpty())
        {
            note("refusal");
            return false;
        }
        balance -= dollars;
        return true;
    }

    private void compare()
    {
        if (Duration.between(allowedAt, now).toDays() >= 7)
        {
            end("expiry");
        }
        assertEquals(allowed, broker.get(token, CONSENT).at("/items/0/amount").asInt(), "the consent");
        assertEquals(balance, broker.server.broker().balances(1).get(0).balance().intValueExact(), "the balance");
        assertEquals(List.of(changes), broker.server.broker().database().read(tables ->
            tables.list(Long.class, "SELECT COUNT(*) FROM notifications WHERE kind = 'FACTOR' AND customer_id = 1")));
    }

    /** Takes 30 seconds, for the app's next code. */
    private void logOn()
    {
        now = now.plusSeconds(30);
        token = broker.logOn("carol", PASSWORD).ok().get("token").asString();
        if (!appSecrets.isEmpty())
        {
            factors("prove", "{" + code(appSecrets.get(0)) + "}");
        }
    }

    private String code(final String secret)
    {
        return "'code':'" + Oathtool.code(secret, now) + "'";
    }

    private JsonNode factors(final String step, final String body)
    {
        return broker.call(token, "POST", "/v1/factors/" + step, body).ok();
    }

    private void end(final String cause)
    {
        if (allowed != 0)
        {
            note(cause);
        }
        allowed = 0;
    }

    private void note(final String kind)
    {
        counts.merge(kind, 1, Integer::sum);
    }
}
