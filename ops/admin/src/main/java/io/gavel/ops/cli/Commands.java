package io.gavel.ops.cli;

import java.io.PrintWriter;
import java.util.Optional;
import java.util.ServiceLoader;

/** The whole command line, for the parts that run its commands and that it is made of, such as the supervisor. */
public interface Commands
{
    /** Finds the command line on the class path. */
    static Commands load()
    {
        return ServiceLoader.load(Commands.class).findFirst()
            .orElseThrow(() -> new CommandFailure("the jar of the module ops is missing from the class path"));
    }

    /** The class that a new JVM runs for a command. */
    Class<?> mainClass();

    /** Runs one command, and ends the process with its exit status. */
    void executeAndExit(String... args);

    /** Says what is wrong with a command's arguments, as far as that shows without running it. */
    Optional<String> mistakeIn(String... args);

    /** Runs one command, and gives its exit status. */
    int execute(Caller caller, PrintWriter out, PrintWriter err, String... args);
}
