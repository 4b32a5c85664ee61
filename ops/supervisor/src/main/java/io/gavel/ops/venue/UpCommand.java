package io.gavel.ops.venue;

import io.gavel.client.GavelException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Contexts;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.process.ShutdownHook;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the venue of a folder, until Ctrl-C or for a time. */
@Command(
    name = "up",
    description = "Run the venue whose folder ./gavel init has created. Its data is kept when it stops.",
    footer = {
        "",
        "A process that dies is started again. The first start applies the folder's market.yaml.",
        "Ctrl-C stops the venue, and so does ./gavel down from another terminal.",
        "With --for, the exit status is 0 only where every process serves at the end."
    })
public final class UpCommand extends GavelCommand
{
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(5);

    @Parameters(index = "0", paramLabel = "DIR", description = "The venue's folder, or this machine's.")
    private Path directory;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "End this long after the venue has opened (default: run until Ctrl-C).")
    private Duration duration;

    private final Path pointer = VenuePointer.ofProject();
    private VenueFolder folder;
    private FolderShards shards;
    private volatile boolean isEnding;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        folder = new VenueFolder(directory.toAbsolutePath().normalize());
        output.refuseIf(!folder.exists() && folder.shards().isEmpty(),
            directory + " has no " + VenueFolder.PROCESSES + ": write a venue by " +
            "./gavel init, and after --hosts name one machine's folder");
        try (FileChannel lock = folder.lock())
        {
            if (lock == null)
            {
                throw new CommandFailure(directory + " is up already: see ./gavel status --venue " + directory +
                    ", or stop it by ./gavel down " + directory);
            }
            StopRequest.watch(lock);
            final FirstStart first = new FirstStart(folder);
            first.check();
            // Null on a machine that has only the nodes of further shards.
            final FolderVenue venue = folder.exists() ? open() : null;
            shards = new FolderShards(folder, leaderTimeout(), this::progress);
            final ShutdownHook hook = ShutdownHook.add("up", () -> end(venue));
            try
            {
                return venue == null ? runShards() : run(venue, first);
            }
            finally
            {
                if (!hook.withdraw())
                {
                    // The JVM ends with the hook. What the signal broke here is no failure to tell of.
                    Thread.currentThread().join();
                }
                end(venue);
            }
        }
    }

    private FolderVenue open() throws IOException
    {
        if (!folder.shards().isEmpty())
        {
            folder.nameShards();
        }
        return new FolderVenue(folder, this::progress);
    }

    private Duration leaderTimeout()
    {
        return duration == null ? null : LEADER_TIMEOUT;
    }

    private int runShards() throws IOException, InterruptedException
    {
        ShardIds.startNodes(List.copyOf(shards.venues().values()));
        final ObjectNode document = Output.object().put("directory", folder.path().toString());
        final StringBuilder text = new StringBuilder("The nodes run.\n");
        for (final FolderVenue shard : shards.venues().values())
        {
            shard.awaitNodes(leaderTimeout());
        }
        addShards(document, text);
        output.print(document, text + lastLine());
        return stay(null);
    }

    private void addShards(final ObjectNode document, final StringBuilder text)
    {
        shards.venues().forEach((id, shard) ->
        {
            document.withObjectProperty("shards").put(id.toString(), shard.file().members());
            text.append("  %-16s %s, with its logs in %s%n".formatted(
                "shard " + id, shard.file().members(), folder.shard(id).logs()));
        });
    }

    private String lastLine()
    {
        return duration == null ? "Ctrl-C ends it. So does ./gavel down " + directory :
            "It ends by itself in " + duration.toSeconds() + " s, or sooner by ./gavel down " + directory;
    }

    private List<String> problems(final FolderVenue venue) throws InterruptedException
    {
        final List<String> problems = new ArrayList<>(venue == null ? List.of() : venue.problems());
        problems.addAll(shards.problems());
        return problems;
    }

    // A shard that is down, or can't be added, must not keep the rest of the venue closed.
    private int run(final FolderVenue venue, final FirstStart first) throws IOException, InterruptedException
    {
        final List<FolderVenue> all = Stream.concat(Stream.of(venue), shards.venues().values().stream()).toList();
        ShardIds.startNodes(all);
        if (HostPlan.isStandby(folder))
        {
            venue.startFactorPeers();
        }
        venue.awaitNodes(leaderTimeout());
        first.run(venue, shards, this::progress);
        venue.startServices();
        try
        {
            shards.join(venue.file());
        }
        catch (final CommandFailure | GavelException e)
        {
            progress("cannot add a shard: " + Errors.describe(e));
        }
        for (final FolderVenue shard : shards.venues().values())
        {
            shard.startServices();
        }
        for (final FolderVenue each : all)
        {
            each.awaitServices();
        }
        final List<String> atStart = problems(venue);
        if (!isEnding)
        {
            introduce(venue, takePointer(), atStart);
        }
        return stay(venue);
    }

    private int stay(final FolderVenue venue) throws InterruptedException
    {
        Thread.sleep(duration == null ? Long.MAX_VALUE : duration.toMillis());
        final List<String> problems = problems(venue);
        if (!problems.isEmpty())
        {
            throw new CommandFailure(String.join("; ", problems) + "; the logs are in " + folder.logs());
        }
        return 0;
    }

    /** Makes this the venue of commands that name none, unless they mean another. */
    private boolean takePointer() throws IOException
    {
        if (output.caller().variable("GAVEL_VENUE").isPresent() || new Contexts(output.caller()).current().isPresent())
        {
            return false;
        }
        try
        {
            final Optional<VenueFolder> other = VenuePointer.read(pointer).filter(Files::exists)
                .filter(file -> !file.equals(folder.venueFile())).map(file -> new VenueFolder(file.getParent()));
            if (other.isPresent() && (!other.get().exists() || other.get().isUp()))
            {
                return false;
            }
            VenuePointer.write(pointer, folder.venueFile());
            return true;
        }
        catch (final IOException e)
        {
            progress("commands have to name this venue: " + Errors.describe(e));
            return false;
        }
    }

    private void introduce(final FolderVenue venue, final boolean isDefault, final List<String> problems)
        throws InterruptedException
    {
        final boolean isClosed =
            venue.ask().answers().stream().anyMatch(node -> node.document().path("closedAfterRestore").asBoolean());
        final ObjectNode document = Output.object().put("directory", folder.path().toString());
        final StringBuilder text = new StringBuilder(headline(problems, isClosed));
        problems.forEach(document.putArray("problems")::add);
        problems.forEach(problem -> text.append("PROBLEM: ").append(problem).append('\n'));
        final Addresses addresses = (key, label, value) ->
        {
            if (value != null)
            {
                document.put(key, value.toString());
                text.append("  %-16s %s%n".formatted(label, value));
            }
        };
        for (final FolderProcess service : venue.services())
        {
            if (service.option("--metrics-port") != null)
            {
                document.withObjectProperty("metrics")
                    .put(service.name(), "http://" + service.address("--metrics-port") + "/metrics");
            }
            if (service.is(FolderProcess.CLIENT_GATEWAY) && !document.has("url"))
            {
                final String sdk = service.address("--sdk-port");
                addresses.add("url", "page and REST", service.url());
                addresses.add("fixAddress", "FIX", service.address("--fix-port"));
                addresses.add("sdkAddress", "SDK", sdk == null ? null : "tls://" + sdk);
            }
            if (service.option("--serves") != null && service.option("--fix-port") != null)
            {
                // Gateways forward HTTP to each other's groups, and not FIX.
                final String fix = service.address("--fix-port");
                document.withObjectProperty("fixAddresses").put(service.option("--serves"), fix);
                text.append("  %-16s %s%n".formatted("FIX of " + service.option("--serves"), fix));
            }
            addresses.add("consoleUrl", "console", service.is(FolderProcess.CONSOLE) ? service.url() : null);
        }
        addresses.add("members", "nodes", venue.file().members());
        addShards(document, text);
        addresses.add("venueFile", "passwords", folder.venueFile());
        final Path certificates = folder.path().resolve(VenueFolder.CERTIFICATES);
        addresses.add("certificates", "certificates", Files.exists(certificates) ? certificates : null);
        addresses.add("reports", "reports", venue.file().reports());
        addresses.add("logs", "logs", folder.logs());
        if (venue.file().reports() == null)
        {
            text.append("It has no reports: docs/operating/upgrade.md says how to add the reporter.\n");
        }
        final String aim = isDefault ? "" : " --venue " + directory;
        // A host's folder has no password of a person, which most commands need.
        final boolean hasPasswords = !venue.file().passwords().isEmpty();
        output.print(document, text + "Try, in another terminal:\n  ./gavel status" + aim + "\n" +
            (hasPasswords ? "  ./gavel instrument list" + aim + "\n" : "") +
            (venue.file().reports() == null ? "" : "  ./gavel report statement" + aim + "\n") +
            lastLine());
    }

    private static String headline(final List<String> problems, final boolean isClosed)
    {
        if (isClosed)
        {
            return "The venue is closed after a restore: see ./gavel lost, and then ./gavel open.\n";
        }
        return problems.isEmpty() ? "The venue is open.\n" : "The nodes run.\n";
    }

    /** Takes an address for both forms of the output, unless it is null. */
    private interface Addresses
    {
        void add(String key, String label, Object value);
    }

    private void progress(final String line)
    {
        if (!isEnding)
        {
            output.progress(line);
        }
    }

    private void end(final FolderVenue venue)
    {
        isEnding = true;
        CloseHelper.closeAll(venue, shards);
        try
        {
            VenuePointer.remove(pointer, folder.venueFile());
        }
        catch (final IOException e)
        {
            output.progress("gavel up: " + Errors.describe(e));
        }
        output.progress("stopped; the data stays in " + folder.data());
    }
}
