package io.gavel.suite;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a minute to each wait that names no timeout. Awaitility's ten seconds are too few on a busy machine.
 * A wait looks at once, and then less and less often, so that a short one doesn't take Awaitility's 100 ms.
 * JUnit finds this class as a service, in every module that has this module's tests on its class path.
 */
public final class DefaultWait implements BeforeAllCallback
{
    @Override
    public void beforeAll(final ExtensionContext context)
    {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        Awaitility.setDefaultPollInterval((count, previous) -> Duration.ofMillis(Math.min(100, 5L * count)));
    }
}
