package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.ops.Gavel;
import io.gavel.ops.cli.Output;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** A command of {@code ./gavel}, given as an operator gives it, whose JSON document is read. */
final class OperatorCommand
{
    private OperatorCommand()
    {
    }

    /**
     * Runs a command in this process.
     *
     * @param words of the command, but for {@code --json}.
     * @throws IllegalStateException where its exit status is not 0, with what it said.
     */
    static JsonNode run(final DrillStage stage, final String... words) throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of(words));
        arguments.add("--json");
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int status = Gavel.commandLine(new PrintWriter(out, true), new PrintWriter(err, true))
            .execute(arguments.toArray(String[]::new));
        if (status != 0)
        {
            throw new IllegalStateException("./gavel " + String.join(" ", words) + " ended with status " + status +
                ": " + err.toString().strip());
        }
        stage.progress("./gavel " + words[0] + ": " + out.toString().strip());
        return Output.JSON.readTree(out.toString());
    }

    /** Opens a venue that a loss of commands has closed. Fails where it is not closed. */
    static void reopen(final DrillStage stage) throws IOException
    {
        final String venue = stage.venue().venueFile().toString();
        run(stage, "lost", "--repeat", "--no-source", "--why", "drill", "--venue", venue);
        run(stage, "open", "--why", "drill", "--venue", venue);
    }

    /**
     * Makes a node's directory anew from its peers.
     *
     * @throws IllegalStateException where it failed.
     */
    static JsonNode rebuild(final DrillStage stage, final int nodeId) throws IOException
    {
        return run(stage, "rebuild-node",
            "--config", stage.venue().nodeConfig(nodeId).toString(),
            "--venue", stage.venue().venueFile().toString());
    }
}
