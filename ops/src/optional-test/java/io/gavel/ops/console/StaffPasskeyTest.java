package io.gavel.ops.console;

import io.gavel.client.LogonRefusedException;
import io.gavel.gateway.page.FactorFixture;
import io.gavel.gateway.page.Oathtool;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Staff's second factors in Chromium. */
@Tag("slow")
@Timeout(150)
class StaffPasskeyTest extends FactorFixture
{
    @Test
    void shouldLetStaffInOnlyWithTheirOwnFactors() throws IOException
    {
        try (FactorVenue venue = new FactorVenue(ConsoleVenue.onANode()))
        {
            final String origin = venue.console.url().replace("127.0.0.1", "localhost");
            venue.allowPasskeysAt(origin);
            venue.logOnBySdk("rita", PASSWORD);
            browser().get(origin + "/#participants?participant=rita");
            logOn("rita", PASSWORD);
            press("Second factors");
            addFirstPasskey();
            final String ritasPasskey = passkeyId();
            press("Done");
            until(1, () -> displayed("#pass"));
            assertThrows(LogonRefusedException.class, () -> venue.logOnBySdk("rita", PASSWORD));
            press("Log off");

            TradedVenue.done(venue.staff.demand(true));
            logOn("olga", PASSWORD);
            awaitText("Add a second factor to go on");
            final List<String> recoveryCodes = addFirstPasskey();
            final String secret = addApp(venue.now);
            press("Done");
            press("Log off");

            logOn("olga", PASSWORD);
            confirm(Oathtool.code(secret, venue.now));
            awaitText("was used before");
            assertRefusesPasskey(ritasPasskey);
            press("Use a passkey");
            awaitText("olga · Operator");

            venue.now = venue.now.plusSeconds(360);
            press("Reset the second factors");
            awaitText("Confirm that it is you");
            picture("factor-again", 1440);
            confirm(Oathtool.code(secret, venue.now));
            ConsoleFixture.confirm("lost her key", "reset rita");
            press("Log off");
            logOn("rita", PASSWORD);
            press("Done");
            awaitText("You need a second factor");

            venue.allowPasskeysAt("https://localhost");
            logOn("olga", PASSWORD);
            press("Use a passkey");
            awaitText("work only at https://localhost");
            confirm(recoveryCodes.get(0));
            awaitText("olga · Operator");
        }
    }
}
