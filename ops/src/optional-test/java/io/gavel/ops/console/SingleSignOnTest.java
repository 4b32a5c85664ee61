package io.gavel.ops.console;

import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.StaffLogon;
import io.gavel.client.Withdrawal;
import io.gavel.cluster.TestCluster;
import io.gavel.factor.FactorSettings;
import io.gavel.gateway.page.Oathtool;
import io.gavel.ops.venue.FreePorts;
import io.gavel.schema.KeyRights;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** People log on through a real provider, and act at a real node. */
@Tag("slow")
class SingleSignOnTest extends ConsoleFixture
{
    private static final Map<String, String> AAPL = Map.of("symbol", "AAPL");

    private static ConsoleVenue rig;
    private static GavelOperator operator;
    private static TestProvider provider;
    private static int port;

    private final AtomicLong minutesAhead = new AtomicLong();
    private Console console;

    @BeforeAll
    static void start() throws IOException
    {
        port = FreePorts.blocks(1);
        provider = new TestProvider("http://127.0.0.1:" + port);
        rig = ConsoleVenue.onANode();
        operator = rig.venue.operator();
        done(operator.staff().setKind(add("console", Role.MARKET_DATA_READER), LogonKind.CONSOLE));
        done(operator.staff().setKind(add("sealed", Role.OPERATOR), LogonKind.EMERGENCY));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(provider, rig);
    }

    @BeforeEach
    void startConsole() throws IOException
    {
        restart(settings -> provider.behave());
    }

    @AfterEach
    void stopConsole()
    {
        leavePage();
        CloseHelper.close(console);
    }

    @Test
    void shouldNameAPersonInTheEventsAndPutHimOutOnceHeIsRemoved() throws IOException
    {
        provider.put("1", "ann@example.com", "operations");
        signOnInBrowser("1", "#markets");
        see("#person", "ann_example.com · Operator");
        click("AAPL", "Halt");
        confirm("news pending", null);
        assertEventsName("ann_example.com", "news%20pending");

        click("Command line");
        click("Get a pass");
        signInAtProvider("1");
        click("Get a pass");
        see("dialog", "It ends in 15 minutes");
        picture("pass", 1440);
        final String pass = text("dialog code");
        click("Close");
        connect("ann_example.com", pass).close();
        assertRefused(401, "wrong", new Visitor(rig.console).tryLogOn("ann_example.com", pass));

        provider.remove("1");
        minutesAhead.set(1);
        see("#notice", "Your session has ended");
        picture("single-sign-on", 1440);
        until(0, () -> staff("ann_example.com").passes());
        assertThrows(LogonRefusedException.class, () -> connect("ann_example.com", pass));
        final Visitor rita = new Visitor(console).logOn("rita");
        assertEquals(List.of("ann_example.com|Log on|Done"), rita.audited("subject%201."));
        assertEquals(List.of("ann_example.com|Log off|Done"), rita.audited("invalid_grant"));
    }

    @Test
    void shouldNeedASecondPersonAndAFreshAuthenticationForAWithdrawal()
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final String name = ConsoleVenue.name(trader);
        final Map<String, String> payment = Map.of("payment", Long.toString(withdraw(trader)));
        done(operator.setRole(trader.participantId(), Role.RISK_OFFICER, GavelOperator.NO_PARTICIPANT));
        done(operator.staff().setKind(trader.participantId(), LogonKind.PROVIDER));
        for (final String nameAtProvider : List.of(name, "renamed"))
        {
            provider.put("2", nameAtProvider, "risk");
            final Visitor requester = signOn("2");
            assertEquals(name, nameOf(requester));
            assertRefused(403, "PROVE_AGAIN", requester.act("approve-withdrawal", payment, "mine", "pay " + name));
            json(visit(requester, "2"));
            assertRefused(422, "NOT_PERMITTED", requester.act("approve-withdrawal", payment, "mine", "pay " + name));
        }

