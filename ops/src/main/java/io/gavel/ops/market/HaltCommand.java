package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.action.UrgentCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Halts trading. */
@Command(name = "halt", description = "Halt an instrument or the market: only cancels are taken until it is resumed.")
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
