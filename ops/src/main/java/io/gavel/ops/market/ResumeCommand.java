package io.gavel.ops.market;

import io.gavel.ops.action.Change;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.action.UrgentCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;

/** Ends a halt. */
@Command(
    name = "resume",
    description = "End the halt of an instrument or the market. Trading restarts at once, or with an auction.")
public final class ResumeCommand extends UrgentCommand
{
    @Mixin
    private Target target;

    @Option(names = "--auction", paramLabel = "DURATION",
        description = "How long an auction lasts before continuous trading, such as 60s (default: none).")
    private Duration auction;

    @Override
    protected boolean isForEveryShard()
    {
        return target.symbol() == null;
    }

    @Override
    protected Change change()
    {
        return MarketChanges.resume(target.symbol(), auction == null ? Duration.ZERO : auction);
    }
}
