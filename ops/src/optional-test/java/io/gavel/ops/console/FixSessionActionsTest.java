package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.client.Proposal;
import io.gavel.ops.action.FixSessionChanges;
import io.gavel.ops.action.ProposalText;
import io.gavel.ops.cli.Errors;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Role;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.Visitor.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator looks after FIX sessions in the console. */
@Tag("slow")
class FixSessionActionsTest
{
    private static final String PANEL = "FIX sessions";
    private static final String ALL = "participants?fixAfter=-";

    @Test
    void shouldAddChangeAndRemoveASessionAndShowItsPasswordOnlyOnce() throws IOException
    {
        try (ConsoleVenue rig = ConsoleVenue.onASandbox())
        {
            final String trader = ConsoleVenue.name(rig.venue.trader());
            final Visitor olga = new Visitor(rig.console).logOn("olga");
            final Map<String, String> form = Map.of("participant", trader, "compId", "ACME", "kind", "DROP_COPY",
                "logon", "NEW_PASSWORD", "addresses", "10.1.0.0/16, 10.2.0.1", "versions", "fix44");

            final String password = olga.carryOut("add-fix-session", form, "member").at("/shownOnce/Password")
                .asString();
            assertFalse(password.isEmpty());
            assertEquals(400, olga.act("add-fix-session", form, "twice", "ACME").statusCode());
            final List<String> added = olga.rows(ALL, PANEL, 0, 1, 2, 3, 4, 5);
            assertEquals(List.of("ACME|" + trader + "|drop copy|FIX44|password or key|10.1.0.0/16, 10.2.0.1"), added);

            final Map<String, String> change = presetOfChange(olga);
            assertEquals("STANDARD", change.get("tags"));
            change.putAll(Map.of("logon", "AS_BEFORE", "heartbeat", "30", "tags", "ALSO_THE_VENUES"));
            assertTrue(olga.carryOut("change-fix-session", change, "member").path("shownOnce").isEmpty());
            assertEquals(added, olga.rows("participants?participant=" + trader, PANEL, 0, 1, 2, 3, 4, 5));
            assertEquals("30", presetOfChange(olga).get("heartbeat"));
            assertEquals("ALSO_THE_VENUES", presetOfChange(olga).get("tags"));
            assertEquals(List.of(), new Visitor(rig.console).logOn("rita").rows(ALL, PANEL, 0));

            olga.carryOut("remove-fix-session", Map.of("compId", "ACME"), "member");
            assertEquals(List.of(), olga.rows(ALL, PANEL, 0));
            assertEquals(List.of("olga|Remove a FIX session|Done", "olga|Change a FIX session|Done",
                "olga|Add a FIX session|Done"), olga.audited("member"));
            assertFalse(olga.get("/api/views/audit").body().contains(password));
        }
    }

    private static Map<String, String> presetOfChange(final Visitor operator)
    {
        final JsonNode button = json(operator.get("/api/views/" + ALL)).at("/panels/0/rows/0/6/0");
        final Map<String, String> preset = new HashMap<>();
        button.path("arguments").properties().forEach(each -> preset.put(each.getKey(), each.getValue().asString()));
        return preset;
    }

    @Test
    void shouldRefuseWrongSettingsAndLetAnUnreadableSessionBeRemoved() throws IOException
    {
        try (ConsoleVenue rig = ConsoleVenue.onASandbox())
        {
            final TradedVenue.Trader trader = rig.venue.trader();
            final Visitor olga = new Visitor(rig.console).logOn("olga");
            Map.of("compId", "a b", "versions", "FIX41", "addresses", "nowhere", "resetTime", "noon", "heartbeat", "-1",
                "certificate", "ab:cd", "participant", "rita").forEach((name, wrong) ->
                {
                    final Map<String, String> form = new HashMap<>(Map.of("participant", ConsoleVenue.name(trader),
                        "compId", "ACME", "kind", "ORDERS", "logon", "ONLY_KEYS"));
                    form.put(name, wrong);
                    final HttpResponse<String> plan =
                        olga.post("/api/plans/add-fix-session", Map.of("arguments", form));
                    assertEquals(400, plan.statusCode(), name + ": " + plan.body());
                });

            TradedVenue.done(rig.venue.operator().defineFixSession("ODD", trader.participantId(), new byte[]{1}));

            assertEquals(List.of("ODD|Unreadable"), olga.rows(ALL, PANEL, 0, 2));
            olga.carryOut("remove-fix-session", Map.of("compId", "ODD"), "unreadable");
        }
    }

    @Test
    void shouldSayWhatToDoUntilTheUpgradeHasEnded()
    {
        try (Sandbox sandbox = Sandbox.start(Sandbox.START, 0, Feature.FIX_SESSIONS.behaviour() - 1))
        {
            final Exception refusal =
                assertThrows(Exception.class, () -> FixSessionChanges.all(sandbox.operatorClient()));

            assertTrue(Errors.describe(refusal).contains("./gavel activate"), Errors.describe(refusal));
        }
    }

    @Test
    void shouldShowASecondPersonTheSettingsButNotTheHashAndLetOneRemoveAlone() throws InterruptedException
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.trader("acme");
            List.of("olga", "otto").forEach(name -> TradedVenue.done(
                sandbox.operator().addParticipant(name, Sandbox.PASSWORD.toCharArray(), Role.OPERATOR)));
            try (GavelClient olga = GavelClient.connect(sandbox.context("olga"));
                GavelClient otto = GavelClient.connect(sandbox.context("otto")))
            {
                olga.operator().proposals().setControl(true).join();
                TradedVenue.done(otto.operator().proposals().setControl(true));
                final SessionDefinition session = new SessionDefinition().password("secret");
                session.compId = "ACME";
                session.participantId = olga.directory().participant("acme").join().orElseThrow().participantId();
                session.addresses = List.of("10.1.0.0/16");

                assertNotEquals(0, olga.operator().defineFixSession("ACME", session.participantId, session.toBytes())
                    .join().proposalId());
                final Proposal proposal = otto.operator().proposals().list().join().waiting().getFirst();

                assertEquals("define fix session: comp id \"ACME\", participant acme, definition \"orders; to GAVEL; " +
                    "FIX42,FIX44,FIX50SP2; logon by password or key; from 10.1.0.0/16\"",
                    new ProposalText(otto).what(proposal));
                assertFalse(FixSessionChanges.exists(otto, "ACME"));
                TradedVenue.done(otto.operator().proposals().confirm(proposal));
                assertEquals(session.passwordHash, FixSessionChanges.find(otto, "ACME").orElseThrow().passwordHash);
                TradedVenue.done(olga.operator().removeFixSession("ACME"));
            }
        }
    }
}
