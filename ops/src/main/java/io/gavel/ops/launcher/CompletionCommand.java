package io.gavel.ops.launcher;

import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.Locale;

/** Prints the shell's completion script. */
@Command(
    name = "completion",
    description = "Print a completion script for bash or zsh: source <(./gavel completion)")
public final class CompletionCommand extends GavelCommand
{
    enum Shell
    {
        BASH, ZSH
    }

    @Parameters(index = "0", arity = "0..1", defaultValue = "bash", paramLabel = "SHELL",
        description = "bash or zsh. The script works in both.")
    private Shell shell;

    @Override
    public Integer call()
    {
        final String script = AutoComplete.bash("gavel", output.spec().root().commandLine());
        output.print(Output.object().put("shell", shell.name().toLowerCase(Locale.ROOT)).put("script", script), script);
        return 0;
    }
}
