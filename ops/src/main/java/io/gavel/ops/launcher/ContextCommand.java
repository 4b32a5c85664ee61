package io.gavel.ops.launcher;

import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Contexts;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.VenueFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Keeps venues under names. */
@Command(name = "context",
    description = "Save venues' addresses and passwords under names, and choose the one that commands use.",
    subcommands = {
        ContextCommand.Add.class, ContextCommand.Use.class, ContextCommand.Show.class, ContextCommand.Remove.class})
public final class ContextCommand extends CommandGroup
{
    @Command(name = "add",
        description = "Save a venue's addresses and passwords under a name, so that later commands can use them. The " +
            "passwords are copied from the venue's file. The password of --participant is saved too, and asked for " +
            "if it is not known.")
    static final class Add extends VenueCommand
    {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the new context.")
        private String name;

        @Override
        public Integer call() throws IOException
        {
            final VenueFile file = venue.withCredentials(output);
            new Contexts(output.caller()).add(name, file);
            output.print(Output.object().put("name", name).put("members", file.members()),
                "context " + name + " is " + file.members() + ": choose it by ./gavel context use " + name);
            return 0;
        }
    }

    @Command(name = "use", description = "Choose the saved venue that commands go to when their options name no venue.")
    static final class Use extends GavelCommand
    {
        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The context's name.")
        private String name;

        @Option(names = "--none", description = "Use no context: commands go to the demo that runs.")
        private boolean isNone;

        @Override
        public Integer call() throws IOException
        {
            output.refuseIf(isNone == (name != null), "name a context, or give --none");
            for (final String variable : List.of("GAVEL_VENUE", "GAVEL_CONTEXT"))
            {
                output.refuseIf(output.caller().variable(variable).isPresent(),
                    variable + " is set, and would win over this choice: unset it first");
            }
            final Contexts contexts = new Contexts(output.caller());
            if (isNone)
            {
                contexts.useNone();
            }
            else
            {
                contexts.use(name);
            }
            output.print(Output.object().put("current", name),
                (isNone ? "no context" : "context " + name) + " is in use");
            return 0;
        }
    }

    @Command(name = "list", description = "List the saved venues (contexts), and whose passwords are saved with each.")
    static final class Show extends GavelCommand
    {
        @Override
        public Integer call() throws IOException
        {
            final Contexts contexts = new Contexts(output.caller());
            final String current = contexts.current().orElse(null);
            final ObjectNode document = Output.object().put("current", current);
            final ArrayNode rows = document.putArray("contexts");
            final Table table = new Table("IN USE", "NAME", "MEMBERS", "GATEWAY", "PASSWORDS OF");
            for (final String name : contexts.names())
            {
                final VenueFile file = VenueFile.read(contexts.file(name));
                final List<String> participants = file.passwords().keySet().stream().sorted().toList();
                participants.forEach(rows.addObject().put("name", name).put("members", file.members())
                    .put("gateway", Objects.toString(file.gateway(), null)).putArray("participants")::add);
                table.row(name.equals(current) ? "*" : "", name, file.members(), file.gateway(),
                    String.join(", ", participants));
            }
            output.print(document, rows.isEmpty() ? "no contexts: ./gavel context add makes one" : table.toString());
            return 0;
        }
    }

    @Command(name = "remove",
        description = "Delete the saved addresses and passwords of a venue. The venue itself is not affected.")
    static final class Remove extends GavelCommand
    {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context's name.")
        private String name;

        @Override
        public Integer call() throws IOException
        {
            new Contexts(output.caller()).remove(name);
            output.print(Output.object().put("removed", name), "context " + name + " is removed");
            return 0;
        }
    }
}
