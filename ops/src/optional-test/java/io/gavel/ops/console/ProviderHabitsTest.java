package io.gavel.ops.console;

import io.gavel.client.LogonRefusedException;
import io.gavel.client.StaffLogon;
import io.gavel.gateway.page.Oathtool;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.FreePorts;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import org.agrona.CloseHelper;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test's provider takes on the habits of real ones, and the console gets the manual's settings for them. */
@Tag("slow")
class ProviderHabitsTest
{
    private static final String OPERATORS = "operations";
    private static final Map<String, ?> NO_AUTH_TIME = Map.of("claims", Map.of("auth_time", ""));

    private static FactorVenue venue;
    private static TestProvider provider;
    private static int port;

    private Console console;

    @BeforeAll
    static void start() throws IOException
    {
        port = FreePorts.blocks(1);
        provider = new TestProvider("http://127.0.0.1:" + port);
        venue = new FactorVenue(ConsoleVenue.onASandbox());
        venue.console.close();
        done(venue.staff.demand(true));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(provider, venue == null ? null : venue.rig);
    }

    @BeforeEach
    void behave()
    {
        provider.behave();
    }

    @AfterEach
    void stopConsole()
    {
        CloseHelper.close(console);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Entra", "Okta", "Keycloak", "Dex", "Authentik"})
    void shouldLetPeopleGetAPassWithTheManualsSettings(final String name) throws IOException
    {
        startWithManual(name, "groups.operator=" + OPERATORS);
        provider.takeOn("offline without consent", "one prompt");
        provider.put(name, Map.of("preferred_username", name + "@example.com", "email", name + "@example.com",
            "groups", List.of(OPERATORS), "roles", List.of(OPERATORS)));
        final Visitor visitor = "Dex".equals(name) ? new App().addFor(signOn(name)) : signOnTwice(name);
        venue.logOnBySdk(nameOf(visitor), pass(visitor));
    }

    @Test
    void shouldTakeEntrasBackdatedTokenAndSendItOnePromptEvenWithConsent() throws IOException
    {
        startWith("consent=true");
        provider.takeOn("one prompt");
        provider.steer(Map.of("claims", Map.of("iat", Instant.now().getEpochSecond() - 300)));
        final Visitor bea = signOnTwice(operator("bea"));
        venue.logOnBySdk("bea", pass(bea));
        assertOutlastsAnOutage(bea);
    }

    @Test
    void shouldTellAMissingAuthTimeFromAnOldOne() throws IOException
    {
        startWith();
        final Visitor cem = signOn(operator("cem"));
        provider.steer(NO_AUTH_TIME);
        assertRefused("no auth_time", visit(cem, "cem"));
        provider.steer(Map.of("claims", Map.of("auth_time", Instant.now().getEpochSecond() - 100)));
        assertRefused("its auth_time does not show", visit(cem, "cem"));
        assertRefused("PROVE_AGAIN", cem.post("/api/pass", Map.of()));
    }

    @Test
    void shouldLetGooglesPeopleMoveMoneyOnlyAfterAFactor() throws IOException
    {
        startWithManual("Google");
        provider.takeOn("offline by access_type", "no prompt to log in");
        provider.steer(NO_AUTH_TIME);
        provider.put("ann", Map.of("email", "ann@example.com", "email_verified", true, "hd", "example.com"));
        final Visitor waiting = signOn("ann");
        final Visitor rival = signOn("ann");
        assertRefused("NO_SESSION", waiting.get("/api/views/participants"));
        final App app = new App();
        app.addFor(waiting);
        assertRefused("your logon has changed", factorStep(rival, "offer"));

        final Visitor ann = signOn("ann");
        assertEquals("ann", nameOf(ann));
        Action.MOVING_MONEY_OR_GIVING_ACCESS
            .forEach(action -> assertRefused("PROVE_AGAIN", ann.act(action, Map.of(), "try", "")));
        assertRefused("PROVE_AGAIN", factorStep(ann, "offer"));
        assertRefused("WRONG_FACTOR", app.prove(ann));
        advance(1);
        json(app.prove(ann));
        ann.carryOut("role", Map.of("participant", "olga", "role", "RISK_OFFICER"), "moved to risk");
        venue.logOnBySdk("ann", pass(ann));
        assertOutlastsAnOutage(ann);
        assertRefused("PROVE_AGAIN", ann.post("/api/pass", Map.of()));

        provider.remove("ann");
        advance(1);
        eventually(() -> assertEquals("", nameOf(ann)));
    }

    @Test
    void shouldRefuseAPrivateGoogleAccountThatHasTheCompanysAddress() throws IOException
    {
        startWithManual("Google");
        provider.takeOn("offline by access_type");
        provider.put("private", Map.of("email", "ann@example.com", "email_verified", true));
        assertRefused("hd='example.com'", visit(new Visitor(console), "private"));
        provider.put("private", Map.of("email", "eve@example.com", "email_verified", true, "hd", "example.com"));
        assertRefused("into no group", visit(new Visitor(console), "private"));
    }

    @Test
    void shouldEndSessionsWithTheirFactorAndHaveThePersonEnrolAgainAfterAReset() throws IOException
    {
        startWith("fresh.proof=factor");
        final Visitor first = new App().addFor(signOn(operator("ida")));
        final Map<String, ?> lost = Map.of("id", json(factorStep(first, "status")).at("/factors/0/id"));
        assertRefused("add another first", first.post("/api/factors/remove", lost));
        final App second = new App();
        json(second.add(first));
        json(first.post("/api/factors/remove", lost));
        assertEquals("", nameOf(first));

        final Visitor ida = signOn("ida");
        advance(1);
        json(second.prove(ida));
        done(venue.staff.setFactor(staff("ida").participantId(), staff("ida").factorId(), 0));
        assertEquals(4, factorStep(ida, "offer").statusCode() / 100);
        final Visitor late = signOn("ida");
        advance(11);
        assertRefused("NO_SESSION", factorStep(late, "offer"));
        assertEquals("ida", nameOf(new App().addFor(signOn("ida"))));
    }

    @Test
    void shouldNotTakeAUsedRecoveryCodeAgainWhenTheDatabaseIsPutBack() throws IOException
    {
        startWith("fresh.proof=factor");
        final Map<String, ?> code =
            Map.of("code", json(new App().add(signOn(operator("una")))).at("/recoveryCodes/0").asString());
        final Path database = settings().directory.resolve("factors.db");
        final byte[] copy = Files.readAllBytes(database);

        final Visitor una = signOn("una");
        json(una.post("/api/factors/prove", code));
        venue.logOnBySdk("una", pass(una));
        Files.write(database, copy);

        assertRefused("FACTORS_ELSEWHERE", una.post("/api/factors/prove", code));
    }

    @Test
    void shouldNotStartWithoutTheKeyThatFactorsNeed() throws IOException
    {
        final Console.Settings settings = settings("fresh.proof=factor");
        settings.factors = null;
        assertTrue(assertThrows(CommandFailure.class, () -> new Console(settings)).getMessage()
            .contains("needs --factor-key-file"));
    }

    @Test
    void shouldShowWhichGroupsCame() throws IOException
    {
        startWith();
        provider.put("dan", "dan", "/operations", "b", "c", "d", "e", "f", "g");
        assertRefused("actual='/operations', 'b', 'c', 'd', 'e' and 2 more", visit(new Visitor(console), "dan"));
        provider.put("dan", Map.of("preferred_username", "dan"));
        assertRefused("that claim is missing", visit(new Visitor(console), "dan"));
        provider.steer(Map.of("claims", Map.of("_claim_names", Map.of("groups", "src1"))));
        assertRefused("too many groups", visit(new Visitor(console), "dan"));
    }

    @Test
    void shouldHandAMovedNameOnlyToAnAddressOfTheVenuesDomain() throws IOException
    {
        done(venue.staff.setKind(staff("rita").participantId(), LogonKind.PROVIDER));
        startWith();
        assertRefused("set name.domain", visit(new Visitor(console), operator("rita@example.com")));

        startWith("name.domain=limited.example");
        for (final String domain : List.of("evil.example", "limited.example.evil.example", "un.limited.example",
            "evil.example@limited.example", "l\u0131mited.example"))
        {
            assertRefused("expected an address at", visit(new Visitor(console), operator("rita@" + domain)));
        }
        assertTrue(staff("rita").isUnclaimed());
        assertEquals("rita", nameOf(signOn(operator("Rita@Limited.example"))));
        assertFalse(staff("rita").isUnclaimed());
        assertRefused("somebody else named rita", visit(new Visitor(console), operator("rita@limited.example")));
    }

    @Test
    void shouldHandAMovedNameOverInAnyCaseButNotToAnUnverifiedAddress() throws IOException
    {
        for (final String name : List.of("sam", "tom"))
        {
            done(venue.staff.setKind((int)done(venue.rig.venue.operator()
                .addParticipant(name, PASSWORD.toCharArray(), Role.OPERATOR)), LogonKind.PROVIDER));
        }
        startWith("name.domain=example.com", "name.claim=email", "scope=profile email offline_access");
        provider.put("tom", Map.of("email", "tom@example.com", "email_verified", false, "groups", OPERATORS));
        assertRefused("has not verified", visit(new Visitor(console), "tom"));

        startWith();
        assertEquals("tom", nameOf(signOn(operator("tom"))));
        assertEquals("sam", nameOf(signOn(operator("Sam"))));
    }

    @Test
    void shouldTakeAStaffNumberAsTextOrAsANumber() throws IOException
    {
        startWith("name.claim=staff_number");
        for (final Object number : List.of("70001", 70_002, 12_345_678_000L))
        {
            provider.put("of " + number, Map.of("staff_number", number, "groups", OPERATORS));
            assertEquals(number.toString(), nameOf(signOn("of " + number)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"invalid_grant", "invalid_request", "interaction_required"})
    void shouldEndSessionAndPassAtTheNextCheckAfterARefusal(final String refusal) throws IOException
    {
        startWith();
        final Visitor visitor = signOnTwice(operator(refusal));
        final String pass = pass(visitor);
        provider.steer(Map.of("refusal", refusal));
        advance(1);
        eventually(() -> assertEquals("", nameOf(visitor)));
        eventually(() -> assertEquals(0, staff(refusal).passes()));
        assertThrows(LogonRefusedException.class, () -> venue.logOnBySdk(refusal, pass));
    }

    @Test
    void shouldTakeAPassingErrorForAnOutage() throws IOException
    {
        startWith();
        final Visitor jo = signOn(operator("jo"));
        provider.steer(Map.of("refusal", "temporarily_unavailable"));
        advanceAndCheck(1);
        assertEquals("jo", nameOf(jo));
        advance(5);
        assertEquals("", nameOf(jo));
    }

    @Test
    void shouldConfirmOktasPeopleByUserInfoAlone() throws IOException
    {
        startWith();
        provider.takeOn("no ID token at a refresh");
        assertOutlastsAnOutage(signOn(operator("thin")));
    }

    @Test
    void shouldKeepSessionsWhenDexReplacesTheirToken() throws IOException
    {
        startWith();
        provider.takeOn("one token", "offline without consent");
        provider.steer(NO_AUTH_TIME);
        final Visitor desk = signOn(operator("twice"));
        signOn("twice");
        final Visitor trier = signOn(operator("tried"));
        assertRefused("no auth_time", visit(trier, "tried"));
        assertOutlastsAnOutage(desk, trier);
    }

    @Test
    void shouldGiveKeycloaksOfflineTokensBackAfterTheLastSession() throws IOException
    {
        startWith();
        final Visitor desk = signOn(operator("gus"));
        json(signOn("gus").post("/api/logoff", Map.of()));
        assertOutlastsAnOutage(desk);
        assertEquals(0, provider.revoked("gus"));
        json(desk.post("/api/logoff", Map.of()));
        eventually(() -> assertEquals(2, provider.revoked("gus")));

        provider.put("gus", "gus", "canteen");
        assertRefused("into no group", visit(new Visitor(console), "gus"));
        advance(1);
        eventually(() -> assertEquals(3, provider.revoked("gus")));

        signOn(operator("gus"));
        console.close();
        console = null;
        assertEquals(4, provider.revoked("gus"));
    }

    @Test
    void shouldNameBothHeadersWhereAProxyDropsThePort() throws IOException
    {
        startWith();
        assertRefused("Origin is http://127.0.0.1:8070 and Host is 127.0.0.1:" + port,
            new Visitor(console).with("Origin", "http://127.0.0.1:8070").post("/api/provider/begin", Map.of()));
    }

    /** An authenticator app. */
    private static final class App
    {
        private String secret;

        HttpResponse<String> add(final Visitor visitor)
        {
            final JsonNode offer = json(factorStep(visitor, "offer"));
            secret = offer.at("/app/secret").asString();
            return visitor.post("/api/factors/add", Map.of(
                "label", "Phone", "challenge", offer.get("challenge"), "code", Oathtool.code(secret, venue.now)));
        }

        /** Gives the session that a first factor begins. */
        Visitor addFor(final Visitor waiting)
        {
            final HttpResponse<String> answer = add(waiting);
            json(answer);
            final Visitor inside = withCookie(waiting, answer);
            return inside.with("X-CSRF-Token", json(inside.get("/api/session")).get("token").asString());
        }

        HttpResponse<String> prove(final Visitor visitor)
        {
            return visitor.post("/api/factors/prove", Map.of("code", Oathtool.code(secret, venue.now)));
        }
    }

    private static Console.Settings settings(final String... lines) throws IOException
    {
        final Console.Settings settings = venue.settings(4);
        settings.port = port;
        settings.singleSignOn = provider.file(venue.rig.venue.directory(), lines);
        return settings;
    }

    private void startWith(final String... lines) throws IOException
    {
        CloseHelper.close(console);
        console = new Console(settings(lines));
    }

    private void startWithManual(final String heading, final String... more) throws IOException
    {
        final List<String> lines = Files.readAllLines(Path.of("../docs/operating/providers.md")).stream()
            .dropWhile(line -> !line.equals("## " + heading)).skip(1).takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("    ")).map(String::strip).toList();
        assertTrue(lines.get(0).startsWith("issuer="), lines::toString);
        startWith(Stream.of(Stream.of("consent=false"), lines.stream().skip(1), Stream.of(more)).flatMap(each -> each)
            .toArray(String[]::new));
    }

    private static void advance(final int minutes)
    {
        venue.now = venue.now.plus(Duration.ofMinutes(minutes));
    }

    // Only a confirmation in the fourth minute keeps a session beyond the fifth.
    private void assertOutlastsAnOutage(final Visitor... visitors)
    {
        advanceAndCheck(4);
        advance(2);
        Stream.of(visitors).forEach(visitor -> assertFalse(nameOf(visitor).isEmpty()));
    }

    private void advanceAndCheck(final int minutes)
    {
        advance(minutes);
        assertDoesNotThrow(console::checkProvider);
    }

    /** Gives the subject. */
    private static String operator(final String name)
    {
        final String subject = name.replaceAll("[^ -~]", "_");
        provider.put(subject, name, OPERATORS);
        return subject;
    }

    private Visitor signOn(final String subject)
    {
        final HttpResponse<String> answer = visit(new Visitor(console), subject);
        final Visitor visitor = new Visitor(console).with("X-CSRF-Token", json(answer).path("token").asString());
        return json(answer).has("needsFactor") ? visitor : withCookie(visitor, answer);
    }

    private Visitor signOnTwice(final String subject)
    {
        final Visitor visitor = signOn(subject);
        json(visit(visitor, subject));
        return visitor;
    }

    private static HttpResponse<String> visit(final Visitor visitor, final String subject)
    {
        final HttpResponse<String> begun = visitor.post("/api/provider/begin", Map.of());
        final String query = provider.signIn(json(begun).path("url").asString(), subject);
        return withCookie(visitor, begun).post("/api/provider/finish", Map.of("query", query));
    }

    private static Visitor withCookie(final Visitor visitor, final HttpResponse<String> answer)
    {
        return visitor.with("Cookie", answer.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0]);
    }

    private static HttpResponse<String> factorStep(final Visitor visitor, final String step)
    {
        return visitor.post("/api/factors/" + step, Map.of());
    }

    private static String pass(final Visitor visitor)
    {
        return json(visitor.post("/api/pass", Map.of())).get("pass").asString();
    }

    private static String nameOf(final Visitor visitor)
    {
        return json(visitor.get("/api/session")).path("name").asString();
    }

    private static StaffLogon staff(final String name)
    {
        return Call.await(venue.staff.find(name)).orElseThrow();
    }

    private static void eventually(final ThrowingRunnable assertion)
    {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
    }

    private static void assertRefused(final String part, final HttpResponse<String> answer)
    {
        assertEquals(4, answer.statusCode() / 100, answer.body());
        assertTrue(answer.body().contains(part), answer.body());
    }
}
