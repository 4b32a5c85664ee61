package io.gavel.ops.sizing;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.ArchiveCredentials;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.gavel.ops.capacity.NodeCapacity.text;

/** Shows and sets the memory that the state may take. */
@Command(name = "capacity",
    description = "Show and set how much memory the venue's orders, accounts and other data may take.",
    subcommands = { CapacityCommand.Show.class, CapacityCommand.Set.class })
public final class CapacityCommand extends CommandGroup
{
    private static NodeStatus leader(final VenueStatus status)
    {
        return status.answers().stream().filter(NodeStatus::isLeader)
            .findFirst().orElseThrow(() -> new CommandFailure("no node leads: see ./gavel status"));
    }

    private static long heapsHoldBytes(final VenueStatus status)
    {
        return status.answers().stream()
            .mapToLong(node -> NodeCapacity.of(node).nodeMaxBytes()).min().orElseThrow();
    }

    /** Shows it. */
    @Command(name = "show",
        description = "Show how much memory the venue's data may take, which participant uses the most, and how " +
            "long it will take to reach each limit.")
    static final class Show extends VenueCommand
    {
        @Mixin
        private ShardOption cluster;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            final VenueStatus status = VenueStatus.ask(venue.members(output), null);
            final NodeCapacity capacity = NodeCapacity.of(leader(status));
            final Table table = new Table("TABLE", ">USED", ">AT MOST");
            for (final JsonNode row : capacity.document().path("tables"))
            {
                table.row(row.path("table").asString(), text(row.path("usedBytes").asLong()),
                    text(row.path("shareBytes").asLong()));
            }
            table.row("all, with rows kept for reuse", text(capacity.document().path("usedBytes").asLong()),
                text(capacity.bytes()));
            final ObjectNode document = (ObjectNode)capacity.document().deepCopy();
            output.print(document.put("percent", capacity.percent()).put("heapsHoldBytes", heapsHoldBytes(status)),
                capacity.bytes() == 0 ? "The capacity is set when the first client logs on." :
                "The capacity is " + text(capacity.bytes()) + ", and " + capacity.percent() + "% full. The nodes' " +
                "heaps allow up to " + text(heapsHoldBytes(status)) + ".\n" + capacity.causes() +
                heaviestName(capacity) + "\n\n" + table + bounds(capacity));
            return 0;
        }

        // A node's status needs no password, so it has no names. The figures are shown even where the logon fails.
        private String heaviestName(final NodeCapacity capacity) throws IOException, InterruptedException
        {
            if (output.json() || ArchiveCredentials.NONE.equals(venue.operatorCredentials(output)))
            {
                return "";
            }
            try (GavelClient client = venue.connectOperator(output))
            {
                final int id = capacity.document().path("heaviestParticipantId").asInt();
                return " Its name is " + Participants.shown(Participants.names(client), id) + ".";
            }
            catch (final GavelException | CommandFailure e)
            {
                return " Its name could not be looked up: " + Errors.describe(e);
            }
        }

        private static String bounds(final NodeCapacity capacity)
        {
            final Table table = new Table("BOUND", ">USED", ">AT MOST", ">FULL", "TIME LEFT");
            capacity.bounds().forEach(bound -> table.row(bound.name(), bound.used(), bound.max(),
                bound.percent() + "%", bound.timeLeft() + (bound.isNear() ? " (near)" : "")));
            return capacity.bounds().isEmpty() ? "" : "\n\n" + table;
        }
    }

    /** Sets it. */
    @Command(name = "set",
        description = "Set how much memory the venue's data may take on each node. The amount must fit into every " +
            "node's Java heap.")
    static final class Set extends OperatorCommand
    {
        private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,6}) ?([mg])(ib)?");

        @Mixin
        private ShardOption cluster;

        @Parameters(index = "0", paramLabel = "SIZE",
            description = "Such as 800m or 6g; auto gives what a new venue would get on the smallest node.")
        private String size;

        private long bytes;
        private VenueStatus status;

        @Override
        protected void check() throws IOException, InterruptedException
        {
            final Matcher given = SIZE.matcher(size.toLowerCase(Locale.ROOT));
            output.checkValue("SIZE", size, given.matches() || "auto".equals(size),
                "whole MiB or GiB such as 800m or 6g, or auto");
            status = VenueStatus.ask(venue.members(output), null);
            leader(status);
            status.requireEveryNode("whose heap may be too small: start it first, nothing was changed");
            bytes = !given.matches() ? NodeHeap.withMargin(heapsHoldBytes(status)) :
                Long.parseLong(given.group(1)) << ("m".equals(given.group(2)) ? 20 : 30);
            if (bytes > heapsHoldBytes(status))
            {
                throw new CommandFailure("the smallest node's heap holds " + text(heapsHoldBytes(status)) +
                    ": first restart the nodes one by one with GAVEL_JAVA_OPTS=" + NodeHeap.flagFor(bytes) +
                    "; under ./gavel up, set that heap in processes.yaml and run touch data/processes.reload");
            }
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final var answer = operator.setCapacity(bytes);
            final RejectReason refusal = VenueOptions.await(answer).rejectReason();
            final long neededBytes = NodeCapacity.of(leader(status)).neededBytes();
            if (refusal == RejectReason.INVALID_CAPACITY && bytes < neededBytes)
            {
                throw new CommandFailure("INVALID_CAPACITY: the state needs at least " +
                    (((neededBytes - 1) >> 20) + 1) + "m: nothing was changed");
            }
            if (refusal == RejectReason.ALREADY_SO)
            {
                throw new CommandFailure("ALREADY_SO: the capacity is " + text(bytes) + " already, and more than " +
                    text(heapsHoldBytes(status)) + " needs a larger heap: nothing was changed");
            }
            AdminReports.accepted(answer);
            done(Output.object().put("capacityBytes", bytes), "the capacity is " + text(bytes));
        }
    }
}
