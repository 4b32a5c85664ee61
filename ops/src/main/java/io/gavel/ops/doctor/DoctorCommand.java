package io.gavel.ops.doctor;

import io.gavel.ops.cli.Colour;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Says whether this machine is fit for a node. */
@Command(name = "doctor",
    description = "Check this machine, a node's configuration and a running venue, and suggest fixes.",
    footer = {"", "Run it as the user of the node. It changes nothing. The exit status is 1 where it finds a PROBLEM."})
public final class DoctorCommand extends VenueCommand
{
    private static final long DEMO_DISK_BYTES = 256L << 20;
    private static final int MEND_COLUMN = 26;

    @Option(names = "--config", paramLabel = "FILE",
        description = "A node's configuration: its settings, ports, disk, buffers and CPUs are checked too.")
    private Path config;

    @Option(names = "--port", paramLabel = "PORT", split = ",",
        description = "TCP ports that must be free, such as those of gateways.")
    private List<Integer> ports = new ArrayList<>();

    @Option(names = "--strict", description = "Fail for a WARNING, too.")
    private boolean isStrict;

    @Option(names = "--go-live", description = "Check instead what a running venue needs before it takes real money. " +
        "What can't be seen fails too. Give --venue the folder that init wrote.")
    private boolean isGoingLive;

    @Option(names = "--prometheus", paramLabel = "URL",
        description = "With --go-live: the Prometheus that watches the venue, such as http://monitor:9090.")
    private URI prometheus;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(prometheus != null && !isGoingLive, "--prometheus belongs to --go-live");

        return isGoingLive ? checkGoingLive() : checkMachine();
    }

    private int checkGoingLive() throws IOException, InterruptedException
    {
        output.refuseIf(config != null || !ports.isEmpty(),
            "--config and --port check a machine, and --go-live a venue: run one after the other");
        if (prometheus != null)
        {
            output.checkValue("--prometheus", prometheus,
                prometheus.getHost() != null && prometheus.toString().matches("https?://.*"), "http://host:port");
        }
        final List<Finding> findings = new GoLive(venue, output, prometheus).findings();
        final long open = findings.size() - count(findings, Finding.Level.OK);

        output.print(document(findings).put("ready", open == 0), text(findings) + summary(open, findings.size()));
        return open == 0 ? 0 : Errors.FAILED;
    }

    private static String summary(final long open, final int checks)
    {
        if (open == 0)
        {
            return "ready to go live: all " + checks + " checks have passed";
        }
        return "not ready: " + open + " of " + checks + " checks " + (open == 1 ? "has" : "have") + " not passed. " +
            "Mend them from the top, and run this again. The commands above, but for init and recover, need the " +
            "same --venue as this one.";
    }

    private int checkMachine() throws IOException, InterruptedException
    {
        ports.forEach(port -> output.checkRange("--port", port, 1, 65_535));
        if (config != null)
        {
            output.checkReadable("--config " + config, config);
        }
        final MachineChecks machine = new MachineChecks(Path.of("/"));
        final List<Finding> findings = new ArrayList<>(List.of(MachineChecks.jdk(),
            MachineChecks.openFiles(), machine.clock(), machine.clockSource(), machine.hugePages(),
            PriorityChecks.ofThisUser()));
        findings.addAll(config != null ? new NodeChecks(machine, config).findings() :
            List.of(MachineChecks.loopback(), machine.sharedMemory(""),
            MachineChecks.disk(Path.of(System.getProperty("java.io.tmpdir")), DEMO_DISK_BYTES)));
        ports.forEach(port -> findings.add(MachineChecks.port(port)));
        checkVenue(findings);
        // The worst comes last, next to the prompt.
        findings.sort(Comparator.comparing(Finding::level));

        final long problems = count(findings, Finding.Level.PROBLEM);
        final long warnings = count(findings, Finding.Level.WARNING);
        output.print(document(findings), text(findings) + "problems: " + problems + ", warnings: " + warnings);
        return problems > 0 || isStrict && warnings > 0 ? Errors.FAILED : 0;
    }

    private static long count(final List<Finding> findings, final Finding.Level level)
    {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }

    private static ObjectNode document(final List<Finding> findings)
    {
        final ObjectNode document = Output.object().put("problems", count(findings, Finding.Level.PROBLEM))
            .put("warnings", count(findings, Finding.Level.WARNING));
        final ArrayNode rows = document.putArray("findings");
        findings.forEach(finding -> rows.addObject().put("check", finding.check())
            .put("level", finding.level().name()).put("seen", finding.seen()).put("mend", finding.mend()));
        return document;
    }

    private void checkVenue(final List<Finding> findings) throws IOException, InterruptedException
    {
        final VenueFile file = venue.knownVenue(output).orElse(null);
        if (file != null && config == null)
        {
            findings.addAll(VenueChecks.nodes(Members.parse(file.members())));
        }
        if (file != null && file.clientGateway() != null)
        {
            findings.addAll(VenueChecks.masterKey(file.clientGateway(), file.certificates()));
            findings.addAll(VenueChecks.warnings(file.clientGateway(), file.certificates()));
        }
    }

    private String text(final List<Finding> findings)
    {
        return findings.stream().map(this::text).collect(Collectors.joining());
    }

    private String text(final Finding finding)
    {
        final String mend = finding.mend().replace("\n", "\n" + " ".repeat(MEND_COLUMN));
        final String level = String.format("%-8s", finding.level());
        final String painted = switch (finding.level())
        {
            case OK -> Colour.GREEN.paint(level, output.caller());
            case UNKNOWN -> level;
            case WARNING -> Colour.YELLOW.paint(level, output.caller());
            case PROBLEM -> Colour.RED.paint(level, output.caller());
        };
        return String.format("%s %-16s %s%n", painted, finding.check(), finding.seen()) +
            (finding.mend().isEmpty() ? "" : String.format("%25s %s%n", "mend:", mend));
    }
}
