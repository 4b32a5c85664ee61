package io.gavel.ops.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stands for the launcher's {@code test}, which runs the build's whole test suite, in the list of commands. */
@Command(name = "test", description = "Run the test suite through Maven, with its totals at the end.")
public final class TestCommand extends GavelCommand
{
    @Option(names = "--quick", description = "Only what starts no node, process or browser: for while you work.")
    private boolean quick;

    @Option(names = "--all", description = "Also what takes long, with more seeds.")
    private boolean all;

    @Option(names = "--share", paramLabel = "K/N", description = "Only the K-th of N shares of what takes long.")
    private String share;

    @Override
    public Integer call()
    {
        throw new CommandFailure("the launcher runs the tests: ./gavel test, at the root of the project");
    }
}
