package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.action.UrgentCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Halts trading. */
@Command(name = "halt",
    description = "Halt trading in one instrument or in all. During a halt, traders can only cancel orders.")
public final class HaltCommand extends UrgentCommand
{
    @Mixin
    private Target target;

    @Override
    protected boolean isForEveryShard()
    {
        return target.symbol() == null;
    }

    @Override
    protected Change change()
    {
        return MarketChanges.halt(target.symbol());
    }
}
