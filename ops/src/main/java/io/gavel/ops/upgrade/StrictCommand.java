package io.gavel.ops.upgrade;

import io.gavel.ops.action.AccessChanges;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.watch.OldCallers;
import io.gavel.ops.watch.VenueStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;

/** Makes a venue strict, or takes that back. */
@Command(name = "strict", description = "Refuse callers that do not prove who they are, or serve them again.")
public final class StrictCommand extends ChangeCommand
{
    enum Position
    {
        ON, OFF
    }

    @Parameters(index = "0", paramLabel = "on|off",
        description = "With on, the nodes refuse clients and gateways that are too old to prove who they are. " +
        "./gavel status names those that are connected.")
    private Position position;

    @Mixin
    private ShardOption cluster;

    @Override
    protected Change change() throws IOException, InterruptedException
    {
        final OldCallers old = OldCallers.of(VenueStatus.ask(venue.members(output), null));
        if (old.objection().isPresent())
        {
            throw new CommandFailure(old.objection().get());
        }
        return AccessChanges.strict(old, position == Position.ON);
    }
}
