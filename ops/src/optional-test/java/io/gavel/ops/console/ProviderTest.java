package io.gavel.ops.console;

import com.nimbusds.oauth2.sdk.id.State;
import io.gavel.http.ApiException;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.console.Provider.Attempt;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the console believes of a real provider, and what it refuses. */
@Tag("slow")
class ProviderTest
{
    @TempDir
    private static Path directory;
    private static TestProvider remote;
    private static Provider provider;

    @BeforeAll
    static void start() throws IOException
    {
        // No request goes to the console's address.
        remote = new TestProvider("https://console.invalid");
        provider = new Provider(new ProviderSettings(remote.file(directory)));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(remote);
    }

    @BeforeEach
    void reset()
    {
        remote.behave();
        remote.put("1", "ann", "canteen", "risk");
    }

    @Test
    void shouldFollowGroupsAndARemoval() throws Exception
    {
        final Identity ann = logOn(false);
        assertEquals("1 ann RISK_OFFICER", ann.subject() + " " + ann.name() + " " + ann.role());
        remote.put("1", "ann", "risk", "operations");
        assertEquals(Role.OPERATOR, refresh(ann));
        remote.put("1", "ann", "canteen");
        assertRefused("puts ann into no group", () -> refresh(ann));
        assertRefused(" or 'risk'", () -> refresh(ann));
        remote.remove("1");
        assertRefused("invalid_grant", () -> refresh(ann));
        assertRefused("access_denied", () -> logOn(false));
    }

    @Test
    void shouldPreferTheGroupsOfTheIdToken() throws Exception
    {
        remote.steer(Map.of("claims", Map.of("groups", "operations")));
        assertEquals(Role.OPERATOR, logOn(false).role());
    }

    @ParameterizedTest
    @CsvSource({"iss, issuer", "aud, audience", "nonce, nonce", "sub, another subject"})
    void shouldRefuseAWrongClaim(final String claim, final String refusal)
    {
        remote.steer(Map.of("claims", Map.of(claim, "another")));
        assertRefused(refusal, () -> logOn(false));
    }

    @ParameterizedTest
    @CsvSource({"exp, Expired", "auth_time, fresh authentication"})
    void shouldRefuseATimeThatHasPassed(final String claim, final String refusal) throws Exception
    {
        logOn(true);
        remote.steer(Map.of("claims", Map.of(claim, Instant.now().getEpochSecond() - 120)));
        assertRefused(refusal, () -> logOn(true));
    }

    @ParameterizedTest
    @CsvSource({"signature, Invalid signature", "alg none, Signed ID token expected", "no refresh token, no refresh"})
    void shouldRefuseFaultyTokens(final String fault, final String refusal)
    {
        remote.steer(Map.of("fault", fault));
        assertRefused(refusal, () -> logOn(false));
    }

    @Test
    void shouldTakeACodeOnceAndOnlyForItsOwnAttempt() throws Exception
    {
        final Attempt own = provider.begin(false, new State());
        final Attempt other = provider.begin(false, new State());
        final String query = signIn(own);

        assertRefused("state", () -> provider.finish(other, query));
        assertRefused("another issuer", () -> provider.finish(own, query.replace("iss=", "iss=x")));
        assertRefused("invalid_grant", () -> provider.finish(
            other, query.replace(own.request().getState().getValue(), other.request().getState().getValue())));
        provider.finish(own, query);
        assertRefused("invalid_grant", () -> provider.finish(own, query));
    }

    @Test
    void shouldGoOnWithARotatedKey() throws Exception
    {
        final Identity before = logOn(false);
        remote.steer(Map.of("isRotating", true));
        assertEquals("ann", provider.refresh(before.subject(), before.grant()).name());
        assertEquals("ann", logOn(false).name());
    }

    @ParameterizedTest
    @CsvSource({"issuer, expected issuer", "authorization_endpoint, with https"})
    void shouldRefuseWrongMetadata(final String key, final String refusal)
    {
        remote.steer(Map.of("metadata", Map.of(key, "http://provider.invalid")));
        assertFails(IOException.class, refusal, () -> provider.begin(false, new State()));
    }

    @Test
    void shouldGiveUpOnAnAnswerThatNeverEnds()
    {
        remote.steer(Map.of("fault", "endless"));
        assertFails(IOException.class, "Timeout", () -> provider.begin(false, new State()));
    }

    @ParameterizedTest
    @CsvSource({"issuer, http://provider.invalid", "console.url, a b", "client.id, ''", "client.secret, x",
        "client.secret.file, missing", "ca.file, sso.secret", "outage.minutes, 61", "consent, yes",
        "name.domain, @example.com", "fresh.proof, none", "parameters, prompt=none", "parameters, offline",
        "required.claims, hd=", "required.claims, hd=a; hd=b"})
    void shouldNameAWrongKey(final String key, final String value) throws IOException
    {
        final Path file = remote.file(directory, key + "=" + value);
        assertFails(CommandFailure.class, key, () -> new ProviderSettings(file));
    }

