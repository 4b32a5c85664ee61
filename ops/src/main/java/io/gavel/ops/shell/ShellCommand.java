package io.gavel.ops.shell;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.text.TextFile;
import org.jline.terminal.Terminal;
import picocli.CommandLine.Command;

import java.io.IOException;

/** Takes commands one after the other in one JVM. */
@Command(name = "shell",
    description = "Open a prompt at which you type Gavel's commands, with history and tab completion.",
    footer = {
        "",
        "Tab completes, Ctrl-R searches the history, Ctrl-C ends a command, and exit or Ctrl-D ends the shell.",
        "From a file or a pipe it takes a command from each line, and ends at the first that fails."
    })
public final class ShellCommand extends GavelCommand
{
    @Override
    public Integer call() throws IOException
    {
        final Shell shell = new Shell(output.caller(), output.out(), output.err(), output.json());
        if (!output.caller().isPerson())
        {
            return shell.run(TextFile.open(System.in, "standard input"));
        }
        try (Terminal terminal = Caller.openTerminal())
        {
            shell.run(terminal, output.spec().root());
            return 0;
        }
    }
}
