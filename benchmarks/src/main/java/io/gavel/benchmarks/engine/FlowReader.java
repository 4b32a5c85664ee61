package io.gavel.benchmarks.engine;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.match.FlowFile;
import io.gavel.ops.match.FlowFormatException;
import io.gavel.ops.match.MatchCommand;
import io.gavel.reference.FlowCommand;
import io.gavel.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads a flow from a file, as {@code gavel match} does. */
final class FlowReader
{
    private FlowReader()
    {
    }

    /**
     * Reads a flow; the books are empty at its beginning, and all of it is measured.
     *
     * @throws CommandFailure with status 2 where the file cannot be read, names the line that is wrong, or has no
     *                        command that can be run.
     */
    static OrderFlow read(final Path file, final Consumer<String> notes)
    {
        final FlowBuilder builder = new FlowBuilder();
        try (FlowFile flow = new FlowFile(TextFile.open(file)))
        {
            flow.otherColumns()
                .forEach(column -> notes.accept("the column " + column + " of " + file + " is not used"));
            for (FlowCommand command = flow.next(); null != command; command = flow.next())
            {
                builder.add(command);
            }
        }
        catch (final FlowFormatException e)
        {
            throw wrong(file + " " + e.getMessage(), e);
        }
        catch (final IOException e)
        {
            throw wrong("--flow " + file + " can't be read: " +
                MatchCommand.reason(e), e);
        }
        if (0 == builder.size())
        {
            throw wrong("--flow " + file + ": expected at least one command that a venue accepts", null);
        }
        return builder.build(file.getFileName().toString());
    }

    private static CommandFailure wrong(final String message, final Exception cause)
    {
        return new CommandFailure(message, Errors.WRONG_ARGUMENT, cause);
    }
}