        provider.put("3", "cleo", "risk");
        signOnInBrowser("3", "#payments");
        see("#page", "Awaiting approval");
        // The page is left at once, so no dialog can be waited for.
        browser().executeScript("[...document.querySelectorAll('button')].find(b => b.innerText == 'Approve').click()");
        signInAtProvider("3");
        assertTrue(confirm("called back", "pay " + name).contains("REQUESTED"));
        assertEventsName("cleo", "called%20back");
    }

    @Test
    void shouldAskForAFactorInThePageWhereTheProviderGivesNoFreshProof() throws IOException
    {
        final Path file = provider.file(Files.createDirectory(rig.venue.directory().resolve("factor")),
            "fresh.proof=factor");
        restart(settings ->
        {
            settings.singleSignOn = file;
            settings.factors = new FactorSettings("a-key-for-the-factors-of-32-or-more", null);
        });
        provider.put("15", "mia", "operations");
        signOnInBrowser("15", "");
        click("Add an authenticator app");
        see("dialog.factors", "Scan this");
        fill("The code", Oathtool.code(text("dialog.factors code").replace(" ", ""), Instant.now()));
        click("Add");
        see("dialog.factors", "Your recovery codes");
        final String code = text("dialog.factors pre").lines().findFirst().orElseThrow();
        click("I have saved them");
        click("Done");
        see("#person", "mia · Operator");

        signOnInBrowser("15", "");
        click("Command line");
        click("Get a pass");
        fill("Your app", code);
        click("Confirm");
        see("dialog", "It ends in 15 minutes");
    }

    @Test
    void shouldLeaveTheAnswerOfACheckInTheAddress()
    {
        final String url = console.url() + "/?code=one&state=check.two";
        browser().get(url);
        see("#notice", "check-provider");
        assertEquals(url, browser().getCurrentUrl());
    }

    @Test
    void shouldSayWhyItRefusesSomebody()
    {
        provider.put("4", "dora", "canteen");
        signOnInBrowser("4", "");
        see("#notice", "puts dora into no group");
        provider.put("4", "dora", "risk");
        final Visitor dora = signOn("4");
        assertEquals(List.of(AuditTrail.NOBODY + "|Log on|Refused"), dora.audited("puts%20dora"));
        for (final String taken : List.of("dora", "olga"))
        {
            provider.put("5", taken, "operations");
            assertRefused(403, "somebody else named " + taken, visit(new Visitor(console), "5"));
        }
        assertRefused(403, "somebody else has signed in", visit(dora, "5"));
        assertRefused(403, "PROVE_AGAIN", dora.post("/api/pass", Map.of()));

        done(operator.disableParticipant(staff("dora").participantId()));
        until("", () -> nameOf(dora));
        assertRefused(403, "has disabled dora", visit(new Visitor(console), "4"));
    }

    @Test
    void shouldTakeAnAnswerOnceInTimeAndFromTheBrowserThatBegan()
    {
        provider.put("6", "Émile Zola of a very long department", "risk");
        final Visitor stranger = new Visitor(console);
        final HttpResponse<String> begun = begin(stranger);
        final String query = signIn(begun, "6");
        assertRefused(403, "NOT_BEGUN", finish(stranger, query));
        assertRefused(403, "state", finish(withCookie(stranger, begin(stranger)), query));
        assertRefused(403, "INVALID_ANSWER", finish(withCookie(stranger, begin(stranger)), "state=%"));
        assertEquals("_mile_Zola_of_a_very_long_depart",
            json(finish(withCookie(stranger, begun), query)).path("name").asString());
        assertRefused(403, "NOT_BEGUN", finish(withCookie(stranger, begun), query));

        final HttpResponse<String> late = begin(stranger);
        minutesAhead.set(11);
        assertRefused(403, "NOT_BEGUN", finish(withCookie(stranger, late), signIn(late, "6")));
    }

    @Test
    void shouldFollowAChangeOfGroups()
    {
        provider.put("7", "finn", "operations");
        final Visitor finn = signOn("7");
        json(finn.get("/api/views/orders?order=1"));
        provider.put("7", "finn", "risk");
        minutesAhead.set(1);
        until("", () -> nameOf(finn));

        assertRefused(403, "only an operator", signOn("7").act("delist", AAPL, "try", ""));
        assertEquals(Role.RISK_OFFICER, staff("finn").role());
    }

    @Test
    void shouldKeepAConfirmedSessionButNotItsFreshness()
    {
        provider.put("8", "gil", "risk");
        final Visitor gil = signOn("8");
        json(visit(gil, "8"));
        json(gil.post("/api/pass", Map.of()));
        // Each of these two is put out by a round of checks, and the second round begins after the first has ended.
        for (final int minutes : new int[]{3, 4})
        {
            provider.put("9", "hal", "risk");
            final Visitor hal = signOn("9");
            provider.put("9", "hal");
            minutesAhead.set(minutes);
            until("", () -> nameOf(hal));
        }
        minutesAhead.set(6);
        assertRefused(403, "PROVE_AGAIN", gil.post("/api/pass", Map.of()));
    }

    @Test
    void shouldLeaveTheEmergencyLogonWhileTheProviderIsDown() throws IOException
    {
        provider.put("10", "ida", "risk");
        final Visitor ida = signOn("10");
        provider.steer(Map.of("fault", "down"));
        minutesAhead.set(3);
        assertRefused(502, "identity provider can't be used", begin(ida));
        ida.carryOut("halt-market", Map.of(), "needs no provider");
        minutesAhead.set(6);
        assertEquals("", nameOf(ida));

        restart(settings -> minutesAhead.set(0));
        logOn(console.url(), "sealed", PASSWORD);
        see("#page", "emergency logon");
        new Visitor(console).logOn("sealed").carryOut("resume-market", Map.of("auction", "0"), "all clear");
    }

    @Test
    void shouldTakeNoPasswordButKnownPeopleOfTheProviderWhileTheVenueIsAway() throws IOException
    {
        provider.put("11", "jo", "risk");
        signOn("11");
        new Visitor(console).logOn("rita");
        provider.put("11", "married", "risk");
        provider.put("12", "jo", "risk");
        final String nowhere = TestCluster.freeMembers(1).toString();
        restart(settings ->
        {
            settings.logons = () -> new GavelClient.Context().members(nowhere);
            settings.logonTimeout = Duration.ofMillis(200);
        });

        assertRefused(503, "use single sign-on", new Visitor(console).tryLogOn("rita", PASSWORD));
        assertRefused(503, "VENUE_AWAY", visit(new Visitor(console), "12"));
        assertEquals("jo", nameOf(signOn("11")));
    }

    @Test
    void shouldWorkOnceItsOwnLogonIsSetUp() throws IOException
    {
        final int id = add("second", Role.MARKET_DATA_READER);
        provider.put("13", "kim", "risk");
        restart(settings -> settings.ownName = "second");
        assertRefused(502, "own logon second", visit(new Visitor(console), "13"));
        done(operator.staff().setKind(id, LogonKind.CONSOLE));
        until(200, () -> visit(new Visitor(console), "13").statusCode());
    }

    @Test
    void shouldTakeNoProgramsPasswordUnderTheDemand()
    {
        provider.put("14", "lea", "risk");
        final Visitor lea = signOn("14");
        done(operator.staff().setKind(staff("operator").participantId(), LogonKind.SERVICE));
        done(operator.staff().setKind(add("backup", Role.OPERATOR), LogonKind.SERVICE));
        final Visitor program = new Visitor(console).logOn("backup");
        done(operator.staff().demand(true));
        try
        {
            until("", () -> nameOf(program));
            assertEquals(401, new Visitor(console).tryLogOn("backup", PASSWORD).statusCode());
            assertEquals("sealed", nameOf(new Visitor(console).logOn("sealed")));
            json(lea.get("/api/views/participants"));
        }
        finally
        {
            done(operator.staff().demand(false));
        }
    }

    private void restart(final Consumer<Console.Settings> change) throws IOException
    {
        CloseHelper.close(console);
        final Console.Settings settings = rig.settings(5);
        settings.port = port;
        settings.singleSignOn = provider.file(rig.venue.directory());
        settings.ownPassword = PASSWORD.toCharArray();
        settings.clock = () -> Instant.now().plus(Duration.ofMinutes(minutesAhead.get()));
        change.accept(settings);
        console = new Console(settings);
    }

    private void signOnInBrowser(final String subject, final String view)
    {
        browser().executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser().get(console.url() + "/" + view);
        click("Log on with single sign-on");
        signInAtProvider(subject);
    }

    private void signInAtProvider(final String subject)
    {
        until(true, () -> browser().getCurrentUrl().contains("/interaction/"));
        fill("Account", subject);
        click("Sign in");
        until(true, () -> browser().getCurrentUrl().startsWith(console.url()));
    }

    private Visitor signOn(final String subject)
    {
        final HttpResponse<String> answer = visit(new Visitor(console), subject);
        return withCookie(new Visitor(console).with("X-CSRF-Token", json(answer).path("token").asString()), answer);
    }

    private static HttpResponse<String> visit(final Visitor visitor, final String subject)
    {
        final HttpResponse<String> begun = begin(visitor);
        final String query = signIn(begun, subject);
        return finish(withCookie(visitor, begun), query);
    }

    private static HttpResponse<String> begin(final Visitor visitor)
    {
        return visitor.post("/api/provider/begin", Map.of());
    }

    private static String signIn(final HttpResponse<String> begun, final String subject)
    {
        return provider.signIn(json(begun).path("url").asString(), subject);
    }

    private static HttpResponse<String> finish(final Visitor visitor, final String query)
    {
        return visitor.post("/api/provider/finish", Map.of("query", query));
    }

    private static Visitor withCookie(final Visitor visitor, final HttpResponse<String> answer)
    {
        return visitor.with("Cookie", answer.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0]);
    }

    private static String nameOf(final Visitor visitor)
    {
        return json(visitor.get("/api/session")).path("name").asString();
    }

    // Another console's trail has only what the venue's events say.
    private static void assertEventsName(final String name, final String why)
    {
        final Visitor auditor = new Visitor(rig.console).logOn("olga");
        until(List.of(name), () -> auditor.rows("audit?text=" + why, "Actions", 1));
    }

    private static int add(final String name, final Role role)
    {
        return (int)done(operator.addParticipant(name, PASSWORD.toCharArray(), role));
    }

    private static StaffLogon staff(final String name)
    {
        return Call.await(operator.staff().find(name)).orElseThrow();
    }

    private static GavelClient connect(final String name, final String password)
    {
        return GavelClient.connect(rig.venue.context(name).password(password.toCharArray()));
    }

    private static long withdraw(final TradedVenue.Trader trader)
    {
        try (GavelClient olga = connect("olga", PASSWORD))
        {
            done(olga.funding().setTermsAlone(new FundingTerms("USD", add("bank", Role.CUSTODIAN), BigDecimal.ONE,
                BigDecimal.ZERO, null, BigDecimal.ONE, Duration.ZERO, null)));
        }
        final FundingDesk desk = trader.sdk().funding();
        final String keyId = rig.venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(),
            KeyRights.TRADE, null, List.of()).withdrawing()).key().keyId();
        done(desk.addDestination("USD", "home", "", keyId));
        return done(desk.withdraw(new Withdrawal("w", trader.accountId(), "USD", BigDecimal.TEN, "home", ""), keyId));
    }

    private static void assertRefused(final int status, final String part, final HttpResponse<String> answer)
    {
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(part), answer.body());
    }
}
