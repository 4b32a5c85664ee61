package io.gavel.ops.shell;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Commands;
import io.gavel.ops.cli.Contexts;
import io.gavel.ops.cli.Errors;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.Parser;
import org.jline.reader.SyntaxError;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.shell.jline3.PicocliJLineCompleter;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads lines, and executes each as a command. */
record Shell(Caller caller, PrintWriter out, PrintWriter err, boolean isJson)
{
    /** These need a process of their own: the launcher gives each its memory, and a signal ends it. */
    private static final Pattern OWN_PROCESS = Pattern.compile(
        "(demo|node|gateway|console|backup|courier|shell|replay-itch|kafka-export|" +
        "client-gateway serve|drop-copy serve)( .*)?");
    private static final Set<String> ENDS = Set.of("exit", "quit");

    /** Executes a script up to its first failure, and gives that one's exit status. */
    int run(final BufferedReader script) throws IOException
    {
        for (String line = script.readLine(); line != null && !ENDS.contains(line.strip()); line = script.readLine())
        {
            final int status = isCommand(line) ? execute(line, caller) : 0;
            if (status != 0)
            {
                return status;
            }
        }
        return 0;
    }

    /** Serves a person until exit or Ctrl-D. */
    void run(final Terminal terminal, final CommandSpec commands) throws IOException
    {
        final LineReader reader = reader(terminal).completer(new PicocliJLineCompleter(commands)).build();
        final LineReader answers = reader(terminal).build();
        final Caller person =
            new Caller(caller.variables(), caller.isTerminal(), question -> read(answers, question), terminal);
        final HistoryFile history = caller.directory().map(dir -> new HistoryFile(dir.resolve("history"))).orElse(null);
        if (history != null)
        {
            history.lines().forEach(reader.getHistory()::add);
        }
        final Thread thread = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, signal -> thread.interrupt());
        err.println("help lists the commands, Tab completes them, exit ends the shell");
        err.flush();
        for (String text = read(reader, prompt()); text != null; text = read(reader, prompt()))
        {
            // What is pasted may have several lines.
            for (final String line : text.lines().filter(Shell::isCommand).toList())
            {
                if (ENDS.contains(line.strip()))
                {
                    return;
                }
                final int status = execute(line, person);
                // Ctrl-C was meant for that command alone.
                Thread.interrupted();
                if (history != null && status != Errors.WRONG_ARGUMENT)
                {
                    remember(history, line);
                }
                if (status != 0)
                {
                    break;
                }
            }
        }
    }

    // A full disk is just when an operator needs the shell.
    private void remember(final HistoryFile history, final String line)
    {
        try
        {
            history.add(line);
        }
        catch (final IOException e)
        {
            complain("the history is not kept: " + Errors.describe(e));
        }
    }

    private LineReaderBuilder reader(final Terminal terminal)
    {
        final LineReaderBuilder builder = LineReaderBuilder.builder().terminal(terminal)
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
        return caller.hasColour() ? builder : builder.variable(LineReader.COMPLETION_STYLE_STARTING, "bold");
    }

    /** A line: empty after Ctrl-C, null after Ctrl-D. */
    private static String read(final LineReader reader, final String prompt)
    {
        try
        {
            return reader.readLine(prompt);
        }
        catch (final UserInterruptException e)
        {
            return "";
        }
        catch (final EndOfFileException e)
        {
            return null;
        }
    }

    private String prompt() throws IOException
    {
        final Optional<String> context = new Contexts(caller).current();
        return "gavel" + caller.variable("GAVEL_VENUE").or(() -> context).map(name -> " " + name).orElse("") + "> ";
    }

    private static boolean isCommand(final String line)
    {
        return !line.isBlank() && !line.strip().startsWith("#");
    }

    private int execute(final String line, final Caller by)
    {
        // The examples of the help can be pasted as they are.
        final String command = line.strip().replaceFirst("^(\\./)?gavel +", "")
            .replaceFirst("^help\\b(.*)", "$1 --help").strip();
        final List<String> words;
        try
        {
            words = new ArrayList<>(new DefaultParser().eofOnUnclosedQuote(true)
                .parse(command, 0, Parser.ParseContext.ACCEPT_LINE).words());
        }
        catch (final SyntaxError e)
        {
            complain("a quote is not closed");
            return Errors.WRONG_ARGUMENT;
        }
        if (!words.contains("--help") && OWN_PROCESS.matcher(String.join(" ", words)).matches())
        {
            complain(words.get(0) + " needs a process of its own: start it by ./gavel, outside the shell");
            return Errors.WRONG_ARGUMENT;
        }
        if (isJson && !words.contains("--json"))
        {
            words.add("--json");
        }
        return Commands.load().execute(by, out, err, words.toArray(new String[0]));
    }

    private void complain(final String message)
    {
        err.println("gavel shell: " + message);
        err.flush();
    }
}
