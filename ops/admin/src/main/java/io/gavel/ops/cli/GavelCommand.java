package io.gavel.ops.cli;

import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;

/** A command of {@code ./gavel}: it has {@code --json} and {@code --help}, and gives its exit status. */
public abstract class GavelCommand implements Callable<Integer>
{
    @Mixin
    protected Output output;
}
