package io.gavel.ops.launcher;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;

/** Reads {@code help order new} as {@code order new --help}. */
public final class HelpWord
{
    private HelpWord()
    {
    }

    /** Has the whole command line take the word. */
    public static void addTo(final CommandLine gavel)
    {
        gavel.getCommandSpec().preprocessor((stack, spec, argument, info) ->
        {
            if (!stack.isEmpty() && "help".equals(stack.peek()))
            {
                stack.pop();
                askForHelp(stack, spec);
            }
            return false;
        });
    }

    /** The first word is the last of the list. A misspelt command is left as it is, and so gets its suggestion. */
    private static void askForHelp(final List<String> words, final CommandSpec gavel)
    {
        CommandSpec command = gavel;
        int left = words.size();
        while (left > 0 && command.subcommands().containsKey(words.get(left - 1)))
        {
            left--;
            command = command.subcommands().get(words.get(left)).getCommandSpec();
        }
        if (left == 0 || command.subcommands().isEmpty())
        {
            words.subList(0, left).clear();
            words.add(0, "--help");
        }
    }
}
