package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Commands;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Brings the processes of a folder in line with its edited list, when an operator asks for that. An edit alone does
 * nothing, as it may be unfinished, or meant for the next start. For the keeper's thread, which must go on restarting
 * what dies: so a call takes at most one node, and never waits for it.
 */
final class ProcessReload
{
    private final FolderVenue venue;
    private final VenueFolder folder;
    private final Consumer<String> progress;
    // The list as it was read at the request. Null once it is in effect.
    private List<FolderProcess> wanted;
    // The leader's commit position at the look before, which a node that keeps up has reached by now.
    private long committed;
    private boolean hasToldOfWait;
    // Until then a request waits, as it must not start a process before its turn.
    private boolean isUp;

    ProcessReload(final FolderVenue venue, final Consumer<String> progress)
    {
        this.venue = venue;
        this.progress = progress;
        folder = venue.folder();
    }

    void poll() throws InterruptedException
    {
        try
        {
            isUp = isUp || venue.hasStartedAll();
            if (isUp && Files.deleteIfExists(folder.reloadRequest()))
            {
                begin();
            }
            if (wanted != null)
            {
                goOn();
            }
        }
        catch (final IOException | RuntimeException e)
        {
            wanted = null;
            progress.accept(VenueFolder.PROCESSES + " is only partly in effect: " + Errors.describe(e));
        }
    }

    private void begin() throws IOException, InterruptedException
    {
        try
        {
            final List<FolderProcess> list = folder.processes();
            check(list);
            wanted = list;
        }
        catch (final IOException | RuntimeException e)
        {
            progress.accept(VenueFolder.PROCESSES + " is wrong, so nothing was changed: " + Errors.describe(e));
            return;
        }
        committed = Long.MAX_VALUE;
        hasToldOfWait = false;
        for (final FolderProcess old : venue.entries().values())
        {
            if (wanted.stream().noneMatch(entry -> isSameProcess(entry, old)))
            {
                progress.accept("stopping " + old.name() + ", which is no longer listed");
                venue.remove(old);
            }
        }
        for (final FolderProcess entry : wanted)
        {
            if (entry.is(FolderProcess.NODE) && !venue.entries().containsKey(entry.name()))
            {
                start(entry);
            }
        }
        updateServices();
    }

    private void check(final List<FolderProcess> list)
    {
        for (final FolderProcess entry : list)
        {
            if (entry.is(FolderProcess.NODE))
            {
                addressOf(entry);
            }
            else
            {
                Commands.load().mistakeIn(entry.command().toArray(String[]::new)).ifPresent(mistake ->
                {
                    throw new CommandFailure(entry.name() + ": " + mistake);
                });
            }
        }
        for (final FolderProcess old : venue.entries().values())
        {
            final boolean isNodeDropped =
                old.is(FolderProcess.NODE) && list.stream().noneMatch(entry -> isSameProcess(entry, old));
            if (isNodeDropped && Members.parse(venue.file().members()).idOf(addressOf(old)) >= 0)
            {
                throw new CommandFailure(old.name() + " is still a member of the venue: take it out by ./gavel " +
                    "members set first, or keep it stopped by the file data/" + old.name() + ".down");
            }
        }
    }

    private static boolean isSameProcess(final FolderProcess one, final FolderProcess other)
    {
        return one.name().equals(other.name()) && one.is(FolderProcess.NODE) == other.is(FolderProcess.NODE);
    }

    /** Throws if the node's configuration is missing or wrong. */
    private Members.Node addressOf(final FolderProcess node)
    {
        return NodeContext.load(folder.path().resolve(node.option("--config"))).concludeSettings().node();
    }

    private void updateServices() throws IOException, InterruptedException
    {
        for (final FolderProcess entry : wanted)
        {
            if (!entry.is(FolderProcess.NODE) && !venue.runsAs(entry))
            {
                start(entry);
            }
        }
    }

    private void goOn() throws IOException, InterruptedException
    {
        final List<FolderProcess> changed = wanted.stream()
            .filter(entry -> entry.is(FolderProcess.NODE) && !venue.entries().containsValue(entry)).toList();
        if (changed.isEmpty())
        {
            // A reporter's arguments depend on the nodes' heaps.
            updateServices();
            wanted = null;
            progress.accept(VenueFolder.PROCESSES + " is in effect");
            return;
        }
        final VenueStatus status = venue.ask();
        final Optional<NodeStatus> leader = status.leader().flatMap(status.nodes()::get);
        final long leaderPid = leader.map(NodeStatus::pid).orElse(0L);
        final Optional<FolderProcess> next = changed.stream()
            .sorted(Comparator.comparing(node -> venue.process(node).pid() == leaderPid))
            .filter(node -> !venue.process(node).isAlive() || areOthersHealthy(node, status)).findFirst();
        final boolean isFirstLook = committed == Long.MAX_VALUE && leader.isPresent();
        committed = leader.map(NodeStatus::commitPosition).orElse(Long.MAX_VALUE);
        if (next.isPresent())
        {
            start(next.get());
        }
        else if (!hasToldOfWait && !isFirstLook)
        {
            hasToldOfWait = true;
            progress.accept("the restart of each changed node waits until all other nodes run and have caught up");
        }
    }

    private boolean areOthersHealthy(final FolderProcess node, final VenueStatus status)
    {
        final int ownId = status.members().idOf(addressOf(venue.entries().get(node.name())));
        return IntStream.range(0, status.nodes().size()).filter(id -> id != ownId)
            .allMatch(id -> status.nodes().get(id).filter(this::isHealthy).isPresent());
    }

    private boolean isHealthy(final NodeStatus node)
    {
        return node.role().matches("LEADER|FOLLOWER") && !node.isLogInDoubt() && node.commitPosition() >= committed;
    }

    private void start(final FolderProcess entry) throws IOException, InterruptedException
    {
        final FolderProcess old = venue.entries().get(entry.name());
        progress.accept((old == null ? "starting " : "restarting ") + entry.name());
        if (old != null)
        {
            venue.remove(old);
        }
        venue.add(entry);
    }
}
