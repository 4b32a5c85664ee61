package io.gavel.chaos.funding;

import io.gavel.chaos.upgrade.Build;
import io.gavel.client.GavelClient;
import io.gavel.ops.custodian.PretendBank;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.VenueChild;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The example's {@link PretendBank} in a process of its own, which can be held right after any of its steps. */
public final class BankProcess implements AutoCloseable
{
    public static final String NAME = "bank";
    public static final String PASSWORD = "bank-secret";

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long POLL_MS = 50;
    // The first file names a step. The bank gives it the second name there, and waits until it is gone.
    private static final String HOLD = "hold";
    private static final String HELD = "held";

    private final Path folder;
    private final Subprocess process;

    /** Starts the bank and the SDK of a build, and returns at once. */
    public BankProcess(final String members, final Path folder, final Build build) throws IOException
    {
        this.folder = Files.createDirectories(folder);
        process = new Jvm(BankProcess.class, Jvm.SHORT_LIVED, "-Xmx128m").classPath(build.withDrills().classPath())
            .process(members, folder).log(folder.resolve("bank.log")).start();
    }

    /** Arguments: the venue's members, and the bank's folder. */
    public static void main(final String[] args) throws IOException, InterruptedException
    {
        VenueChild.watchParent();
        final Path folder = Path.of(args[1]);
        try (GavelClient client = PretendBank.connect(new GavelClient.Context().members(args[0]).participant(NAME)
            .password(PASSWORD.toCharArray()).connectTimeout(PATIENCE)))
        {
            final PretendBank bank = new PretendBank(client, folder, line -> onStep(folder, line));
            while (true)
            {
                bank.work();
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
    }

    private static void onStep(final Path folder, final String line)
    {
        System.out.println(line);
        final Path hold = folder.resolve(HOLD);
        try
        {
            if (line.endsWith(": done") && Files.exists(hold) && line.startsWith(Files.readString(hold)))
            {
                Files.move(hold, folder.resolve(HELD));
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        while (Files.exists(folder.resolve(HELD)))
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
    }

    /** The bank will stand still after the next step whose name begins so. */
    public void holdAfter(final String step) throws IOException
    {
        Files.move(Files.writeString(folder.resolve("next"), step), folder.resolve(HOLD),
            StandardCopyOption.ATOMIC_MOVE);
    }

    public void awaitHeld() throws InterruptedException
    {
        if (!new Patience(PATIENCE, POLL_MS).await(() -> Files.exists(folder.resolve(HELD)) || !process.isAlive()) ||
            !process.isAlive())
        {
            throw new IllegalStateException("the bank did not come to its next step, and " + process.fate() +
                "; see " + folder.resolve("bank.log"));
        }
    }

    public void goOn() throws IOException
    {
        Files.deleteIfExists(folder.resolve(HELD));
    }

    /** Kills it (SIGKILL), and starts it again. */
    public void killAndStart() throws IOException
    {
        process.kill();
        goOn();
        process.start();
    }

    /** Money arrives at the bank, or goes back: a line as {@link PretendBank} reads it. */
    public void receive(final String line) throws IOException
    {
        Files.writeString(
            folder.resolve("deposits.txt"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** The payment id and the trader's client id of each payment that has left the bank, with a space between. */
    public List<String> paid() throws IOException
    {
        return Files.readAllLines(folder.resolve("paid.txt")).stream().map(line -> line.split(" "))
            .map(row -> row[0] + " " + row[5]).toList();
    }

    @Override
    public void close()
    {
        process.kill();
    }
}
