package io.gavel.ops.watch;

import io.gavel.ops.cli.Output;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * How a process is that is no node.
 *
 * @param host     empty until it is known by which name others reach its machine.
 * @param problems clauses, which say why it is down or failing.
 * @param warnings clauses about what will need a person.
 */
public record ProcessHealth(String host, String name, State state, List<String> problems, List<String> warnings)
{
    /** Whether it does all of its work, runs but can't, or does not answer. */
    public enum State
    {
        OK, FAILING, DOWN
    }

    /** One that tells nothing itself. */
    public static ProcessHealth running(final String name)
    {
        return new ProcessHealth("", name, State.OK, List.of(), List.of());
    }

    public static ProcessHealth down(final String name, final String why)
    {
        return new ProcessHealth("", name, State.DOWN, List.of(why), List.of());
    }

    /**
     * Reads a health page. That of a server is about itself, and that of {@code up} about all that it runs.
     *
     * @param page empty if the address gave none.
     */
    public static List<ProcessHealth> read(final String name, final String address, final String page)
    {
        if (page.isEmpty())
        {
            return List.of(down(name, "it does not answer at " + address));
        }
        final List<ProcessHealth> stranger = List.of(down(name, "what answers at " + address + " tells no health"));
        try
        {
            final JsonNode told = Output.JSON.readTree(page);
            if (told.has("processes"))
            {
                return List.of(Output.JSON.treeToValue(told.get("processes"), ProcessHealth[].class));
            }
            final List<String> problems = texts(told.path("problems"));
            final State state = problems.isEmpty() ? State.OK : State.FAILING;

            return !told.has("problems") ? stranger :
                List.of(new ProcessHealth("", name, state, problems, texts(told.path("warnings"))));
        }
        catch (final JacksonException e)
        {
            return stranger;
        }
    }

    private static List<String> texts(final JsonNode array)
    {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    ProcessHealth on(final String itsHost)
    {
        return new ProcessHealth(itsHost, name, state, problems, warnings);
    }
}
