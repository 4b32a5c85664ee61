package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.ChangeCommand;
import io.gavel.ops.action.MarketChanges;
import picocli.CommandLine.Command;

/** Ends the day by hand. */
@Command(name = "close-day",
    description = "End the trading day now. DAY orders expire, daily limits are reset, and client order ids may be " +
        "used again.")
public final class CloseDayCommand extends ChangeCommand
{
    @Override
    protected Change change()
    {
        return MarketChanges.closeDay();
    }
}
