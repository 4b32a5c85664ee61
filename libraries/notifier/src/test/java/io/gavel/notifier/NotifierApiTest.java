package io.gavel.notifier;

import io.gavel.http.ApiException;
import io.gavel.mutation.MutationCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class NotifierApiTest
{
    private static final String KEYS =
        "'keys':{'p256dh':'" + NotifierRig.P256DH + "','auth':'" + NotifierRig.AUTH + "'}";

    @TempDir
    private Path directory;

    private NotifierRig rig;

    @BeforeEach
    void start()
    {
        rig = new NotifierRig(directory.resolve("notifier.db"), "mailbox", "EMAIL,PUSH", "name", "A <b>");
    }

    @AfterEach
    void stop()
    {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "PUT /choices | {'FILLS':['EMAIL']} | topic 'FILLS' is not offered",
        "PUT /choices | {'FILL':['SMS']} | channel 'SMS' is not offered",
        "PUT /choices | {'FILL':'EMAIL'} | expected a list",
        "PUT /choices | {'FILL':[],'FILL':[]} | Duplicate Object property",
        "PUT /choices | [] | not a JSON object",
        "PUT /email | {'address':'ann@example.com, eve@example.com'} | one e-mail address",
        "PUT /email | {'address':'ann@example.com\\nBcc: eve@example.com'} | one e-mail address",
        "PUT /email | {'adress':'ann@example.com'} | field 'adress' is not known",
        "PUT /webhook | {'url':'file:///etc/passwd'} | expected https://HOST/PATH",
        "PUT /webhook | {'url':'http://[::1]:8080/hook'} | local or private address",
        "POST /webhook/secret | {'keepOldSeconds':-1} | from 0 to 604800",
        "POST /push | {'endpoint':'ftp://example.com'," + KEYS + "} | endpoint 'ftp",
        "POST /push | {'endpoint':'https://example.com'} | p256dh is missing",
        "POST /push | {'endpoint':'https://example.com','keys':{'auth':'" + NotifierRig.AUTH + "','p256dh':'" +
            "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAAAA'}} | curve P-256",
        "DELETE /push/7 | {} | no such browser",
        "POST /email | {} | DELETE, PUT",
        "GET /nothing | {} | openapi.json"})
    void shouldSayWhatIsWrongAndChangeNothing(final String route, final String body, final String expected)
        {
        final String before = rig.call("ann", "GET", "", "").toString();
        final ApiException refusal = rig.refusal("ann", route.split(" ")[0], route.split(" ")[1], body);

        assertTrue(4 == refusal.httpStatus() / 100 && refusal.getMessage().contains(expected), refusal::getMessage);
        assertEquals(before, rig.call("ann", "GET", "", "").toString());
    }

    @Test
    void shouldBoundConfirmationsAndBrowsers()
    {
        IntStream.range(0, ContactChanges.CONFIRMATIONS_MAX)
            .forEach(i -> rig.call("ann", "PUT", "/email", "{'address':'a" + i + "@example.com'}"));
        rig.call("ann", "DELETE", "/email", "");
        assertEquals(429, rig.refusal("ann", "PUT", "/email", "{'address':'b@example.com'}").httpStatus());

        IntStream.range(0, 2 * ContactChanges.BROWSERS_MAX)
            .forEach(i -> rig.subscribe("ann", "https://example.com/" + i / 2));
        assertEquals("TOO_MANY_BROWSERS",
            rig.refusal("ann", "POST", "/push", "{'endpoint':'https://example.com/'," + KEYS + "}").code());
    }

    @Test
    void shouldLetALinkExpireAndKeepItsPageText()
    {
        rig.call("ann", "PUT", "/email", "{'address':'ann@example.com'}");
        rig.awaitEmpty(Channel.EMAIL);
        rig.advance(Duration.ofDays(1));

        assertEquals(404, rig.follow("POST", NotifierApi.CONFIRM, rig.mailbox("ann").get(0).get("text").asString()));
        assertEquals(List.of(), rig.mailbox("bob"));
        final String page =
            rig.notifier.api().answer(null, "GET", NotifierApi.CONFIRM, "token=<script>", new byte[0]).join().body();
        assertTrue(page.contains("A &lt;b&gt;") && !page.contains("<script>"), page);
    }

    @Test
    void shouldTakeOnlyItsOwnPassesInTimeAndForTheirScope()
    {
        final Passes passes = rig.notifier.passes();
        final Passes.Pass pass = new Passes.Pass("trader:7", Passes.Scope.STREAM, "key", Long.MAX_VALUE);
        final String token = passes.issue(pass);
        assertEquals(pass, passes.check(token, Passes.Scope.STREAM));
        assertThrows(ApiException.class, () -> passes.check(token, Passes.Scope.REQUEST));
        try (NotifierRig other = new NotifierRig(directory.resolve("other.db")))
        {
            assertThrows(ApiException.class, () -> other.notifier.passes().check(token, Passes.Scope.STREAM));
        }
        new MutationCheck(500).refusingWith(ApiException.class).text(List.of(token), mutated ->
        {
            passes.check(mutated, Passes.Scope.STREAM);
            assertEquals(token, mutated);
        });

        rig.advance(Duration.ofSeconds(31));
        assertThrows(ApiException.class, () -> passes.check(token, Passes.Scope.STREAM));
    }

    @Test
    void shouldAnswerMutatedRequestsWithoutAFailureOfItsOwn()
    {
        final AtomicInteger people = new AtomicInteger();
        Map.of("PUT /choices", "{'FILL':['EMAIL','PUSH'],'ALERT':[]}", "PUT /email", "{'address':'ann@example.com'}",
            "PUT /webhook",
            "{'url':'https://example.com/a?b=c'}", "POST /push", "{'endpoint':'https://example.com/1'," + KEYS + "}")
            .forEach((route, body) ->
            new MutationCheck(200).refusingWith(ApiException.class).text(List.of(body), mutated ->
            {
                try
                {
                    rig.call("p" + people.incrementAndGet(), route.split(" ")[0], route.split(" ")[1], mutated);
                }
                catch (final CompletionException e)
                {
                    throw e.getCause() instanceof ApiException refusal && refusal.httpStatus() < 500 ? refusal : e;
                }
            }));
        new MutationCheck(200).text(List.of("token=YW5u." + "a".repeat(32)), query ->
            assertEquals(
            404, rig.notifier.api().answer(null, "POST", NotifierApi.UNSUBSCRIBE, query, new byte[0]).join().status()));
    }
}
