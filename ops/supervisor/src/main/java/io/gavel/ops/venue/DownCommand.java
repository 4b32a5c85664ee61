package io.gavel.ops.venue;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Ends the {@code up} or the demo of a folder on this machine. */
@Command(
    name = "down",
    description = "Stop the venue that up or demo runs on this machine, and wait until it has stopped.",
    footer = {
        "",
        "It does what Ctrl-C does in the terminal of up or demo: a venue keeps its data, and a demo deletes its own.",
        "The exit status is 0 also where nothing was running."
    })
public final class DownCommand extends VenueCommand
{
    @Parameters(index = "0", arity = "0..1", paramLabel = "DIR",
        description = "The folder that was given to up (default: that of the venue which other commands would use).")
    private Path directory;

    @Option(names = "--timeout", paramLabel = "DURATION", defaultValue = "5m",
        description = "How long to wait for all processes to stop (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(directory != null && venue.isNamed(), "DIR names the venue: leave out the option that does");
        final Optional<Path> found = directory == null ? usualFolder() : Optional.of(directory);
        if (found.isEmpty())
        {
            output.print(Output.object().putNull("directory").put("stopped", false),
                "No venue or demo is known to run. If one does, name its folder: ./gavel down DIR");
            return 0;
        }
        final Path path = found.get().toAbsolutePath().normalize();
        final VenueFolder folder = new VenueFolder(path);
        final boolean isDemo = Files.exists(path.resolve(StopRequest.DEMO_LOCK));
        output.refuseIf(!isDemo && !folder.exists() && (!Files.isDirectory(path) || folder.shards().isEmpty()),
            path + " is not the folder of a venue or a demo: give the folder that was given to ./gavel up");
        final boolean hasStopped = stop(isDemo ? path.resolve(StopRequest.DEMO_LOCK) : folder.lockFile(), path);
        final String done = isDemo ? "The demo has stopped." :
            "The venue in " + path + " has stopped. Its data stays, and ./gavel up " + path + " starts it again.";
        output.print(Output.object().put("directory", path.toString()).put("stopped", hasStopped),
            hasStopped ? done : "Nothing to stop: neither up nor demo runs in " + path + ".");
        return 0;
    }

    private Optional<Path> usualFolder() throws IOException
    {
        try
        {
            venue.venue(output);
        }
        catch (final CommandFailure noVenue)
        {
            if (venue.isNamed())
            {
                throw noVenue;
            }
            return Optional.empty();
        }
        return Optional.of(venue.source().map(file -> file.toAbsolutePath().getParent())
            .orElseThrow(() -> output.wrongArgument("--members names no folder: give the venue's folder as DIR")));
    }

    private boolean stop(final Path lockFile, final Path path) throws IOException, InterruptedException
    {
        if (!Files.exists(lockFile))
        {
            return false;
        }
        final StopRequest.Outcome outcome = StopRequest.send(lockFile, timeout);
        if (outcome == StopRequest.Outcome.STILL_RUNS)
        {
            throw new CommandFailure("the venue in " + path + " was asked to stop, and still runs after " +
                timeout.toSeconds() + " s: see what up or demo has printed, or end that process by kill");
        }
        return outcome == StopRequest.Outcome.STOPPED;
    }
}
