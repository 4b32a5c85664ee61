package io.gavel.ops.explain;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Explains the slowest commands of a venue that runs, or of recordings that were kept. */
@Command(name = "explain",
    description = "Profile the nodes on this machine, and show where the slowest commands had to wait.")
public final class ExplainCommand extends VenueCommand
{
    private static final Duration LONGEST = Duration.ofMinutes(10);
    @Mixin
    private ShardOption cluster;

    // Starting a recording stops a JVM for a moment, and has it compile anew.
    private static final Duration SETTLING = Duration.ofSeconds(2);

    @Option(names = "--for", defaultValue = "10s", paramLabel = "DURATION",
        description = "How long to record, up to 10m (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(names = "--keep", paramLabel = "DIR", description = "Keep the recordings there, as node0.jfr and so on.")
    private Path keep;

    @Parameters(paramLabel = "FILE", description = "Recordings that were kept, to read instead.")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(duration.compareTo(LONGEST) > 0, "--for: expected 10m at most");
        output.refuseIf(null != keep && Files.isRegularFile(keep),
            "--keep " + keep + " is a file: expected a directory");
        if (!files.isEmpty())
        {
            return print(files, 0, Long.MAX_VALUE);
        }
        final Path directory =
            null == keep ? Files.createTempDirectory("gavel-explain") : Files.createDirectories(keep);
        try
        {
            final Map<Path, Long> pids = localNodes(directory);
            output.progress("recording " + pids.size() + " nodes for " + duration.toSeconds() + " s");
            final FlightRecordings recordings = new FlightRecordings(pids, duration.plusMinutes(1));
            final long fromNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now().plus(SETTLING));
            Thread.sleep(duration.plus(SETTLING).toMillis());
            return print(recordings.stop(), fromNs, fromNs + duration.toNanos());
        }
        finally
        {
            if (null == keep)
            {
                IoUtil.delete(directory.toFile(), true);
            }
        }
    }

    private Map<Path, Long> localNodes(final Path directory) throws IOException, InterruptedException
    {
        final Map<Path, Long> pids = new TreeMap<>();
        for (final Members.Node node : venue.members(output).nodes())
        {
            final InetAddress address = InetAddress.getByName(node.host());
            if (address.isLoopbackAddress() || null != NetworkInterface.getByInetAddress(address))
            {
                NodeStatus.of(node).map(NodeStatus::pid).filter(ExplainCommand::isJava)
                    .ifPresent(pid -> pids.put(directory.resolve("node" + node.nodeId() + ".jfr"), pid));
            }
        }
        if (pids.isEmpty())
        {
            throw new CommandFailure("no node of this user runs here: run this on the leader's machine, as its user");
        }
        return pids;
    }

    // Behind a tunnel the number is that of another machine's process, and attaching sends it a signal.
    private static boolean isJava(final long pid)
    {
        return ProcessHandle.of(pid).flatMap(process -> process.info().command()).orElse("").endsWith("java");
    }

    private int print(final List<Path> recordings, final long fromNs, final long toNs)
    {
        final Timeline timeline = new Timeline(recordings);
        final Explanation explanation = new Explanation(timeline,
            timeline.answers().stream().filter(each -> each.beginNs() >= fromNs && each.beginNs() < toNs).toList());
        output.print(explanation.document(), explanation.text());
        return 0;
    }
}
