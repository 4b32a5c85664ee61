package io.gavel.gateway.page;

import io.gavel.format.UncheckedIo;
import io.gavel.suite.Prerequisites;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The OATH Toolkit, in place of a person's authenticator app. */
public final class Oathtool
{
    private Oathtool()
    {
    }

    public static String code(final String secret, final Instant time)
    {
        Prerequisites.requireProgram("oathtool", "oathtool");
        final String code = new String(UncheckedIo.call(() ->
            new ProcessBuilder("oathtool", "--totp", "--base32", "--now=@" + time.getEpochSecond(), secret)
            .redirectErrorStream(true).start().getInputStream().readAllBytes()), StandardCharsets.UTF_8).strip();
        assertTrue(code.matches("[0-9]{6}"), code);
        return code;
    }
}
