package io.gavel.ops.replay;

import io.gavel.ops.cli.CommandProvider;
import io.gavel.ops.match.MatchCommand;

import java.util.List;

/** Adds {@code match} and {@code replay-itch} to the command line. */
public final class ReplayCommands implements CommandProvider
{
    @Override
    public List<Class<?>> commands()
    {
        return List.of(MatchCommand.class, ReplayItchCommand.class);
    }
}
