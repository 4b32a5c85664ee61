package io.gavel.ops.clientgateway;

import io.gavel.client.ApiKey;
import io.gavel.ops.Run;
import io.gavel.schema.Role;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.MasterKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class MasterKeyTest
{
    private static final String OLD = "the master key of the tests, and no other";
    private static final String NEW = "the next master key, which is as long";

    private final TradedVenue venue = new TradedVenue();
    private final Trader alice = venue.trader();
    @TempDir
    private Path directory;

    @AfterEach
    void close()
    {
        venue.close();
    }

    @Test
    void shouldNotStartWithAWrongKeyButWithTheRightOneAsAnEditorSavedIt() throws IOException
    {
        final Run wrong = serve(NEW);
        assertEquals(1, wrong.status(), wrong.out());
        assertTrue(wrong.err().contains("the master key opens none of the venue's 1 HMAC keys"), wrong.err());
        final Run right = serve("\uFEFF" + OLD + " \r\n");
        assertEquals(0, right.status(), right.err());
    }

    @Test
    void shouldTellTradersAndOperatorsOfKeysThatDoNotOpen() throws IOException
    {
        try (ClientGateway gateway = venue.launch(settings ->
        {
            settings.masterKey = new MasterKey(NEW);
            settings.acceptsUnopenedKeys = true;
        }))
        {
            final SigningClient.Answer answer = ask(gateway, alice);
            assertEquals(503, answer.status());
            assertTrue(answer.body().toString().contains("WRONG_MASTER_KEY"), answer.body()::toString);
            assertTrue(run(gateway, "status").out().contains("does not open 1 HMAC keys"));
            assertTrue(run(gateway, "doctor").out().contains("opens all HMAC keys but 1"));
        }
    }

    @Test
    void shouldRotateWhileKeysWorkAndGoOnAfterAnInterruption() throws IOException
    {
        final MasterKey both = new MasterKey(NEW).after(new MasterKey(OLD));
        final String rotate = "key rotate-master --json --why test --to " + file("new", NEW) + " --from ";
        assertTrue(run(venue.gateway(), rotate + file("old", OLD)).err().contains("lacks the new key"));

        final List<Trader> traders = List.of(alice, venue.trader(), venue.trader());
        try (ClientGateway gateway = venue.launch(settings -> settings.masterKey = both))
        {
            // The first gateway has not been restarted, and has to open what this one seals.
            assertEquals(new MasterKey(OLD).sealingKey(), gateway.service().keys().sealingKey());
            assertTrue(run(gateway, rotate + file("other", OLD + "?")).err().contains("opens any"));

            // A run that was killed has left one key sealed anew.
            final Key held = gateway.service().keys().find(alice.keyId());
            final ApiKey first = alice.sdk().apiKeys().join().get(0);
            done(venue.operator().resealApiKey(first, both.reseal(first)));
            await().until(() -> both.sealingKey().equals(gateway.service().keys().sealingKey()));
            traders.forEach(trader -> assertEquals(200, ask(gateway, trader).status()));

            assertEquals(2, run(gateway, rotate + file("old", OLD)).json().path("resealed").asInt());
            assertEquals(0, run(gateway, rotate + file("old", OLD)).json().path("resealed").asInt(-1));
            gateway.service().keys().refreshAll().join();
            traders.forEach(trader -> assertEquals(200, ask(gateway, trader).status()));
            // Streams and FIX sessions end where this is another object.
            assertSame(held, gateway.service().keys().find(alice.keyId()));
        }
        try (ClientGateway gateway = venue.launch(settings -> settings.masterKey = new MasterKey(NEW)))
        {
            traders.forEach(trader -> assertEquals(200, ask(gateway, trader).status()));
        }
        assertEquals(1, serve(OLD).status());
    }

    @Test
    void shouldProposeAllKeysInOneRunUnderTwoPersonControl() throws IOException
    {
        final List<Trader> traders = List.of(alice, venue.trader());
        final String rotate = "key rotate-master --why test --to " + file("new", NEW) + " --from " + file("old", OLD);
        final String password = " --password-file " + file("person", "secret") + " --participant ";
        for (final String name : List.of("olga", "otto"))
        {
            done(venue.operator().addParticipant(name, "secret".toCharArray(), Role.OPERATOR));
        }
        try (ClientGateway gateway =
            venue.launch(settings -> settings.masterKey = new MasterKey(NEW).after(new MasterKey(OLD))))
        {
            run(gateway, "staff two-person on --why test" + password + "olga");
            assertEquals(0, run(gateway, "staff two-person on --why test" + password + "otto").status());

            final Run first = run(gateway, rotate + password + "olga");
            assertEquals(1, first.status());
            assertTrue(first.err().matches("(?s).*in this order: \\d+ \\d+,.*"), first::toString);
            traders.forEach(trader -> assertEquals(200, ask(gateway, trader).status()));

            // The same command of a second person confirms them.
            assertTrue(run(gateway, rotate + password + "otto").out().contains("resealed 2;"));
            assertTrue(run(gateway, rotate + password + "olga").out().contains("resealed 0;"));
        }
    }

    private static SigningClient.Answer ask(final ClientGateway gateway, final Trader trader)
    {
        return assertDoesNotThrow(
            () -> new SigningClient(gateway.url(), trader.keyId(), trader.secret()).send("GET", "/v1/keys", ""));
    }

    private Run serve(final String masterKey) throws IOException
    {
        return run(venue.gateway(), "client-gateway serve --participant web --connection 9 --port 0 --for 1ms" +
            " --password-file " + file("password", "secret") + " --data " + directory.resolve("data") +
            " --master-key-file " + file("key", masterKey));
    }

    private Run run(final ClientGateway gateway, final String line) throws IOException
    {
        return Run.of(Run.words(line + " --venue " + file("venue", "gavel.members=" + venue.cluster().membersText() +
            "\ngavel.client.gateway.url=" + gateway.url() +
            "\ngavel.operator.password=" + new String(venue.cluster().operatorPassword()))));
    }

    private Path file(final String name, final String text) throws IOException
    {
        return Files.writeString(directory.resolve(name), text);
    }
}
