package io.gavel.ops.console;

import io.gavel.schema.Role;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Optional;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two-person control in Chromium, with the operators olga and otto. */
@Tag("slow")
@Timeout(300)
class ProposalsTest extends ConsoleFixture
{
    @Test
    void shouldAddATraderOnlyWhenASecondPersonConfirms() throws Exception
    {
        try (ConsoleVenue rig = ConsoleVenue.onANode(); Console console = new Console(rig.wholeSettings(1)))
        {
            TradedVenue.done(rig.venue.operator().addParticipant("otto", PASSWORD.toCharArray(), Role.OPERATOR));
            logOn(console.url() + "/#proposals", "olga", PASSWORD);
            click("Turn it on");
            assertTrue(confirm("going live", null).startsWith("It waits for a second person"));
            logOn(console.url() + "/#proposals", "otto", PASSWORD);
            click("Confirm");
            assertTrue(confirm("agreed", "confirm").endsWith("set two person control: on yes."));

            click("Participants");
            click("Add a trader");
            fill("Name", "carol");
            click("Review");
            confirmAndStay("contract 12", "add carol");
            see("dialog", "Not done yet");
            assertEquals(2, texts("dialog .secrets code").size());
            assertEquals(Optional.empty(), Call.await(rig.venue.operatorClient().directory().participant("carol")));

            logOn(console.url(), "olga", PASSWORD);
            see(".banner", "Commands that wait for a second person: 1.");
            click("Open the proposals");
            see("tbody", "onboard trader: name \"carol\"");
            picture("console-proposals", 390, 1440);
            click("Confirm");
            confirm("read the contract", "confirm");

            assertTrue(Call.await(rig.venue.operatorClient().directory().participant("carol")).isPresent());
            click("Audit");
            see("tbody", "Proposed");
        }
    }
}
