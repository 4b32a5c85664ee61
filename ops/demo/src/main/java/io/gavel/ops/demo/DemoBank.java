package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.custodian.PretendBank;
import io.gavel.threads.Daemons;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs the {@link PretendBank} on a thread of the demo. */
final class DemoBank implements AutoCloseable
{
    static final String NAME = "bank";

    private static final long PAUSE_MS = 250;

    private final Path folder;
    private final GavelClient client;
    private volatile boolean isClosed;
    private volatile String failure;

    DemoBank(final GavelClient.Context logon, final Path folder, final Consumer<String> progress) throws IOException
    {
        this.folder = Files.createDirectories(folder);
        client = PretendBank.connect(logon);
        final PretendBank bank = new PretendBank(client, folder, line -> progress.accept("bank: " + line));
        Daemons.named("demo-bank").newThread(() -> run(bank)).start();
    }

    private void run(final PretendBank bank)
    {
        try
        {
            while (!isClosed)
            {
                bank.work();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            // Closing the client fails the call that is under way.
            failure = isClosed ? null : "the pretend bank has ended: " + Errors.describe(e);
        }
    }

    /** Where a person writes what has arrived at the bank. */
    Path deposits()
    {
        return folder.resolve("deposits.txt");
    }

    /** Null where all is well. */
    String failure()
    {
        return failure;
    }

    @Override
    public void close()
    {
        isClosed = true;
        client.close();
    }
}
