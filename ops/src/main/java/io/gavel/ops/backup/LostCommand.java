package io.gavel.ops.backup;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Reason;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.lost.Restriction;
import io.gavel.ops.venue.VenueFolder;
import io.gavel.venue.Epochs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists the restrictions that the last restore has lost, and repeats them. */
@Command(name = "lost",
    description = "After a restore, list the halts and other restrictions that were imposed after the backup was " +
        "made, and so were lost. With --repeat, impose them again.",
    footer = {"",
        "The command finds only the restrictions that are recorded in the directories of --from. ./gavel open",
        "refuses until you have imposed them again with --repeat."})
public final class LostCommand extends VenueCommand
{
    @Option(names = "--from", split = ",", paramLabel = "DIR,...",
        description = "What has outlived the restore: a console's --data, a backup, or an old node's directory " +
        "(default: the consoles and backups that the venue's folder names, as far as they are on this machine).")
    private List<Path> sources = List.of();

    @Option(names = "--repeat", description = "Impose them again, so that the venue may open. It needs --why.")
    private boolean repeats;

    @Option(names = "--except", split = ",", paramLabel = "N,...", description = "With --repeat: rows to leave out.")
    private List<Integer> exceptions = List.of();

    @Option(names = "--no-source",
        description = "With --repeat: go on although no console, backup or node has outlived the restore.")
    private boolean hasNoSource;

    @Mixin
    private Reason reason;

    private final List<Repetition.Result> results = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.refuseIf(!repeats && !exceptions.isEmpty(), "--except belongs to --repeat");
        output.refuseIf(!repeats && hasNoSource, "--no-source belongs to --repeat");
        if (repeats)
        {
            reason.check(output);
        }
        results.clear();

        try (GavelClient client = venue.connectOperator(output))
        {
            final LostRestrictions found = find(client);
            if (repeats && found.sources().isEmpty() && !hasNoSource)
            {
                throw new CommandFailure("nothing was read, so it is not known what the restore has lost: name a " +
                    "console's --data, a backup or an old node's directory by --from. If none is left, ask your " +
                    "staff what they did last, repeat that by hand, and give --no-source");
            }
            if (repeats && found.lockedOut().contains(client.participantId()))
            {
                throw new CommandFailure("the restore has lost a restriction of your own access, so another operator " +
                    "has to run this command; nothing was changed");
            }
            final List<Restriction> lost = found.list();
            final Repetition repetition = new Repetition(client);
            exceptions.forEach(row -> output.checkRange("--except", row, 1, lost.size()));
            if (repeats)
            {
                reason.announce(output, venue, "These will be repeated:\n" + rows(lost, repetition, Output.object()));
                for (final Restriction each : lost)
                {
                    results.add(exceptions.contains(results.size() + 1) ? Repetition.Result.LEFT_OUT :
                        repetition.repeat(each, reason.of(client.operator())));
                }
            }

            final boolean hasFailed = results.stream().anyMatch(Repetition.Result::hasFailed);
            if (repeats && !hasFailed)
            {
                EachShard.send(client, shard -> reason.of(shard.operator()).endRestoreReview());
            }
            print(found, lost, repetition);
            if (hasFailed)
            {
                throw new CommandFailure(
                    "not all were repeated, so the venue can't open yet: mend those, or leave them out by --except");
            }
        }
        return 0;
    }

    private LostRestrictions find(final GavelClient client) throws IOException, InterruptedException
    {
        final List<Epochs> epochs = new ArrayList<>();
        for (final GavelClient shard : EachShard.clients(client))
        {
            epochs.add(VenueOptions.await(shard.epochs()));
        }
        if (epochs.stream().allMatch(each -> each.restores().isEmpty()))
        {
            throw new CommandFailure("the venue has never been restored, so it has lost nothing");
        }

        final LostRestrictions found = new LostRestrictions(epochs, output::progress);
        for (final Path source : sources.isEmpty() ? sourcesOfFolder() : sources)
        {
            output.refuseIf(!found.read(source) && !sources.isEmpty(),
                "--from " + source + ": expected a console's --data, a backup, or a node's directory");
        }
        return found;
    }

    private List<Path> sourcesOfFolder() throws IOException
    {
        final Optional<VenueFolder> folder = venue.source().map(file -> file.toAbsolutePath().getParent())
            .map(VenueFolder::new);

        return folder.isEmpty() ? List.of() : folder.get().witnessDirectories();
    }

    private void print(final LostRestrictions found, final List<Restriction> lost, final Repetition repetition)
    {
        final ObjectNode document = Output.object().put("repeated", repeats);
        found.sources().stream().map(Path::toString).forEach(document.putArray("sources")::add);
        final String read = found.sources().isEmpty() ?
            "NOTHING WAS READ: name what has outlived the restore by --from" :
            found.sources().stream().map(Path::toString).collect(Collectors.joining(", ", "read ", ""));

        output.print(document, read + "\n" + rows(lost, repetition, document) +
            "\nwhat these sources have not seen is not listed: ask your staff what they did last" +
            (repeats ? "" : "\nrepeat them by ./gavel lost --repeat"));
    }

    /** Adds them to the document, and gives the same as text. */
    private String rows(final List<Restriction> lost, final Repetition repetition, final ObjectNode document)
    {
        final ArrayNode rows = document.putArray("restrictions");
        final Table table = new Table(">N", "TIME", "ACTION", "RESULT");
        for (int i = 0; i < lost.size(); i++)
        {
            final Restriction each = lost.get(i);
            final Instant time = Instant.EPOCH.plusNanos(each.timeNs()).truncatedTo(ChronoUnit.SECONDS);
            final String result = i < results.size() ? results.get(i).text() : null;
            final String action = repetition.describe(each);
            table.row(i + 1, time, action, result);
            rows.addObject().put("row", i + 1).put("time", time.toString()).put("kind", each.kind().name())
                .put("target", each.target()).put("action", action).put("result", result);
        }
        return lost.isEmpty() ? "nothing to repeat" : table.toString();
    }
}
