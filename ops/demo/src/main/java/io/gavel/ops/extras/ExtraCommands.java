package io.gavel.ops.extras;

import io.gavel.broker.web.BrokerCommand;
import io.gavel.ops.cli.CommandProvider;
import io.gavel.ops.demo.DemoCommand;
import io.gavel.ops.maker.VenueMakerCommand;
import io.gavel.ops.sandbox.SandboxCommand;

import java.util.List;

/** Adds the demo, the sandbox and the members' programs to the command line. */
public final class ExtraCommands implements CommandProvider
{
    @Override
    public List<Class<?>> commands()
    {
        return List.of(DemoCommand.class, SandboxCommand.class, BrokerCommand.class, VenueMakerCommand.class);
    }
}
