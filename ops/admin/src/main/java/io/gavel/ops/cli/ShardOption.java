package io.gavel.ops.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Says which cluster is meant, for a {@link VenueCommand} that is about one. A mixin.
 * Under the name {@code cluster}, it has the command say so where shard 0 is meant by default.
 */
public final class ShardOption
{
    static final String NAME = "--shard";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private boolean isGiven;

    @Option(names = NAME, paramLabel = "ID", description = "On a venue with shards: the one that is meant.")
    void select(final int shardId)
    {
        isGiven = true;
        ((VenueOptions)command.mixins().get("venue").userObject()).narrowTo(shardId);
    }

    public boolean isGiven()
    {
        return isGiven;
    }
}
