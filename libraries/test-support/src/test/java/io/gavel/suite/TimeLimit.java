package io.gavel.suite;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Ends a test JVM and its child processes after {@code tests.module.seconds}. Surefire has the same limit, but where a
 * module has only one JVM, it waits until that ends by itself. JUnit finds this as it finds {@link DefaultWait}.
 */
public final class TimeLimit implements BeforeAllCallback
{
    private static final AtomicBoolean IS_SET = new AtomicBoolean();

    @Override
    public void beforeAll(final ExtensionContext context)
    {
        final Long seconds = Long.getLong("tests.module.seconds");
        if (seconds != null && seconds > 0 && !IS_SET.getAndSet(true))
        {
            new Timer("time-limit", true).schedule(new TimerTask()
            {
                @Override
                public void run()
                {
                    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                    Runtime.getRuntime().halt(1);
                }
            }, TimeUnit.SECONDS.toMillis(seconds));
        }
    }
}
