package io.gavel.benchmarks.venue;

import io.gavel.client.GavelClient;
import io.gavel.format.Directories;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.process.ShutdownHook;
import io.gavel.process.Subprocess;
import io.gavel.process.Threads;
import io.gavel.trading.keys.MasterKey;
import io.gavel.venue.Members;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A venue that {@code init} has written into a temporary folder, and that {@code up} runs. */
final class UpVenue implements AutoCloseable
{
    private static final Duration START_BOUND = Duration.ofMinutes(5);
    private static final Duration END_BOUND = Duration.ofMinutes(1);
    // For the other processes, three nodes, and further groups.
    private static final int PORT_BLOCKS = 8;
    private static final int LOG_LINES = 12;

    private final Path directory;
    private final Path folder;
    private final Subprocess up;
    private VenueFile file;
    private JsonNode addresses;

    /**
     * Returns once it is open.
     *
     * @param launcher runs a command of {@code ./gavel}.
     * @param options  of {@code init}.
     * @param life     after which it ends by itself, should this process be killed.
     */
    UpVenue(final List<String> launcher, final Path parent, final List<String> options, final Duration life)
        throws IOException, InterruptedException
    {
        directory = Files.createTempDirectory(parent, "gavel-venue-");
        folder = directory.resolve("venue");
        // With that variable, it does not become the venue of the user's own commands.
        up = command(launcher, "up", folder, "--json", "--for=" + life.toSeconds() + "s")
            .environment(Map.of("GAVEL_VENUE", folder.toString()))
            .output(directory.resolve("up.json"), directory.resolve("up.log"));
        try
        {
            command(launcher, "init", folder, "--port=" + FreePorts.blocks(PORT_BLOCKS)).arguments(options)
                .run(START_BOUND);
            // One address stands for all clients here.
            final Path processes = folder.resolve("processes.yaml");
            Files.writeString(processes, Files.readString(processes)
                .replaceAll("client-gateway serve|console(?= --venue)", "$0 --requests 0")
                .replace("client-gateway serve", "client-gateway serve --connections 0"));
            file = VenueFile.read(folder.resolve(VenueFile.NAME));
            up.start();
            // A signal to this process alone would leave the venue running.
            ShutdownHook.add("venue", this::close);
            awaitOpen();
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private static Subprocess command(final List<String> launcher, final Object... arguments)
    {
        return new Subprocess().arguments(launcher).arguments(List.of(arguments));
    }

    private void awaitOpen() throws IOException, InterruptedException
    {
        final Path said = directory.resolve("up.json");
        new Patience(START_BOUND, 100).await(() -> !up.isAlive() || read(said).strip().endsWith("}"));
        if (!up.isAlive() || read(said).isBlank())
        {
            throw new CommandFailure("the venue did not open: " + up.logged());
        }
        addresses = Output.JSON.readTree(said.toFile());
        if (!addresses.path("problems").isEmpty())
        {
            throw new CommandFailure("the venue has problems: " + addresses.path("problems"));
        }
    }

    private static String read(final Path text)
    {
        return UncheckedIo.call(() -> Files.readString(text));
    }

    Members members()
    {
        return Members.parse(file.members());
    }

    URI clientGateway()
    {
        return file.clientGateway();
    }

    URI console()
    {
        return URI.create(addresses.path("consoleUrl").asString());
    }

    String operatorPassword()
    {
        return file.passwords().get(VenueFile.OPERATOR);
    }

    URI marketData()
    {
        return file.gateway();
    }

    /** Where a participant's FIX sessions log on. */
    int fixPort(final int participantId)
    {
        final JsonNode ofGroups = addresses.path("fixAddresses");
        final JsonNode address = ofGroups.isEmpty() ? addresses.path("fixAddress") :
            ofGroups.path(participantId % ofGroups.size() + "/" + ofGroups.size());
        return URI.create("fix://" + address.asString()).getPort();
    }

    /** The addresses of the metrics of the processes that write the events into a database, by their names. */
    Map<String, URI> databases()
    {
        final Map<String, URI> found = new TreeMap<>();
        addresses.path("metrics").properties().stream().filter(each -> !"console".equals(each.getKey()))
            .forEach(each -> found.put(each.getKey(), URI.create(each.getValue().asString())));
        return found;
    }

    MasterKey masterKey() throws IOException
    {
        return MasterKey.ofLine(Secrets.asWritten(folder.resolve("secrets/master.key")));
    }

    GavelClient connectOperator(final int connectionId)
    {
        return GavelClient.connect(new GavelClient.Context().members(file.members()).participant(VenueFile.OPERATOR)
            .password(operatorPassword().toCharArray()).connectionId(connectionId)
            .connectTimeout(END_BOUND));
    }

    /** The ids of its processes, by the names of the files that they were started with. */
    Map<String, Long> pids()
    {
        final Map<String, Long> pids = new TreeMap<>();
        up.process().descendants().forEach(child -> commandLine(child)
            .filter(line -> line.matches("(?s).*\\.(properties|arguments)"))
            .ifPresent(line -> pids.put(line.replaceFirst("(?s).*[/\\\\]([^/\\\\]+)\\.\\w+", "$1"), child.pid())));
        return pids;
    }

    // The JDK gives only the first 4,096 bytes, which a long class path fills.
    private static Optional<String> commandLine(final ProcessHandle process)
    {
        final Path whole = Path.of("/proc", Long.toString(process.pid()), "cmdline");
        return Files.exists(whole) ? Optional.of(read(whole).replace('\0', ' ').strip()) : process.info().commandLine();
    }

    /** What it has said of processes that ended. */
    List<String> deaths()
    {
        return up.logged().lines().filter(line -> line.contains("starting it again")).toList();
    }

    /** What {@code up} and each process have logged last. */
    String logs() throws IOException
    {
        final StringBuilder text = new StringBuilder();
        final List<Path> logs = new ArrayList<>(Directories.entries(folder.resolve("logs")));
        logs.add(directory.resolve("up.log"));
        for (final Path log : logs)
        {
            final List<String> lines = read(log).lines().filter(line -> !line.startsWith("\tat ")).toList();
            lines.stream().skip(Math.max(0, lines.size() - LOG_LINES))
                .forEach(line -> text.append('\n').append(log.getFileName()).append(": ").append(line));
        }
        return text.toString();
    }

    @Override
    public void close()
    {
        Threads.await(() -> up.terminate().endsWithin(END_BOUND));
        up.kill();
        IoUtil.delete(directory.toFile(), true);
    }
}
