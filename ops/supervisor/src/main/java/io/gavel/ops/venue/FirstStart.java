package io.gavel.ops.venue;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.apply.Plan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Gives a blank venue the reference data of its folder, or on several hosts their logons, once. A later start needs no
 * operator's password, and never takes back what operators have changed since.
 */
final class FirstStart
{
    private static final long RETRY_MS = 2_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final VenueFolder folder;
    private final Path market;
    private final Path begun;
    private final Path done;

    FirstStart(final VenueFolder folder)
    {
        this.folder = folder;
        market = folder.path().resolve(VenueFolder.MARKET);
        begun = folder.data().resolve("first-start.begun");
        done = folder.data().resolve("first-start.done");
    }

    /** Refuses a file that can't be read, or that would leave passwords on a host, before anything starts. */
    void check() throws IOException
    {
        if (!Files.exists(done) && Files.exists(market))
        {
            if (isOfHosts() && !Files.exists(begun))
            {
                throw new CommandFailure(market + " would leave the passwords of its participants on this host: move " +
                    "it to the operator's folder on your own machine, and run ./gavel apply there once the hosts run");
            }
            MarketFile.read(market);
        }
    }

    private boolean isOfHosts()
    {
        return Files.exists(folder.firstPassword());
    }

    /** For a folder of a venue that has run elsewhere. */
    void skip() throws IOException
    {
        SyncedFiles.replace(done, new byte[0]);
    }

    /** Applies the folder's file. On any host but the first, waits until that one has added the logons. */
    void run(final FolderVenue venue, final FolderShards shards, final Consumer<String> progress)
        throws IOException, InterruptedException
    {
        if (Files.exists(done))
        {
            folder.forgetFirstStart();
            return;
        }
        if (Files.exists(market) || isOfHosts())
        {
            apply(venue, shards, progress);
        }
        else
        {
            awaitParticipants(venue, progress);
        }
        SyncedFiles.replace(done, new byte[0]);
        Files.deleteIfExists(begun);
        folder.forgetFirstStart();
    }

    private void apply(final FolderVenue venue, final FolderShards shards, final Consumer<String> progress)
        throws IOException, InterruptedException
    {
        final String password = isOfHosts() ?
            new String(Secrets.fromFile(folder.firstPassword())) : venue.file().passwords().get(VenueFile.OPERATOR);
        if (password == null)
        {
            throw new CommandFailure("the first start needs gavel.operator.password in " + folder.venueFile());
        }
        final boolean isSharded = !shards.venues().isEmpty();
        final GavelClient.Context logon = operator(venue.file(), password.toCharArray());
        try (GavelClient client = GavelClient.connect(isSharded ? logon.allShards(shards.fillLogons()) : logon);
            Courier courier = isSharded ? shards.courier(client) : null)
        {
            if (!Files.exists(begun) && !isBlank(client))
            {
                progress.accept("the venue is not blank, so " +
                    (isOfHosts() ? "no logon was added" : market + " was not applied"));
                return;
            }
            if (isOfHosts())
            {
                SyncedFiles.replace(begun, new byte[0]);
                new HostLogons(folder, client).add(progress);
            }
            if (isSharded)
            {
                SyncedFiles.replace(begun, new byte[0]);
                shards.join(client, courier);
            }
            if (Files.exists(market))
            {
                final Plan plan = Plan.of(MarketFile.read(market), client, folder.secrets());
                SyncedFiles.replace(begun, new byte[0]);
                plan.run(client.operator().because("first start"));
                progress.accept("applied " + market + ": " + plan.summary());
            }
        }
    }

    static GavelClient.Context operator(final VenueFile venue, final char[] password)
    {
        return logon(venue, VenueFile.OPERATOR, password, NewVenue.CONNECTION_MAX);
    }

    private static GavelClient.Context logon(
        final VenueFile venue, final String name, final char[] password, final int connectionId)
    {
        return new GavelClient.Context().members(venue.members()).participant(name).password(password)
            .connectTimeout(TIMEOUT).connectionId(connectionId);
    }

    private static boolean isBlank(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.directory().participants(0)).rows().isEmpty() &&
            VenueOptions.await(client.assets()).isEmpty();
    }

    // This machine has no operator's password, so it tries those of its services. Their connections are its own.
    private void awaitParticipants(final FolderVenue venue, final Consumer<String> progress)
        throws InterruptedException
    {
        final Patience patience = new Patience(TIMEOUT, RETRY_MS);
        for (final FolderProcess service : venue.services())
        {
            final String name = service.option("--participant");
            if (name != null && service.option("--password-file") != null && service.option("--connection") != null)
            {
                progress.accept("waiting until the venue has the participant " + name);
                if (!patience.await(() -> canLogOn(venue, service)))
                {
                    progress.accept("the venue refuses " + name + ": start the first host");
                }
            }
        }
    }

    private boolean canLogOn(final FolderVenue venue, final FolderProcess service)
    {
        try
        {
            GavelClient.connect(logon(venue.file(), service.option("--participant"),
                Secrets.fromFile(folder.path().resolve(service.option("--password-file"))),
                Integer.parseInt(service.option("--connection")))).close();
            return true;
        }
        catch (final LogonRefusedException notYet)
        {
            return false;
        }
    }
}
