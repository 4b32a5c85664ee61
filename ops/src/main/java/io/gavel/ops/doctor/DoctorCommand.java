package io.gavel.ops.doctor;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.ops.cli.Colour;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.venue.VenueFile;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Says whether this machine is fit for a node. */
@Command(name = "doctor", description = "Check this machine, a node's configuration and a running venue, and name " +
    "each mend.",
    footer = {"", "Run it as the user of the node. It changes nothing. The exit status is 1 where it finds a PROBLEM."})
public final class DoctorCommand extends VenueCommand
{
    private static final long DEMO_DISK_BYTES = 256L << 20;

    @Option(names = "--config", paramLabel = "FILE",
        description = "A node's configuration: its settings, ports, disk, buffers and CPUs are checked too.")
    private Path config;

    @Option(names = "--port", paramLabel = "PORT", split = ",",
        description = "TCP ports that must be free, such as those of gateways.")
    private List<Integer> ports = new ArrayList<>();

    @Option(names = "--strict", description = "Fail for a WARNING, too.")
    private boolean isStrict;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        ports.forEach(port -> output.checkRange("--port", port, 1, 65_535));
        if (config != null)
        {
            output.checkReadable("--config " + config, config);
        }
        final MachineChecks machine = new MachineChecks(Path.of("/"));
        final List<Finding> findings = new ArrayList<>(List.of(MachineChecks.jdk(Runtime.version().feature()),
            MachineChecks.openFiles(), machine.clock(), machine.clockSource(), machine.hugePages(),
            PriorityChecks.ofThisUser()));
        findings.addAll(config != null ? new NodeChecks(machine, config).findings() :
            List.of(MachineChecks.loopback(), machine.sharedMemory(""),
            MachineChecks.disk(Path.of(System.getProperty("java.io.tmpdir")), DEMO_DISK_BYTES)));
        ports.forEach(port -> findings.add(MachineChecks.port(port)));
        checkVenue(findings);
        // The worst comes last, next to the prompt.
        findings.sort(Comparator.comparing(Finding::level));

        final long problems = findings.stream().filter(finding -> finding.level() == Finding.Level.PROBLEM).count();
        final long warnings = findings.stream().filter(finding -> finding.level() == Finding.Level.WARNING).count();
        final ObjectNode document = Output.object().put("problems", problems).put("warnings", warnings);
        final ArrayNode rows = document.putArray("findings");
        findings.forEach(finding -> rows.addObject().put("check", finding.check())
            .put("level", finding.level().name()).put("seen", finding.seen()).put("mend", finding.mend()));
        output.print(document, findings.stream().map(this::text).collect(Collectors.joining()) +
            "problems: " + problems + ", warnings: " + warnings);
        return problems > 0 || isStrict && warnings > 0 ? Errors.FAILED : 0;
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
            findings.addAll(VenueChecks.masterKey(file.clientGateway()));
            findings.addAll(VenueChecks.warnings(file.clientGateway()));
        }
    }

    private String text(final Finding finding)
    {
        final String level = String.format("%-8s", finding.level());
        final String painted = switch (finding.level())
        {
            case OK -> Colour.GREEN.paint(level, output.caller());
            case UNKNOWN -> level;
            case WARNING -> Colour.YELLOW.paint(level, output.caller());
            case PROBLEM -> Colour.RED.paint(level, output.caller());
        };
        return String.format("%s %-16s %s%n", painted, finding.check(), finding.seen()) +
            (finding.mend().isEmpty() ? "" : String.format("%25s %s%n", "mend:", finding.mend()));
    }
}
