package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.apply.Plan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a blank venue the reference data of its folder, once. A later start needs no operator's password, and never
 * takes back what operators have changed since.
 */
final class FirstStart
{
    // Connections 13 to 15 are those of the console, of servers and of commands. Each machine takes one below them.
    private static final int CONNECTION_MAX = 12;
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

    /** Refuses a file that can't be read, before anything starts. */
    void check() throws IOException
    {
        if (!Files.exists(done) && Files.exists(market))
        {
            MarketFile.read(market);
        }
    }

    /** Applies the folder's file. On a machine without one, waits until the machine that has it has done so. */
    void run(final FolderVenue venue, final Consumer<String> progress) throws IOException, InterruptedException
    {
        if (Files.exists(done))
        {
            return;
        }
        try (GavelClient client = connect(venue))
        {
            if (!Files.exists(market))
            {
                awaitParticipants(client, venue.services(), progress);
            }
            else if (Files.exists(begun) || isBlank(client))
            {
                final Plan plan =
                    Plan.of(MarketFile.read(market), client, folder.secrets(), venue.file().fixDirectory());
                SyncedFiles.replace(begun, new byte[0]);
                plan.run(client.operator().because("first start"));
                progress.accept("applied " + market + ": " + plan.summary());
            }
            else
            {
                progress.accept("the venue is not blank, so " + market + " was not applied");
            }
        }
        SyncedFiles.replace(done, new byte[0]);
        Files.deleteIfExists(begun);
    }

    private GavelClient connect(final FolderVenue venue)
    {
        final String password = venue.file().passwords().get(VenueFile.OPERATOR);
        if (password == null)
        {
            throw new CommandFailure("the first start needs gavel.operator.password in " + folder.venueFile());
        }
        return GavelClient.connect(new GavelClient.Context().members(venue.file().members())
            .participant(VenueFile.OPERATOR).password(password.toCharArray()).connectTimeout(TIMEOUT)
            .connectionId(CONNECTION_MAX - venue.nodeId() % CONNECTION_MAX));
    }

    private static boolean isBlank(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.operator().participants()).size() == 1 &&
            VenueOptions.await(client.assets()).isEmpty();
    }

    private static void awaitParticipants(
        final GavelClient client, final List<FolderProcess> services, final Consumer<String> progress)
        throws InterruptedException
    {
        final List<String> names =
            services.stream().map(each -> each.option("--participant")).filter(name -> name != null).toList();
        names.forEach(name -> progress.accept("waiting until the venue has the participant " + name));
        if (!new Patience(TIMEOUT, 200).await(() -> VenueOptions.await(client.operator().participants()).stream()
            .map(Participant::name).toList().containsAll(names)))
        {
            progress.accept("the venue lacks one of them: start the machine that has " + VenueFolder.MARKET);
        }
    }
}
