package io.gavel.ops.cli;

import picocli.CommandLine.Mixin;

/** A command that has to know which venue is meant, and who gives it. */
public abstract class VenueCommand extends GavelCommand
{
    @Mixin
    protected VenueOptions venue;
}
