package io.gavel.ops.watch;

import io.gavel.cluster.config.OtherProcesses;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Asks the nodes about the venue's other processes, and says what is wrong with those. */
public final class ProcessFindings
{
    // Longer than a node waits for the processes.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String RUNBOOK = "See docs/operating/runbooks.md#a-process-is-down-or-failing.";

    private ProcessFindings()
    {
    }

    /** Asks all nodes at once that have told their status, and the standby region's. Several may know of a process. */
    static List<ProcessHealth> ask(final VenueStatus status) throws InterruptedException
    {
        final Stream<FutureTask<List<ProcessHealth>>> ofMembers = status.members().nodes().stream()
            .filter(node -> status.nodes().get(node.nodeId()).isPresent())
            .map(node -> Question.begin(() -> ask(node).orElse(List.of(silent(node)))));
        // A standby that is silent has a finding of its own, unless only this machine can't reach it.
        final Stream<FutureTask<List<ProcessHealth>>> ofStandby =
            standby(status).map(node -> Question.begin(() -> ask(node).orElse(List.of())));
        final List<FutureTask<List<ProcessHealth>>> asked = Stream.concat(ofMembers, ofStandby).toList();
        final Map<List<String>, ProcessHealth> byPlace = new LinkedHashMap<>();
        for (final FutureTask<List<ProcessHealth>> answer : asked)
        {
            Question.await(answer).forEach(each -> byPlace.merge(List.of(each.host(), each.name()), each,
                (first, second) -> first.state() == ProcessHealth.State.DOWN ? second : first));
        }

        return List.copyOf(byPlace.values());
    }

    private static Stream<Members.Node> standby(final VenueStatus status)
    {
        return status.answers().stream().filter(NodeStatus::isLeader).limit(1)
            .map(leader -> leader.document().path("standby").asString("")).filter(text -> !text.isEmpty())
            .flatMap(text -> Members.parse(text).nodes().stream());
    }

    private static ProcessHealth silent(final Members.Node node)
    {
        return new ProcessHealth(node.host(), "node" + node.nodeId(), ProcessHealth.State.FAILING,
            List.of("it does not tell how the other processes are"), List.of());
    }

    private static Optional<List<ProcessHealth>> ask(final Members.Node node) throws InterruptedException
    {
        final URI uri = URI.create("http://" + node.host() + ":" + node.statusPort() + OtherProcesses.PATH);
        try
        {
            // A node of an earlier release answers with an error that has no processes.
            return Optional.of(read(node, Output.JSON.readTree(HttpAnswer.get(uri, TIMEOUT).body())));
        }
        catch (final IOException | JacksonException e)
        {
            return Optional.empty();
        }
    }

    private static List<ProcessHealth> read(final Members.Node node, final JsonNode page)
    {
        final List<ProcessHealth> all = new ArrayList<>();
        for (final JsonNode each : page.path("processes"))
        {
            final String address = each.path("address").asString();
            final boolean isBesideNode = address.matches("(127\\.[\\d.]+|localhost|\\[::1]):\\d+");
            final String host = isBesideNode ? node.host() : address.replaceFirst(":\\d+$", "");
            ProcessHealth.read(each.path("name").asString(), address, each.path("answer").asString())
                .forEach(process -> all.add(process.on(host)));
        }

        return all;
    }

    /** Those that are down come first. Without a leader, a process has nothing to follow, which is not its fault. */
    static Stream<Verdict> of(final Sample sample)
    {
        return sample.processes().stream().filter(_ -> sample.leader().isPresent())
            .sorted(Comparator.comparing(ProcessHealth::state).reversed())
            .flatMap(process -> Stream.concat(fault(process), warnings(sample, process)));
    }

    private static Stream<Verdict> fault(final ProcessHealth process)
    {
        return switch (process.state())
        {
            case OK -> Stream.empty();
            case FAILING -> Stream.of(finding(process, "can't do all of its work", process.problems(),
                "Mend the cause, and it goes on by itself. "));
            case DOWN -> Stream.of(finding(process, "is down", process.problems(),
                "Read its log, and start it unless its supervisor does. "));
        };
    }

    // Those of a gateway that was asked directly have findings of their own.
    private static Stream<Verdict> warnings(final Sample sample, final ProcessHealth process)
    {
        return process.warnings().stream()
            .filter(warning -> sample.gateways().stream().noneMatch(gateway ->
            warning.equals(gateway.certificateWarning()) || warning.equals(gateway.notifierWarning())))
            .map(warning -> finding(process, "needs a person", List.of(warning), "Read its log. "));
    }

    private static Verdict finding(
        final ProcessHealth process, final String what, final List<String> clauses, final String step)
    {
        final String subject = "Process " + process.name() + " on " + process.host();

        return new Verdict(Verdict.Level.WARNING, subject + " " + what + ".",
            clauses.stream().map(clause -> subject + ": " + clause + ".").toList(), step + RUNBOOK);
    }

    /** A row for each, behind an empty line. Empty where the nodes know of none. */
    public static String text(final List<ProcessHealth> processes)
    {
        final Table table = new Table("PROCESS", "HOST", "STATE");
        processes.forEach(process -> table.row(process.name(), process.host(), process.state()));

        return processes.isEmpty() ? "" : "\n\n" + table;
    }
}
