package io.gavel.suite;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps tests with a browser apart from those that give this machine an address, also in other JVMs. Chromium gives up
 * all its requests when an address comes or goes, so a page that is loading then stays empty.
 */
public abstract class HostAddresses implements BeforeEachCallback, AfterEachCallback
{
    // Each module has a temporary directory of its own.
    private static final Path LOCK = Path.of("/tmp", "gavel-test-addresses-" + System.getProperty("user.name"));

    private final boolean isShared;
    private FileChannel channel;

    /** For tests during which no address may change. Several of them may run at once. */
    public static final class Steady extends HostAddresses
    {
        Steady()
        {
            super(true);
        }
    }

    /** For tests that add or remove a network interface. */
    public static final class Changing extends HostAddresses
    {
        Changing()
        {
            super(false);
        }
    }

    private HostAddresses(final boolean isShared)
    {
        this.isShared = isShared;
    }

    @Override
    public void beforeEach(final ExtensionContext context) throws IOException
    {
        channel = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        channel.lock(0, Long.MAX_VALUE, isShared);
    }

    @Override
    public void afterEach(final ExtensionContext context) throws IOException
    {
        if (channel != null)
        {
            channel.close();
        }
    }
}
