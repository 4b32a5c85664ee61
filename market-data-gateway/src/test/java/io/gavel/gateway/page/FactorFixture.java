package io.gavel.gateway.page;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticator;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticatorOptions;

/** A browser with a virtual passkey device, and the steps through the dialogs of second factors. */
public abstract class FactorFixture extends BrowserFixture
{
    private VirtualAuthenticator device;

    @BeforeEach
    protected void plugIn()
    {
        device = browser().addVirtualAuthenticator(new VirtualAuthenticatorOptions()
            .setHasResidentKey(true).setHasUserVerification(true).setIsUserVerified(true));
    }

    @AfterEach
    protected void unplug()
    {
        browser().removeVirtualAuthenticator(device);
        leavePage();
    }

    protected static void logOn(final String name, final String password)
    {
        type("#logon [name=name]", name);
        type("#logon [name=password]", password);
        press("Log on");
    }

    /** Gives the recovery codes. */
    protected static List<String> addFirstPasskey()
    {
        press("Add a passkey");
        press("Add");
        awaitText("Your recovery codes");
        final List<String> codes = text(".factors pre").lines().toList();
        press("I have saved them");
        awaitText("10 left");
        return codes;
    }

    /** Gives the app's secret. */
    protected static String addApp(final Instant now) throws IOException
    {
        press("Add an authenticator app");
        awaitText("Scan this");
        final String secret = text(".factors code");
        picture("factor-app", 390);
        type(".factors [name=code]", Oathtool.code(secret, now));
        press("Add");
        awaitText("Authenticator app, added");
        picture("factor-list", 1024);
        return secret;
    }

    protected static void confirm(final String code)
    {
        type(".factors [name=code]", code);
        press("Confirm");
    }

    /** The bytes of the id of the only passkey so far. */
    protected String passkeyId()
    {
        return Arrays.toString(device.getCredentials().get(0).getId());
    }

    /** Answers with somebody else's passkey, first under its own id and then under the one that was asked for. */
    protected static void assertRefusesPasskey(final String id)
    {
        final String script = """
            const [other, isRenamed] = arguments;
            navigator.credentials.get = async ({publicKey}) => {
              delete navigator.credentials.get;
              const allowCredentials = [{type: 'public-key', id: Uint8Array.from(JSON.parse(other))}];
              const answer = await navigator.credentials.get({publicKey: {...publicKey, allowCredentials}});
              const named = isRenamed ? await navigator.credentials.get({publicKey}) : answer;
              return {id: named.id, response: answer.response};
            };""";
        browser().executeScript(script, id, false);
        press("Use a passkey");
        awaitText("passkey is not one of yours");
        browser().executeScript(script, id, true);
        press("Use a passkey");
        awaitText("signature is not valid");
    }

    protected static void type(final String selector, final String text)
    {
        until(1, () -> displayed(selector));
        final WebElement field = browser().findElement(By.cssSelector(selector));
        field.clear();
        field.sendKeys(text);
    }

    /** Presses the last button that has this label. */
    protected static void press(final String label)
    {
        until(label, () -> browser().executeScript("""
            const button = [...document.querySelectorAll('button')]
              .findLast(each => each.textContent === arguments[0] && each.checkVisibility() && !each.disabled);
            button?.click();
            return button ? arguments[0] : document.body?.innerText;""", label));
    }

    protected static void awaitText(final String text)
    {
        until(text, () -> browser().executeScript(
            "const all = document.body?.innerText; return all?.includes(arguments[0]) ? arguments[0] : all", text));
    }
}
