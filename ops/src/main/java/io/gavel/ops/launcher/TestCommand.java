package io.gavel.ops.launcher;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.GavelCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stands for the launcher's {@code test}, which runs the build's whole test suite, in the list of commands. */
@Command(name = "test",
    description = "Run Gavel's basic tests, or the slower ones by an option. Other arguments go to Maven.")
public final class TestCommand extends GavelCommand
{
    @Option(names = "--quick", description = "The first tier without nodes or slow tests: for while you work.")
    private boolean quick;

    @Option(names = "--system", description = "The system tests, with nodes, processes, a browser or a database.")
    private boolean system;

    @Option(names = "--long", description = "The long tier, with every drill. It takes hours.")
    private boolean isLong;

    @Option(names = "--share", paramLabel = "K/N", description = "Only the K-th of N shares of the long tier.")
    private String share;

    @Option(names = "--only", paramLabel = "NAME,...", description = "Only these classes and drills of the long tier.")
    private String only;

    @Option(names = "--all", description = "All three tiers, with more seeds.")
    private boolean all;

    @Option(names = "--resume",
        description = "With the long tier: leave out what passed in the last run with the same arguments.")
    private boolean resume;

    @Override
    public Integer call()
    {
        throw new CommandFailure("the launcher runs the tests: ./gavel test, at the root of the project");
    }
}
