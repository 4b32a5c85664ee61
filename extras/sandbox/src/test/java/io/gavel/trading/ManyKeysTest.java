package io.gavel.trading;

import io.gavel.client.ApiKey;
import io.gavel.client.GavelClient;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

@Timeout(120)
class ManyKeysTest
{
    @Test
    void shouldStartWithoutKeysAndFetchOneForARequestOrAStream() throws Exception
    {
        try (TradedVenue venue = new TradedVenue(new SandboxCore()))
        {
            final TradedVenue.Trader asks = venue.trader();
            final TradedVenue.Trader listens = venue.trader();
            Stream.of(asks, listens).forEach(each -> IntStream.range(0, 31).forEach(
                i -> done(each.sdk().addApiKey(key(each.participantId() + "-" + i, each.participantId(), 0)))));
            try (ClientGateway gateway = venue.launch(settings -> {}))
            {
                assertEquals(200,
                    new SigningClient(gateway.url(), asks.keyId(), asks.secret()).send("GET", "/v1/keys", "").status());
                assertNull(gateway.service().keys().known(listens.keyId()));
                final TextSocket stream =
                    TextSocket.privateStream(gateway.url(), listens.keyId(), listens.secret(), "");
                stream.next("logon");
                done(venue.operator().disableParticipant(listens.participantId()));
                assertEquals(1008, stream.closed().get(15, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void shouldFindOneKeyAndOneOwnersKeys()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final GavelClient operator = sandbox.operatorClient();
            final GavelClient alice = sandbox.trader("alice").client();
            final GavelClient bob = sandbox.trader("bob").client();
            final List<String> ids = List.of("-", "a", "a" + "z".repeat(31), "b", "b-", "z".repeat(32));
            ids.forEach(id -> done(alice.addApiKey(key(id, alice.participantId(), 0))));
            IntStream.range(10, 42).forEach(i -> done(bob.addApiKey(key("c" + i, bob.participantId(), 0))));

            ids.forEach(id -> assertEquals(id, operator.apiKey(id).join().orElseThrow().keyId()));
            assertEquals(List.of(), operator.apiKeys(List.of("az", "", "no id")).join());
            assertEquals(ids, ids(operator.apiKeysOf(alice.participantId())));
            assertEquals(List.of(), ids(operator.apiKeysOf(999)));
            assertEquals(ids(operator.apiKeys()).subList(2, 37), ids(operator.apiKeysAfter("a", 35)));
            assertEquals(32, bob.apiKeys(ids(bob.apiKeys())).join().size());
            assertEquals(Optional.empty(), bob.apiKey("a").join());
            assertEquals(List.of(), ids(bob.apiKeysOf(alice.participantId())));
        }
    }

    @Test
    void shouldRemoveAnExpiredKeyFromEveryShard()
    {
        try (Sandbox sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2))
        {
            final GavelClient alice = sandbox.trader("alice").client();
            final long soonNs = TimeUnit.SECONDS.toNanos(Sandbox.START.getEpochSecond() + 60);
            IntStream.range(10, 42).forEach(i -> done(alice.addApiKey(key("k" + i, alice.participantId(), soonNs))));
            final ApiKey more = key("more", alice.participantId(), 0);
            assertEquals(RejectReason.TOO_MANY, alice.addApiKey(more).join().rejectReason());
            sandbox.clock().advance(Duration.ofSeconds(61));
            done(alice.addApiKey(more));
            await().until(() -> ids(alice.shard(1).apiKeys()), ids(alice.apiKeys())::equals);
        }
    }

    private static ApiKey key(final String keyId, final int ownerId, final long expireTimeNs)
    {
        return new ApiKey(keyId, ownerId, KeyKind.ED25519, KeyRights.READ, expireTimeNs, "", new byte[44]);
    }

    private static List<String> ids(final CompletableFuture<List<ApiKey>> keys)
    {
        return keys.join().stream().map(ApiKey::keyId).toList();
    }
}
