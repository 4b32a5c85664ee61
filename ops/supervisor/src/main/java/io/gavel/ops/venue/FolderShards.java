package io.gavel.ops.venue;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.FillLogons;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The further shards of a machine's folder while it is up: their processes, and their way into the venue. */
final class FolderShards implements AutoCloseable
{
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(30);
    private static final Duration FILL_TIMEOUT = Duration.ofMinutes(30);
    private static final long POLL_MS = 100;

    private final Map<Integer, FolderVenue> venues = new TreeMap<>();
    private final Consumer<String> progress;
    private final Duration leaderTimeout;
    private final Duration fillTimeout;
    private final Duration lease;

    /**
     * Has no shard until one is put into {@link #venues()}. It sets no lease, as drills and the demo stop shards and
     * couriers at will.
     */
    FolderShards(final Duration leaderTimeout, final Duration fillTimeout, final Consumer<String> progress)
    {
        this(leaderTimeout, fillTimeout, Duration.ZERO, progress);
    }

    private FolderShards(final Duration leaderTimeout, final Duration fillTimeout, final Duration lease,
        final Consumer<String> progress)
    {
        this.lease = lease;
        this.leaderTimeout = leaderTimeout;
        this.fillTimeout = fillTimeout;
        this.progress = progress;
    }

