package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.factor.FactorSettings;
import io.gavel.gateway.page.FactorFixture;
import io.gavel.gateway.page.Oathtool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Customers' second factors in Chromium. */
@Tag("slow")
@Timeout(120)
class CustomerPasskeyTest extends FactorFixture
{
    @Test
    void shouldLetCustomersInOnlyWithTheirOwnFactors(@TempDir final Path directory) throws IOException
    {
        try (ServedBroker broker = new ServedBroker(directory, settings -> settings.requestsPerSecond = 1_000))
        {
            final String origin = broker.server.url().replace("127.0.0.1", "localhost");
            broker.restart(settings ->
            {
                settings.port = URI.create(origin).getPort();
                settings.factors = new FactorSettings(CustomerFactorsTest.KEY, URI.create(origin));
                settings.isFactorRequired = true;
            });
            broker.customer("dave", "500");
            broker.customer("carol", "10000");
            browser().get(origin);
            logOn("dave", PASSWORD);
            addFirstPasskey();
            final String davesPasskey = passkeyId();
            press("Done");
            awaitText("500 USD");
            press("Log off");

            logOn("carol", PASSWORD);
            final List<String> recoveryCodes = addFirstPasskey();
            final String secret = addApp(broker.settings.clock.instant());
            press("Done");
            awaitText("10000 USD");
            press("Log off");

            logOn("carol", PASSWORD);
            confirm(Oathtool.code(secret, broker.settings.clock.instant()));
            awaitText("was used before");
            assertRefusesPasskey(davesPasskey);
            usePasskeyAndRepeatIt(broker);

            broker.restart(settings -> settings.clock = Clock.offset(settings.clock, Duration.ofMinutes(6)));
            type("#consent [name=amount]", "250");
            type("#consent [name=asset]", "USD");
            press("Allow");
            confirm(Oathtool.code(secret, broker.settings.clock.instant()));
            awaitText("250 USD may be paid out");
            picture("factor-consent", 1024);
            broker.staff("POST", "customers/carol/withdrawals", "{'asset':'USD','amount':'250'}").ok();
            awaitText("9750 USD");
            press("Log off");
            awaitText("Password");

            broker.restart(settings ->
                settings.factors = new FactorSettings(CustomerFactorsTest.KEY, URI.create("https://localhost")));
            logOn("carol", PASSWORD);
            press("Use a passkey");
            awaitText("work only at https://localhost");
            confirm(recoveryCodes.get(0));
            awaitText("9750 USD");
        }
    }

    private static void usePasskeyAndRepeatIt(final ServedBroker broker)
    {
        browser().executeScript("""
            const real = window.fetch;
            window.fetch = (url, request) => {
              if (url.endsWith('/prove')) window.sent = request.body;
              return real(url, request);
            };""");
        press("Use a passkey");
        awaitText("10000 USD");
        assertEquals("403 the challenge is used up or too old: begin again",
            broker.call((String)browser().executeScript("return sessionStorage.token"), "POST", "/v1/factors/prove",
            (String)browser().executeScript("return window.sent")).refusal());
    }
}