    @Test
    void shouldPassACheckOnlyForWhatItHasSeen() throws IOException
    {
        final Run unattended = Run.of("staff", "check-provider", remote.file(directory).toString());
        assertEquals(1, unattended.status(), unattended.err());
        assertTrue(unattended.out().contains("problems: 0, not seen: 6"), unattended.out());

        final long revoked = remote.revoked("1");
        assertEquals(List.of(), check(0, this::signInLater));
        assertEquals(revoked + 1, remote.revoked("1"));
        assertEquals(List.of("fresh proof NOTE"), check(0, ProviderTest::signIn, "fresh.proof=factor"));
    }

    @Test
    void shouldSayInACheckAllThatIsMissing() throws IOException
    {
        remote.put("1", Map.of("groups", List.of("/operations")));
        remote.steer(Map.of("claims", Map.of("auth_time", "")));
        assertEquals(List.of("name PROBLEM", "role PROBLEM", "refresh PROBLEM", "fresh proof PROBLEM",
            "revocation UNKNOWN"), check(1, ProviderTest::signIn, "consent=false"));
    }

    @Test
    void shouldNotTakeTheFirstSignInOfACheckForAFreshOne() throws IOException
    {
        remote.steer(Map.of("claims", Map.of("auth_time", Instant.now().getEpochSecond())));
        assertEquals(List.of("fresh proof PROBLEM"), check(1, ProviderTest::signIn));
    }

    @Test
    void shouldStopACheckAtAWrongAddressOrSecret() throws IOException
    {
        Files.writeString(directory.resolve("wrong.secret"), "of another");
        assertEquals("sign-in PROBLEM", check(1, ProviderTest::signIn, "client.secret.file=wrong.secret").get(0));
        assertEquals("sign-in PROBLEM", check(1, question -> "").get(0));
    }

    @Test
    void shouldAskForASigningKeyWhereAuthentikPublishesNone() throws IOException
    {
        remote.steer(Map.of("fault", "no keys"));
        assertFails(IOException.class, "choose a signing key", () -> logOn(false));
        assertEquals("keys PROBLEM", check(1, ProviderTest::signIn).get(0));
    }

    @Test
    void shouldDocumentEachKey() throws IOException
    {
        final String page = Files.readString(Path.of("../docs/operating/single-sign-on.md"));
        ProviderSettings.KEYS.forEach(key -> assertTrue(page.contains("`" + key + "`"), key));
    }

    private static Identity logOn(final boolean isFresh) throws Exception
    {
        final Attempt attempt = provider.begin(isFresh, new State());
        final Identity identity = provider.finish(attempt, signIn(attempt));
        if (isFresh)
        {
            identity.requireAuthenticationSince(attempt.begun());
        }
        else
        {
            identity.requireRefreshToken();
        }
        return identity;
    }

    private static Role refresh(final Identity known) throws Exception
    {
        return provider.refresh(known.subject(), known.grant()).role();
    }

    /** Gives the findings that are not OK. */
    private static List<String> check(final int status, final UnaryOperator<String> person, final String... lines)
        throws IOException
    {
        final Run run = Run.by(new Caller(Map.of(), false, person, null),
            "staff", "check-provider", remote.file(directory, lines).toString(), "--json");
        assertEquals(status, run.status(), run.out() + run.err());
        final List<String> findings = new ArrayList<>();
        Output.JSON.readTree(run.out()).get("findings")
            .forEach(each -> findings.add(each.get("check").asString() + " " + each.get("level").asString()));
        return findings.stream().filter(each -> !each.endsWith(" OK")).toList();
    }

    private static String signIn(final String question)
    {
        final String url = question.lines().filter(line -> line.startsWith("http")).findAny().orElseThrow();
        return "https://console.invalid/?" + remote.signIn(url, "1");
    }

    // A person takes some seconds between two sign-ins.
    private String signInLater(final String question)
    {
        if (question.contains("prompt=login"))
        {
            remote.steer(Map.of("claims", Map.of("auth_time", Instant.now().getEpochSecond() + 5)));
        }
        return signIn(question);
    }

    private static String signIn(final Attempt attempt)
    {
        return remote.signIn(attempt.request().toURI().toString(), "1");
    }

    private static void assertRefused(final String part, final Executable call)
    {
        assertFails(ApiException.class, part, call);
    }

    private static void assertFails(final Class<? extends Exception> type, final String part, final Executable call)
    {
        final String message = assertThrows(type, call).getMessage();
        assertTrue(message.contains(part), message);
    }
}