    /**
     * Reads and checks their files, and starts nothing.
     *
     * @param leaderTimeout for a shard that is to be added; null to wait as long as it takes.
     */
    FolderShards(final VenueFolder machine, final Duration leaderTimeout, final Consumer<String> progress)
        throws IOException
    {
        this(leaderTimeout, FILL_TIMEOUT, ShardMap.DEFAULT_LEASE, progress);
        final Path nodeOfMachine = machine.exists() ? machine.nodeFiles().stream().findFirst().orElse(null) : null;
        // The machine's own part has given the advice.
        final Path notifier = FolderNotifier.usable(machine, advice -> {});
        try
        {
            for (final Map.Entry<Integer, VenueFolder> shard : machine.shards().entrySet())
            {
                venues.put(shard.getKey(), new FolderVenue(shard.getValue(), nodeOfMachine, notifier,
                    FolderVenue.Hosting.UP, line -> progress.accept(of(shard.getKey(), line))));
            }
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private static String of(final int shardId, final String line)
    {
        return "shard " + shardId + ": " + line;
    }

    /** By id. */
    Map<Integer, FolderVenue> venues()
    {
        return venues;
    }

    /** Adds the shards that wait for it, if there are any. A later start goes on where this one was ended. */
    void join(final VenueFile venue) throws IOException, InterruptedException
    {
        final Optional<Path> password =
            venues.values().stream().map(shard -> shard.folder().firstPassword()).filter(Files::exists).findFirst();
        if (password.isPresent())
        {
            final char[] secret = Secrets.fromFile(password.get());
            final GavelClient.Context logon = FirstStart.operator(venue, secret).allShards(fillLogons());
            try (GavelClient client = GavelClient.connect(logon); Courier courier = courier(client))
            {
                join(client, courier);
            }
        }
    }

    /** For the operator's client that is to add the shards. */
    FillLogons fillLogons()
    {
        final FillLogons logons = new FillLogons();
        for (final FolderVenue shard : venues.values())
        {
            if (Files.exists(shard.folder().fillPassword()))
            {
                logons.add(shard.file().members(), Secrets.fromFile(shard.folder().fillPassword()));
            }
        }
        return logons;
    }

    /** Only the operator can log on to an empty cluster, so the machine's own courier can't fill one. */
    Courier courier(final GavelClient client)
    {
        return client.shards().courier(
            (task, failure) -> progress.accept(task + ": " + (failure == null ? "goes on" : Errors.describe(failure))));
    }

    /** The same through an operator's client that uses all shards, and that runs a courier. */
    void join(final GavelClient client, final Courier courier) throws IOException, InterruptedException
    {
        for (final Map.Entry<Integer, FolderVenue> shard : venues.entrySet())
        {
            final Path password = shard.getValue().folder().firstPassword();
            if (Files.exists(password))
            {
                if (ProposalChanges.isControlOn(client))
                {
                    joinUnderControl(client, courier, shard.getKey());
                }
                else
                {
                    join(client, courier, shard.getKey());
                }
                // Only now, as a shard that can't be filled must not stop the venue.
                if (shard.getKey() == 1 && !lease.isZero())
                {
                    AdminReports.accepted(client.operator().because("shards begin").shards().setLease(lease));
                }
                Files.delete(password);
                Files.deleteIfExists(shard.getValue().folder().fillPassword());
                progress.accept("added shard " + shard.getKey());
            }
        }
    }

    private void join(final GavelClient client, final Courier courier, final int shardId)
        throws IOException, InterruptedException
    {
        final VenueFolder folder = venues.get(shardId).folder();
        add(client, shardId);
        awaitSettled(client, courier, shardId);
        if (shardId == 1)
        {
            addCourier(client, Secrets.fromFile(folder.courierPassword()));
            // A courier can't log on to a shard that its participant has not reached.
            awaitSettled(client, courier, shardId);
        }
    }

    // Under two-person control the operator may only fill the shard. The machine's own courier brings what follows.
    private void joinUnderControl(final GavelClient client, final Courier courier, final int shardId)
        throws IOException, InterruptedException
    {
        final VenueFolder folder = venues.get(shardId).folder();
        if (!Files.exists(folder.fillPassword()))
        {
            throw new CommandFailure(of(shardId, "under two-person control, a new shard needs a fill password, and " +
                "there is no " + folder.fillPassword() + ": see docs/shards/two-person-control.md#add-a-shard"));
        }
        if (shardId == 1)
        {
            addCourier(client, Secrets.fromFile(folder.courierPassword()));
        }
        ProposalChanges.requireCourier(client);
        add(client, shardId);
        new Patience(fillTimeout, POLL_MS).await(
            () -> !VenueOptions.await(client.shards().freshPlacement()).map().shards().get(shardId).isJoining(),
            () -> notFilled(courier, shardId));
    }

    private CommandFailure notFilled(final Courier courier, final int shardId)
    {
        return new CommandFailure(
            of(shardId, "not filled in " + fillTimeout.toSeconds() + " s: " + courier.problems()));
    }

    private void awaitSettled(final GavelClient client, final Courier courier, final int shardId)
        throws InterruptedException
    {
        final CompletableFuture<Void> settled = client.shards().settled();
        new Patience(fillTimeout, POLL_MS).await(settled::isDone, () -> notFilled(courier, shardId));
        VenueOptions.await(settled);
    }

    private void add(final GavelClient client, final int shardId) throws InterruptedException
    {
        final FolderVenue shard = venues.get(shardId);
        shard.awaitNodes(leaderTimeout);
        final ShardMap map = VenueOptions.await(client.shards().freshPlacement()).map();
        if (map.count() > shardId &&
            Members.parse(map.shards().get(shardId).members()).hasSameNodes(Members.parse(shard.file().members())))
        {
            return;
        }
        if (map.count() != shardId)
        {
            throw new CommandFailure(shard.folder().path() + " can't become shard " + shardId +
                ", as the venue's next shard is " + map.count() + ": see ./gavel shard list");
        }
        final Path fillPassword = shard.folder().fillPassword();
        final char[] password =
            Secrets.fromFile(Files.exists(fillPassword) ? fillPassword : shard.folder().firstPassword());
        final long venueId;
        try (GavelClient cluster = GavelClient.connect(FirstStart.operator(shard.file(), password)))
        {
            venueId = ShardIds.ofEmptyCluster(shard.file().members(), cluster);
        }
        final long firstId = VenueOptions.await(client.shard(0).epochs()).venueId();
        ShardIds.requireUnused(shard.file().members(), venueId, firstId, map);
        // Two ranges of order slots each, as long as there are enough for all.
        final int slotRanges = (1 + venues.size()) * 2 <= ShardMap.SHARDS_MAX ? 2 : 1;
        AdminReports.accepted(client.operator().because("first start").shards()
            .add(venueId, shard.file().members(), slotRanges));
    }

    static void addCourier(final GavelClient client, final char[] password) throws InterruptedException
    {
        if (VenueOptions.await(client.directory().participant(NewShards.COURIER)).isEmpty())
        {
            final GavelOperator operator = client.operator().because("first start");
            final int id =
                (int)AdminReports.resultOf(operator.addParticipant(NewShards.COURIER, password, Role.OPERATOR));
            if (VenueOptions.await(operator.staff().list()).isDemanded())
            {
                VenueOptions.done(operator.staff().setKind(id, LogonKind.SERVICE));
            }
        }
    }

    /** A line for each process that has ended or does not answer, and for each shard that lacks something. */
    List<String> problems() throws InterruptedException
    {
        final List<String> problems = new ArrayList<>();
        final Patience patience = new Patience(LEADER_PATIENCE, POLL_MS);
        for (final Map.Entry<Integer, FolderVenue> shard : venues.entrySet())
        {
            if (!patience.await(() -> shard.getValue().ask().leader().isPresent()))
            {
                problems.add(of(shard.getKey(), "no leader"));
            }
            if (Files.exists(shard.getValue().folder().firstPassword()))
            {
                problems.add(of(shard.getKey(), "not added to the venue; the next start tries again"));
            }
            shard.getValue().problems().forEach(problem -> problems.add(of(shard.getKey(), problem)));
        }
        return problems;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(venues.values());
    }
}
