package io.gavel.ops.status;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Colour;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.ProcessFindings;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.ops.watch.Verdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows how every part of a venue is. */
@Command(
    name = "status",
    description = "Show the health of the venue, its nodes and its other processes, and what is safe to do next.")
public final class StatusCommand extends VenueCommand
{
    @Option(names = "--watch",
        description = "Repeat the status until Ctrl-C. With --json, print one document on each line.")
    private boolean isWatching;

    @Mixin
    private LiveScreen screen;

    private URI clientGateway;
    private List<URI> otherGroups;
    private Path certificates;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(!isWatching && screen.hasOptions(), "--every and --for belong to --watch");
        final VenueWatch watch = new VenueWatch(venue.venue(output));
        clientGateway = venue.venue(output).clientGateway();
        otherGroups = venue.venue(output).otherGroups();
        certificates = venue.venue(output).certificates();
        if (isWatching)
        {
            screen.show(output, venue.name(output), () -> frame(watch.poll()));
            return 0;
        }
        final Sample sample = watch.poll();
        final LiveScreen.Frame frame = frame(sample);
        output.print(frame.document(), frame.text());
        int exitStatus = 0;
        for (int id = 0; id <= sample.shards().size(); id++)
        {
            final VenueStatus status = sample.clusters().get(id).status();
            if (status.leader().isEmpty())
            {
                output.progress("gavel status: no node leads" + (sample.shards().isEmpty() ? "" : " shard " + id) +
                    (status.unreachable().isEmpty() ? "" :
                    ", and there is no answer from " + String.join(", ", status.unreachable())));
                exitStatus = Errors.FAILED;
            }
        }
        return exitStatus;
    }

    private LiveScreen.Frame frame(final Sample sample) throws InterruptedException
    {
        final ObjectNode health = clientGateway == null ? null : Output.object();
        final StringBuilder lines =
            new StringBuilder(clientGateway == null ? "" : "\n" + askClientGateway(clientGateway, health));
        final ObjectNode gateways = Output.object().set("clientGateway", health);
        for (final URI other : otherGroups)
        {
            lines.append('\n')
                .append(askClientGateway(other, gateways.withArrayProperty("otherClientGateways").addObject()));
        }
        return new LiveScreen.Frame(output.json() ? sample.document().setAll(gateways) : null,
            text(sample.verdict(), output.caller()) + "\n\n" + ofEachShard(sample, shard ->
            shard.status().text() + (shard == sample ? lines : "") + ProcessFindings.text(shard.processes()) +
            shard.status().retentionText()));
    }

    /** A text about each cluster. Where there are several, each has its shard above it. */
    static String ofEachShard(final Sample sample, final Function<Sample, String> text)
    {
        final List<Sample> shards = sample.clusters();
        return shards.size() == 1 ? text.apply(sample) : IntStream.range(0, shards.size())
            .mapToObj(id -> "shard " + id + "\n" + text.apply(shards.get(id))).collect(Collectors.joining("\n\n"));
    }

    /** Fills the document, and returns the same as a line. */
    private String askClientGateway(final URI url, final ObjectNode document) throws InterruptedException
    {
        final Optional<JsonNode> health = NodeStatus.jsonOfGateway(url.resolve("/v1/health"), certificates);
        final String state = health.isPresent() ? "READY" : "UNAVAILABLE";
        final boolean hasOnlyTls =
            health.isPresent() && certificates != null && NodeStatus.json(url.resolve("/v1/time")).isEmpty();
        final URI served = hasOnlyTls ? HttpAnswer.withScheme("https", url) : url;
        document.put("url", served.toString()).put("state", state);
        health.ifPresent(told -> told.properties().forEach(field -> document.set(field.getKey(), field.getValue())));
        return "client gateway " + state + " at " + served + health.map(told -> ", events " +
            told.path("eventSeq").asString() + ", records " + told.path("recordsEventSeq").asString()).orElse("");
    }

    /** The sentence, and where something is wrong its reasons and the next step. */
    static String text(final Verdict verdict, final Caller caller)
    {
        final String sentence = verdict.level() + ": " + verdict.sentence();
        if (verdict.level() == Verdict.Level.OK)
        {
            return Colour.GREEN.paint(sentence, caller);
        }
        return (verdict.level() == Verdict.Level.WARNING ? Colour.YELLOW : Colour.RED).paint(sentence, caller) +
            "\n  " + String.join("\n  ", verdict.reasons()) + "\nNext: " + verdict.nextStep();
    }
}
